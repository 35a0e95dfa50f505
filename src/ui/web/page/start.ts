/** What the page begins with: its address, the browser's preferences, and the frame from which its HTML was made. */

import type { Frame, StaticPage } from '../frame/frame.ts';
import type { Start, WindowSize } from '../frame/messages.ts';
import { addressOf, type Link } from '../site/link.ts';
import { pageWords } from '../words/page-words.ts';
import { currentLink, root } from './history.ts';
import { preference, setPreference } from './preferences.ts';

export function readStart(): Start {
  /** What the command `web` or the room was started with. */
  const site = document.body.dataset;
  const query = new URLSearchParams(location.search);
  const link = currentLink();
  const hasRoom = site['room'] !== undefined;
  const isSpeaker = link.present !== undefined || link.view === 'notes';
  const wanted = [link.lang, preference('language'), site['lang'], ...navigator.languages].map((name) =>
    name?.slice(0, 2),
  );
  return {
    link: hasRoom && isSpeaker ? withKey(link) : link,
    language: wanted.find((name) => name === 'en' || name === 'es') ?? 'en',
    ...windowSize(),
    isPlain: !isSpeaker && (query.has('screen-reader') || preference('screen') === 'plain'),
    isEmbedded: query.has('embed'),
    seat: hasRoom && !isSpeaker ? seatName() : undefined,
  };
}

/** The script `first-paint.js` says whether the page is a low embed, because the style sheet needs that first. */
export function windowSize(): WindowSize {
  return { width: innerWidth, isLow: document.documentElement.dataset['embed'] === 'low' };
}

/** The room's secret leaves the address at once, because that may be on the wall. */
function withKey(link: Link): Link {
  if (link.key === undefined) return { ...link, key: preference('key') };
  setPreference('key', link.key);
  history.replaceState(null, '', root + addressOf({ ...link, key: undefined }));
  return link;
}

/** A random name, so that a follower who reloads the page or opens a second tab counts once. */
function seatName(): string {
  const name = preference('seat') ?? crypto.getRandomValues(new Uint32Array(3)).join('-');
  setPreference('seat', name);
  return name;
}

export function staticPageIn(page: Document): StaticPage {
  return JSON.parse(page.getElementById('frame')?.textContent ?? '');
}

/** A static list is that of a newcomer, which looks like lost progress. */
export function withProgressNotice(frame: Frame): Frame {
  const lacksProgress = (frame.home ?? frame.page) && preference('learner') === 'returning';
  return lacksProgress ? { ...frame, status: pageWords[frame.language].loadingProgress } : frame;
}

/** The progress takes a while to load, so `first-paint.js` reads from a preference whether there is any. @param frame  from the worker */
export function noteProgress({ home, place }: Frame): void {
  const isInOwnLesson = place?.lesson !== undefined && place.step === undefined;
  if (!home && !isInOwnLesson) return;
  const learner = home?.isReturning === false ? 'new' : 'returning';
  if (preference('learner') !== learner) setPreference('learner', learner);
  if (learner === 'new') delete document.documentElement.dataset['returning'];
}

/** While the worker sets up the cluster of an opener's first step, the picture of its static page stays. */
export function withFirstPicture(frame: Frame, staticFrame: Frame): Frame {
  const { header, language, pane, work } = frame;
  const isWaiting = work !== undefined && pane === undefined && header?.progress?.index === 0;
  const fits =
    staticFrame.work?.isPictureFirst && staticFrame.work.id === work?.id && staticFrame.language === language;
  return isWaiting && fits ? { ...frame, figure: staticFrame.figure, work: { ...work, isPictureFirst: true } } : frame;
}

/** The server sees neither the fragment nor the visitor's language. If they name another page, that one is shown while the tutor loads. */
export function staticPageFor({ language, link }: Start, served: Frame, show: (frame: Frame) => void): void {
  const address = addressOf({ ...link, lang: language, step: undefined, theme: undefined });
  if (served.place && address === addressOf(served.place)) return;
  show({ language, status: pageWords[language].loading });
  if (address.includes('#')) return;
  fetch(root + address)
    .then(async (response) => {
      // Only the frame is parsed, because this page's policy forbids the `style` attributes of another.
      const html = await response.text();
      const script = html.slice(html.lastIndexOf('<script'));
      show(staticPageIn(new DOMParser().parseFromString(script, 'text/html')).frame);
    })
    // Offline, or no such lesson: the tutor goes on, or says so.
    .catch(() => {});
}
