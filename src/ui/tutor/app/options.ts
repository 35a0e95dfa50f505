/** The options of a tutor. */

import type { ExamPlan } from '../../../lessons/exam/plan.ts';
import type { TutorPlatform } from '../../../platform/platform.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { ClusterProvider } from '../live-cluster/cluster-provider.ts';
import type { ExamOptions } from '../modes/exam/open-exam.ts';
import type { Coach } from '../modes/lesson/coach.ts';
import type { Talk } from '../modes/talk/talk.ts';
import type { Demo } from '../modes/website/website.ts';
import type { LessonProvider } from '../modes/workspaces/lesson-provider.ts';
import type { Tutor } from './tutor.ts';

export interface TutorOptions extends ExamOptions {
  readonly createCoach?: (tutor: Tutor) => Coach;
  readonly platform: TutorPlatform;
  readonly language: Language;
  /** Called when the user switches the language. */
  readonly onLanguage?: ((language: Language) => void) | undefined;
  readonly lessons: LessonProvider;
  /** Opens the cluster of the first screen. Without it, that screen shows the sandbox's cluster. */
  readonly openDemo?: (() => Promise<Demo>) | undefined;
  /** Opens a new copy of the first screen's cluster, for the sandbox. */
  readonly openWebsite?: (() => Promise<ClusterProvider>) | undefined;
  /** Creates a cluster for the sandbox. */
  readonly openCluster: (world?: World, isOld?: boolean, lost?: readonly string[]) => ClusterProvider;
  /** Start on the page before this exam. */
  readonly exam?: ExamPlan | undefined;
  /** Start in the sandbox. */
  readonly isSandbox?: boolean;
  /** The name under which the sandbox saves its cluster (default `last-cluster`). */
  readonly sandboxName?: string | undefined;
  readonly progressPath: string;
  /** What to tell the user first. */
  readonly message: string;
  /** Start in this lesson; `next` for the recommended one. */
  readonly lessonId?: string | undefined;
  /** If that is an incident: the mark of the catalogue of the person who has shared it. */
  readonly sharedMark?: string | undefined;
  /** The index of the step of that lesson that a link names. */
  readonly linkedStep?: number | undefined;
  /** The learner cannot leave that lesson, as in a course page. */
  readonly isOnlyLesson?: boolean;
  /** Large print for a projector. */
  readonly isLarge?: boolean;
  /** Play the lesson automatically. */
  readonly isAuto?: boolean;
  /** Present lessons to an audience. */
  readonly talk?: Talk | undefined;
  /** Carries out `Tutor.present`. */
  readonly present?: (tutor: Tutor, id: string, minutes: number | undefined) => Promise<void>;
  readonly onQuit: (status: number) => void;
  /** Called with an unexpected error of the tutor itself. */
  readonly onBug: (error: unknown) => void;
}
