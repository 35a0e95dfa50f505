/** The page's modal dialogs: a message, a list of buttons, a text to edit. */
import { decodeText } from '../../platform/decode-text.ts';
import type { PageText } from '../../tutor/text/page.ts';
import { button, element } from './element.ts';

/** Shows a dialog until one of its buttons, or Esc, is pressed. The browser then returns the focus. */
export function showDialog(title: string, ...content: readonly (Node | string)[]): HTMLDialogElement {
  const dialog = element('dialog', { ariaLabel: title }, element('h2', {}, title), ...content);
  dialog.addEventListener('click', ({ target }) => target instanceof HTMLButtonElement && dialog.close(), true);
  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export function showNotice(text: string, words: PageText): void {
  showDialog(
    text,
    button(words.close, () => {}),
  );
}

export interface TextQuestion {
  readonly title: string;
  readonly text?: string;
  readonly accept: string;
  /** Also offer to read the text from a file. */
  readonly takesFile?: boolean;
}

/** @returns undefined if the dialog was cancelled */
export function askForText(
  { title, text = '', accept, takesFile }: TextQuestion,
  words: PageText,
): Promise<string | undefined> {
  const box = element('textarea', { value: text, ariaLabel: title, spellcheck: false, autocapitalize: 'off' });
  box.setSelectionRange(0, 0);
  const file = element('input', { type: 'file', ariaLabel: title });
  return new Promise((resolve) => {
    const buttons = [button(accept, () => resolve(box.value)), button(words.cancel, () => {})];
    const dialog = showDialog(title, box, ...(takesFile ? [file] : []), ...buttons);
    dialog.addEventListener('close', () => resolve(undefined));
    file.addEventListener('change', () => {
      resolve(file.files?.[0]?.arrayBuffer().then((bytes) => decodeText(new Uint8Array(bytes))));
      dialog.close();
    });
  });
}
