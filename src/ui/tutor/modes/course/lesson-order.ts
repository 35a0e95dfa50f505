/** The order of the lessons on each path. */

import { type Certificate, domainOf } from '../../../../lessons/exam/certificates.ts';
import type { Path } from './arrangements.ts';
import type { LessonSummary } from './lesson-summary.ts';

export function arrange(lessons: readonly LessonSummary[], path: Path): readonly LessonSummary[] {
  switch (path) {
    case 'pack':
      return lessons.filter(({ isFromPack }) => isFromPack === true);
    case 'projects':
      return lessons.filter(({ stages }) => stages !== undefined);
    case 'by-hand':
      return lessons.filter(({ track }) => track === path);
    case 'on-call':
      return lessons.filter(({ mode }) => mode === 'incident').sort((a, b) => a.level - b.level);
    default:
      return varied(forCertificate(lessons, path));
  }
}

/** After two guided repairs comes a lesson that gives only the symptom, if their group has such a lesson left. Incidents keep their place at the end. */
function varied(path: readonly LessonSummary[]): readonly LessonSummary[] {
  const left = [...path];
  const ordered: LessonSummary[] = [];
  const isGuided = ({ mode }: LessonSummary) => mode === 'fix' || mode === 'faded';
  while (left.length > 0) {
    const isTime = ordered.slice(-2).filter(isGuided).length === 2;
    const alone = isTime
      ? left.findIndex(({ heading, mode }) => heading === left[0]?.heading && mode === 'symptom')
      : 0;
    ordered.push(...left.splice(Math.max(0, alone), 1));
  }
  return ordered;
}

function forCertificate(lessons: readonly LessonSummary[], certificate: Certificate): readonly LessonSummary[] {
  return lessons
    .flatMap((lesson) => {
      const domain = domainOf(lesson.certs, certificate);
      return domain ? [{ order: domain.order, lesson: { ...lesson, heading: domain.name } }] : [];
    })
    .sort((a, b) => a.order - b.order)
    .map(({ lesson }) => lesson);
}

export function isOpen({ standing }: Pick<LessonSummary, 'standing'>): boolean {
  return standing === 'new' || standing === 'started';
}

/** @returns how many lessons are solved or may be skipped */
export function countDone(lessons: readonly LessonSummary[]): number {
  return lessons.filter((lesson) => !isOpen(lesson)).length;
}

export function minutesLeftIn(lessons: readonly LessonSummary[]): number {
  return lessons.filter(isOpen).reduce((sum, { minutes }) => sum + minutes, 0);
}
