/** What a lesson is given when it opens: the services that all lessons of a tutor share, its own options, and the mode that builds on it. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Attempt } from '../../../../../lessons/skills/attempt.ts';
import type { SkillStanding } from '../../../../../lessons/skills/learner.ts';
import type { Prepared } from '../../../../../lessons/start/prepare.ts';
import type { Files } from '../../../../../platform/files.ts';
import type { SaveProblem } from '../../../../../platform/save-problem.ts';
import type { Gateway } from '../../../../../shell/laptop/gateway/gateway.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { TutorShell } from '../../../../cluster/tutor-shell.ts';
import type { Focus } from '../../../../pictures/subject/focus.ts';
import type { Attach, WorldProvider } from '../../../live-cluster/provider.ts';
import type { Note } from '../../../prompt/shell/scrollback.ts';
import type { OpenedLesson } from '../../../saving/clusters/saved-lesson.ts';
import type { ProgressStore } from '../../../saving/progress/progress-store.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import type { Mode } from '../mode.ts';
import type { LessonView } from '../view/step-view.ts';
import type { PlayedExercise } from './attempt-keeper.ts';
import type { Watch } from './lesson-reload.ts';

export interface LessonServices {
  readonly files: Files;
  /** The lessons are presented. */
  readonly isTalk?: boolean;
  /** Undefined in a talk, which neither reads nor writes the learner's progress. */
  readonly store: ProgressStore | undefined;
  readonly progressPath: string;
  /** Initial speed of a lesson, in simulated seconds per real second. */
  readonly speed: number;
  /** Boots the lesson's cluster and prepares the lesson, or restores it from `left`. */
  readonly begin: (lesson: Lesson, seed: number, left?: OpenedLesson) => Promise<LessonPlay>;
  /** Gives real clients access to the cluster; absent in a browser. */
  readonly attach?: Attach | undefined;
  readonly openShell: (gateway: Gateway, prepared: Prepared) => TutorShell;
  /** For authors: reloads an open lesson when its files change. */
  readonly watch?: Watch | undefined;
  /** A follower's lesson begins as the speaker's does: with the lesson's own seed, and without a saved cluster. */
  readonly startsAnew?: boolean | undefined;
  /** Current real time in RFC 3339, to schedule reviews. */
  readonly now: () => string;
}

export interface OpenLessonOptions extends LessonServices {
  /** Called with the progress of restoring a saved cluster, 0…1. */
  readonly onShare: (share: number) => void;
  /** The glossary's terms in the lessons that the learner has solved or may skip. */
  readonly knownTerms: ReadonlySet<string>;
  /** Called with the name of this cluster in the sandbox's menu, if another tutor has continued the lesson. */
  readonly onCopy: (name: string) => void;
  /** Set for a task that is opened before its proof has ended. */
  readonly isRefused?: (() => boolean) | undefined;
  /** Whether this tutor has opened the lesson again. A long check that ends after that must not save over the new run. */
  readonly isReopened?: () => boolean;
  /** The index of the step at which a link opens the lesson. */
  readonly linkedStep?: number | undefined;
  readonly extension?: Extension | undefined;
  readonly standings?: () => readonly SkillStanding[];
  readonly list?: (language: Language) => readonly LessonSummary[];
}

/** What a mode that builds on the lesson adds to it. */
export interface Extension {
  readonly mode: Mode;
  /** The id that opens it again, if that is not the lesson's. */
  readonly id?: string;
  /** The facts that the result of an exercise records. */
  readonly exercise?: PlayedExercise;
  /** Grows whenever its part of the view may have changed. */
  readonly revision?: number;
  /** While it is set, it is shown in the place of the lesson's cluster. */
  readonly cluster?: WorldProvider | undefined;
  /** @param view  as that of any lesson */
  viewOf(view: LessonView, language: Language, play: PlayFacts): LessonView;
  /** @param focus  as that of any lesson. @returns the same object until something in it has changed */
  focusOf?(focus: Focus): Focus;
  /** Saves its own data now. @returns the problem if that fails */
  keep?(): SaveProblem | undefined;
  /** @returns what there is to tell since the last call */
  takeNotes?(language: Language): readonly Note[];
}

/** How far the learner is. */
export interface PlayFacts {
  readonly lesson: Lesson;
  readonly result: Attempt | undefined;
  /** The learner has run a command. */
  readonly hasBegun: boolean;
  /** The learner has opened a view such as the X-ray. */
  readonly hasUsedView: boolean;
}
