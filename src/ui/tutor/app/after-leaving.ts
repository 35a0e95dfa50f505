/** Decides where the user goes after leaving a lesson, a page of text or the sandbox. */

import { returnToList } from '../modes/course/list-state.ts';
import { showListAfter } from '../modes/home/show-list.ts';
import type { LessonList } from '../modes/workspaces/lesson-list.ts';
import type { Left } from '../modes/workspaces/workspaces.ts';
import type { AppChannel } from './views/view-model.ts';

/** @param endChosenTalk  is given during a talk from the list, which is still as the speaker has left it */
export function goOnAfterLeaving(tutor: AppChannel, left: Left, list: LessonList, endChosenTalk?: () => void): void {
  if (endChosenTalk) {
    returnToList(tutor);
    endChosenTalk();
    tutor.send({ type: 'talk.ended' });
  } else if (left.lesson?.mode.policy.isAfterExam) tutor.send({ type: 'screen.opened', screen: 'examResult' });
  else showListAfter(tutor, left, list);
}
