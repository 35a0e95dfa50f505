/** Decides where the user goes after leaving a lesson, a page of text or the sandbox. */

import { returnToList } from '../modes/course/list-state.ts';
import { showListAfter } from '../modes/home/show-list.ts';
import type { Left } from '../modes/workspaces/workspaces.ts';
import type { Tutor } from './tutor.ts';

export function goOnAfterLeaving(tutor: Tutor, left: Left): void {
  if (tutor.chosenTalk) endChosenTalk(tutor);
  else if (left.lesson?.mode.policy.isAfterExam) tutor.send({ type: 'screen.opened', screen: 'examResult' });
  else showListAfter(tutor, left, tutor.lessonList);
}

/** The list is still as the speaker has left it. */
function endChosenTalk(tutor: Tutor): void {
  returnToList(tutor);
  tutor.talk?.getSnapshot().context.presenter.close();
  tutor.chosenTalk = undefined;
  tutor.send({ type: 'talk.ended' });
}
