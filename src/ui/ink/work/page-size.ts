/** How much of a step's text fits on one page. It needs no cluster, so a preview can break its text at the same places. */
import { outputShareOf, type ScreenSize, sideBySide, usualHeight } from './layout.ts';
import type { PageSize } from './pages.ts';

/** What shares the screen with the text. */
interface Surroundings {
  /** `row`: only the scene's short form. */
  readonly scene: 'below' | 'beside' | 'none' | 'row';
  readonly output: 'oneRow' | 'reading' | 'working';
  /** Of the longest command of the step, and of its solution. */
  readonly commandRows: number;
  readonly solutionRows: number;
  /** What the question or the goal takes from the last page. */
  readonly taskRows: number;
}

/** Longer lines are hard to read. */
const widestText = 100;
/** The header, two rules and the prompt. */
const fixedRows = 4;
/** The empty rows above the text and the scene. Only a text that needs them takes them. */
export const gapRows = 2;
/** The rows that the longest page leaves to the scene below it. A lower screen plans only one. */
const sceneRows = { oneRow: 1, reading: 3, working: 4 };

export function textWidthOf({ width }: ScreenSize): number {
  return Math.min(width - 2, widestText);
}

export function pageSizeIn(size: ScreenSize, around: Surroundings): PageSize {
  const { commandRows, scene, solutionRows, taskRows } = around;
  const lacking = Math.max(0, usualHeight - size.height);
  const below = scene === 'below' ? Math.max(1, sceneRows[around.output] - lacking) : Number(scene === 'row');
  const output = around.output === 'oneRow' ? 1 : outputShareOf(size);
  const free = size.height - fixedRows;
  // The long command of a solution takes rows from the output and the scene first, and only then from the text.
  const room = Math.min(free - commandRows - below - output, free - solutionRows - 1);
  const rows = Math.max(2, room);
  const width = scene === 'beside' ? sideBySide.textWidth : textWidthOf(size);
  return { width, rows, lastRows: taskRows === 0 ? rows : room - taskRows };
}
