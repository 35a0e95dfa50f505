/** Draws the shell's output with the tutor's notes, and the prompt. */

import { laptopPrompt } from '../../../shell/laptop/prompt/laptop-prompt.ts';
import { searchResult } from '../../tutor/prompt/shell/line-editor.ts';
import { shellLine } from '../../tutor/prompt/shell/long-commands.ts';
import type { Note, Scrollback } from '../../tutor/prompt/shell/scrollback.ts';
import type { TerminalState } from '../../tutor/prompt/shell/shell-pane.ts';
import { neutralise, withoutColours, wrap } from '../../words/line.ts';
import { holds } from '../../words/matching.ts';
import { withCursor, withoutTabs } from '../parts/cursor.ts';
import { breakAnywhere, fitLines, outputRows } from '../parts/wide-output.ts';
import { joined, type Row, rowsFrom } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style, Theme } from '../theme.ts';
import { markdownRows } from './pages.ts';

const toneStyle: Readonly<Record<Note['tone'], Style>> = {
  hint: 'accent',
  info: 'dim',
  remark: 'warn',
  right: 'good',
  wrong: 'bad',
};

export interface Output {
  /** At most as many as asked for, newest at the bottom. */
  readonly rows: readonly Row[];
  /** The scroll position, limited to what there is. */
  readonly offset: number;
  /** The most columns that a table in view has lost. */
  readonly hiddenColumns: number;
  /** The lines of the last command's output that are not whole in view. */
  readonly above: number;
  /** Index of the first line that is whole in view. */
  readonly firstLine: number;
}

/** `watch` clears the screen, and repeats its command in this line. */
const watchTitle = /^Every [\d.]+s: /;

/**
 * @param filter    shows only lines that contain these words
 * @param commands  `spaced` sets off each command with an empty row, and shows notes only while it is scrolled; `solid` lets an audience find it among the output
 */
export function outputOf(
  scrollback: Scrollback,
  width: number,
  height: number,
  theme: Theme,
  filter = '',
  commands: 'plain' | 'solid' | 'spaced' = 'plain',
): Output {
  const { lines } = scrollback;
  const lineAt = (index: number) => {
    const entry = lines[index];
    return typeof entry === 'string' ? withShortPrompt(entry, theme) : '';
  };
  const wanted = height + scrollback.offset;
  const hasNotes = filter === '' && (commands !== 'spaced' || scrollback.offset > 0);
  const inSight: number[] = [];
  for (
    let index = lines.length - (lines.at(-1) === '' ? 2 : 1);
    index >= 0 && inSight.length < Math.max(1, wanted);
    index--
  ) {
    const entry = lines[index] ?? '';
    if (typeof entry === 'string' ? filter === '' || holds(withoutColours(entry), filter) : hasNotes)
      inSight.push(index);
  }
  const fitted = fitLines(lineAt, inSight.reverse(), width, (index) => commandAbove(scrollback, index));
  const all = inSight.flatMap((index) => {
    const { hiddenColumns = 0, rows = [] } = fitted.get(index) ?? {};
    const entry = lines[index] ?? '';
    const solid = commands === 'solid' ? solidRows(entry, width, theme) : undefined;
    const own = typeof entry === 'string' ? rowsFrom(solid ?? rows) : noteRows(entry, width, theme);
    const space =
      commands === 'spaced' && isSetOff(scrollback, index)
        ? [{ row: { text: '' }, hiddenColumns, firstWhole: index }]
        : [];
    return [...space, ...own.map((row, at) => ({ row, hiddenColumns, firstWhole: index + Number(at > 0) }))];
  });
  const offset = Math.max(0, Math.min(scrollback.offset, all.length - height));
  const shown = all.slice(Math.max(0, all.length - offset - height), all.length - offset);
  const hiddenColumns = Math.max(0, ...shown.map((each) => each.hiddenColumns));
  const firstLine = shown[0]?.firstWhole ?? (height > 0 ? 0 : lines.length - 1);
  const isOutput = (line: Note | string) => hasNotes || typeof line === 'string';
  const above = lines.slice(scrollback.commandAt + 1, firstLine).filter(isOutput).length;
  return { rows: shown.map(({ row }) => row), offset, hiddenColumns, above, firstLine };
}

/** @returns the command that has printed this line, with the lines that continue it; empty if it is gone */
function commandAbove({ lines }: Scrollback, index: number): string {
  let continued = '';
  for (let at = index - 1; at >= 0; at--) {
    const line = lines[at];
    if (typeof line !== 'string') continue;
    if (shellLine.test(line) || watchTitle.test(line)) return line + continued;
    continued = line.startsWith('> ') ? line.slice(1) + continued : '';
  }
  return '';
}

/** @returns undefined unless the line is a command on the laptop */
function solidRows(line: Note | string, width: number, theme: Theme): string[] | undefined {
  if (typeof line !== 'string' || !line.startsWith(laptopPrompt)) return undefined;
  const rows = wrap(`$ ${withoutColours(line.slice(laptopPrompt.length))}`, width);
  return rows.map((row) => theme.paint('selected', theme.paint('bold', row)));
}

/** An empty row separates a command from the output before it. */
function isSetOff({ lines }: Scrollback, index: number): boolean {
  const [before = '', line] = [lines[index - 1], lines[index]];
  return typeof line === 'string' && shellLine.test(line) && before !== '';
}

/** The laptop's whole prompt stands below; in the output it would only push the command into a second row. */
function withShortPrompt(line: string, theme: Theme): string {
  return line.startsWith(laptopPrompt) ? theme.paint('bold', `$ ${line.slice(laptopPrompt.length)}`) : line;
}

const drawnNotes = new WeakMap<Note, { readonly width: number; readonly rows: readonly Row[] }>();

export function noteRows(note: Note, width: number, theme: Theme): readonly Row[] {
  const known = drawnNotes.get(note);
  if (known?.width === width) return known.rows;
  const output = outputRows(
    (note.output ?? []).map((line) => neutralise(line, true)),
    width - 2,
    // A note quotes the command whose output it shows.
    note.markdown,
  );
  const rows = [...markdownRows(note.markdown, width - 2, theme), ...rowsFrom(output)].map((row) =>
    joined(`${theme.paint(toneStyle[note.tone], '▌')} `, row),
  );
  drawnNotes.set(note, { width, rows });
  return rows;
}

/** @returns at most `height` rows, among them the one with the cursor */
export function promptRows(
  terminal: TerminalState,
  hasCursor: boolean,
  width: number,
  height: number,
  model: TerminalModel,
): Row[] {
  const rows = promptLines(terminal, hasCursor, model).flatMap((line) => breakAnywhere(line, width));
  const { line, cursor } = terminal.editor;
  const below =
    line
      .slice(cursor)
      .split('\n')
      .flatMap((rest) => breakAnywhere(rest, width)).length - 1;
  const end = Math.max(height, rows.length - Math.max(0, below - 1));
  return rowsFrom(rows.slice(end - height, end));
}

function promptLines(
  { editor, isBusy, isWaiting, prompt }: TerminalState,
  hasCursor: boolean,
  model: TerminalModel,
): string[] {
  const { text, theme } = model;
  // Elsewhere the line above the prompt says it.
  const toStop = isWaiting && !model.policy.hasCoach ? text.shell.toStop : '';
  if (isBusy) return [hasCursor ? `${theme.paint('selected', ' ')} ${theme.paint('dim', toStop)}` : ''];
  if (editor.search) {
    const found = searchResult(editor);
    const what = found ?? theme.paint('dim', editor.search.query === '' ? '' : text.shell.noMatch);
    return `${theme.paint('accent', `(${text.shell.search}) '${editor.search.query}'`)}: ${withoutTabs(what)}`.split(
      '\n',
    );
  }
  return `${theme.paint('good', neutralise(prompt))}${hasCursor ? withCursor(editor, theme) : withoutTabs(editor.line)}`
    .split('\n')
    .map((row, index) => (index === 0 ? row : `${theme.paint('dim', '> ')}${row}`));
}
