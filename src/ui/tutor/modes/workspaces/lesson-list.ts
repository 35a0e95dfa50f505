/** The lessons with the learner's progress in them. The list is read again only when the progress may have changed. */

import { byChapter, type Chapter } from '../../../../lessons/format/lesson/course.ts';
import { incidentId, planAfter, planOfId } from '../../../../lessons/incidents/plan.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { TutorState } from '../../app/statechart/state.ts';
import { textFor } from '../../app/text/text.ts';
import type { Onward } from '../../app/views/view-model.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { chapterEndAfter, chapterEndOf } from '../course/chapter-end.ts';
import { searchLessons } from '../course/lesson-search.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import { chosenPath, lessonAfter } from '../course/next-lesson.ts';
import { lessonAfterStage, projectAfter, taughtStage } from '../course/project-route.ts';
import type { TextPage, TextPageView } from '../course/text-page.ts';
import type { LessonView } from '../lesson/step-view.ts';
import { projectWords } from '../project/words.ts';
import type { LessonProvider } from './provider-types.ts';

export class LessonList {
  readonly #provider: LessonProvider;
  readonly #lastFound = memoizeLast<readonly LessonSummary[]>();
  #known: { readonly language: Language; readonly lessons: readonly LessonSummary[] } | undefined;

  constructor(provider: LessonProvider) {
    this.#provider = provider;
  }

  /** Call when the learner's progress may have changed. */
  invalidate(): void {
    this.#known = undefined;
  }

  /** @returns the lessons in the order of the tracks */
  all(language: Language): readonly LessonSummary[] {
    if (this.#known?.language !== language) this.#known = { language, lessons: this.#provider.list(language) };
    return this.#known.lessons;
  }

  /** @returns the lessons that match the search */
  found({ find, language }: TutorState): readonly LessonSummary[] {
    const [lessons, query] = [this.all(language), find.filters.lessons ?? ''];
    return this.#lastFound([lessons, query], () => searchLessons(byChapter(lessons), query));
  }

  /** @returns where the route turns: to a stage after the lesson that has taught it, and back to the lessons after a passed stage */
  turnAfter({ id, isFinished, isStepDone, project }: LessonView, { language }: TutorState): Onward | undefined {
    if (isFinished) {
      const offered = projectAfter(this.all(language), id);
      const stage = offered && taughtStage(offered);
      const { atStage } = projectWords[language];
      return (
        stage && {
          id: offered.id,
          title: `${atStage(offered.title, stage.number)}: ${stage.title}`,
          declinedBy: 'skip',
        }
      );
    }
    const lesson =
      isStepDone && project?.stageId ? lessonAfterStage(this.all(language), id, project.stageId) : undefined;
    return lesson && { id: lesson.id, title: lesson.title, declinedBy: 'next' };
  }

  /** @returns the lesson, page, exercise or incident that follows a finished lesson */
  after({ following, id, mode }: LessonView, { arrangement, language }: TutorState): LessonView['following'] {
    if (following || mode.policy.isAfterExam) return following;
    const plan = planOfId(id);
    const text = textFor(language);
    if (plan) return { id: incidentId(planAfter(plan)), title: text.incident.next };
    const lessons = this.all(language);
    const chapterEnd = chosenPath(lessons, id, arrangement, text) ? undefined : chapterEndAfter(lessons, id, text);
    return chapterEnd ?? lessonAfter(lessons, id, arrangement, text);
  }

  /** @param cluster  for the prompt below the page */
  endOf(chapter: Chapter, series: string, cluster: ClusterProvider): TextPage {
    const lastView = memoizeLast<TextPageView>();
    const viewIn = (language: Language) =>
      chapterEndOf(chapter, this.all(language), (id) => this.#provider.keepOf?.(id, language) ?? '', language);
    return { series, cluster, view: (language) => lastView([language], () => viewIn(language)) };
  }
}
