/** A lesson as the lists and the map of skills name it. */

import { FIRST_STEPS } from '../../../../lessons/format/lesson/course.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { LessonSummary } from './lesson-summary.ts';
import { taughtStage } from './project-route.ts';
import { courseWords } from './words.ts';

/** @returns its title and its subject, in the order in which lists show them */
export function namesOf({ leadsWithSubject, subject, title }: LessonSummary): [string, string] {
  return leadsWithSubject ? [subject, title] : [title, subject];
}

/** @returns `start here` or `continue here` for the recommended lesson, `ready for stage 2` for a project, and nothing for the others */
export function adviceOn(lesson: LessonSummary, language: Language): string {
  const { continueHere, isTaught, startHere } = courseWords[language];
  const isBeginning = lesson.standing === 'new' && (lesson.isLatest || lesson.id === FIRST_STEPS.lessons[0]);
  if (lesson.isNext) return isBeginning ? startHere : continueHere;
  const stage = taughtStage(lesson);
  return stage ? isTaught(stage.number) : '';
}

/** @returns `2 of 6 stages`, and nothing for a lesson that is no project */
export function stagesOf({ stages }: Pick<LessonSummary, 'stages'>, language: Language): string {
  return stages ? courseWords[language].stages(stages.passed, stages.count) : '';
}

/** @returns the title of a lesson, or `My café, stage 2` */
export function titleWithStage({ stages, title }: LessonSummary, language: Language): string {
  if (!stages) return title;
  return courseWords[language].atStage(title, stages.route?.number ?? Math.min(stages.count, stages.passed + 1));
}
