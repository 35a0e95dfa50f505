/** Chooses the rows of the open list, or the results of its search. */

import { EXAMS } from '../../../../../lessons/exam/plan.ts';
import { inCourse } from '../../../../../lessons/format/lesson/course.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { holds } from '../../../../words/matching.ts';
import type { TutorState } from '../../../app/statechart/state.ts';
import type { Text } from '../../../app/text/text.ts';
import { textFor } from '../../../app/text/text.ts';
import { findTerms } from '../../../prompt/glossary-search.ts';
import { type Arrangement, isPath, type Path } from '../../course/arrangements.ts';
import { arrange } from '../../course/lesson-order.ts';
import type { LessonSummary } from '../../course/lesson-summary.ts';
import { courseRows } from './course-rows.ts';
import { entriesOf } from './entries.ts';
import { pathTo, type VisibleRow, visibleRows } from './folding.ts';
import { groupsByHeading, lessonRow, pathRows, placementRow, progressIn } from './lesson-rows.ts';
import { practiceRows, sizeOfToday, unfinishedExamRow } from './practice-rows.ts';
import { presentRows } from './present-rows.ts';
import { type Choice, inSections, type Learner, type ListRow } from './row.ts';

export interface ListSource extends Learner {
  readonly state: Pick<TutorState, 'arrangement' | 'find' | 'language' | 'unfolded'>;
  /** @returns the lessons that match the search */
  found(): readonly LessonSummary[];
}

export interface ListView {
  readonly title: string;
  /** `27 of 53`, or the number of results. */
  readonly figure: string;
  /** Describes the list, or says why it has no lessons. Markdown. */
  readonly about: string;
  readonly rows: readonly ListRow[];
}

/** Shorter queries are part of almost every name. */
const lettersToFindPlace = 3;

/** One frame of the page needs two lists: the open one, and the one above it. */
const lastLists = memoizeLast<Map<Arrangement, readonly ListRow[]>>();

export function listViewOf(source: ListSource): ListView {
  const { allLessons, state } = source;
  const { arrangement } = state;
  const text = textFor(state.language);
  const query = state.find.filters.lessons ?? '';
  const { about, name } = arrangement === 'start' ? { name: '', about: '' } : text.home.lists[arrangement];
  if (query !== '') {
    const rows = resultRows(source, query, text);
    return { title: name, figure: text.find.found(rows.length), about: rows.length > 0 ? '' : text.find.none, rows };
  }
  const counted = countedIn(arrangement, allLessons, text);
  return {
    title: name,
    figure: counted.length > 0 ? progressIn(counted, text) : '',
    about: allLessons.length > 0 ? about : text.home.none,
    rows: rowsOf(arrangement, source, text),
  };
}

/** @returns the rows that can be selected; the state's `homeRow` is an index into them */
export function rowsInSight(source: ListSource): VisibleRow[] {
  return visibleRows(listViewOf(source).rows, source.state.unfolded);
}

export function rowsOf(list: Arrangement, learner: Learner, text: Text): readonly ListRow[] {
  const lists = lastLists(
    [learner.allLessons, learner.unfinishedExam, learner.unfinishedIncidents, sizeOfToday(learner, text), text],
    () => new Map(),
  );
  const rows = lists.get(list) ?? createRows(list, learner, text);
  lists.set(list, rows);
  return rows;
}

function createRows(list: Arrangement, learner: Learner, text: Text): ListRow[] {
  const { allLessons } = learner;
  if (list === 'start') return entriesOf(learner, text);
  if (list === 'course') return courseRows(allLessons, text);
  if (list === 'practice') return practiceRows(learner, text);
  return list === 'present' ? presentRows(allLessons, text) : rowsOnPath(list, learner, text);
}

/** @returns the list that has a row for the open one */
export function listAbove(
  { arrangement, listBefore }: Pick<TutorState, 'arrangement' | 'listBefore'>,
  learner: Learner,
  text: Text,
): Arrangement {
  const lists = ['start', listBefore, 'practice', 'projects', 'course'] as const;
  return lists.find((list) => pathTo(rowsOf(list, learner, text), leadsToList(arrangement))) ?? 'start';
}

export function leadsToList(list: Arrangement): (row: Choice) => boolean {
  return ({ leadsTo }) => leadsTo.kind === 'list' && leadsTo.list === list;
}

function countedIn(list: Arrangement, allLessons: readonly LessonSummary[], text: Text): readonly LessonSummary[] {
  if (list === 'course') return inCourse(allLessons);
  return isPath(list) ? arrange(allLessons, list, text) : [];
}

function rowsOnPath(path: Path, learner: Learner, text: Text): ListRow[] {
  const { allLessons, unfinishedExam } = learner;
  const unfinished = unfinishedExam?.certificate === path ? unfinishedExamRow(learner, text) : undefined;
  const lessons = arrange(allLessons, path, text);
  const groups = path === 'projects' ? [] : groupsByHeading(lessons, text);
  const exam = EXAMS.filter((name) => name === path).flatMap((certificate): Choice[] => [
    unfinished ?? {
      kind: 'choice',
      name: text.exam.title,
      note: text.home.examNote,
      about: text.exam.about,
      leadsTo: { kind: 'exam', certificate },
    },
    placementRow(text),
  ]);
  return inSections(
    exam,
    groups.length > 1 ? groups : lessons.map((lesson) => lessonRow(lesson, text)),
    path === 'projects' ? pathRows(['by-hand'], allLessons, text) : [],
  );
}

/** The places with the query in their name, then the lessons, and then the glossary's terms. */
function resultRows(source: ListSource, query: string, text: Text): ListRow[] {
  const places =
    query.length < lettersToFindPlace
      ? []
      : [...rowsOf('start', source, text).slice(1), ...rowsOf('practice', source, text)];
  const terms = findTerms(text, query).map(
    ({ about, name }): Choice => ({
      kind: 'choice',
      name,
      note: '',
      about,
      figure: text.find.kinds.word,
      leadsTo: { kind: 'glossary', term: name },
    }),
  );
  return inSections(
    places.filter(({ name }) => holds(name, query)),
    source.found().map((lesson) => lessonRow(lesson, text)),
    terms,
  );
}
