import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { DrawnExercise } from '../../../../../src/lessons/skills/draw.ts';
import { InputError } from '../../../../../src/platform/input-error.ts';
import { type ChooseExercise, createProofs } from '../../../../../src/ui/tutor/modes/practice/proofs.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The exercise `bad` fails its proof, `redrawn` passes it with other values, and `bug` throws another error. */
function proving() {
  const drawn: string[] = [];
  const proofs = createProofs(async ({ id }, depth) => {
    drawn.push(`${id} ${depth}`);
    if (id === 'bug') throw new Error('a bug');
    if (id === 'bad' && depth === 'proved') throw new InputError('the solution fails', 1);
    return { seed: id === 'redrawn' && depth === 'proved' ? 2 : 1 } as DrawnExercise;
  });
  return { drawn, proofs };
}

const firstOf =
  (...ids: string[]): ChooseExercise =>
  (unproved) =>
    ids.filter((id) => !unproved.has(id)).map((id) => ({ id, seed: 1 }) as never)[0];

test('an exercise that fails its proof is passed over, and any other error is thrown', async () => {
  const { proofs } = proving();
  expect((await proofs.first(firstOf('bad', 'good')))?.planned.id).toBe('good');
  expect([await proofs.first(firstOf('bad')), [...proofs.unproved]]).toEqual([undefined, ['bad']]);
  await expect(proofs.first(firstOf('bug'))).rejects.toThrow('a bug');
});

test('an exercise that was prepared ahead is not proved again, unless four others have followed it', async () => {
  const { drawn, proofs } = proving();
  proofs.prepare(['a', 'b', 'c', 'd', 'e'].map((id) => firstOf(id)));
  await vi.runAllTimersAsync();
  expect(drawn.splice(0)).toHaveLength(5);
  await proofs.firstPlayable(firstOf('c'));
  for (const id of ['b', 'a']) await proofs.first(firstOf(id));
  expect(drawn).toEqual(['a proved']);
});

test('a later wish drops the proofs that have not begun', async () => {
  const { drawn, proofs } = proving();
  proofs.prepare([firstOf('a')]);
  proofs.prepare([firstOf('b')]);
  await vi.runAllTimersAsync();
  proofs.prepare([firstOf('c')]);
  await proofs.first(firstOf('d'));
  await vi.runAllTimersAsync();
  expect(drawn).toEqual(['b proved', 'd proved']);
});

test.each([
  ['good', false],
  ['redrawn', true],
  ['bad', true],
])('a first exercise opens once it is set up, and its late proof refuses it if it is %s: %s', async (id, isRefused) => {
  const { drawn, proofs } = proving();
  const playable = await proofs.firstPlayable(firstOf(id));
  expect([drawn, playable?.isRefused?.()]).toEqual([[`${id} playable`], false]);
  await proofs.first(firstOf(id));
  expect(playable?.isRefused?.()).toBe(isRefused);
});
