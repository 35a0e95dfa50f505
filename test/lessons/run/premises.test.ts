import { describe, expect, test } from 'vitest';
import {
  falsePremise,
  isSolvedByWaiting,
  lastingPremisesAt,
  settlePremises,
} from '../../../src/lessons/run/premises.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { bareWorld, fileExists, type TinyStep, tinyLesson } from '../tiny-lesson.ts';

const beganAtUs = bareWorld().now;
const judged = (isMet: (world: World) => boolean) => ({
  kind: 'judged',
  judge: async (world: World) => ({ met: isMet(world), detail: { en: '', es: '' } }),
});
const after = (seconds: number) => ({ holds: [judged(({ now }) => now >= beganAtUs + seconds * SECOND)], not: [] });
const premises = {
  clean: { holds: [], not: [fileExists('dirt')] },
  tidy: { holds: [], not: [fileExists('mess')] },
  made: { holds: [fileExists('made')], not: [] },
  soon: after(20),
  late: after(21),
};

const lessonOf = (steps: TinyStep[], more = {}) =>
  tinyLesson([...steps, { id: 'end' }], { premises, ...more }, { premises: { clean: 'No dirt.' } });
const task = (more: Partial<TinyStep> = {}) => ({ id: 'task', goals: ['done'], solution: ['touch done'], ...more });

describe('a premise', () => {
  const lesson = lessonOf([
    { id: 'one', premise: ['clean', 'tidy'] },
    task({ premise: ['tidy'], solution: ['sleep 5', 'true'] }),
  ]);

  test.each([
    [['clean', 'tidy'], undefined],
    [['clean', 'made', 'done'], 'made'],
    [['done'], 'done'],
  ])('of %j that is false is %s', async (names, name) => {
    expect(await falsePremise(bareWorld(), lesson, names)).toBe(name);
  });

  test.each([
    ['clean', undefined, 0],
    ['soon', undefined, 20],
    ['late', 'late', 20],
  ])('gets twenty seconds to come true: %s', async (name, stillFalse, seconds) => {
    const world = bareWorld();
    expect([await settlePremises(world, lesson, [name]), (world.now - beganAtUs) / SECOND]).toEqual([
      stillFalse,
      seconds,
    ]);
  });

  test('lasts if the next step shares it', () => {
    expect([0, 1].map((index) => lastingPremisesAt(lesson, index))).toEqual([['tidy'], []]);
  });

  test('is not needed for a task whose solution begins with a wait', () => {
    expect([0, 1].map((index) => isSolvedByWaiting(lesson, index))).toEqual([false, true]);
  });
});
