/** Entry point of the page. The tutor runs in a Web Worker; this thread only draws its frames and sends it the learner's actions. */

import type { Frame } from '../frame/frame.ts';
import type { ToPage } from '../frame/messages.ts';
import { formatLink, type Link, parseLink } from '../site/link.ts';
import type { Host, PageState } from '../view/parts/host.ts';
import { pageWords } from '../words/page-words.ts';
import { copyText } from './clipboard.ts';
import { listenForDrops } from './dropped-folder.ts';
import { followPlace, leave, listenForHistory, reopen, root, urlOf } from './history.ts';
import { listenForKeys } from './keys.ts';
import { askToKeepStorage } from './persistence.ts';
import { setPreference } from './preferences.ts';
import {
  noteProgress,
  readStart,
  staticPageFor,
  staticPageIn,
  windowSize,
  withFirstPicture,
  withProgressNotice,
} from './start.ts';
import { openWorker } from './worker-port.ts';

/** Older output of the plain screen is removed, because a long page slows screen readers down. */
const maxPieces = 2_000;

const served = staticPageIn(document);
const start = readStart();
const { send, terminate } = openWorker(start, handle, () => end(words().loadFailed));

let state: PageState = {
  frame: withProgressNotice(served.frame),
  isEmbedded: start.isEmbedded,
  plain: start.isPlain ? { log: [], prompt: '>' } : undefined,
};
let staticFrame = served.frame;
let draw = (_state: PageState) => {};
let sent = 0;
let pieces = 0;
const words = () => pageWords[state.frame.language];

function change(changes: Partial<PageState>): void {
  state = { ...state, ...changes };
  draw(state);
  if ('frame' in changes || 'dialog' in changes) keepHistory();
}

/** A frame's history would become part of the course page's, and a follower's place is the speaker's. */
function keepHistory(): void {
  const { dialog, ended, frame } = state;
  const { handled, layers = 0, place } = frame;
  if (start.isEmbedded || start.seat !== undefined || (handled ?? sent) !== sent) return;
  followPlace(
    handled === undefined ? undefined : place,
    (ended ? 0 : layers) + Number(dialog !== undefined),
    !start.isPlain,
  );
}

const host: Host = {
  root,
  send,
  copy: copyText,
  act(action) {
    // Until the tutor has loaded, the other static page is readable sooner.
    if (action.kind === 'open' && state.frame.handled === undefined)
      return leave(() => location.assign(urlOf(action.link)));
    // A try tests what the learner sees in the editor.
    if (state.editing && action.kind === 'command' && action.command === 'try') send({ type: 'finishEdited' });
    if (state.notice !== undefined) change({ notice: undefined });
    sent++;
    send({ type: 'action', action });
    if (state.frame.home) change({ pending: [...(state.pending ?? []), action] });
  },
  hasAnswered: (handled) => handled === sent,
  ask: (dialog) => change({ dialog }),
  print: (text) =>
    change({
      plain: state.plain && { ...state.plain, log: [...state.plain.log, { key: pieces++, text }].slice(-maxPieces) },
    }),
  switchScreen() {
    const query = new URLSearchParams(location.search);
    setPreference('screen', start.isPlain ? 'terminal' : 'plain');
    if (start.isPlain) query.delete('screen-reader');
    else query.set('screen-reader', '');
    leave(() => {
      history.replaceState(null, '', `?${query}${location.hash}`);
      location.reload();
    });
  },
};

function handle(message: ToPage): unknown {
  switch (message.type) {
    case 'frame':
      return showFrame({ ...state.frame, ...message.parts });
    case 'output':
      return host.print(message.text);
    case 'prompt':
      return change({ plain: state.plain && { ...state.plain, prompt: message.text.trim() } });
    case 'opened':
    case 'solved':
    case 'ended':
    case 'rewound':
      // The message holds only the id of a lesson that the site publishes, so any course page may read it.
      if (start.isEmbedded) return parent.postMessage({ source: 'k8s-descompuesto', ...message }, '*');
      return message.type === 'solved' && askToKeepStorage(() => send({ type: 'storageRefused' }));
    case 'edit':
      return change({ editing: message.editing });
    case 'download':
      return download(message.name, message.text);
    case 'copy':
      return copyText(message.text);
    case 'shared':
      return host.ask({ kind: 'link', address: root + formatLink(message.link), note: message.note });
    case 'reopen':
      return reopen(message.link);
    case 'notice':
      // A dialog would take the focus from the post.
      if (start.isEmbedded && !document.hasFocus()) return change({ notice: message.text });
      return host.ask({ kind: 'notice', text: message.text });
    case 'stored':
      if (!message.isStored && state.hasStorageFailed === undefined && !start.isEmbedded)
        host.ask({ kind: 'notice', text: words().notStored });
      return change({ hasStorageFailed: !message.isStored });
    case 'exit':
      return /Failed to (fetch|load)|dynamically imported|module script/.test(message.text)
        ? end(words().loadFailed)
        : end(message.isStored ? words().ended : words().endedUnstored, message.text);
  }
}

function showFrame(frame: Frame): void {
  const { handled, language } = frame;
  if (state.frame.handled === undefined && handled !== undefined) keepForOffline();
  else if (handled !== undefined && language !== state.frame.language) setPreference('language', language);
  if (handled !== undefined) noteProgress(frame);
  change(handled === sent ? { frame, pending: [] } : { frame });
}

/** Browsers have service workers only on HTTPS and localhost. A room is of no use offline, and the reader of a post does not want the whole site. */
function keepForOffline(): void {
  if (document.body.dataset['room'] === undefined && isSecureContext && !windowSize().isLow)
    navigator.serviceWorker?.register(`${root}offline.js`).catch(() => {});
}

function download(name: string, text: string | Uint8Array): void {
  const content = typeof text === 'string' ? text : new Uint8Array(text);
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

function openFromHistory(link: Link): void {
  const needsRestart =
    state.frame.handled === undefined || state.ended || start.isPlain || start.link.present !== undefined;
  if (needsRestart) leave(() => location.reload());
  // Back keeps the language that was chosen meanwhile, unless the fragment names one.
  else host.act({ kind: 'open', link: { ...link, lang: parseLink(location.hash).lang } });
}

/** The page's own dialog lies above the tutor's layers. */
function closeLayers(count: number): void {
  const closesDialog = count > 0 && state.dialog !== undefined;
  for (let left = count - Number(closesDialog); left > 0; left--) host.act({ kind: 'close' });
  if (closesDialog) host.ask(undefined);
  else keepHistory();
}

function end(sentence: string, details = ''): void {
  terminate();
  change({ ended: state.ended ?? { sentence, details } });
}

if (document.hidden) send({ type: 'visibility', isHidden: true });
document.addEventListener('visibilitychange', () => {
  send({ type: 'visibility', isHidden: document.hidden });
  if (document.hidden) send({ type: 'keep' });
});
addEventListener('resize', () => send({ type: 'resize', ...windowSize() }));
// On some phones the keyboard covers the page instead of making it smaller.
visualViewport?.addEventListener('resize', () => {
  if (visualViewport?.scale !== 1) return;
  document.body.style.setProperty('--visible-height', `${visualViewport.height}px`);
  if (state.frame.work) scrollTo(0, 0);
});
listenForDrops((files) => send({ type: 'dropped', files }));
listenForKeys(host, () => state);
listenForHistory(openFromHistory, closeLayers);
staticPageFor(start, served.frame, (frame) => {
  staticFrame = frame;
  if (state.frame.handled === undefined) change({ frame: withProgressNotice(frame) });
});
// React loads beside the tutor.
const drawState = await (await import('./mount.tsx')).mount(served, host);
draw = (shown) => drawState({ ...shown, frame: withFirstPicture(shown.frame, staticFrame) });
draw(state);
