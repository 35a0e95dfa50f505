/**
 * Recognizes a paste that has no markers, as on Windows before Node 22.17: text that goes on after a line break faster than anybody types.
 * Read as keys, each Tab would become spaces in the editor, or complete a command.
 */

import { readWord } from '../../tutor/core/tutor-words.ts';
import { lineLimit } from '../../tutor/prompt/shell/shell-pane.ts';
import { type Input, KeyReader, pasteLimit } from './keys.ts';

/** Where text goes now; undefined where its characters are keys, as in a list or a search. */
export type PasteTarget = 'editor' | 'prompt' | undefined;

/** Two keys that arrive within this time were not typed by hand. */
const inhumanMs = 5;
/** How long to wait for the next read of a paste. At the prompt it is short, because a typed-ahead command waits that long. */
const quietMs = { editor: 150, prompt: 30 };
/** More characters at once are a paste even without a line break. */
const longestTyped = 256;

/** @returns the handler of the inputs of one read */
export function detectUnmarkedPaste(
  target: () => PasteTarget,
  pass: (inputs: readonly Input[]) => void,
): (inputs: readonly Input[]) => void {
  let held = '';
  let size = 0;
  let isPaste = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastReadMs = Number.NEGATIVE_INFINITY;

  const hold = (text: string) => {
    size += text.length;
    isPaste ||= size > longestTyped || /\n[^\n]/.test(held.slice(-1) + text);
    if (size <= pasteLimit) held += text;
  };
  const release = () => {
    const [text, length, wasPaste] = [held, size, isPaste];
    [held, size, isPaste] = ['', 0, false];
    if (length > (target() === 'prompt' ? lineLimit : pasteLimit)) pass([{ kind: 'pasteTooLong', size: length }]);
    else if (wasPaste) pasteLines(text, target, pass);
    else if (text !== '') pass(keysOf(text));
  };

  return (inputs) => {
    clearTimeout(timer);
    const nowMs = performance.now();
    const isInhuman = inputs.length > 1 || nowMs - lastReadMs < inhumanMs;
    lastReadMs = nowMs;
    const [first] = inputs;
    // A single key after a pause is typed, unless it is a line break between two reads of a paste.
    if (!isInhuman && !(isPaste && first && characterOf(first) === '\n')) {
      release();
      return pass(inputs);
    }
    let text = '';
    for (const input of inputs) {
      text += characterOf(input);
      if (characterOf(input) !== '') continue;
      hold(text);
      text = '';
      release();
      pass([input]);
    }
    hold(text);
    const place = target();
    if (place === undefined || !(isPaste || /[\n\t]/.test(held))) return release();
    // After a slow frame, timers run before the next read, which may be waiting already.
    timer = setTimeout(() => {
      timer = setTimeout(release);
    }, quietMs[place]);
  };
}

/** The prompt runs the lines one by one, as bash does without markers, so that typing ahead and scripts that send keys work. */
function pasteLines(text: string, target: () => PasteTarget, pass: (inputs: readonly Input[]) => void): void {
  let isAfterCommand = false;
  for (let start = 0; start < text.length; ) {
    const place = target();
    if (place === 'editor') {
      pass([{ kind: 'paste', text: text.slice(start) }]);
      return;
    }
    // Enter on an empty line would move the lesson on, so empty lines between commands go with the next one.
    const nextLine: RegExp = isAfterCommand ? /(\n*[^\n]+|)(\n?)/y : /([^\n]*)(\n?)/y;
    nextLine.lastIndex = start;
    const [whole = '', line = '', end = ''] = nextLine.exec(text) ?? [];
    start += whole.length;
    // A Tab at the very end asks for completion.
    const isTyped = place === undefined || line === '' || (end === '' && /\S\t$/.test(line));
    pass(isTyped ? keysOf(whole) : [{ kind: 'paste', text: line }, ...keysOf(end)]);
    isAfterCommand = !isTyped && !/^\s*\d\s*$/.test(line) && readWord(line) === undefined;
  }
}

/** @returns the empty string for what no pasted text contains */
function characterOf(input: Input): string {
  if (input.kind !== 'key') return '';
  return input.name === 'enter' ? '\n' : input.name === 'tab' ? '\t' : input.text;
}

function keysOf(text: string): Input[] {
  return new KeyReader().push(text);
}
