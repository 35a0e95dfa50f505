/** `verify` copies the world and runs commands only where that can tell it something new. */
import { beforeAll, expect, type MockInstance, test, vi } from 'vitest';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import type { Predicate, WeakFix } from '../../../src/lessons/format/task/goal.ts';
import { unmetIn } from '../../../src/lessons/goals/goals-in-copy.ts';
import { boot, enter, type Prepared } from '../../../src/lessons/start/prepare.ts';
import { proveTask } from '../../../src/lessons/verify/prove-task.ts';
import { runScripts } from '../../../src/lessons/verify/proving.ts';
import { tutorGrader } from '../../../src/lessons/verify/tutor-grader.ts';
import { typistsFor } from '../../../src/lessons/verify/typist.ts';
import { wallMs } from '../../../src/sim/cluster/world.ts';
import { sweep } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';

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
  for await (const { id } of unmetIn(gateway, lesson)) unmet.push(id);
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

/** Proves a decoy after which a goal that needs a copy holds for a while; the goal demands six seconds. */
async function proveDecoy(fromSeconds: number, forSeconds: number) {
  const from = Math.floor(wallMs(start.world.kernel.state, 'laptop') / 1_000) + fromSeconds;
  const script = `now=$(date +%s); [ $now -ge ${from} ] && [ $now -lt ${from + forSeconds} ]`;
  const goals = { works: { predicate: { kind: 'succeeds', script }, stableForSeconds: 6 } } as const;
  const lesson = { ...lessons[0]!, goals, solutions: [], weak: [], forbid: [], decoys: [['true']] };
  const forks: MockInstance[] = [];
  const copy = async () => {
    const prepared = enter(start.world.fork());
    forks.push(vi.spyOn(prepared.world, 'fork'));
    return prepared;
  };
  const arrival = { start: start.world, copy, type: runScripts };
  const { results } = await proveTask(lesson, arrival, tutorGrader(lesson, arrival));
  return { isRefused: results.at(-1)?.ok, copies: forks.at(-1)?.mock.calls.length };
}

test('a decoy that never passes costs one copy for each time that it could have', async () => {
  expect(await proveDecoy(0, 0)).toEqual({ isRefused: true, copies: 120 / 8 });
});

test.each(sweep([10, 12, 14, 16], (from) => from === 16))(
  'a decoy passes if the goal holds just long enough, from second %d on',
  async (from) => {
    expect((await proveDecoy(from, 8)).isRefused).toBe(false);
    expect((await proveDecoy(from, 6)).isRefused).toBe(true);
  },
);
