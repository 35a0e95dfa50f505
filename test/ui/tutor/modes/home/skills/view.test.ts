/** The map of skills: its data, its words and its commands. */
import { expect, test } from 'vitest';
import { textFor } from '../../../../../../src/ui/tutor/app/text/text.ts';
import type { LessonSummary } from '../../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { skillCommands } from '../../../../../../src/ui/tutor/modes/home/skills/commands.ts';
import { lessonCardOf } from '../../../../../../src/ui/tutor/modes/home/skills/lesson-card.ts';
import { skillMapOf } from '../../../../../../src/ui/tutor/modes/home/skills/skill-map.ts';
import { skillsViewOf } from '../../../../../../src/ui/tutor/modes/home/skills/view.ts';
import { project, solved, summary } from '../../lesson/summaries.ts';

const text = textFor('en');
const standing = (id: string, more: object = {}, skill: object = {}) => ({
  skill: { id, title: { en: id }, area: 'workloads', lessons: [], certs: [], buildsOn: [], ...skill },
  ...{ state: 'new', misses: 0, weakness: 0, ...more },
});
const weak = (id: string, weakness: number, more = {}) =>
  standing(id, { state: 'due', dueInDays: 0, weakness, ...more });
const lessons = [
  summary('first-look'),
  summary('first-pod', { isNext: true }),
  solved('inside-a-pod'),
  summary('first-labels'),
  summary('elective'),
  solved('done'),
];
const overviewOf = (standings: object[], today: string[] = []) =>
  ({ scores: [], standings, today: today.map((skill) => ({ skill })) }) as never;
const viewOf = (standings: object[], today: string[] = [], list: LessonSummary[] = lessons) =>
  skillsViewOf(skillMapOf(overviewOf(standings, today), list, 'en'), 'en');
const three = [
  standing('a', { state: 'solid', dueInDays: 9 }, { lessons: ['elective', 'first-pod'], certs: ['CKAD/x', 'KCNA/y'] }),
  standing('b', {}, { area: 'network', lessons: ['first-look'], certs: ['CKA/x'] }),
  standing('c', { state: 'solid', dueInDays: 9 }, { area: 'storage' }),
];

test.each<[string, object[], string[], string]>([
  ['the weakest', [standing('new'), weak('a', 1), weak('b', 3), weak('c', 2)], [], 'b c a'],
  ["today's plan", [weak('a', 3, { misses: 1 }), weak('b', 2, { dueInDays: 1 }), weak('c', 1)], ['c'], 'c a b'],
  ['what went wrong today', [weak('a', 2), weak('b', 1, { misses: 1, dueInDays: 1 })], ['a'], 'b a'],
  [
    'the skills of the lessons ahead',
    [
      standing('behind', {}, { lessons: ['first-look'] }),
      standing('later', {}, { lessons: ['first-labels'] }),
      standing('next', {}, { lessons: ['first-pod'] }),
    ],
    [],
    'next later behind',
  ],
  [
    'what builds on nothing new',
    [
      standing('a', {}, { buildsOn: ['known', 'b'] }),
      standing('b', {}, { buildsOn: ['known'] }),
      standing('known', { state: 'solid' }),
    ],
    [],
    'b a',
  ],
])('what to do next begins with %s', (_, standings, today, titles) => {
  expect(
    viewOf(standings, today)
      .weakest.skills.map(({ title }) => title)
      .join(' '),
  ).toBe(titles);
});

test('the map counts the solid skills of the route, of each exam and of each area that has any', () => {
  expect(viewOf(three)).toMatchObject({
    progress: 'First steps 1 of 4 · 1 of 2 skills solid',
    legend: [2, 0, 0, 1].map((count) => ({ count })),
    exams: [
      { name: 'CKA', fraction: '0/1' },
      { name: 'CKAD', fraction: '1/1' },
    ],
    weakest: { skills: [{ row: 0 }], none: text.skills.allSolid },
    areas: [1, 2, 3].map((row) => ({ all: 1, skills: [{ row }] })),
  });
  expect([viewOf(three, [], []).progress, viewOf([]).progress, viewOf([]).weakest.none]).toEqual([
    '2 of 3 solid',
    'First steps 1 of 4',
    '',
  ]);
  expect(viewOf([standing('a'), standing('b')]).areas[0]?.skills.map(({ row }) => row)).toEqual([2, 3]);
});

test.each([
  [{}, 'new'],
  [{ state: 'due', dueInDays: 0, misses: 1 }, 'missed last time · due today'],
  [{ state: 'learning', dueInDays: 1 }, 'learning · due tomorrow'],
  [{ state: 'solid', dueInDays: 2 }, 'solid · due in 2 days'],
])('a skill with %j is %s', (more, remark) => {
  expect(viewOf([standing('a', more)]).areas[0]?.skills[0]?.remark).toBe(remark);
});

test.each([
  [undefined, [], 'enter practise', true, []],
  [undefined, ['elective', 'first-labels'], 'enter lesson: Title first-labels, p practise', false, [false, true]],
  [1, ['done', 'elective'], 'enter practise, n lesson: Title elective', true, [false, true]],
  [1, ['done'], 'enter practise, n lesson: Title done', true, [false]],
])(
  'a skill that is due in %s days, with the lessons %j, has the keys %s',
  (dueInDays, own, keys, isPrimary, marked) => {
    const skill = viewOf([standing('a', { dueInDays }, { lessons: own })]).areas[0]?.skills[0];
    expect(skill?.keys.map((each) => each.join(' ')).join(', ')).toBe(keys);
    expect([skill?.practise.isPrimary, skill?.lessons.map((each) => each.isPrimary)]).toEqual([isPrimary, marked]);
  },
);

test.each([
  [summary('a'), 'Title a', 'Subject a · level 1 · 5 min'],
  [solved('a', { leadsWithSubject: true }), 'Subject a', 'Solved · Title a · level 1 · 5 min'],
  [
    project('a', { isNext: true, standing: 'started' }),
    'Title a',
    'Continue here · Subject a · 1 of 3 stages · level 1 · 5 min',
  ],
])("a lesson's card names its standing and its size (%#)", (lesson, label, remark) => {
  const card = lessonCardOf(lesson, 'en');
  expect([card.label, card.remark.replaceAll('\u00a0', ' ')]).toEqual([label, remark]);
});

function commandsAt(row: number, hasShell = false) {
  const done: unknown[] = [];
  const state = { language: 'en', skills: { row } };
  const tutor = {
    state,
    model: () => ({ allLessons: lessons, overview: () => overviewOf(three), state }),
    send: (event: { row?: number; screen?: string }) => done.push(event.row ?? event.screen),
    begin: (id: string) => done.push(id),
  };
  const workspaces = { leave: () => done.push('leave') };
  return { done, ...skillCommands(tutor as never, workspaces as never, () => hasShell) };
}

test.each([
  [0, 'right', 1],
  [2, 'tab', 3],
  [3, 'right', 0],
  [2, 'left', 1],
  [0, 'shift+tab', 3],
])('from row %i, %s selects the first skill of the next area, in row %i', (row, key, next) => {
  const { done, skillArea } = commandsAt(row);
  skillArea(key);
  expect(done).toEqual([next]);
});

test.each([
  [0, ['first-look', 'practice:b']],
  [1, ['practice:a', 'practice:a']],
  [9, []],
])('in row %i, Enter and the key for practice open %j', (row, ids) => {
  const { done, skillNext, skillPractice } = commandsAt(row);
  skillNext();
  skillPractice();
  expect(done).toEqual(ids);
});

test.each([
  [false, ['skills', 0]],
  [true, ['leave']],
])('the map opens only once the shell is left: %j', (hasShell, expected) => {
  const { done, skills } = commandsAt(0, hasShell);
  skills();
  expect(done).toEqual(expected);
});
