/** The parts that all proofs share. */
import { expect, test } from 'vitest';
import type { Work } from '../../../src/lessons/format/task/task.ts';
import { boot, enter } from '../../../src/lessons/start/prepare.ts';
import { type Arrival, afterFix } from '../../../src/lessons/verify/grader.ts';
import { proveBeforePlay, type QuickGrader } from '../../../src/lessons/verify/prove-task.ts';
import { crashCheck, failedStart, runScripts, typeLines, typeScript } from '../../../src/lessons/verify/proving.ts';
import { tutorGrader } from '../../../src/lessons/verify/tutor-grader.ts';
import { typistsFor, WAIT } from '../../../src/lessons/verify/typist.ts';
import { InputError } from '../../../src/platform/input-error.ts';
import { fileOn } from '../../../src/sim/cluster/observe/machines.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { BARE, bareLesson, exists } from './bare-lesson.ts';

const start = await boot(BARE, 1);
const again = () => enter(start.fork());
const arrival: Arrival = { start, copy: async () => again(), type: runScripts };

test('a failed start blames us unless the lesson is at fault, and the first crash is named', () => {
  expect(failedStart(new InputError('no cluster', 1)).detail).toBe('no cluster');
  expect(failedStart(new Error('oops')).detail).toBe('this is our bug, sorry: Error: oops');
  const crashes = ['a', 'b'].map((process) => ({ process, error: 'oops' }));
  expect(crashCheck(crashes as never)).toMatchObject([{ ok: false, detail: 'a: oops' }]);
});

test('scripts and typed lines report their last error, and a typed script all of them', async () => {
  const lines = ['false', 'cat a b', 'true'];
  const missing = (name: string) => `cat a b: cat: ${name}: No such file or directory (exit 1)`;
  expect(await runScripts(again(), lines)).toBe(missing('a'));
  expect(await typeLines(again(), lines)).toBe(missing('a'));
  expect(await typeScript(again(), lines)).toBe(`false:  (exit 1); ${missing('b')}`);
  expect(await typeScript(again(), ['false', 'cat <<EOF\na\nEOF'])).toBe('false:  (exit 1)');
});

test('a script that waits for ever is interrupted', async () => {
  expect(await runScripts(again(), ['sleep 99999'])).toContain('(exit 130)');
});

test('typists share the commands that they type in the same order, and a wait takes 30 s', async () => {
  const copies: ReturnType<typeof again>[] = [];
  const newTypist = typistsFor(() => copies[copies.push(again()) - 1]!);
  const lastOutput = async (...lines: string[]) => {
    const type = newTypist();
    let output = '';
    for (const line of lines) output = (await type(line)).output;
    return [output, copies.length];
  };
  expect(await lastOutput(WAIT.line)).toEqual(['', 1]);
  expect(copies[0]!.world.now - start.now).toBe(30 * SECOND);
  expect(await lastOutput(WAIT.line, 'echo a >> f', 'cat f')).toEqual(['a\n', 1]);
  expect(await lastOutput(WAIT.line, 'echo a >> f')).toEqual(['', 1]);
  expect(await lastOutput(WAIT.line, 'echo a >> f', 'echo a >> f', 'cat f')).toEqual(['a\na\n', 2]);
});

test('the proof before a play returns the solved cluster, or throws the first problem', async () => {
  const prove = (more: Partial<QuickGrader>, problem?: string) =>
    proveBeforePlay({ goals: {}, solutions: [['echo a > f'], ['echo b > f']] } as Work, arrival, {
      solutionName: 'cure',
      gradeSolution: async () => ({ areGoalsMet: true, problem }),
      ...more,
    });
  const problemWhenIdle = async () => 'it heals';
  expect(fileOn((await prove({})).kernel.state, 'laptop', '/root/f')).toBe('a\n');
  await expect(prove({}, 'still down')).rejects.toThrow('after the cure: still down');
  await expect(prove({ problemWhenIdle })).rejects.toThrow('it heals');
  await expect(prove({ problemWhenIdle, problemAtStart: async () => 'it works' })).rejects.toThrow('it works');
});

test.each([
  ['touch done', true, undefined],
  ['touch done', false, undefined],
  ['echo > done', false, 'it brings the remark crude'],
  ['true', false, 'not met'],
  ['true', true, expect.stringMatching(/^done: /)],
])("the tutor's objection to %s, if it is meant to be right: %s", async (line, isRight, objection) => {
  const weak = [{ say: 'crude', when: [{ run: 'echo' }], run: ['true'] }];
  const { lesson } = bareLesson({ steps: [{ id: 'a' }], goals: { done: exists('done') }, solutions: [['true']], weak });
  const { world } = await afterFix(arrival, [line]);
  expect(await tutorGrader(lesson, arrival).objection(world, [line], isRight)).toEqual(objection);
});
