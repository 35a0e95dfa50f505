/** Types into the built-in editor as a terminal would, and reads its screen. */

import type { Language } from '../../../../../src/sim/lib/language.ts';
import { KeyReader } from '../../../../../src/ui/ink/input/keys.ts';
import { documentRows, drawDocument } from '../../../../../src/ui/ink/text-editor/draw-document.ts';
import { createTheme } from '../../../../../src/ui/ink/theme.ts';
import {
  afterSaving,
  pasteInDocument,
  pressInDocument,
  type TextDocument,
} from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';

export const keys = {
  esc: '\x1b',
  up: '\x1b[A',
  down: '\x1b[B',
  right: '\x1b[C',
  end: '\x1b[F',
  delete: '\x1b[3~',
  backspace: '\x7f',
  pageDown: '\x1b[6~',
  pageUp: '\x1b[5~',
  shiftTab: '\x1b[Z',
  wordRight: '\x1b[1;5C',
  undo: '\x1bu',
  redo: '\x1be',
};

export const ctrl = (letter: string) => String.fromCharCode(letter.charCodeAt(0) & 0x1f);

/** @param bursts  input with a pause after each, so that a lone Esc is a key */
export function type(start: TextDocument, ...bursts: readonly string[]): TextDocument {
  const reader = new KeyReader();
  return bursts
    .flatMap((burst) => [...reader.push(burst), ...reader.flush()])
    .reduce((document, input) => {
      if (input.kind === 'key') return afterSaving(pressInDocument(document, input, documentRows(10)), undefined);
      return input.kind === 'paste' ? pasteInDocument(document, input.text) : document;
    }, start);
}

const plain = createTheme({ hasColour: false, isAscii: false, isPlain: true });

export function screenOf(document: TextDocument, width = 60, height = 10, language: Language = 'en'): string[] {
  return drawDocument(document, width, height, plain, language).map((line) => line.trimEnd());
}
