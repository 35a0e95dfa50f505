import { describe, expect, it } from 'vitest';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';

const SECOND = 1_000_000;

describe('rewind', () => {
  it('repeats the same run, and diverges after a different input', () => {
    const world = createWorld(NAMED_CLUSTERS.small, 3);
    world.advance(150 * SECOND);
    const before = world.hashState();
    world.inject({ type: 'fault', fault: { kind: 'power', host: 'node-2' }, heal: false });
    world.advance(120 * SECOND);
    const after = world.hashState();
    const ready = () =>
      objectsOf(world.kernel.state, 'nodes').map((node) =>
        JSON.stringify(node['status']).includes('NodeStatusUnknown'),
      );
    expect(ready()).toContain(true);

    world.rewind(150 * SECOND);
    expect(world.hashState()).toBe(before);
    expect(world.inputs).toEqual([]);
    expect(ready()).not.toContain(true);

    world.inject({ type: 'fault', fault: { kind: 'power', host: 'node-2' }, heal: false });
    world.advance(120 * SECOND);
    expect(world.hashState()).toBe(after);
  });

  it('a fork and the original run independently', () => {
    const world = createWorld(NAMED_CLUSTERS.single, 4);
    world.advance(90 * SECOND);
    const fork = world.fork();
    fork.inject({ type: 'fault', fault: { kind: 'power', host: 'node-1' }, heal: false });
    fork.advance(60 * SECOND);
    const twin = world.fork(60 * SECOND);
    twin.advance(90 * SECOND);
    world.advance(60 * SECOND);
    expect(twin.hashState()).toBe(world.hashState());
    expect(fork.hashState()).not.toBe(world.hashState());
  });

  it('a fork includes open connections and behaves the same', () => {
    const world = createWorld(NAMED_CLUSTERS.ha, 4);
    world.advance(60 * SECOND);
    const fork = world.fork();
    for (const one of [world, fork]) {
      one.inject({ type: 'fault', fault: { kind: 'power', host: 'cp-2' }, heal: false });
      one.advance(90 * SECOND);
    }
    expect(fork.hashState()).toBe(world.hashState());
  });
});

describe('keyframes', () => {
  it('are dropped with age, and rewinding to any moment restores its state', () => {
    const world = createWorld(NAMED_CLUSTERS.single, 5);
    const chains = new Map<number, string>();
    for (let second = 10; second <= 700; second += 10) {
      world.advance(10 * SECOND);
      world.keyframe();
      if (second % 100 === 0) chains.set(second, world.hashChain());
    }
    for (const [second, chain] of [...chains].reverse()) {
      world.rewind(second * SECOND);
      expect([second, world.hashChain()]).toEqual([second, chain]);
    }
  });
});
