/** The lesson's words: the open page, and below it the question and the goals. Their number of rows changes only when a step or a page opens. */

import { isLastPage } from '../../tutor/modes/lesson/step.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { markedPage } from './marked-page.ts';
import { isWatched } from './picture-place.ts';
import { taskRows } from './task.ts';

/** `zoom` leaves only what the learner has to do. */
export function wordsRows(model: TerminalModel): readonly Row[] {
  const { state } = model;
  const text = state.isZoomed && !isWatched(model) ? [] : markedPage(model);
  return isLastPage(state) ? [...text, ...taskRows(model)] : text;
}

/** A tiny window keeps the end of the words, where the task is. */
export function wordsIn(model: TerminalModel, height: number): readonly Row[] {
  const rows = wordsRows(model);
  return rows.slice(Math.max(0, rows.length - height));
}
