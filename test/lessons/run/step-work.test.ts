import { describe, expect, test } from 'vitest';
import { verdictOn } from '../../../src/lessons/run/verdicts.ts';
import { splitLine } from '../../../src/shell/laptop/canonical/line.ts';
import { question, runAt, type TinyStep, tinyLesson, typeIn } from '../tiny-lesson.ts';

test.each([
  ['a && b; c', ['a', 'b', 'c']],
  ['a | b && c;', ['a | b', 'c']],
  ["ssh node-1 'a && b; c' && d", ["ssh node-1 'a && b; c'", 'd']],
  ['for n in 1 2; do a && b; done; c', ['for n in 1 2; do a && b; done', 'c']],
  ['x=$(a && b); echo $x', ['x=$(a && b)', 'echo $x']],
  ['a && b || c', ['a && b || c']],
  ['a & b', ['a & b']],
  ["a; 'b", ["a; 'b"]],
])('%s has the pieces %j', (line, pieces) => {
  expect(splitLine(line)).toEqual(pieces);
});

const RAN = { kind: 'ran' };
const begun = (rest: string) => ({ kind: 'begun', rest });

async function after(steps: TinyStep[], lines: readonly string[]) {
  const run = runAt(tinyLesson([...steps, { id: 'end' }]));
  await typeIn(run, ...lines);
  return run;
}

test.each<[string, string[], object | undefined, boolean]>([
  ['echo a > a', ['echo a > a'], undefined, true],
  ['echo a > a', ["printf 'a\\n' | tee a"], RAN, true],
  ['echo a > a', ['echo b > a'], undefined, false],
  ['echo a > a', ['echo a > b'], undefined, false],
  ['touch a && touch b; ls', ['touch a'], begun('touch b; ls'), false],
  ['touch a && touch b; ls', ['touch a', 'touch b', 'ls'], RAN, true],
  ['touch a && touch b; ls', ['touch b', 'touch a; ls'], RAN, true],
  ['touch a; ls', ['ls', 'touch a'], begun('ls'), false],
  ['touch a; ls', ['false && touch a'], undefined, false],
  ['touch a; sleep 9', ['touch a'], begun('sleep 9'), false],
  ['touch a; sleep 9', ['touch a', 'sleep 4', 'sleep 4'], RAN, true],
  ['sleep 9; ls', ['ls'], undefined, false],
  ['sleep 9; ls', ['sleep 10', 'ls'], RAN, true],
  ['for n in a b; do touch $n; done', ['touch a'], undefined, false],
  ['for n in a b; do touch $n; done', ['touch a', 'touch b'], RAN, true],
])('the command %j after %j', async (command, lines, progress, hasRun) => {
  const run = await after([{ id: 'one', commands: [command] }], lines);
  expect([run.progressOf(0), run.hasRun(command)]).toEqual([progress, hasRun]);
});

test('a command that has failed in the wrong place can be done in other words', async () => {
  const steps = [{ id: 'one', commands: ['cd /etc', 'rm -v a'] }];
  const run = await after(steps, ['touch /etc/a', 'rm -v a', 'rm /etc/a']);
  expect(run.progressOf(1)).toEqual(RAN);
});

test('a solution that is shown takes the place of the commands', async () => {
  const run = await after([{ id: 'task', goals: ['done'], commands: ['ls'], solution: ['touch a; touch done'] }], []);
  run.peek();
  await typeIn(run, 'touch a');
  expect(run.progressOf(0)).toEqual(begun('touch done'));
});

test('a rewind takes back a command that was done in another way', async () => {
  const run = await after([{ id: 'one', commands: ['echo a > a'] }], ['sleep 1']);
  const { inputCount, now } = run.prepared.world;
  await typeIn(run, 'echo a | tee a');
  run.prepared.world.rewind(now, inputCount);
  expect(run.progressOf(0)).toEqual({ kind: 'due' });
});

test.each([
  ['echo a | tee a', false],
  ['echo a | tee a /etc/b', true],
  ['echo b | tee a', true],
])('on the way to a task, %j is a change of the learner’s own: %s', async (line, isOwn) => {
  const steps = [
    { id: 'one', commands: ['echo a > a'] },
    { id: 'task', goals: ['done'] },
  ];
  expect((await after(steps, [line])).hasOwnChange()).toBe(isOwn);
});

describe.each([[['seen']], [[]]])('a prediction that is shown by %j', (shownBy) => {
  test.each<[string[], boolean, object | undefined]>([
    [['touch a', 'echo seen'], true, undefined],
    [[': > a', 'echo seen'], true, undefined],
    [['echo seen'], false, { kind: 'due' }],
    [['echo seen', 'touch a'], false, { kind: 'due' }],
    [['echo seen', 'touch a', 'echo seen'], true, RAN],
  ])('after %j is marked: %s', async (lines, isMarked, progress) => {
    const steps = [
      { id: 'bet', ask: question({ observeAt: 'try', shownBy }) },
      { id: 'try', commands: ['pwd', 'touch a', 'echo seen'] },
      { id: 'then' },
    ];
    const run = await after(steps, []);
    run.answer('yes');
    run.next();
    await typeIn(run, ...lines);
    const before = run.progressOf(2);
    run.next();
    expect([verdictOn(run, 'bet') !== undefined, before]).toEqual([isMarked, progress]);
  });
});
