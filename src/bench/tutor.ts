/** Delay between a keypress and its frame while the cluster is busy. */
import { bootedWorld } from '../lessons/booted-world.ts';
import { NAMED_CLUSTERS } from '../sim/world.ts';
import { passBudgetMs, passEveryMs } from '../tutor/main-loop.ts';
import { atMost, type Benchmark, cpuMs } from './benchmark.ts';
import { openTutor } from './open-tutor.ts';

const keys = 120;
/** Long enough for a frame to be written before the next key. */
const keyEveryMs = 30;

export const tutorBenchmarks: readonly Benchmark[] = [
  {
    name: 'key-to-screen',
    what: 'CPU time from a keypress to its frame at 120×40, when the simulation runs at 100× and has just started a time slice; 95th percentile. If it is longer, typing feels slow.',
    run: async () => {
      const sorted = (await measureKeys()).sort((a, b) => a - b);
      return atMost('key-to-screen', sorted[Math.floor(sorted.length * 0.95)] ?? Number.NaN, 'ms CPU', 25);
    },
  },
];

async function measureKeys(): Promise<number[]> {
  let written = () => {};
  const world = await bootedWorld(NAMED_CLUSTERS.small, 1);
  const { app, cluster, stop } = openTutor(world, 100, () => written());
  // From here on only `cluster.pass` advances the cluster.
  stop();
  const waits: number[] = [];
  for (let key = 0; key < keys; key++) {
    const wait = await cpuMs(() => {
      cluster.pass(passEveryMs, passBudgetMs);
      app.input([{ type: 'key', name: 'tab', text: '' }]);
      return new Promise<void>((resolve) => {
        written = resolve;
      });
    });
    await pause(keyEveryMs);
    waits.push(wait);
  }
  // The first keys are slow because V8 has not yet compiled the code.
  return waits.slice(keys / 4);
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
