/** Entry point of the page. The tutor runs in a Web Worker; this thread has only its screen, its storage and the menu. */
import { pageText } from '../../tutor/text/page.ts';
import { formatLink, type Link, parseLink } from '../link.ts';
import type { PageLanguage, ToPage, ToWorker } from '../messages.ts';
import { copyText } from './clipboard.ts';
import { askForText, showDialog, showNotice } from './dialogs.ts';
import { button, element } from './element.ts';
import { showMenu } from './menu.ts';
import { openPlainScreen } from './plain-screen.ts';
import { preference, setPreference } from './preferences.ts';
import { joinRoom } from './room.ts';
import { openStorage } from './storage.ts';
import { openTerminal } from './terminal.ts';

// The worker loads while the screen and the storage open.
const worker = new Worker(new URL('worker.js', import.meta.url), { type: 'module' });
const send = (message: ToWorker) => worker.postMessage(message);

/** What the command `web` or the room was started with. */
const site = document.body.dataset;
const query = new URLSearchParams(location.search);
const isEmbedded = query.has('embed');
const isPlain = query.has('screen-reader') || preference('screen') === 'plain';
const link: Link = location.hash === '' ? { lesson: site['lesson'] } : parseLink(location.hash);
let language = chooseLanguage();
const words = () => pageText[language];

const room = site['room'] === undefined ? undefined : joinRoom(words, send);
const readerButton = button('', switchScreen);
const menuButton = button('', openMenu);
const loading = element('span', { role: 'status' }, words().loading);
const main = element('main');
readerButton.className = 'for-readers';
readerButton.hidden = isPlain;
document.body.classList.toggle('embedded', isEmbedded);
document.body.append(element('header', {}, readerButton, room?.element ?? loading, menuButton), main);
showLanguage();
fitAboveKeyboard();
const screen = (isPlain ? openPlainScreen : openTerminal)(main, words(), send);
// A course page keeps its focus and scroll position.
if (!isEmbedded) screen.focus();

let hasWarned = false;
let hasEnded = false;
worker.addEventListener('error', () => !hasEnded && end(words().loadFailed));
const storage = await openStorage({
  onOtherTab: (path, file) => send({ type: 'file', path, file }),
  onFailure() {
    if (!hasWarned && !isEmbedded) showNotice(words().notStored, words());
    hasWarned = true;
  },
});
worker.addEventListener('message', ({ data }) => handle(data));
send({ type: 'start', link, language, files: storage.files, ...screen.size(), isPlain, isEmbedded });

addEventListener('hashchange', () => location.reload());
document.addEventListener('visibilitychange', () => document.hidden && send({ type: 'keep' }));
addEventListener('keydown', (event) => {
  if (event.key !== 'F10' || document.querySelector('dialog')) return;
  event.preventDefault();
  openMenu();
});

function handle(message: ToPage): unknown {
  switch (message.type) {
    case 'output':
      return screen.write(message.text);
    case 'prompt':
      return screen.prompt?.(message.text);
    case 'file':
      return storage.store(message.path, message.file);
    case 'place':
      return showPlace(message);
    case 'opened':
    case 'solved':
      // The message holds only the id of a public lesson, so any course page may read it.
      return isEmbedded && parent.postMessage({ source: 'k8s-descompuesto', ...message }, '*');
    case 'edit':
      return askForText({ title: message.path, text: message.text, accept: words().save }, words()).then((text) =>
        send({ type: 'edited', text }),
      );
    case 'download':
      return download(message.name, message.text);
    case 'shared':
      return showLink(new URL(formatLink(message.link), location.href).href);
    case 'reopen':
      return reopen(location.search + formatLink(message.link));
    case 'notice':
      return showNotice(message.text, words());
    case 'following':
      return room?.setFollowing(message.isFollowing);
    case 'report':
      return room?.report(message.report);
    case 'exit':
      if (/Failed to (fetch|load)|dynamically imported|module script/.test(message.text))
        return end(words().loadFailed);
      return end(words().ended, message.text);
  }
}

function showPlace(place: Extract<ToPage, { type: 'place' }>): void {
  if (loading.textContent !== '') keepForOffline();
  loading.textContent = '';
  history.replaceState(null, '', formatLink(place.link));
  document.title = [place.title, 'k8s-descompuesto'].filter((part) => part !== '').join(' · ');
  if (place.language !== language) setPreference('language', place.language);
  language = place.language;
  showLanguage();
}

function chooseLanguage(): PageLanguage {
  const preferences = [link.lang, preference('language'), site['lang'], ...navigator.languages];
  return preferences.map((wanted) => wanted?.slice(0, 2)).find((wanted) => wanted === 'en' || wanted === 'es') ?? 'en';
}

function showLanguage(): void {
  document.documentElement.lang = language;
  readerButton.textContent = words().reader;
  menuButton.textContent = words().menu;
  room?.draw();
}

/** A phone's keyboard covers the page instead of making it smaller. */
function fitAboveKeyboard(): void {
  visualViewport?.addEventListener('resize', () => {
    if (visualViewport?.scale === 1) document.body.style.height = `${visualViewport.height}px`;
  });
}

/** Browsers have service workers only on HTTPS and localhost. A room is of no use offline. */
function keepForOffline(): void {
  if (!room && isSecureContext) navigator.serviceWorker?.register('offline.js').catch(() => {});
}

function openMenu(): void {
  showMenu({ words: words(), screen, send, isPlain, isEmbedded, switchScreen });
}

function switchScreen(): void {
  setPreference('screen', isPlain ? 'terminal' : 'plain');
  if (isPlain) query.delete('screen-reader');
  else query.set('screen-reader', '');
  void reopen(`?${query}${location.hash}`);
}

async function reopen(address: string): Promise<void> {
  await storage.written();
  history.replaceState(null, '', address);
  location.reload();
}

function download(name: string, text: string): void {
  const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
  element('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

function showLink(address: string): void {
  const box = element('textarea', { value: address, readOnly: true, ariaLabel: words().copyLink });
  const copy = button(words().copy, () => copyText(address));
  showDialog(
    words().copyLink,
    element('p', {}, words().linkReady),
    box,
    copy,
    button(words().close, () => {}),
  );
}

function end(sentence: string, details = ''): void {
  hasEnded = true;
  worker.terminate();
  const again = button(words().again, () => void reopen(location.href));
  main.replaceChildren(
    element('section', { role: 'alert' }, element('p', {}, sentence), element('pre', {}, details), again),
  );
  again.focus();
}
