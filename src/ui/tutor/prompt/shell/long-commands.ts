/** Commands of several lines in the shell's output. As in bash, each further line stands behind the prompt `> `. */

import { clip, wrap } from '../../../words/line.ts';
import type { Note } from './scrollback.ts';

type Line = Note | string;

const continuedPrompt = '> ';
/** A line that begins with the prompt of a shell. */
export const shellLine = /^([\w@.-]+:\S*|\/\S* )[$#] /;

/** On a big screen of 80×24, this many further lines leave room for the picture and some output. */
const mostWholeLines = 7;
const joined = { rows: 5, columns: 74 };

export function withContinuedPrompts(command: string): string {
  return command.replaceAll('\n', `\n${continuedPrompt}`);
}

/** For a row or a button that names a command. Lines that end in `\` count as one. */
export function firstLineOf(command: string): string {
  return command.replace(/ +\\\n\s*/g, ' ').replace(/\n.*/s, ' …');
}

/** @returns the lines that continue the command at this index, without their prompts; none if no command is there */
export function continuationAt(lines: readonly Line[], index: number): string[] {
  const further: string[] = [];
  if (!shellLine.test(String(lines[index]))) return further;
  for (let at = index + 1; String(lines[at]).startsWith(continuedPrompt); at++)
    further.push(String(lines[at]).slice(continuedPrompt.length));
  return further;
}

/** For an audience: the lines of a long manifest run on in a few rows, which show more of it than its first lines would. */
export function withShortCommands(lines: readonly Line[]): Line[] {
  const shown: Line[] = [];
  for (let index = 0; index < lines.length; index++) {
    const further = continuationAt(lines, index);
    shown.push(lines[index] ?? '');
    if (further.length <= mostWholeLines) continue;
    shown.push(...joinedRows(further).map((row) => continuedPrompt + row));
    index += further.length;
  }
  return shown;
}

function joinedRows(lines: readonly string[]): string[] {
  const parts = lines.map((line) => line.replace(/\\$/, '').replace(/\s+/g, ' ').trim()).filter((line) => line !== '');
  const rows = wrap(parts.join(' · ').replaceAll(': · ', ': '), joined.columns);
  const last = rows.splice(joined.rows - 1).join(' ');
  return last === '' ? rows : [...rows, clip(last, joined.columns)];
}
