/** Opens the lists, and decides which row is selected. */

import type { Arrangement } from '../course/arrangements.ts';
import { isOpen } from '../course/lesson-order.ts';
import { returnToList } from '../course/list-state.ts';
import { lessonAfter } from '../course/next-lesson.ts';
import { projectUnderWay } from '../course/project-route.ts';
import type { LessonList } from '../workspaces/lesson-list.ts';
import type { Left } from '../workspaces/workspaces.ts';
import { pathTo, positionOf, type RowPath } from './lists/folding.ts';
import { rowsOf } from './lists/list.ts';
import type { Choice, Learner, ListRow } from './lists/row.ts';
import type { HomeChannel } from './model.ts';

/** A longer group stays folded when its list opens, because it would push the other groups off the screen. */
const longestUnfoldedGroup = 8;

/** @param path  of the row to select; by default, the learner's place */
export function showList(tutor: HomeChannel, arrangement: Arrangement, path = placeIn(tutor, arrangement)): void {
  tutor.send({ type: 'list.arranged', arrangement, ...positionOf(path) });
  returnToList(tutor);
}

/** Shows the first of these lists that has the wanted row, and selects that row. @returns false if none has it */
export function showRow(
  tutor: HomeChannel,
  lists: readonly Arrangement[],
  isWanted: (row: Choice) => boolean,
  learner: Learner = tutor.model(),
): boolean {
  for (const list of lists) {
    const path = pathTo(rowsOf(list, learner, tutor.state.language), isWanted);
    if (!path) continue;
    showList(tutor, list, path);
    return true;
  }
  return false;
}

/** Goes back to a list from a workspace. After a lesson, it selects that lesson, or the one after it if it is finished. */
export function showListAfter(tutor: HomeChannel, { lesson, series }: Left, lessonList: LessonList): void {
  const { arrangement, language } = tutor.state;
  // The view model may still have the progress from before the lesson was left.
  lessonList.invalidate();
  const allLessons = lessonList.all(language);
  const left = allLessons.find(({ id }) => id === lesson?.id);
  const staysInList = arrangement === 'present' || (arrangement === 'practice' && !left);
  const finished = lesson?.isFinished ? lesson.id : series;
  const selected = (finished && lessonAfter(allLessons, finished, arrangement)) || left;
  tutor.send({ type: 'filter.changed', target: 'lessons', query: '' });
  const isSelected = (row: Choice) => row.lesson?.id === selected?.id;
  if (staysInList || !selected) returnToList(tutor);
  else showRow(tutor, [arrangement, 'course', 'pack'], isSelected, { ...tutor.model(), allLessons });
}

/** @returns the index of the row with the recommended lesson, or else with the first open one */
export function nextRowIn(rows: readonly ListRow[]): number {
  const path = pathTo(rows, isRecommended) ?? pathTo(rows, ({ lesson }) => !lesson || isOpen(lesson));
  return path?.[0] ?? 0;
}

function placeIn(tutor: HomeChannel, list: Arrangement): RowPath {
  const rows = rowsOf(list, tutor.model(), tutor.state.language);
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
