/** The rows for a lesson, a group of lessons and a path. */
import { CERTIFICATES, coverage } from '../../../../../lessons/exam/certificates.ts';
import type { Text } from '../../../app/text/text.ts';
import type { Path } from '../../course/arrangements.ts';
import { adviceOn, namesOf, stagesOf } from '../../course/lesson-label.ts';
import { arrange, countDone, minutesLeftIn } from '../../course/lesson-order.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { PLACEMENT } from '../../practice/ids.ts';
import type { Choice, Group, ListRow } from './row.ts';

export function lessonRow(lesson: LessonSummary, text: Text): Choice {
  const { id, minutes, standing, summary } = lesson;
  const [name, note] = namesOf(lesson);
  return {
    kind: 'choice',
    name,
    note,
    about: summary,
    figure: (standing !== 'new' && stagesOf(lesson, text)) || text.home.minutes(minutes),
    advice: adviceOn(lesson, text),
    lesson,
    leadsTo: { kind: 'lesson', id },
  };
}

/** @param rows  by default, one for each lesson */
export function lessonGroup(
  name: string,
  lessons: readonly LessonSummary[],
  text: Text,
  rows: readonly ListRow[] = lessons.map((lesson) => lessonRow(lesson, text)),
): Group {
  const place = rows.find((row) => (row.kind === 'group' ? row.advice : row.lesson?.isNext));
  return {
    kind: 'group',
    name,
    note: '',
    about: text.home.groupSize(lessons.length, minutesLeftIn(lessons)),
    figure: progressIn(lessons, text),
    advice: place?.advice ?? '',
    lessons,
    rows,
  };
}

/** @returns a group for each heading or track, in the order of the lessons */
export function groupsByHeading(lessons: readonly LessonSummary[], text: Text): Group[] {
  const nameOf = ({ heading, track }: LessonSummary) => heading ?? text.tracks[track] ?? track;
  const named = (name: string) => lessons.filter((lesson) => nameOf(lesson) === name);
  return [...new Set(lessons.map(nameOf))].map((name) => lessonGroup(name, named(name), text));
}

/** @returns a row for each of these paths that has lessons */
export function pathRows(paths: readonly Path[], allLessons: readonly LessonSummary[], text: Text): Choice[] {
  return paths.flatMap((list) => {
    const lessons = arrange(allLessons, list, text);
    if (lessons.length === 0) return [];
    const { about, name, note } = text.home.lists[list];
    const certificate = CERTIFICATES.find((each) => each === list);
    const competences = certificate && coverage(lessons, certificate);
    return {
      kind: 'choice',
      name,
      note,
      about: competences ? `${about} ${text.home.covers(competences.covered, competences.all)}` : about,
      figure: progressIn(lessons, text),
      leadsTo: { kind: 'list', list },
    };
  });
}

export function placementRow({ home }: Text): Choice {
  return { kind: 'choice', ...home.placement, leadsTo: { kind: 'lesson', id: PLACEMENT } };
}

/** @returns `3 of 12` */
export function progressIn(lessons: readonly LessonSummary[], { home }: Text): string {
  return home.fraction(countDone(lessons), lessons.length);
}
