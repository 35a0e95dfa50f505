/** Paints the rows of the first screen and of the lists: a sign, a name, a note in its column, and a figure at the end. */

import { type Standing, standingSigns } from '../../tutor/modes/course/lesson-summary.ts';
import type { VisibleRow } from '../../tutor/modes/home/lists/folding.ts';
import { cells, clip, ends, neutralise, toWidth, withoutColours } from '../../words/line.ts';
import { button, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Style, Theme } from '../theme.ts';

const standingStyles: Readonly<Record<Standing, Style>> = {
  new: 'dim',
  started: 'info',
  solved: 'good',
  placed: 'dim',
};

const gap = 2;

export function standingSign(standing: Standing, paint: Theme['paint']): string {
  return paint(standingStyles[standing], standingSigns[standing]);
}

export function listRows(rows: readonly VisibleRow[], width: number, { state, theme }: TerminalModel): Row[] {
  const hasSigns = rows.some((row) => signOf(row, theme) !== ' ');
  const parts = rows.map((visible) => ({
    depth: visible.path.length,
    start: `${'  '.repeat(visible.path.length)}${hasSigns ? `${signOf(visible, theme)} ` : ''}${neutralise(visible.row.name)}`,
    note: neutralise(visible.row.note),
    figure: figureOf(visible, theme),
    advice: theme.paint('accent', visible.isUnfolded ? '' : (visible.row.advice ?? '')),
  }));
  // The notes of one depth share a column.
  const columns = new Map<number, number>();
  for (const { depth, note, start } of parts)
    if (note !== '') columns.set(depth, Math.max(columns.get(depth) ?? 0, cells(start) + gap));
  const spaceBeside = ({ depth, figure, note }: (typeof parts)[number]) =>
    width - (columns.get(depth) ?? 0) - cells(note) - cells(figure) - 1;
  // If one note has no room, those of its depth are left out; the description has the selected one. The entries need theirs.
  const crowded = new Set(
    parts.filter((part) => state.arrangement !== 'start' && spaceBeside(part) < 1).map(({ depth }) => depth),
  );
  return parts.map(({ advice, depth, figure, note, start }, index) => {
    const left =
      note === '' || crowded.has(depth) ? start : toWidth(start, columns.get(depth) ?? 0) + theme.paint('dim', note);
    const endings = advice === '' ? [figure] : [`${advice}  ${figure}`, advice, figure];
    const end = endings.find((each) => cells(left + each) + gap <= width) ?? '';
    const line = ends(left, `${end} `, width);
    const text = index === state.homeRow ? theme.paint('selected', `▸${withoutColours(line).slice(1)}`) : line;
    return button(text, { kind: 'row', list: 'lessons', index });
  });
}

/** @returns at most `count` lines of a description, with `…` if it goes on */
export function firstLines(lines: readonly string[], count: number, width: number): string[] {
  return lines.slice(0, count).map((line, at) => (at === count - 1 ? clip(lines.slice(at).join(' '), width) : line));
}

function signOf({ isUnfolded, row }: VisibleRow, { paint }: Theme): string {
  if (row.kind === 'group') return paint('dim', isUnfolded ? '−' : '+');
  return row.lesson ? standingSign(row.lesson.standing, paint) : ' ';
}

function figureOf({ row }: VisibleRow, { paint }: Theme): string {
  if (row.kind === 'choice' || !row.hasSigns) return paint('dim', row.figure ?? '');
  return row.lessons.map(({ standing }) => standingSign(standing, paint)).join(' ');
}
