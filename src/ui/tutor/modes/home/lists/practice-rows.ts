/** The list behind "Practice": exercises, certifications and incidents. */

import { CERTIFICATES } from '../../../../../lessons/exam/certificates.ts';
import { examNameOf } from '../../../../../lessons/exam/plan.ts';
import { LEVELS } from '../../../../../lessons/incidents/plan.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { examWords } from '../../exam/words.ts';
import { onCallWords } from '../../incident/words.ts';
import { HARDENING, TODAY } from '../../practice/ids.ts';
import { pathRows, placementRow } from './lesson-rows.ts';
import { type Choice, inSections, type Learner, type ListRow } from './row.ts';
import { homeWords } from './words.ts';

export function practiceRows(learner: Learner, language: Language): ListRow[] {
  const home = homeWords[language];
  const incidents = LEVELS.map((level) => incidentRow(level, learner, language));
  const exam = unfinishedExamRow(learner, language);
  return inSections(
    [
      ...(exam ? [exam] : []),
      todayRow(learner, language),
      { kind: 'choice', ...home.skills, leadsTo: { kind: 'skills' } },
      placementRow(language),
      { kind: 'choice', ...home.hardening, leadsTo: { kind: 'lesson', id: HARDENING } },
    ],
    pathRows(CERTIFICATES, learner.allLessons, language),
    [...incidents, ...pathRows(['on-call'], learner.allLessons, language)],
  );
}

/** An unfinished incident of this level comes before a new one. */
export function incidentRow(level: number, { unfinishedIncidents }: Learner, language: Language): Choice {
  const incident = onCallWords[language];
  const unfinished = unfinishedIncidents?.find((each) => each.level === level);
  return {
    kind: 'choice',
    name: incident.level(level),
    note: unfinished ? incident.unfinished(unfinished.seed) : (homeWords[language].incidentNotes[level - 1] ?? ''),
    about: unfinished ? incident.aboutUnfinished : incident.about(level),
    leadsTo: { kind: 'incident', level },
  };
}

export function unfinishedExamRow({ unfinishedExam }: Learner, language: Language): Choice | undefined {
  if (!unfinishedExam) return undefined;
  const exam = examWords[language];
  const { certificate, leftMs } = unfinishedExam;
  return {
    kind: 'choice',
    name: homeWords[language].goOn,
    note: `${exam.practiceFor(examNameOf(unfinishedExam))}, ${exam.left(Math.ceil(leftMs / 60_000))}`,
    about: exam.aboutUnfinished,
    leadsTo: { kind: 'exam', certificate },
  };
}

export function todayRow(learner: Learner, language: Language): Choice {
  const { today } = homeWords[language];
  return {
    kind: 'choice',
    ...today,
    note: sizeOfToday(learner, language) ?? today.note,
    leadsTo: { kind: 'lesson', id: TODAY },
  };
}

/** @returns `4 exercises, 6 minutes`; undefined if there is nothing to practise */
export function sizeOfToday({ overview }: Learner, language: Language): string | undefined {
  const { today } = overview();
  const minutes = Math.ceil(today.reduce((sum, exercise) => sum + exercise.minutes, 0));
  return today.length > 0 ? homeWords[language].sizeOfToday(today.length, minutes) : undefined;
}
