/** Commands that are typed while the sandbox's cluster boots. */
import { expect, onTestFinished, test } from 'vitest';
import { createWorld, NAMED_CLUSTERS } from '../../../../../src/sim/cluster/world.ts';
import { openTutor } from '../../../ink/open-tutor.ts';

async function openBooting() {
  const app = await openTutor(1, 'en', { world: createWorld(NAMED_CLUSTERS.single, 1) });
  onTestFinished(app.close);
  return { ...app, output: () => app.tutor.shell?.terminal.lastOutput };
}

test('they run in their order when the cluster is up', async () => {
  const { output, run } = await openBooting();
  await run('kubectl run early --image=nginx; kubectl get pods -o name');
  expect(output()).toBe('pod/early created\npod/early\n');
}, 60_000);

test('Ctrl-C drops a waiting command, and a paused boot can be examined', async () => {
  const { output, press, run, tutor, settled } = await openBooting();
  press(...'echo dropped', 'enter', 'ctrl+c');
  await settled();
  expect(output()).toBe('');
  tutor.cluster.setPaused(true);
  await run('kubectl get nodes');
  expect(output()).toContain('refused');
}, 60_000);
