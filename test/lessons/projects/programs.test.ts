/** The learner's scripts as programs of a trial's cluster, with the first stage of my-scheduler. */

import { expect, test } from 'vitest';
import type { TrialPart } from '../../../src/lessons/format/lesson/project.ts';
import { FAIL, played, timesOf } from './made-up-trial.ts';

const tried = (script: string | undefined, ...parts: Partial<TrialPart>[]) => played({ script }, ...parts);

test.each([
  [undefined, /^There is no file scheduler.sh/],
  ['sleep 1\r\n', /^scheduler.sh has Windows line ends/],
  ['sleep 1\nif true; then\ndone\n', /^scheduler.sh:3: done\nbash cannot read this line: syntax error/],
  ['while true; do\n  sleep 1\n', /^scheduler.sh:2: .*\nThe file ends too early/],
  ['while true; do :; done', /^scheduler.sh was stopped, because one of its loops never rests/],
  ['while true; do sleep 0.001; done', /never rests/],
  ['while true; do kubectl get --raw /livez > /dev/null; done', /over 400 commands in 10 s|never rests/],
  ['while true; do kubectl get 2> /dev/null; done', /over 400 commands in 10 s/],
  ['trap "" INT TERM; yes', /^scheduler.sh was stopped, because it floods its output/],
  ['ls --wrong', /\nLast error of scheduler.sh: ls: .*--wrong'?$/],
  ['kubctl get pods', /ended with status 127.\nLast error of scheduler.sh: .*kubctl: command not found$/],
])('the program %j fails with a sentence that says why', async (script, sentence) => {
  expect((await tried(script)).detail.en).toMatch(sentence);
});

test('a program is started again ten seconds after its end or a kill, and stands still in a pause', async () => {
  const result = await tried(
    'echo one; sleep 2; echo two',
    { waitSeconds: 13 },
    { program: { action: 'kill' }, waitSeconds: 11 },
    { program: { action: 'pause' }, waitSeconds: 5 },
    { program: { action: 'resume' }, waitSeconds: 1 },
    { program: { action: 'stop' }, waitSeconds: 15 },
    FAIL,
  );
  expect(timesOf(result).join(', ')).toBe(
    '0 started, 0 one, 2 two, 2 ended, 12 started, 12 one, 13 killed, 23 started, 23 one, 24 paused, 29 resumed, 29 two, 29 ended',
  );
});

test('a kill after a write lets that write arrive, and no later one', async () => {
  const script = 'for name in a b c; do kubectl create configmap $name; done; sleep 100';
  const part = { run: 'kubectl delete configmap a b c --ignore-not-found', killAfterWrites: 3, waitSeconds: 2 };
  const { detail } = await tried(script, { ...part, until: '! kubectl get configmap b', withinSeconds: 1 });
  expect(detail.en).toMatch(/^scheduler.sh was killed after its write number 2 \(kubectl create configmap b\)/);
  expect((await tried(script, { ...part, killAfterWrites: 2, until: '! kubectl get configmap c' })).ok).toBe(true);
});

test('a pause holds back the request that it waits for', async () => {
  const { ok } = await tried(
    'sleep 1; kubectl create configmap early; kubectl create configmap late; sleep 100',
    { program: { action: 'pause', before: '"late"' }, waitSeconds: 5 },
    { run: 'kubectl get configmap early; if kubectl get configmap late; then false; fi' },
    { program: { action: 'resume' }, until: 'kubectl get configmap late', withinSeconds: 1 },
  );
  expect(ok).toBe(true);
});

test('two copies of a program race in the same way each time', async () => {
  const script = 'while sleep 1; do kubectl create configmap lock && kubectl delete configmap lock; done';
  const parts = [
    { program: { action: 'start' } },
    { run: 'for i in 1 2 3; do sleep 1; kubectl get pods; done' },
    FAIL,
  ] as const;
  const [first, second] = await Promise.all([tried(script, ...parts), tried(script, ...parts)]);
  expect(timesOf(first).join()).toContain('already exists');
  expect(second.log).toEqual(first.log);
  expect(second.world!.inputs).toEqual(first.world!.inputs);
});

test("a notice about a limit of the simulator follows the error of a trial's script, and does not replace it", async () => {
  const run = 'kubectl get --raw /statusz 2> /dev/null || true; kubectl get pod none';
  expect((await tried('sleep 99', { run })).detail.en).toMatch(/^Error .*"none" not found\nSimulator limit .*statusz/);
});
