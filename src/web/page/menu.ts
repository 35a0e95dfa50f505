/** The page's menu: what a terminal does with flags, files and its own window. */
import type { PageText } from '../../tutor/text/page.ts';
import type { ToWorker } from '../messages.ts';
import { askForText, showDialog } from './dialogs.ts';
import { button, element } from './element.ts';
import type { Screen } from './screen.ts';

export interface MenuOptions {
  readonly words: PageText;
  readonly screen: Screen;
  readonly send: (message: ToWorker) => void;
  readonly isPlain: boolean;
  readonly isEmbedded: boolean;
  /** Switches between the full tutor and plain text. */
  readonly switchScreen: () => void;
}

export function showMenu({ words, screen, send, isPlain, isEmbedded, switchScreen }: MenuOptions): void {
  const paste = async () => {
    const text = await askForText({ title: words.pasteHere, accept: words.paste }, words);
    if (text) screen.paste(text);
  };
  const importText = async () => {
    const text = await askForText({ title: words.importHow, accept: words.accept, takesFile: true }, words);
    if (text) send({ type: 'import', text });
  };
  const transfers = [
    button(words.copyLink, () => send({ type: 'shareMoment' })),
    button(words.exportMoment, () => send({ type: 'exportMoment' })),
    button(words.exportProgress, () => send({ type: 'exportProgress' })),
    button(words.import, importText),
  ];
  const dialog = showDialog(
    words.menu,
    button(isPlain ? words.fullScreenTutor : words.reader, switchScreen),
    button(words.paste, paste),
    ...(isEmbedded ? [] : transfers),
    ...(document.fullscreenEnabled ? [button(words.fullScreen, enterFullScreen)] : []),
    element('p', {}, words.keys),
    button(words.close, () => {}),
  );
  dialog.className = 'menu';
  dialog.addEventListener('close', () => screen.focus());
}

/** In full screen, Chromium lets a page have Ctrl-W and Esc. */
function enterFullScreen(): void {
  const { keyboard } = navigator as { keyboard?: { lock(): Promise<void> } };
  document.documentElement
    .requestFullscreen()
    .then(() => keyboard?.lock())
    .catch(() => {});
}
