/** The route on which the learner's progress is counted: the first steps, the course, or the group of lessons that they are in. */

import {
  chapterOf,
  FIRST_STEPS,
  inCourse,
  isFirstStep,
  placeInCourse,
} from '../../../../lessons/format/lesson/course.ts';
import type { SkillStanding } from '../../../../lessons/skills/learner.ts';
import type { Text } from '../../app/text/text.ts';
import { countDone } from './lesson-order.ts';
import type { LessonSummary } from './lesson-summary.ts';
import { groupOf } from './next-lesson.ts';

export interface RouteProgress {
  readonly name: string;
  readonly lessons: readonly LessonSummary[];
  /** The lessons that are solved or may be skipped. */
  readonly done: number;
  readonly all: number;
  /** `First steps 6 of 21` */
  readonly label: string;
}

/**
 * @param id  of a lesson on the route; without it, the learner's latest lesson, or else the recommended one
 * @returns undefined if there is no such lesson
 */
export function routeOf(allLessons: readonly LessonSummary[], text: Text, id?: string): RouteProgress | undefined {
  const lesson =
    id === undefined
      ? (allLessons.find(({ isLatest }) => isLatest) ?? allLessons.find(({ isNext }) => isNext))
      : allLessons.find((each) => each.id === id);
  if (!lesson) return undefined;
  const [name, lessons] = namedGroupOf(lesson, allLessons, text);
  const [done, all] = [countDone(lessons), lessons.length];
  return { name, lessons, done, all, label: text.learning.route(name, done, all) };
}

function namedGroupOf(
  lesson: LessonSummary,
  allLessons: readonly LessonSummary[],
  { course, home: { lists }, tracks }: Text,
): [name: string, lessons: readonly LessonSummary[]] {
  if (lesson.isFromPack) return [lists.pack.name, allLessons.filter(({ isFromPack }) => isFromPack)];
  if (isFirstStep(lesson)) return [course.title(FIRST_STEPS), inCourse(allLessons, FIRST_STEPS)];
  const [{ track }, chapter, group] = [lesson, chapterOf(lesson), groupOf(lesson, allLessons)];
  if (chapter) return [placeInCourse(lesson) ? lists.course.name : course.casesOf(chapter), group];
  return [track === 'by-hand' ? lists[track].name : (tracks[track] ?? track), group];
}

export interface SolidCount {
  readonly solid: number;
  readonly all: number;
}

/** Counts the skills that the lessons of the route teach. */
export function solidOn(route: RouteProgress | undefined, standings: readonly SkillStanding[]): SolidCount {
  return countSolid(standings.filter(({ skill }) => route?.lessons.some(({ id }) => skill.lessons.includes(id))));
}

export function countSolid(standings: readonly SkillStanding[]): SolidCount {
  return { solid: standings.filter(({ state }) => state === 'solid').length, all: standings.length };
}
