/** How much of a step's text fits on one page. It needs no cluster, so a preview can break its text at the same places. */
import { sceneSize } from '../scene/sheet.ts';
import { fitsScene, type ScreenSize, usualHeight, wideBand } from './layout.ts';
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
/** A lower screen plans only the scene's one row. */
const wholeSceneFrom = 22;
/** A high screen shares its further rows between the text and the output, until the output has the most. */
const outputRows = { oneRow: { least: 1, most: 1 }, reading: { least: 2, most: 4 }, working: { least: 3, most: 10 } };

export function textWidthOf({ width }: ScreenSize): number {
  return Math.min(width - 2, widestText);
}

export function pageSizeIn(size: ScreenSize, around: Surroundings): PageSize {
  const { commandRows, scene, solutionRows, taskRows } = around;
  const hasWholeScene = scene === 'below' && fitsScene(size) && size.height >= wholeSceneFrom;
  const sceneRows = hasWholeScene ? sceneSize.height : Number(scene === 'below' || scene === 'row');
  const spare = size.height - (hasWholeScene ? usualHeight : usualHeight - sceneSize.height - gapRows);
  const { least, most } = outputRows[around.output];
  const output = Math.min(least + Math.max(0, Math.floor(spare / 2)), most);
  const free = size.height - fixedRows;
  // The long command of a solution takes rows from the output and the scene first, and only then from the text.
  const room = Math.min(free - commandRows - sceneRows - output, free - solutionRows - 1);
  const rows = Math.max(2, room);
  const width = scene === 'beside' ? wideBand.textWidth : textWidthOf(size);
  return { width, rows, lastRows: taskRows === 0 ? rows : room - taskRows };
}
