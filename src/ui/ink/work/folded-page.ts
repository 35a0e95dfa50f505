/** Folds the open page around its task. It loses its empty rows first, and then whole paragraphs, items and lines of code. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { hasOpenTask, isLastPage } from '../../tutor/modes/lesson/step.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { markedPage } from './marked-page.ts';
import type { PageRow, PartKind } from './pages.ts';
import { openPage } from './step-text.ts';

interface Part {
  readonly kind: PartKind;
  /** Indexes into the page. */
  readonly rows: number[];
}

/** The indexes of the rows that a folded page shows. */
type Fold = readonly number[];

/** A task that is a list keeps as many items as fit in this share of the screen's height. */
const shareOfTask = 1 / 4;

const lastFolds = memoizeLast<readonly Fold[]>();

/** @returns descending; the last one is the height of the task alone */
export function foldedHeights(model: TerminalModel): number[] {
  return foldsOf(model).map(({ length }) => length);
}

/** @returns the open page with its marks, in at most so many rows */
export function pageIn(model: TerminalModel, height: number): readonly Row[] {
  const rows = markedPage(model);
  if (rows.length <= height) return rows;
  const folds = foldsOf(model);
  const fold = folds.find(({ length }) => length <= height) ?? folds.at(-1) ?? [];
  return rows.filter((_, index) => fold.includes(index)).slice(0, height);
}

/** The parts before the task go first, and then those after it, the farthest first. */
function foldsOf(model: TerminalModel): readonly Fold[] {
  const page = openPage(model);
  return lastFolds([page, model.lesson, model.state.height], () => {
    const parts = partsOf(page.rows);
    const rowsOf = (from: number, to: number) => parts.slice(from, to).flatMap(({ rows }) => rows);
    const task = taskOf(parts, model);
    const start = task ? parts.indexOf(task) : parts.length;
    let end = start + 1;
    while (parts[end]?.kind === 'item' && rowsOf(start, end + 1).length <= model.state.height * shareOfTask) end++;
    return [
      ...parts.slice(0, start).map((_, dropped) => rowsOf(dropped, parts.length)),
      ...parts.slice(end).map((_, dropped) => rowsOf(start, parts.length - dropped)),
      rowsOf(start, end),
    ];
  });
}

function partsOf(rows: readonly PageRow[]): Part[] {
  const parts: Part[] = [];
  for (const [index, { begins, text }] of rows.entries()) {
    if (text === '') continue;
    const open = begins ? undefined : parts.at(-1);
    const part = open ?? { kind: begins ?? 'other', rows: [] };
    if (!open) parts.push(part);
    part.rows.push(index);
  }
  return parts;
}

/** @returns undefined if the page asks for nothing, or if the task stands elsewhere: a question above the prompt, a ticket in the header */
function taskOf(parts: readonly Part[], { exam, lesson, state }: TerminalModel): Part | undefined {
  if (exam?.openTask)
    return parts.find(({ kind }) => kind === 'item') ?? parts.find(({ kind }) => kind === 'paragraph');
  if (!lesson || lesson.ticket || lesson.kind === 'debrief' || (lesson.question && isLastPage(state))) return undefined;
  if (lesson.kind === 'do' && !hasOpenTask(lesson)) return undefined;
  const named = parts.find(({ kind }) => kind === 'task');
  return named ?? parts.findLast(({ kind }) => kind === 'paragraph' || kind === 'heading');
}
