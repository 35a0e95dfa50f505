/** Everything that a view of the tutor may read: the machine's snapshot, and the cluster and the shell at that moment. */

import type { Channel } from '../../core/channel.ts';
import type { ExamModel } from '../../modes/exam/exam-view.ts';
import type { HomeModel } from '../../modes/home/model.ts';
import type { LessonModel } from '../../modes/lesson/step.ts';
import type { MenuModel } from '../../modes/sandbox/menu.ts';
import type { Flip } from '../../modes/website/website-key.ts';
import type { TutorEvent } from '../statechart/events.ts';
import type { TutorState } from '../statechart/state.ts';
import type { Text } from '../text/text.ts';

export interface ViewModel extends ExamModel, HomeModel, LessonModel, MenuModel {
  readonly state: TutorState;
  readonly text: Text;
  /** Where progress is kept. */
  readonly progressPath: string;
  /** @returns what was last switched off or on in the cluster of the first screen */
  lastFlip?(): Flip | undefined;
}

/** The channel of a part that works with all features. */
export type AppChannel = Channel<ViewModel, TutorEvent>;

/** A lesson of level 1 has a shorter help, and fewer controls in the page. */
export function isBeginnerLesson({ allLessons, lesson }: ViewModel): boolean {
  return allLessons.find(({ id }) => id === lesson?.id)?.level === 1;
}
