/** Keeps the address at the learner's place, so that links, Back and reload work as on any site. */
import { addressOf, isFirstPage, type Link, parseLink } from '../site/link.ts';
import { addLayers, dropLayers, isSettled, layersLeft, pushScreen, whenSettled } from './layers.ts';

/** This script is one folder below the site's root. */
export const root = new URL('..', import.meta.url).href;

let lastScreen: string | undefined;
let isReloading = false;

const queryParts = () => location.search.slice(1).split('&');
/** These may also stand beside `embed`. */
const isOfLink = (part: string) => /^(step|theme)=/.test(part);

export function currentLink(): Link {
  const fragment = [location.hash.slice(1), ...queryParts().filter(isOfLink)].join('&');
  const link = parseLink(`${location.pathname.slice(new URL(root).pathname.length)}#${fragment}`);
  // `web --lesson` puts a lesson at the root.
  return isFirstPage(link) && link.lang === undefined ? { ...link, lesson: document.body.dataset['lesson'] } : link;
}

/**
 * @param place    undefined while it is not known
 * @param layers   how many dialogs, sheets and views are open above it
 * @param mayPush  another screen gets an entry in the history
 */
export function followPlace(place: Link | undefined, layers: number, mayPush: boolean): void {
  // Frames of the old screen still arrive during a reload, and must not put its address back.
  isReloading &&= !place || screenOf(place) === lastScreen;
  if (isReloading || !isSettled()) return;
  const here = currentLink();
  const isNew = mayPush && place !== undefined && lastScreen !== undefined && screenOf(here) !== screenOf(place);
  dropLayers(isNew ? 0 : layers);
  if (!isSettled()) return;
  if (place) {
    const isAtRoot = here.lang === undefined && location.hash === '' && screenOf(here) === screenOf(place);
    lastScreen = screenOf(place);
    if (isNew) pushScreen(urlOf(place));
    else if (!isAtRoot && urlOf(place) !== location.href) history.replaceState(history.state, '', urlOf(place));
  }
  if (isNew) scrollTo(0, 0);
  addLayers(layers);
}

/** @param close  gets the number of layers that Back has left; 0 if the history has only moved between them */
export function listenForHistory(open: (link: Link) => void, close: (layers: number) => void): void {
  // Relative addresses would lead elsewhere once the page has another one.
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel$=icon], link[rel=manifest]'))
    link.setAttribute('href', link.href);
  addEventListener('popstate', () => {
    const left = layersLeft();
    if (left === undefined) open(currentLink());
    else close(left);
  });
}

/** Starts the page again at this link. */
export function reopen(link: Link): void {
  leave(() => {
    // An address that names the link stays as it is, because a mistyped lesson has no page.
    if (addressOf(link) !== addressOf({ ...currentLink(), lang: link.lang })) pushScreen(urlOf(link));
    location.reload();
  });
}

/** @param load  loads another document. It is called when no layer is left in the history */
export function leave(load: () => void): void {
  isReloading = true;
  whenSettled(() => {
    dropLayers(0);
    whenSettled(load);
  });
}

/** Keeps `?embed`, `?screen-reader` and the theme. */
export function urlOf(link: Link): string {
  const address = addressOf({ ...link, theme: document.documentElement.dataset['theme'] });
  const search = queryParts().filter((part) => !isOfLink(part));
  return Object.assign(new URL(address, root), { search: search.join('&') }).href;
}

/** The sandbox is one screen, wherever it is saved, and so is the exam, whatever its certificate. */
function screenOf({ incident, lesson, moment, path, present, saved, view }: Link): string {
  if (view === 'exam' || view === 'sandbox') return view;
  if (moment ?? saved) return 'sandbox';
  return [incident === undefined ? lesson : 'incident', path, present, view].join();
}
