/** Escapes control characters in output, so that objects and log lines cannot send escape sequences to the terminal. */

import { type PagedPiece, splitPaged } from '../../../sim/lib/linux/paged-output.ts';
import { REDRAW } from '../../../sim/lib/linux/redraw.ts';

/**
 * @param how  the piece, if `less` or `more` has printed the text, for a terminal that has a pager; the text in it is not escaped.
 *             `redraw` comes without text, and says that what follows replaces what the command has printed since its last `redraw`
 */
export type Write = (text: string, how?: PagedPiece | 'redraw') => void;

export function writeClean(output: string, write: Write): void {
  for (const part of splitPaged(output)) {
    if (typeof part !== 'string') write(cleanText(part.text), part);
    else
      for (const [index, screen] of part.split(REDRAW).entries()) {
        if (index > 0) write('', 'redraw');
        if (screen !== '') write(cleanText(screen));
      }
  }
}

/** Drops the sequences that set colours and move the cursor. The marks of `watch` and of a pager stay. */
export function withoutEscapes(text: string): string {
  return text.replace(/\u001b(?:\[[0-?]*[ -/]*[@-~]|\(B)/g, '');
}

/** The only escape sequence that the shell writes, as a piece of its own. */
export const CLEAR_SCREEN = '\u001b[H\u001b[2J';

/**
 * Makes control characters visible, except newline and tab: ESC becomes `^[`, a carriage return `\r`. One that only ends a line, as in
 * HTTP, is dropped.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/get/table_printer.go, terminal escaping of kubectl
 */
export function cleanText(text: string): string {
  return text
    .replaceAll(REDRAW, '\n')
    .replaceAll('\r\n', '\n')
    .replace(/\0+|[\u0001-\u0008\u000b-\u001f\u007f-\u009f]/g, (char) => {
      const code = char.charCodeAt(0);
      // A device or a sparse file gives millions of zeros, so a whole run is replaced at once.
      if (code === 0) return '^@'.repeat(char.length);
      if (char === '\r') return '\\r';
      if (code < 0x20) return `^${String.fromCharCode(code + 0x40)}`;
      return code === 0x7f ? '^?' : `\\u00${code.toString(16)}`;
    });
}
