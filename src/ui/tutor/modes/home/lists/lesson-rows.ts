/** The rows for a lesson, a group of lessons and a path. */

import { CERTIFICATES, coverage } from '../../../../../lessons/exam/certificates.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { Path } from '../../course/arrangements.ts';
import { adviceOn, namesOf, stagesOf } from '../../course/lesson-label.ts';
import { arrange, countDone, minutesLeftIn } from '../../course/lesson-order.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { trackWords } from '../../course/track-words.ts';
import { courseWords } from '../../course/words.ts';
import { PLACEMENT } from '../../practice/ids.ts';
import type { Choice, Group, ListRow } from './row.ts';
import { homeWords } from './words.ts';

export function lessonRow(lesson: LessonSummary, language: Language): Choice {
  const { id, minutes, standing, summary } = lesson;
  const [name, note] = namesOf(lesson);
  return {
    kind: 'choice',
    name,
    note,
    about: summary,
    figure: (standing !== 'new' && stagesOf(lesson, language)) || courseWords[language].minutes(minutes),
    advice: adviceOn(lesson, language),
    lesson,
    leadsTo: { kind: 'lesson', id },
  };
}

/** @param rows  by default, one for each lesson */
export function lessonGroup(
  name: string,
  lessons: readonly LessonSummary[],
  language: Language,
  rows: readonly ListRow[] = lessons.map((lesson) => lessonRow(lesson, language)),
): Group {
  const place = rows.find((row) => (row.kind === 'group' ? row.advice : row.lesson?.isNext));
  return {
    kind: 'group',
    name,
    note: '',
    about: homeWords[language].groupSize(lessons.length, minutesLeftIn(lessons)),
    figure: progressIn(lessons, language),
    advice: place?.advice ?? '',
    lessons,
    rows,
  };
}

/** @returns a group for each level of the incidents, or else for each domain or track, in the order of the lessons */
export function groupsByHeading(lessons: readonly LessonSummary[], language: Language, path?: Path): Group[] {
  const keyOf = ({ heading, level, track }: LessonSummary) => (path === 'on-call' ? level : (heading ?? track));
  return [...new Set(lessons.map(keyOf))].map((key) => {
    const name = typeof key === 'number' ? courseWords[language].level(key) : (trackWords[language][key] ?? key);
    const own = lessons.filter((lesson) => keyOf(lesson) === key);
    return lessonGroup(name, own, language);
  });
}

/** @returns a row for each of these paths that has lessons */
export function pathRows(paths: readonly Path[], allLessons: readonly LessonSummary[], language: Language): Choice[] {
  const { covers, lists } = homeWords[language];
  return paths.flatMap((list) => {
    const lessons = arrange(allLessons, list);
    if (lessons.length === 0) return [];
    const { about, name, note } = lists[list];
    const certificate = CERTIFICATES.find((each) => each === list);
    const competences = certificate && coverage(lessons, certificate);
    return {
      kind: 'choice',
      name,
      note,
      about: competences ? `${about} ${covers(competences.covered, competences.all)}` : about,
      figure: progressIn(lessons, language),
      leadsTo: { kind: 'list', list },
    };
  });
}

export function placementRow(language: Language): Choice {
  return { kind: 'choice', ...homeWords[language].placement, leadsTo: { kind: 'lesson', id: PLACEMENT } };
}

/** @returns `3 of 12` */
export function progressIn(lessons: readonly LessonSummary[], language: Language): string {
  return homeWords[language].fraction(countDone(lessons), lessons.length);
}
