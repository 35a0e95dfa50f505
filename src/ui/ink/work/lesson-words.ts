/** The lesson's words: the open page, and below it the question and the goals. Their number of rows changes only when a step or a page opens. */

import { isLastPage } from '../../tutor/modes/lesson/step.ts';
import type { Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { markedPage } from './marked-page.ts';
import { taskRows } from './task.ts';

export function wordsRows(model: TerminalModel): readonly Row[] {
  return [...markedPage(model), ...dueTaskRows(model)];
}

/** The task follows the last page. An incident may be repaired on any page of its ticket. */
export function dueTaskRows(model: TerminalModel): readonly Row[] {
  return isLastPage(model.state) || model.lesson?.ticket ? taskRows(model) : [];
}

/** A lower place keeps the end of the words, where the task is. */
export function wordsIn(model: TerminalModel, height: number): readonly Row[] {
  const rows = wordsRows(model);
  return rows.slice(Math.max(0, rows.length - height));
}
