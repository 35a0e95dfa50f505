/** The list behind "Practice": exercises, certifications and incidents. */
import { CERTIFICATES } from '../../../../../lessons/exam/certificates.ts';
import { LEVELS } from '../../../../../lessons/incidents/plan.ts';
import type { Text } from '../../../app/text/text.ts';
import { HARDENING, TODAY } from '../../practice/ids.ts';
import { pathRows, placementRow } from './lesson-rows.ts';
import { type Choice, inSections, type Learner, type ListRow } from './row.ts';

export function practiceRows(learner: Learner, text: Text): ListRow[] {
  const { home } = text;
  const incidents = LEVELS.map((level) => incidentRow(level, learner, text));
  const exam = unfinishedExamRow(learner, text);
  return inSections(
    [
      ...(exam ? [exam] : []),
      todayRow(learner, text),
      { kind: 'choice', ...home.skills, leadsTo: { kind: 'skills' } },
      placementRow(text),
      { kind: 'choice', ...home.hardening, leadsTo: { kind: 'lesson', id: HARDENING } },
    ],
    pathRows(CERTIFICATES, learner.allLessons, text),
    [...incidents, ...pathRows(['on-call'], learner.allLessons, text)],
  );
}

/** An unfinished incident of this level comes before a new one. */
export function incidentRow(level: number, { unfinishedIncidents }: Learner, { home, incident }: Text): Choice {
  const unfinished = unfinishedIncidents?.find((each) => each.level === level);
  return {
    kind: 'choice',
    name: incident.level(level),
    note: unfinished ? incident.unfinished(unfinished.seed) : (home.incidentNotes[level - 1] ?? ''),
    about: unfinished ? incident.aboutUnfinished : incident.about(level),
    leadsTo: { kind: 'incident', level },
  };
}

export function unfinishedExamRow({ unfinishedExam }: Learner, { exam, home }: Text): Choice | undefined {
  if (!unfinishedExam) return undefined;
  const { certificate, leftMs } = unfinishedExam;
  return {
    kind: 'choice',
    name: home.goOn,
    note: `${exam.practiceFor(certificate)}, ${exam.left(Math.ceil(leftMs / 60_000))}`,
    about: exam.aboutUnfinished,
    leadsTo: { kind: 'exam', certificate },
  };
}

export function todayRow(learner: Learner, text: Text): Choice {
  const { today } = text.home;
  return {
    kind: 'choice',
    ...today,
    note: sizeOfToday(learner, text) ?? today.note,
    leadsTo: { kind: 'lesson', id: TODAY },
  };
}

/** @returns `4 exercises, 6 minutes`; undefined if there is nothing to practise */
export function sizeOfToday({ overview }: Learner, { skills }: Text): string | undefined {
  const { today } = overview();
  const minutes = Math.ceil(today.reduce((sum, exercise) => sum + exercise.minutes, 0));
  return today.length > 0 ? skills.today.size(today.length, minutes) : undefined;
}
