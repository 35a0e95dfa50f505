/** The course as one page: a group for each chapter, and then the electives. */

import { CERTIFICATES } from '../../../../../lessons/exam/certificates.ts';
import {
  BY_HAND,
  byChapter,
  CAFE,
  CHAPTERS,
  type Chapter,
  chapterOf,
  FIRST_STEPS,
  inCourse,
  MECHANISMS,
} from '../../../../../lessons/format/lesson/course.ts';
import type { Text } from '../../../app/text/text.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { groupsByHeading, lessonGroup, lessonRow, pathRows, placementRow } from './lesson-rows.ts';
import { type Choice, type Group, inSections, type ListRow } from './row.ts';

export function courseRows(allLessons: readonly LessonSummary[], text: Text): ListRow[] {
  const hasRows = ({ rows }: Group) => rows.length > 0;
  const glossary: Choice = { kind: 'choice', ...text.home.glossary, leadsTo: { kind: 'glossary', term: '' } };
  const chapters = CHAPTERS.map((chapter) => chapterGroup(chapter, allLessons, text)).filter(hasRows);
  // A chapter's project is among the electives too, but the learner has only one place.
  const others = { ...electives(allLessons, text), ...(chapters.some(({ advice }) => advice) && { advice: '' }) };
  return inSections(pathRows(['pack'], allLessons, text), chapters, [
    ...[others].filter(hasRows),
    glossary,
    placementRow(text),
  ]);
}

function chapterGroup(chapter: Chapter, allLessons: readonly LessonSummary[], text: Text): Group {
  const { course } = text;
  const lessons = inCourse(allLessons, chapter);
  const cases = byChapter(allLessons.filter((lesson) => chapterOf(lesson) === chapter && !lessons.includes(lesson)));
  const isTest = ({ id }: LessonSummary) => MECHANISMS.includes(chapter) && chapter.lessons.at(-1) === id;
  const rows = [
    ...lessons.map((lesson) => ({
      ...lessonRow(lesson, text),
      ...(isTest(lesson) && { name: course.test(lesson.subject) }),
    })),
    ...buildRows(chapter, allLessons, text),
    ...(cases.length > 0 ? [lessonGroup(course.moreCases, cases, text)] : []),
  ];
  return {
    ...lessonGroup(course.title(chapter), lessons, text, rows),
    note: course.idea(chapter),
    hasSigns: chapter !== FIRST_STEPS,
  };
}

function buildRows(chapter: Chapter, allLessons: readonly LessonSummary[], text: Text): Choice[] {
  const ids = chapter === FIRST_STEPS ? [CAFE] : chapter.build;
  return ids
    .flatMap((id) => allLessons.find((lesson) => lesson.id === id && !lesson.isFromPack) ?? [])
    .flatMap((lesson) => (lesson.id === BY_HAND ? pathRows(['by-hand'], allLessons, text) : lessonRow(lesson, text)))
    .map((row) => ({ ...row, name: text.course.toBuild(row.name) }));
}

function electives(allLessons: readonly LessonSummary[], text: Text): Group {
  const lessons = allLessons.filter((lesson) => !chapterOf(lesson) && !lesson.isFromPack);
  const rows = [...groupsByHeading(lessons, text), ...pathRows(CERTIFICATES, allLessons, text)];
  return { ...lessonGroup('', lessons, text, rows), ...text.home.electives };
}
