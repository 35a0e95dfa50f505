/** The route offers a project's stage when the lessons have taught it. */
import { expect, test } from 'vitest';
import { FIRST_STEPS } from '../../../../../src/lessons/format/lesson/course.ts';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { arrange } from '../../../../../src/ui/tutor/modes/course/lesson-order.ts';
import type { LessonSummary } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { lessonAfter } from '../../../../../src/ui/tutor/modes/course/next-lesson.ts';
import {
  lessonAfterStage,
  lessonToContinue,
  projectAfter,
  projectUnderWay,
  summarizeStages,
  taughtStage,
} from '../../../../../src/ui/tutor/modes/course/project-route.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { entriesOf } from '../../../../../src/ui/tutor/modes/home/lists/entries.ts';
import type { LessonProgress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';

const heads = lessons.map(headOf);
const listOf = (known: Record<string, LessonProgress>, placed: string[] = []) =>
  listLessons(heads, { version: 1, lessons: known, placed }, 'en');
const firstSteps = [...FIRST_STEPS.lessons];
const cafeStages = heads.find(({ id }) => id === 'my-cafe')?.stages?.map(({ id }) => id) ?? [];
const solved = { step: 0, done: true, unaided: [] };

/** @returns the lessons at whose end a stage is offered */
function walkFirstSteps(takesOffers: boolean): string[] {
  const known: Record<string, LessonProgress> = {};
  const offers: string[] = [];
  for (const [index, id] of firstSteps.entries()) {
    expect(listOf(known).find(({ isNext }) => isNext)?.id).toBe(id);
    known[id] = solved;
    const project = projectAfter(listOf(known), id);
    const number = project && taughtStage(project)?.number;
    if (!number) continue;
    offers.push(`${id}: ${project.id} ${number}`);
    // Who declines may still have had a look.
    const passed = takesOffers ? cafeStages.slice(0, number) : [];
    delete known[project.id];
    known[project.id] = { step: 1, done: false, unaided: [], passed };
    expect(lessonAfterStage(listOf(known), project.id, passed.at(-1) ?? '')?.id).toBe(
      takesOffers ? firstSteps[index + 1] : undefined,
    );
  }
  return offers;
}

test('the first steps offer every stage of the café in turn, and no other project', () => {
  expect(walkFirstSteps(true)).toEqual([
    'first-service: my-cafe 1',
    'first-secret: my-cafe 2',
    'requests-and-limits: my-cafe 3',
    'first-volume: my-cafe 4',
    'first-policy: my-cafe 5',
    'grand-opening: my-cafe 6',
  ]);
});

test('a learner who declines the café hears of it again only after the last of the first steps', () => {
  expect(walkFirstSteps(false)).toEqual(['first-service: my-cafe 1', 'grand-opening: my-cafe 1']);
});

test('placed lessons count as taught, and the first screen names the stage', () => {
  const list = listOf(
    { 'my-cafe': { ...solved, done: false, passed: cafeStages.slice(0, 2) } },
    firstSteps.slice(0, -2),
  );
  expect(list.find(({ isNext }) => isNext)?.id).toBe(firstSteps.at(-2));
  expect(entriesOf({ allLessons: list, overview: () => ({ today: [] }) }, 'en')[2]?.note).toBe('My café, stage 3');
});

test('a learner who began the café without the lessons stays in it', () => {
  const list = listOf({ 'my-cafe': { ...solved, done: false, passed: cafeStages.slice(0, 1) } });
  expect(lessonAfterStage(list, 'my-cafe', cafeStages[0] ?? '')).toBeUndefined();
  expect(list.find(({ isNext }) => isNext)?.id).toBe('my-cafe');
});

test('the end of a project leads to the next project', () => {
  const projects = arrange(listOf({}), 'projects').map(({ id }) => id);
  const after = projects.map((id) => lessonAfter(listOf({ [id]: solved }), id, 'start')?.id);
  expect(after.slice(0, -1)).toEqual(projects.slice(1));
});

const stages = [['a'], ['b', 'c'], ['d']].map((taughtBy, at) => ({
  id: `s${at + 1}`,
  title: { en: 'Title', es: '' },
  taughtBy,
}));

test.each([
  [[], 'abcd', undefined],
  [[], 'bcd', { number: 1, offeredBy: ['a'], isAllTaught: false }],
  [[], '', { number: 1, offeredBy: ['a', 'd'], isAllTaught: true }],
  [['s1'], 'cd', { number: 2, after: 's1', missing: 'c', offeredBy: ['b', 'c'], isAllTaught: false }],
  [['s1'], 'ac', undefined],
  [['s1', 's2', 's3'], '', undefined],
])('with the stages %j passed and the lessons %j open, the route is %j', (passed, open, route) => {
  expect(summarizeStages(stages, passed, new Set(open), 'en')).toEqual({
    count: 3,
    passed: passed.length,
    route: route && { ...route, title: 'Title' },
  });
});

test.each([
  [{ standing: 'started', visit: 3 }, 'taught', 'taught'],
  [{ standing: 'started', visit: 0 }, 'begun', 'next'],
  [{ standing: 'new', visit: 3 }, 'begun', 'next'],
])(
  'beside a taught project with %j, the project under way is %s, and the lesson to continue %s',
  (taught, underWay, continued) => {
    const list = [
      { id: 'next', isNext: true, standing: 'started', visit: 1 },
      { id: 'taught', stages: { route: {} }, ...taught },
      { id: 'begun', stages: {}, standing: 'started', visit: 2 },
    ] as unknown as LessonSummary[];
    expect([projectUnderWay(list)?.id, lessonToContinue(list)?.id]).toEqual([underWay, continued]);
  },
);
