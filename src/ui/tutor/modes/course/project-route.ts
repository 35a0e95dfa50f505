/** Weaves projects into the route: a stage is offered when its lessons are done, and the learner goes back to the lessons when the next stage needs more. */

import type { LessonHead } from '../../../../lessons/format/lesson/lesson.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { LessonSummary, StagesSummary } from './lesson-summary.ts';

type Stages = NonNullable<LessonHead['stages']>;
type Listed = Pick<LessonSummary, 'stages'>;

export function countStages(stages: Stages, passed: readonly string[]): StagesSummary {
  return { count: stages.length, passed: stages.filter(({ id }) => passed.includes(id)).length };
}

/** @param open  the ids of the lessons that are neither solved nor placed */
export function summarizeStages(
  stages: Stages,
  passed: readonly string[],
  open: ReadonlySet<string>,
  language: Language,
): StagesSummary {
  const at = stages.findIndex(({ id }) => !passed.includes(id));
  const counts = countStages(stages, passed);
  const next = stages[at];
  if (!next) return counts;
  const teachersOf = (some: Stages) => some.flatMap(({ taughtBy }) => taughtBy);
  const areTaught = (some: Stages) => teachersOf(some).length > 0 && !teachersOf(some).some((id) => open.has(id));
  const missing = next.taughtBy.find((id) => open.has(id));
  const isOnRoute =
    missing === undefined ? teachersOf(stages.slice(0, at + 1)).length > 0 : areTaught(stages.slice(0, at));
  if (!isOnRoute) return counts;
  const isAllTaught = areTaught(stages);
  return {
    ...counts,
    route: {
      number: at + 1,
      title: next.title[language],
      after: stages[at - 1]?.id,
      missing,
      offeredBy: isAllTaught ? [...next.taughtBy, ...(stages.at(-1)?.taughtBy ?? [])] : next.taughtBy,
      isAllTaught,
    },
  };
}

/** @returns the next stage of this project, if the lessons have taught it */
export function taughtStage({ stages }: Listed): StagesSummary['route'] {
  return stages?.route?.missing === undefined ? stages?.route : undefined;
}

/** While lessons for its stages are left, a project stands beside the recommended lesson, and never in its place. */
export function isBesideLessons({ stages }: Listed): boolean {
  return stages?.route?.isAllTaught === false;
}

/** @returns the project whose next stage the end of this lesson offers */
export function projectAfter(lessons: readonly LessonSummary[], id: string): LessonSummary | undefined {
  return lessons.find((lesson) => taughtStage(lesson)?.offeredBy.includes(id));
}

/** @returns the lesson to go on with after this stage; undefined if the next stage can follow at once */
export function lessonAfterStage(
  lessons: readonly LessonSummary[],
  projectId: string,
  stageId: string,
): LessonSummary | undefined {
  const route = lessons.find(({ id }) => id === projectId)?.stages?.route;
  const missing = route?.after === stageId ? lessons.find(({ id }) => id === route.missing) : undefined;
  return missing && (lessons.find(({ isNext, track }) => isNext && track === missing.track) ?? missing);
}

/** @returns the unfinished project that was opened last, or else one whose first stage the lessons have taught */
export function projectUnderWay(lessons: readonly LessonSummary[]): LessonSummary | undefined {
  const started = lessons.filter(({ stages, standing }) => stages && standing === 'started');
  return lastVisited(started) ?? lessons.find(taughtStage);
}

/** @returns the recommended lesson, unless the learner has stopped in a stage that stands beside the lessons */
export function lessonToContinue(lessons: readonly LessonSummary[]): LessonSummary | undefined {
  const last = lastVisited(lessons);
  return last?.standing === 'started' && taughtStage(last) ? last : lessons.find(({ isNext }) => isNext);
}

function lastVisited(lessons: readonly LessonSummary[]): LessonSummary | undefined {
  return lessons.toSorted((a, b) => (b.visit ?? 0) - (a.visit ?? 0))[0];
}
