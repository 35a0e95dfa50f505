/** Everything that a view of the tutor may read: the machine's snapshot, and the cluster and the shell at that moment. */

import type { Channel } from '../../core/channel.ts';
import type { CommonModel } from '../../core/common-state.ts';
import type { LessonSummary } from '../../modes/course/lesson-summary.ts';
import type { Onward, TextPageView } from '../../modes/course/text-page.ts';
import type { ExamModel } from '../../modes/exam/exam-view.ts';
import type { UnfinishedIncident } from '../../modes/incident/incident-choice.ts';
import type { StepState } from '../../modes/lesson/step.ts';
import type { LessonView } from '../../modes/lesson/view/step-view.ts';
import type { SkillsOverview } from '../../modes/practice/overview.ts';
import type { Flip } from '../../modes/website/website-key.ts';
import type { TerminalState } from '../../prompt/shell/shell-pane.ts';
import type { SavedMoment } from '../../saving/clusters/sandbox-files.ts';
import type { UnfinishedExam } from '../../saving/exam/sitting-file.ts';
import type { TutorEvent } from '../statechart/events.ts';
import type { TutorState } from '../statechart/state.ts';
import type { Text } from '../text/text.ts';

export interface ViewModel extends ExamModel, CommonModel {
  /** Set in a lesson that is not being presented. */
  readonly step: StepState | undefined;
  readonly state: TutorState;
  readonly text: Text;
  /** @returns the lessons that match the search of a list, best first */
  found(): readonly LessonSummary[];
  /** All lessons, unfiltered, in the order of the tracks. */
  readonly allLessons: readonly LessonSummary[];
  /** The learner's skills and today's exercises. */
  overview(): SkillsOverview;
  readonly lesson: LessonView | undefined;
  /** The page of text before or after exercises. */
  readonly textPage?: TextPageView | undefined;
  /** The lesson or series that Enter opens at the end of the lesson, the stage or the page. */
  readonly following?: Onward | undefined;
  /** The shell of the lesson, the sandbox or the exam's task. */
  readonly terminal?: TerminalState | undefined;
  readonly unfinishedExam?: UnfinishedExam | undefined;
  readonly unfinishedIncidents?: readonly UnfinishedIncident[] | undefined;
  /** Where progress is kept. */
  readonly progressPath: string;
  /** @returns what was last switched off or on in the cluster of the first screen */
  lastFlip?(): Flip | undefined;
  /** @returns the clusters saved in the sandbox */
  savedMoments(): readonly SavedMoment[];
}

/** The channel of a part that works with all features. */
export type AppChannel = Channel<ViewModel, TutorEvent>;

/** A lesson of level 1 has a shorter help, and fewer controls in the page. */
export function isBeginnerLesson({ allLessons, lesson }: ViewModel): boolean {
  return allLessons.find(({ id }) => id === lesson?.id)?.level === 1;
}
