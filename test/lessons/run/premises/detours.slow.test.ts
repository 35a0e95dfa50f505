/** The built-in lessons notice the detours after which their texts were false. */
import { expect, test } from 'vitest';
import {
  playUpTo,
  runInOtherCluster,
  withSkippedTasks,
} from '../../../../src/lessons/run/premises/expected-cluster.ts';
import { differenceOf, PremiseWatch } from '../../../../src/lessons/run/premises/premise-watch.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { AT_START, type SavedRun } from '../../../../src/lessons/run/run-state.ts';
import { followedCommandsAt } from '../../../../src/lessons/run/script/demonstration.ts';
import { playStep } from '../../../../src/lessons/run/script/play-step.ts';
import { typeLine } from '../../../../src/lessons/run/script/type-line.ts';
import { enter, prepare } from '../../../../src/lessons/start/prepare.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';
import { lessons } from '../../all-lessons.ts';

const lessonOf = (id: string) => lessons.find((lesson) => lesson.id === id)!;

async function differenceIn(run: ReturnType<typeof createRun>) {
  const watch = new PremiseWatch(run);
  await watch.tick();
  return differenceOf(run);
}

const detours: [id: string, stepId: string, detour: string][] = [
  ['etcd', 'what-works', 'fault heal 1; sleep 30'],
  ['silent-node', 'taint', 'ssh node-2 iptables -D OUTPUT 1; sleep 30'],
  ['silent-node', 'taint', 'sleep 310'],
  ['kubelet', 'fix', 'ssh node-2 reboot; sleep 60'],
  ['first-labels', 'predict', 'kubectl label pod menu env=prod --overwrite'],
  ['first-deployment', 'predict', 'kubectl scale deployment menu --replicas=0'],
];

test.each(sweep(detours, oneIn(4)))('%s notices at %s: %s', { timeout: 300_000 }, async (id, stepId, detour) => {
  const lesson = lessonOf(id);
  const run = createRun(lesson, await prepare(lesson));
  for (let index = 0; lesson.steps[index]?.id !== stepId; index++) {
    await playStep(run.prepared, lesson, index, followedCommandsAt(lesson, index));
    run.next();
  }
  expect(await differenceIn(run)).toBeUndefined();
  await typeLine(run.prepared, detour);
  expect(await differenceIn(run)).toMatchObject({ kind: 'premise' });
});

test('a lesson that was left at a step that has been cut goes on, and offers the cluster that it expects', {
  timeout: 300_000,
}, async () => {
  const lesson = lessonOf('kubelet');
  const stepIds =
    'start sandbox exits kill who-limits cgroup pressure qos without stop status stale fix address debrief'.split(' ');
  const stepIndex = stepIds.indexOf('qos');
  const kept: SavedRun = {
    state: { ...AT_START, stepIndex, farthest: stepIndex, answers: { pressure: 'gone' } },
    stepIds,
    typed: [],
    witness: { evidence: {}, outcomes: {}, commands: [] },
  };
  const own = await prepare(lesson);
  const expected = own.world.fork();
  const run = createRun(lesson, own, undefined, kept);
  expect(lesson.steps[run.state.stepIndex]?.id).toBe('status');
  expect(await differenceIn(run)).toMatchObject({ kind: 'premise' });
  await playUpTo(lesson, run.state.stepIndex, expected, own.world);
  const carried = withSkippedTasks(lesson, runInOtherCluster(lesson, run.keep()));
  expect(await differenceIn(createRun(lesson, enter(expected), undefined, carried))).toBeUndefined();
});
