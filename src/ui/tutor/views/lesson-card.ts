/** A lesson as the lists and the map of skills name it. */
import { capitalized } from '../text/capitalized.ts';
import type { Text } from '../text/en.ts';
import type { LessonSummary, Standing } from '../view.ts';
import { type LessonOffer, lessonOffer } from './offer.ts';

export interface LessonCard extends LessonOffer {
  readonly subject: string;
  /** `Start here · Services · level 1 · 4 min` */
  readonly remark: string;
  readonly standing: Standing;
}

export const standingSigns: Readonly<Record<Standing, string>> = { new: '○', started: '◐', solved: '✓', placed: '»' };

export function lessonCardOf(lesson: LessonSummary, text: Text): LessonCard {
  const { id, isNext, level, minutes, standing, subject, title } = lesson;
  const progress = standing === 'new' ? '' : text.learning.standing[standing];
  const size = [text.home.level(level), text.home.minutes(minutes)].map((fact) => fact.replace(' ', '\u00a0'));
  const facts = [capitalized(adviceOn(lesson, text) || progress), subject, ...size];
  return { ...lessonOffer(title, id), subject, remark: facts.filter(Boolean).join(' · '), standing, isPrimary: isNext };
}

/** @returns `start here` or `continue here` for the recommended lesson, and nothing for the others */
export function adviceOn({ isNext, standing }: LessonSummary, { home }: Text): string {
  if (!isNext) return '';
  return standing === 'started' ? home.continueHere : home.startHere;
}
