/** The open page with its marks: a sign before each command of the step, a line under each new term, and the names of drawn things in bold. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { mentionsOf } from '../../tutor/app/views/mentions.ts';
import { dueCommand } from '../../tutor/modes/lesson/step.ts';
import { findTerm, hasWatchedSleep, termsToExplain } from '../../tutor/modes/lesson/step-markdown.ts';
import { cells, splitAt, withoutColours } from '../../words/line.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import type { PageRow } from './pages.ts';
import { openPage } from './step-text.ts';

const lastPage = memoizeLast<readonly Row[]>();

export function markedPage(model: TerminalModel): readonly Row[] {
  const { lesson, state, step, text, theme } = model;
  const page = openPage(model);
  const names = mentionsOf(model).map(({ word }) => word);
  return lastPage([page, lesson, state.reading, step, names.join(' ')], () =>
    termsToExplain(model)
      .map(text.glossary.nameOf)
      .reduce((rows, term) => underlined(rows, term, theme), page.rows)
      .map((row) => ticked(withWaits(emphasised(row, names, theme), model), model)),
  );
}

/** A thing's name looks the same in the text and in the scene. */
function emphasised(row: PageRow, names: readonly string[], theme: Theme): PageRow {
  if (row.command) return row;
  const spans = names.map((name) => theme.paint('code', name));
  return {
    ...row,
    text: spans.reduce((text, span) => text.replaceAll(span, () => theme.paint('bold', span)), row.text),
  };
}

/** Nobody types a `sleep` that Enter plays as a watch, so it reads as a wait. The row gets no longer, so the pages break where they did. */
function withWaits(row: PageRow, { lesson, text, theme }: TerminalModel): PageRow {
  if (lesson?.isWatching === undefined || !hasWatchedSleep(row.command?.line ?? '')) return row;
  const [, lead = '', code = ''] = /^( {2}[$ ] )(.*)$/.exec(withoutColours(row.text)) ?? [];
  const parts = code.split(/(?:^|; )sleep [\d.]+[smh]?(?:; ?|$)/);
  if (parts.length === 1) return row;
  const painted = parts.map((part) => (part === '' ? '' : theme.paint('code', part)));
  return { ...row, text: lead + painted.join(` ${theme.paint('dim', text.prompt.wait)} `).trim() };
}

/** While a solution is shown, the commands on offer are not those of the text. */
function ticked(row: PageRow, { lesson, state, step, theme }: TerminalModel): Row {
  const { command } = row;
  if (!command?.isFirstRow || lesson?.commands[command.index] !== command.line) return row;
  const isDue = step === 'command' && dueCommand(state) === command.index;
  const hasRun = state.reading.ran.includes(command.index);
  const sign = hasRun ? theme.paint('good', '✓') : isDue ? theme.paint('key', '▸') : ' ';
  return { ...row, text: row.text.replace('$', sign) };
}

/** Underlines the first mention of the term outside commands and code, also if it goes on in the next row. */
function underlined(rows: readonly PageRow[], term: string, theme: Theme): readonly PageRow[] {
  const lines = rows.map(({ command, text }) => (command ? '' : withoutColours(text)));
  const found = findTerm(rows.map((row) => proseOf(row, theme)).join('\n'), term);
  if (!found) return rows;
  let { start } = found;
  return rows.map((row, index) => {
    const line = lines[index] ?? '';
    const indent = line.length - line.trimStart().length;
    const [from = 0, to = 0] = [start, start + found.end - found.start].map((at) =>
      cells(line.slice(0, Math.max(indent, at))),
    );
    start -= line.length + 1;
    if (from === to) return row;
    const [before, rest] = splitAt(row.text, from);
    const [word, after] = splitAt(rest, to - from);
    const spot = { from, to, click: { kind: 'command', command: 'word', argument: term } } as const;
    return { ...row, text: before + theme.paint('term', word) + after, spots: [...(row.spots ?? []), spot] };
  });
}

/** @returns the row without colours, and with an `x` for each character of a code span, so that the other words keep their places */
function proseOf({ command, text }: PageRow, theme: Theme): string {
  const [open = '', close = ''] = theme.paint('code', ' ').split(' ');
  const [first = '', ...spans] = open === '' ? [text] : text.split(open);
  const masked = spans.map((span) => {
    const [code = '', ...after] = span.split(close);
    return 'x'.repeat(withoutColours(code).length) + after.join('');
  });
  return command ? '' : withoutColours(first + masked.join(''));
}
