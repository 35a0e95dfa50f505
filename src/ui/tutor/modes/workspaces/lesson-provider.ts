/** What the tutor may ask of the lessons and the learner's progress. */

import type { ReviewRequest } from '../../../../lessons/exam/review.ts';
import type { Attempt } from '../../../../lessons/skills/attempt.ts';
import type { OnPreview, Preview } from '../../../../lessons/texts/preview.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { ProgressNotice } from '../../saving/progress/progress-store.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import type { TextPage } from '../course/text-page.ts';
import type { UnfinishedIncident } from '../incident/incident-choice.ts';
import type { LessonRun } from '../lesson/open/open-lesson.ts';
import type { SkillsOverview } from '../practice/overview.ts';
import type { SeriesRequest } from '../practice/series.ts';

/** Lists and starts lessons. */
export interface LessonProvider {
  list(language: Language): readonly LessonSummary[];
  /**
   * @param onShare  called with the progress of restoring a saved cluster, 0…1
   * @param onPreview  called with what can be read of an incident meanwhile
   * @param linkedStep  the index of the step at which a link opens the lesson, apart from the learner's progress
   * @returns the lesson once its cluster has booted; undefined if there is no such lesson
   */
  start(
    id: string,
    onShare?: (share: number) => void,
    onPreview?: OnPreview,
    linkedStep?: number,
  ): Promise<LessonRun | undefined>;
  /** @returns what can be read of a lesson while it starts; undefined for the speaker and the audience of a talk */
  previewOf(id: string): Preview | undefined;
  /** @returns the lesson's sentence to keep, Markdown */
  keepOf(id: string, language: Language): string;
  /** @returns the id of the unfinished incident of this level, or of any; else that of a new one */
  nextIncident(level?: number): string;
  /** @returns the same array until the progress changes */
  unfinishedIncidents(): readonly UnfinishedIncident[];
  /** Prepares these lessons in the background, so that they open at once. Their errors show only when they are opened. */
  prepare(ids: readonly string[]): void;
  /** Saves the open lesson's cluster and any unsaved progress, before the learner leaves. @returns the problem if the cluster cannot be saved */
  keep(): SaveProblem | undefined;
  /** Tries again to save the progress, if that has failed. @returns whether all of it is saved */
  saveProgress(): boolean;
  /** @returns what has happened to the progress file since the last call */
  takeNotices(): readonly ProgressNotice[];
  /** @returns the names of the clusters saved in the sandbox since the last call, because another tutor had continued their lesson */
  takeCopies(): readonly string[];
  /** @returns the same object until the progress or the day changes */
  overview(): SkillsOverview;
  /** @returns the ids of the states that the coach has explained to this learner */
  explained(): readonly string[];
  keepExplained(id: string): void;
  /** Opens a task of a graded exam again. */
  review(request: ReviewRequest): Promise<LessonRun | undefined>;
  /** Saves results that rate the learner's skills. */
  record(attempts: readonly Attempt[]): void;
  /**
   * @param id  of a series of exercises; see `practice/ids.ts`
   * @returns   its next exercise or page
   * @throws    InputError with what to do instead, if there is nothing to practise
   */
  practise(id: string, request: SeriesRequest): Promise<LessonRun | TextPage | undefined>;
}
