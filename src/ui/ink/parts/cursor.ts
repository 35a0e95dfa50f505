/** Draws the line that the user is typing. */

import type { Editor } from '../../tutor/prompt/shell/line-editor.ts';
import type { Theme } from '../theme.ts';

/** @returns the line with a visible cursor */
export function withCursor({ line: typed, cursor }: Editor, theme: Theme): string {
  const line = withoutTabs(typed);
  const under = line.slice(cursor, cursor + ((line.codePointAt(cursor) ?? 0) > 0xffff ? 2 : 1));
  const rest = line.slice(cursor + under.length);
  return under === '' || under === '\n'
    ? `${line.slice(0, cursor)}${theme.paint('selected', ' ')}${under}${rest}`
    : `${line.slice(0, cursor)}${theme.paint('selected', under)}${rest}`;
}

/** A pasted tab takes one cell, like every other character of the line. */
export function withoutTabs(line: string): string {
  return line.replaceAll('\t', ' ');
}
