import { expect, it } from 'vitest';
import { tryInCopy } from '../../../src/lessons/run/try-in-copy.ts';
import { playExercise } from '../skills/play-exercise.ts';

it("tries lines at the learner's place, ends endless ones, and leaves the cluster alone", async () => {
  const { run, type, solution } = await playExercise('pods-missing');
  await type('cd /tmp', 'export WHO=me');
  const before = run.prepared.world.hashState();
  const tried = await tryInCopy(run, ['echo $WHO $PWD', 'kubectl get pods -w', ...solution]);
  expect(tried?.typed[0]?.output).toBe('me /tmp\n');
  expect(tried?.typed.map(({ exitCode }) => exitCode)).toEqual([0, 130, 0, 0, 0]);
  expect(tried).toMatchObject({ lost: [], isSolved: true });
  expect(await tryInCopy(run, ['kubectl delete pods --all'])).toMatchObject({ lost: ['complete'], isSolved: false });
  expect(run.prepared.world.hashState()).toBe(before);
  await type('ssh node-1');
  expect((await tryInCopy(run, ['hostname']))?.typed[0]?.output).toBe('node-1\n');
});
