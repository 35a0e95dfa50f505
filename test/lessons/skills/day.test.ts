/** The choice of exercises, for made-up skills. */
import { describe, expect, test } from 'vitest';
import { OPENERS } from '../../../src/lessons/format/lesson/course.ts';
import type { Attempt } from '../../../src/lessons/skills/attempt.ts';
import {
  daysUntilPractice,
  minutesOf,
  planDay,
  planHardening,
  planSkill,
  withSeeds,
} from '../../../src/lessons/skills/day.ts';
import type { Learner } from '../../../src/lessons/skills/learner.ts';
import type { Memory } from '../../../src/lessons/skills/memory.ts';
import type { ExerciseHead, SkillArea } from '../../../src/lessons/skills/skill.ts';
import { attempt, head, idsOf, msOn, NOW, skillOf, TODAY, timeOn } from './small-skills.ts';

interface Known extends Partial<Memory> {
  readonly dueIn?: number;
  readonly area?: SkillArea;
  /** The day of a lesson that has not come back yet. */
  readonly learntOn?: number;
  readonly lesson?: string;
}

/** A taught skill, which is due today unless `dueIn` says otherwise. */
function known(
  exercises: readonly ExerciseHead[],
  { dueIn = 0, area = 'network', learntOn, lesson = 'lesson', ...rest }: Known = {},
) {
  const skill = skillOf(exercises, { area });
  const memory: Memory = { dueDay: TODAY + dueIn, misses: 0, needsHelp: false, proofs: [], ...rest };
  return { skill, memory, fresh: learntOn === undefined ? [] : [{ lesson, skill, atMs: msOn(learntOn), exercises }] };
}

function learnerWith(all: readonly ReturnType<typeof known>[], attempts: readonly Attempt[] = []): Learner {
  return {
    attempts,
    done: [],
    placed: [],
    skills: all.map(({ skill }) => skill),
    taught: new Map(all.map(({ skill }) => [skill.id, skill.exercises])),
    fresh: all.flatMap(({ fresh }) => fresh),
    memories: new Map(all.map(({ skill, memory }) => [skill.id, memory])),
  };
}

const planOf = (...given: Parameters<typeof learnerWith>) => idsOf(planDay(learnerWith(...given), NOW));
const heads = (ids: string, minutes = 2) => ids.split(' ').map((id) => head(id, { minutes }));
const prediction = (id: string) => head(id, { kind: 'prediction', minutes: 0.5 });
const incident = (id: string) => head(id, { kind: 'incident', minutes: 5 });
const proofs = (...ids: string[]) => ids.map((id, day) => ({ id, day }));

describe('the plan of a day', () => {
  test('has one exercise of each due skill, the longest due first', () => {
    expect(planOf([known(heads('a1 a2')), known(heads('b1'), { dueIn: -3 }), known(heads('c1'), { dueIn: 1 })])).toBe(
      'b1 a1',
    );
  });

  test('lets a skill of another area go between two of the same area', () => {
    expect(planOf([known(heads('a1')), known(heads('b1')), known(heads('c1'), { area: 'storage' })])).toBe('a1 c1 b1');
  });

  test('fills ten minutes, and lets a skill wait whose next exercise is too long', () => {
    expect(
      planOf([
        known(heads('a1', 6)),
        known([...heads('b1', 5), ...heads('b2', 1)]),
        known(heads('c1', 4)),
        known(heads('d1', 1)),
      ]),
    ).toBe('a1 c1');
  });

  test.each([
    ['today', attempt('z1', 0, 'unaided', { minutes: 9 }), ''],
    ['yesterday', attempt('z1', -1, 'unaided', { minutes: 9 }), 'a1'],
    ['the future', attempt('z1', 0, 'unaided', { minutes: 9, clockAt: timeOn(5) }), 'a1'],
  ])('counts only the minutes of today: nine minutes of %s', (_, played, plan) => {
    expect(planOf([known(heads('a1'))], [played])).toBe(plan);
  });

  test.each<[string, ExerciseHead[], Known, Attempt[], string]>([
    ['a drill before a repair', [head('a1', { kind: 'repair' }), head('a2')], {}, [], 'a2'],
    ['a hardening drill last', [head('a1', { hardening: 1 }), head('a2', { kind: 'repair' })], {}, [], 'a2'],
    ['the least recent', heads('a1 a2 a3'), {}, [attempt('a2', -3), attempt('a3', -2), attempt('a1', -1)], 'a2'],
    ['an only exercise again on the next day', heads('a1'), {}, [attempt('a1', -1)], 'a1'],
    ['an only exercise once a day', heads('a1'), {}, [attempt('a1', 0)], ''],
    ['never the last one again', [head('a1'), prediction('a2')], {}, [attempt('a1', -2), attempt('z1', -1)], 'a2'],
    ['a typed one until the skill is proved', [prediction('a1'), head('a2', { kind: 'repair' })], {}, [], 'a2'],
    [
      'a prediction once it is proved',
      [prediction('a1'), head('a2', { kind: 'repair' })],
      { proofs: proofs('x', 'y') },
      [],
      'a1',
    ],
    [
      'one that has not counted yet',
      heads('a1 a2'),
      {
        proofs: [
          { id: 'a1', day: 0 },
          { id: 'x', day: 0 },
        ],
      },
      [],
      'a2',
    ],
    ['any typed one after help', heads('a1 a2'), { proofs: proofs('a1'), needsHelp: true }, [], 'a1'],
    ['an incident in its turn', [...heads('a1 a2'), incident('a3')], {}, [attempt('a1', -2), attempt('a2', -1)], 'a3'],
    [
      'no incident after a miss',
      [...heads('a1 a2'), incident('a3')],
      { misses: 1 },
      [attempt('a1', -2), attempt('a2', -1)],
      'a1',
    ],
    ['an incident after a miss if there is nothing else', [incident('a3')], { misses: 1 }, [], 'a3'],
  ])('chooses %s', (_, exercises, memory, attempts, plan) => {
    expect(planOf([known(exercises, memory)], attempts)).toBe(plan);
  });

  test.each([
    [1, 2, 'a1 b1'],
    [2, 2, 'a1 a2 b1'],
    [9, 2, 'a1 a2 a3 b1'],
    [9, 3.5, 'a1 a2 b1'],
    [9, 1, 'a1 a2 a3 a1 a2 b1'],
  ])('begins with a skill that has %i misses, with exercises of %s minutes', (misses, minutes, plan) => {
    expect(planOf([known(heads('b1'), { dueIn: -9 }), known(heads('a1 a2 a3', minutes), { misses })])).toBe(plan);
  });

  test.each([
    ['two misses before today, and one today', 3, [attempt('a1', 0, 'wrong')], 'a2'],
    ['only the miss of today', 1, [attempt('a1', 0, 'wrong')], ''],
    ['as many exercises as earlier misses', 4, [attempt('a1', 0, 'wrong'), attempt('a2', 0, 'wrong')], ''],
    ['an exercise of another skill', 3, [attempt('z1', 0, 'wrong')], ''],
    [
      'a mistake in a lesson',
      4,
      [{ id: 'lesson', kind: 'lesson', skills: ['a'], at: timeOn(0), outcome: 'wrong' } as const],
      '',
    ],
  ])('goes on with a missed skill that is no longer due, after %s', (_, misses, attempts, plan) => {
    expect(planOf([known(heads('a1 a2 a3'), { misses, dueIn: 1 })], attempts)).toBe(plan);
  });

  test('has openers, two lessons of yesterday, misses, the rest of yesterday, older lessons and due skills in this order', () => {
    const learnt = (id: string, learntOn: number, lesson = id) => known(heads(id, 1), { learntOn, lesson, dueIn: 1 });
    const all = [
      known(heads('z1', 1), { dueIn: -9 }),
      known(heads('m1 m2', 1), { misses: 2 }),
      learnt('o1', -5, OPENERS[0]),
      learnt('e1', -3),
      learnt('d1', -2),
      ...['a1', 'b1', 'c1'].map((id) => learnt(id, -1)),
      learnt('t1', 0),
    ];
    expect(planOf(all)).toBe('o1 a1 b1 m1 c1 m2 d1 e1 z1');
  });

  test.each<[string, ExerciseHead[], string, string]>([
    [
      'a lesson as a short task',
      [head('a1', { minutes: 4 }), prediction('a2'), head('a3', { kind: 'repair', minutes: 3 })],
      'lesson',
      'a3',
    ],
    [
      'a lesson with only long tasks as a prediction, and then proves its skill',
      [head('a1', { minutes: 4 }), prediction('a2')],
      'lesson',
      'a2 a1',
    ],
    ['an opener as a prediction, and then proves its skill', [head('a1'), prediction('a2')], OPENERS[0]!, 'a2 a1'],
    ['a lesson once, although its skill is due too', heads('a1 a2'), 'lesson', 'a1'],
  ])('brings back %s', (_, exercises, lesson, plan) => {
    expect(planOf([known(exercises, { learntOn: -1, lesson })])).toBe(plan);
  });
});

test.each<[string, ExerciseHead[], Partial<Learner>, string]>([
  ['three different ones', heads('a1 a2 a3 a4'), {}, 'a1 a2 a3'],
  ['none twice', heads('a1 a2'), {}, 'a1 a2'],
  ['ten minutes at most', heads('a1 a2 a3', 5), {}, 'a1 a2'],
  [
    'taught ones first',
    [head('a1'), head('a2', { lesson: 'skipped' }), head('a3', { lesson: 'solved' })],
    { placed: ['skipped'], done: ['solved'] },
    'a2 a3 a1',
  ],
  ['no incident before its lesson', [head('a1'), incident('a2')], {}, 'a1'],
  ['an incident after its lesson', [head('a1'), incident('a2')], { done: ['lesson-a'] }, 'a1 a2'],
])('the practice of one skill has %s', (_, exercises, history, plan) => {
  expect(idsOf(planSkill({ ...learnerWith([known(heads('z1')), known(exercises)]), ...history }, 'a', NOW))).toBe(plan);
});

test.each([
  [[], 'a2 a3'],
  [[attempt('a2', -1, 'hint')], 'a3 a1'],
  [[attempt('a3', -2, 'wrong'), attempt('a2', -1, 'solution')], 'a1 a3'],
])('the hardening path has ten minutes of unsolved drills, and the failed ones last: case %#', (attempts, plan) => {
  const drills = [3, 1, 2, undefined].map((hardening, index) => head(`a${index + 1}`, { hardening, minutes: 5 }));
  expect(idsOf(planHardening(learnerWith([known(drills)], attempts), NOW))).toBe(plan);
});

test.each([
  ['something is due', [known(heads('a1'))], 0],
  ['the next skill is due later', [known(heads('a1'), { dueIn: 5 }), known(heads('b1'), { dueIn: 3 })], 3],
  ['what is due does not fit today', [known(heads('a1', 11), { dueIn: -2 })], 1],
  ['nothing is taught', [], undefined],
])('the days until the next practice, if %s', (_, all, days) => {
  expect(daysUntilPractice(learnerWith(all), NOW)).toBe(days);
});

test('a seed changes with the day and with each play of its exercise, and with nothing else', () => {
  const seedsOf = (ids: string, attempts: Attempt[] = [], nowMs = NOW) =>
    withSeeds(heads(ids), attempts, nowMs).map(({ seed }) => seed);
  const [first, second] = seedsOf('a1 a1');
  expect(new Set([first, second, ...seedsOf('a1', [], msOn(1))]).size).toBe(3);
  expect(seedsOf('a1', [attempt('a1', 0)])).toEqual([second]);
  expect(seedsOf('b1 a1', [attempt('a1', -1), attempt('b1', 0)])[1]).toBe(first);
  expect(Math.min(first!, second!)).toBeGreaterThan(0);
});

test('the learner is told whole minutes, rounded up', () => {
  expect(minutesOf([head('a1'), prediction('a2')])).toBe(3);
});
