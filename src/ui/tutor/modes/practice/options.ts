/** What a series of exercises needs of the lessons and the learner's progress. */

import type { Lesson, LessonHead } from '../../../../lessons/format/lesson/lesson.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Advice } from '../../saving/progress/advice.ts';
import type { Progress } from '../../saving/progress/progress-file.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import type { OpenLesson } from '../lesson/open/open-lesson.ts';
import type { OpenLessonOptions } from '../lesson/open/options.ts';
import type { SkillsOverview } from './overview.ts';

export interface PracticeOptions {
  readonly files: Files;
  /** Undefined if nothing is saved. */
  readonly progressPath?: string | undefined;
  readonly heads: readonly LessonHead[];
  readonly list: (language: Language) => readonly LessonSummary[];
  readonly nextIncident: () => string;
  readonly nowMs: () => number;
  readonly progress: () => Progress;
  readonly overview: () => SkillsOverview;
  readonly open: (lesson: Lesson, own: OwnOptions) => Promise<OpenLesson>;
  /** Saves the ids of lessons that may be skipped, and where to begin. */
  readonly place: (lessons: readonly string[], advice: Advice | undefined) => void;
}

/** The options that differ between a lesson, an incident and an exercise. */
export type OwnOptions = Partial<
  Pick<OpenLessonOptions, 'begin' | 'extension' | 'isRefused' | 'linkedStep' | 'onShare' | 'startsAnew' | 'watch'>
>;
