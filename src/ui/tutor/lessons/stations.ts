/** A path through the lessons as a line of stations, which fill as the learner goes. */
import type { Text } from '../text/en.ts';
import type { LessonSummary } from '../view.ts';
import { isOpen } from './lesson-order.ts';

export interface Station {
  /** Of its lessons that are done, 0…1. */
  readonly share: number;
  /** The station has the first open lesson of a path that the learner is on. */
  readonly isNext: boolean;
}

export interface LessonGroup {
  readonly title: string;
  readonly lessons: readonly LessonSummary[];
}

/** @returns a station for each lesson, or for each group if there are more lessons than `most` */
export function stationsOf(lessons: readonly LessonSummary[], most: number, text: Text): Station[] {
  const isBegun = lessons.some(({ isNext, standing }) => isNext || standing !== 'new');
  const next = isBegun ? lessons.find(isOpen) : undefined;
  const stops = lessons.length <= most ? lessons.map((lesson) => [lesson]) : longStops(lessons, most, text);
  return stops.map((stop) => ({
    share: stop.filter((lesson) => !isOpen(lesson)).length / stop.length,
    isNext: next !== undefined && stop.includes(next),
  }));
}

/** A path without useful groups is cut into equal pieces. */
function longStops(lessons: readonly LessonSummary[], most: number, text: Text): (readonly LessonSummary[])[] {
  const groups = groupsOf(lessons, text);
  if (groups.length > 3 && groups.length <= most) return groups.map((group) => group.lessons);
  const size = Math.ceil(lessons.length / most);
  return Array.from({ length: Math.ceil(lessons.length / size) }, (_, at) => lessons.slice(at * size, (at + 1) * size));
}

/** @returns the lessons by their heading or track, in their order */
export function groupsOf(lessons: readonly LessonSummary[], text: Text): LessonGroup[] {
  const titleOf = (lesson: LessonSummary) => groupTitleOf(lesson, text);
  return [...new Set(lessons.map(titleOf))].map((title) => ({
    title,
    lessons: lessons.filter((lesson) => titleOf(lesson) === title),
  }));
}

export function groupTitleOf({ heading, track }: LessonSummary, { tracks }: Text): string {
  return heading ?? tracks[track] ?? track;
}
