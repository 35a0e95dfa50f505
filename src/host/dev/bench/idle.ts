/** CPU use of the idle tutor, which drains a laptop's battery. */
import { createWorld, NAMED_CLUSTERS } from '../../../sim/cluster/world.ts';
import { atMost, type Benchmark, cpuMs, pause } from './benchmark.ts';
import { clusterOf, connect, openSandbox } from './open-tutor.ts';

const bootedUs = 90_000_000;
const settleMs = 2_000;
const measuredMs = 5_000;

export const idleBenchmarks: readonly Benchmark[] = [
  {
    name: 'idle-cpu',
    what: 'CPU use of the sandbox while time is paused, in percent of one core.',
    run: async () => atMost('idle-cpu', await measureIdle(true), '% of a core', 3),
  },
  {
    name: 'quiet-cpu',
    what: 'The same while time runs at 1× and only heartbeats happen.',
    run: async () => atMost('quiet-cpu', await measureIdle(false), '% of a core', 5),
  },
];

async function measureIdle(isPaused: boolean): Promise<number> {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(bootedUs);
  const cluster = clusterOf(world);
  const { close } = connect(openSandbox(cluster));
  cluster.setPaused(isPaused);
  return idleShare().finally(close);
}

/** @returns the CPU use of this process while nobody does anything, in percent of one core */
export async function idleShare(): Promise<number> {
  await pause(settleMs);
  const start = performance.now();
  const spent = await cpuMs(() => pause(measuredMs));
  return (100 * spent) / (performance.now() - start);
}
