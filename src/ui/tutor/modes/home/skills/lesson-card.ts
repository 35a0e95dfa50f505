/** A lesson in the map of skills. */

import type { Language } from '../../../../../sim/lib/language.ts';
import { capitalized } from '../../../../words/capitalized.ts';
import { type LessonOffer, lessonOffer } from '../../../../words/offer.ts';
import { adviceOn, namesOf, stagesOf } from '../../course/lesson-label.ts';
import type { LessonSummary, Standing } from '../../course/lesson-summary.ts';
import { courseWords } from '../../course/words.ts';
import { learningWords } from '../../lesson/words/learning-words.ts';

export interface LessonCard extends LessonOffer {
  /** Of its title and its subject, the one that is not its label. */
  readonly otherName: string;
  /** `Start here · Services · level 1 · 4 min` */
  readonly remark: string;
  readonly standing: Standing;
}

export function lessonCardOf(lesson: LessonSummary, language: Language): LessonCard {
  const { id, isNext, level, minutes, standing } = lesson;
  const [name, otherName] = namesOf(lesson);
  const progress = standing === 'new' ? '' : learningWords[language].standing[standing];
  const course = courseWords[language];
  const size = [stagesOf(lesson, language), course.level(level), course.minutes(minutes)].map((fact) =>
    fact.replaceAll(' ', '\u00a0'),
  );
  const facts = [capitalized(adviceOn(lesson, language) || progress), otherName, ...size];
  return {
    ...lessonOffer(name, id),
    otherName,
    remark: facts.filter(Boolean).join(' · '),
    standing,
    isPrimary: isNext,
  };
}
