/** Opens the lists, and decides which row is selected. */

import type { Tutor } from '../../../app/tutor.ts';
import type { Arrangement } from '../../course/arrangements.ts';
import { isOpen } from '../../course/lesson-order.ts';
import { returnToList } from '../../course/list-state.ts';
import { projectUnderWay } from '../../course/project-route.ts';
import { pathTo, positionOf, type RowPath } from './folding.ts';
import { rowsOf } from './list.ts';
import type { Choice, ListRow } from './row.ts';

/** A longer group stays folded when its list opens, because it would push the other groups off the screen. */
const longestUnfoldedGroup = 8;

/** @param path  of the row to select; by default, the learner's place */
export function showList(tutor: Tutor, arrangement: Arrangement, path = placeIn(tutor, arrangement)): void {
  tutor.send({ type: 'list.arranged', arrangement, ...positionOf(path) });
  returnToList(tutor);
}

/** Shows the first of these lists that has the wanted row, and selects that row. @returns false if none has it */
export function showRow(tutor: Tutor, lists: readonly Arrangement[], isWanted: (row: Choice) => boolean): boolean {
  for (const list of lists) {
    const path = pathTo(rowsIn(tutor, list), isWanted);
    if (!path) continue;
    showList(tutor, list, path);
    return true;
  }
  return false;
}

/** @returns the index of the row with the recommended lesson, or else with the first open one */
export function nextRowIn(rows: readonly ListRow[]): number {
  const path = pathTo(rows, isRecommended) ?? pathTo(rows, ({ lesson }) => !lesson || isOpen(lesson));
  return path?.[0] ?? 0;
}

function placeIn(tutor: Tutor, list: Arrangement): RowPath {
  const rows = rowsIn(tutor, list);
  const project = list === 'projects' && projectUnderWay(tutor.model().allLessons);
  if (project) return pathTo(rows, ({ lesson }) => lesson?.id === project.id) ?? [0];
  const [first] = rows;
  if (first?.kind === 'choice' && first.leadsTo.kind === 'exam') return [0];
  const index = nextRowIn(rows);
  const row = rows[index];
  return row?.kind === 'group' && row.rows.length <= longestUnfoldedGroup ? [index, nextRowIn(row.rows)] : [index];
}

function isRecommended({ lesson }: Choice): boolean {
  return lesson?.isNext === true;
}

/** The view model may still have the progress from before a lesson was left. */
function rowsIn(tutor: Tutor, list: Arrangement): readonly ListRow[] {
  const learner = { ...tutor.model(), allLessons: tutor.lessonList.all(tutor.state.language) };
  return rowsOf(list, learner, tutor.text());
}
