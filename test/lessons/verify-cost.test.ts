/** `verify` copies the world and runs commands only where that can tell it something new. */
import { beforeAll, expect, test, vi } from 'vitest';
import { unmetIn } from '../../src/lessons/goals/goals-in-copy.ts';
import type { Lesson, Predicate, WeakFix } from '../../src/lessons/lesson.ts';
import { boot, enter, type Prepared } from '../../src/lessons/start/prepare.ts';
import { typistsFor } from '../../src/lessons/verify/typist.ts';

let start: Prepared;
beforeAll(async () => {
  start = enter(await boot('small', 1));
});

const writable: Predicate = { kind: 'apiWritable' };
const exists = (target: string) => ({ kind: 'exists', target }) as const;

async function look(and: readonly Predicate[], when?: WeakFix['when']) {
  const { world, gateway } = enter(start.world.fork());
  const fork = vi.spyOn(world, 'fork');
  const lesson: Pick<Lesson, 'goals' | 'weak'> = {
    goals: { works: { predicate: writable, and, stableForSeconds: 0 } },
    weak: when ? [{ say: 'weak', run: [], keepsOpen: 'works', when }] : [],
  };
  const unmet: string[] = [];
  for await (const id of unmetIn(gateway, lesson)) unmet.push(id);
  return { unmet, copies: fork.mock.calls.length };
}

test('a goal needs no copy of the world if reading shows that it is unmet', async () => {
  expect(await look([exists('pod/absent')])).toEqual({ unmet: ['works'], copies: 0 });
  expect(await look([exists('node/node-1')])).toEqual({ unmet: [], copies: 1 });
});

test('a weak fix that only a request reveals keeps its goal open only if that request succeeds', async () => {
  const tried = (script: string) => [{ kind: 'tried', predicate: { kind: 'succeeds', script } }] as const;
  expect((await look([], tried('true'))).unmet).toEqual(['works']);
  expect((await look([], tried('false'))).unmet).toEqual([]);
});

test('commands that were typed before in the same order do not run again', async () => {
  const again = vi.fn(() => enter(start.world.fork()));
  const newTypist = typistsFor(again);
  const outputOf = async (...lines: string[]) => {
    const type = newTypist();
    let output = '';
    for (const line of lines) output += (await type(line)).output;
    return output;
  };
  const [append, show] = ['echo x >> marks', 'cat marks'];
  expect(await outputOf(append, show)).toBe('x\n');
  expect(await outputOf(append)).toBe('');
  expect(await outputOf(append, show, append, show)).toBe('x\nx\nx\n');
  expect(again).toHaveBeenCalledTimes(1);
  expect(await outputOf(append, append, append, show)).toBe('x\nx\nx\n');
  expect(again).toHaveBeenCalledTimes(2);
});
