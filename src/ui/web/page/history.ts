/** Keeps the address at the learner's place, so that links, Back and reload work as on any site. */
import { addressOf, type Link, parseLink } from '../link.ts';

/** This script is one folder below the site's root. */
export const root = new URL('..', import.meta.url).href;

let lastScreen: string | undefined;
let isReloading = false;

export function currentLink(): Link {
  const link = parseLink(location.pathname.slice(new URL(root).pathname.length) + location.hash);
  // `web --lesson` puts a lesson at the root.
  return location.hash === '' && link.lang === undefined ? { lesson: document.body.dataset['lesson'] } : link;
}

/** @param mayPush  another screen gets an entry in the history */
export function followPlace(place: Link, mayPush: boolean): void {
  // Frames of the old screen still arrive during a reload, and must not put its address back.
  isReloading &&= screenOf(place) === lastScreen;
  if (isReloading) return;
  const here = currentLink();
  const isNew = mayPush && lastScreen !== undefined && screenOf(here) !== screenOf(place);
  const isAtRoot = here.lang === undefined && location.hash === '' && screenOf(here) === screenOf(place);
  lastScreen = screenOf(place);
  if (!isAtRoot && urlOf(place) !== location.href)
    history[isNew ? 'pushState' : 'replaceState'](null, '', urlOf(place));
  if (isNew) scrollTo(0, 0);
}

export function listenForHistory(open: (link: Link) => void): void {
  // Relative addresses would lead elsewhere once the page has another one.
  for (const link of document.querySelectorAll<HTMLLinkElement>('link[rel$=icon], link[rel=manifest]'))
    link.setAttribute('href', link.href);
  addEventListener('popstate', () => open(currentLink()));
}

/** Starts the page again at this link. */
export function reopen(link: Link): void {
  // An address that names the link stays as it is, because a mistyped lesson has no page.
  if (addressOf(link) !== addressOf({ ...currentLink(), lang: link.lang })) history.pushState(null, '', urlOf(link));
  reload();
}

export function reload(): void {
  isReloading = true;
  location.reload();
}

/** Keeps `?embed` and `?screen-reader`. */
export function urlOf(link: Link): string {
  return Object.assign(new URL(addressOf(link), root), { search: location.search }).href;
}

/** The sandbox is one screen, wherever it is saved, and so is the exam, whatever its certificate. */
function screenOf({ incident, lesson, moment, path, present, saved, view }: Link): string {
  if (view === 'exam' || view === 'sandbox') return view;
  if (moment ?? saved) return 'sandbox';
  return [incident === undefined ? lesson : 'incident', path, present, view].join();
}
