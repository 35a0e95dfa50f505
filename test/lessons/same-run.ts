/** Compares worlds that were opened in different ways. */
import { expect } from 'vitest';
import { readBootSnapshot, type World, worldAfterBoot, writeBootSnapshot } from '../../src/sim/cluster/world.ts';

/**
 * `hashState` also counts which objects are one and the same, and in that a world may differ from any copy of it, such as a fork: `cloneState`
 * copies a call's tag, but not the queued message that refers to it too. Neither changes again. So this hashes the state of a copy.
 */
export function hashesOf(world: World) {
  return { now: world.now, inputs: world.inputs.length, chain: world.hashChain(), state: world.fork().hashState() };
}

/** Checks that a snapshot of this world runs on as the world would, which stays unchanged. @returns the snapshot's text */
export function checkedSnapshot(original: World): string {
  const { state, trace } = original.kernel;
  const snapshot = writeBootSnapshot({ state, trace, inputs: original.inputs });
  const [opened, cold] = [worldAfterBoot(original.spec, original.seed, readBootSnapshot(snapshot)), original.fork()];
  for (const world of [opened, cold]) world.advance(10_000_000);
  expect([opened.hashChain(), opened.hashState(), opened.crashes]).toEqual([cold.hashChain(), cold.hashState(), []]);
  return snapshot;
}
