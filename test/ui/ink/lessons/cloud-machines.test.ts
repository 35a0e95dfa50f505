import { expect, test } from 'vitest';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';

test('the map shows a machine of the cloud once it exists', async () => {
  const world = createWorld({ ...NAMED_CLUSTERS.cloud, addons: NAMED_CLUSTERS.single.addons }, 1);
  world.advance(10_000_000);
  const look = createClusterReader(() => world);
  const names = () => look().nodes.map(({ name }) => name);
  expect(names()).toEqual(['cp-1', 'node-1']);
  await enter(world).shell.runScript('cloud machines create general; sleep 30');
  expect(names()).toEqual(['cp-1', 'node-1', 'general-1']);
  await enter(world).shell.runScript('cloud machines delete general-1; sleep 1');
  expect(names()).toEqual(['cp-1', 'node-1']);
});
