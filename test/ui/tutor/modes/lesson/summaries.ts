/** Entries of the list of lessons, for tests that need no real lesson. */
import type { LessonSummary } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';

export function summary(id: string, more: Partial<LessonSummary> = {}): LessonSummary {
  return {
    ...{ id, title: `Title ${id}`, subject: `Subject ${id}`, summary: `About ${id}.`, track: 'network', level: 1 },
    ...{ minutes: 5, mode: 'fix', standing: 'new', certs: [], isNext: false, ...more },
  };
}

export const solved = (id: string, more: Partial<LessonSummary> = {}) => summary(id, { standing: 'solved', ...more });

export const project = (id: string, more: Partial<LessonSummary> = {}) =>
  summary(id, { track: 'projects', stages: { count: 3, passed: 1 }, ...more });

/** The stages of a project whose second stage the lessons have taught, but not yet its third. */
export const BESIDE_LESSONS = {
  count: 3,
  passed: 1,
  route: { number: 2, title: 'Second', after: 'first', missing: undefined, offeredBy: [], isAllTaught: false },
};
