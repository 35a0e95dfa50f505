/** A lesson as the lists and the map of skills name it. */
import { FIRST_STEPS } from '../../../lessons/course.ts';
import { taughtStage } from '../project/route.ts';
import { capitalized } from '../text/capitalized.ts';
import type { Text } from '../text/en.ts';
import type { LessonSummary, Standing } from '../view.ts';
import { type LessonOffer, lessonOffer } from './offer.ts';

export interface LessonCard extends LessonOffer {
  /** Of its title and its subject, the one that is not its label. */
  readonly otherName: string;
  /** `Start here · Services · level 1 · 4 min` */
  readonly remark: string;
  readonly standing: Standing;
}

export const standingSigns: Readonly<Record<Standing, string>> = { new: '○', started: '◐', solved: '✓', placed: '»' };

export function lessonCardOf(lesson: LessonSummary, text: Text): LessonCard {
  const { id, isNext, level, minutes, standing } = lesson;
  const [name, otherName] = namesOf(lesson);
  const progress = standing === 'new' ? '' : text.learning.standing[standing];
  const size = [stagesOf(lesson, text), text.home.level(level), text.home.minutes(minutes)].map((fact) =>
    fact.replaceAll(' ', '\u00a0'),
  );
  const facts = [capitalized(adviceOn(lesson, text) || progress), otherName, ...size];
  return {
    ...lessonOffer(name, id),
    otherName,
    remark: facts.filter(Boolean).join(' · '),
    standing,
    isPrimary: isNext,
  };
}

/** @returns its title and its subject, in the order in which lists show them */
export function namesOf({ leadsWithSubject, subject, title }: LessonSummary): [string, string] {
  return leadsWithSubject ? [subject, title] : [title, subject];
}

/** @returns `start here` or `continue here` for the recommended lesson, `ready for stage 2` for a project, and nothing for the others */
export function adviceOn(lesson: LessonSummary, { home, project }: Text): string {
  const isBeginning = lesson.standing === 'new' && (lesson.isLatest || lesson.id === FIRST_STEPS.lessons[0]);
  if (lesson.isNext) return isBeginning ? home.startHere : home.continueHere;
  const stage = taughtStage(lesson);
  return stage ? project.isTaught(stage.number) : '';
}

/** @returns `2 of 6 stages`, and nothing for a lesson that is no project */
export function stagesOf({ stages }: Pick<LessonSummary, 'stages'>, { project }: Text): string {
  return stages ? project.stages(stages.passed, stages.count) : '';
}
