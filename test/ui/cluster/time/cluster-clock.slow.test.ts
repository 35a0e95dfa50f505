/** The cluster's clock, with real time given by the test. */

import { expect, onTestFinished, test } from 'vitest';
import { enter } from '../../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';
import { oneIn, sweep } from '../../../support/sweep.ts';

const SECOND = 1_000_000;
const patience = { timeout: 60_000 };

async function openCluster() {
  const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  const { gateway, shell } = enter(world);
  const cluster = new WorldProvider({ world, gateway, openShell: () => shell, speed: 1, earliestUs: world.now });
  return { cluster, gateway, world };
}

test.each(
  sweep(
    [
      ['sleep 30', 'kubectl logs -f -n kube-system -l k8s-app=kube-dns'],
      ['advance 30s', 'kubectl get pods -w'],
      ['for i in 1 2 3; do sleep 10; done', 'kubectl wait --for=delete ns/default --timeout=5m'],
      ['sleep 30 & wait', 'watch -n 1 date'],
      ['ssh cp-1 sleep 30', 'ssh cp-1 journalctl -f'],
    ],
    oneIn(5),
  ),
)('after `%s` is skipped, time goes on at once for `%s`', { timeout: 120_000 }, async (wait, follow) => {
  const { cluster, gateway, world } = await openCluster();
  const pace = gateway.pace!;
  let isWaiting = false;
  gateway.pace = {
    limit: pace.limit,
    turn() {
      isWaiting = true;
      return pace.turn();
    },
  };
  const stop = new AbortController();
  const beganUs = world.now;
  const running = cluster.shell().run(`${wait}; ${follow}`, () => {}, stop.signal);
  onTestFinished(async () => {
    stop.abort();
    await running;
  });
  await expect.poll(() => isWaiting, patience).toBe(true);
  expect(world.now - beganUs).toBeGreaterThanOrEqual(30 * SECOND);

  for (let round = 0; round < 3; round++) {
    const expectedUs = world.now + SECOND;
    cluster.pass(1_000, 10);
    await expect.poll(() => world.now, { timeout: 10_000 }).toBe(expectedUs);
  }
});

test('after time was skipped without a command, the clock counts from there', patience, async () => {
  const { cluster, gateway, world } = await openCluster();
  await gateway.skip(30_000);
  const expectedUs = world.now + SECOND;
  cluster.pass(1_000, 10_000);
  expect(world.now).toBe(expectedUs);
});
