/** Cost of one frame of the sandbox at 120×40 after a pod has come or gone, including the scene, React and Ink. */

import { runIn } from '../../../lessons/start/unseen.ts';
import { bootedWorld } from '../../../shell/boot/booted-world.ts';
import { type ClusterSpec, NAMED_CLUSTERS } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { mountApp } from '../../../ui/ink/mount.tsx';
import { atMost, type Benchmark, median, pause } from './benchmark.ts';
import { mainThreadCpuMs } from './main-thread.ts';
import { clusterOf, fail, openSandbox, size } from './open-tutor.ts';

const frames = 40;
const warmUpFrames = 10;
/** Ink writes shortly after React commits. Waiting costs no CPU time. */
const settleMs = 6;
const cpuGoalMs = 16;
const bytesGoal = 2_048;
const { big, small } = NAMED_CLUSTERS;

export const frameBenchmarks: readonly Benchmark[] = [
  {
    name: 'frame-cpu',
    what: 'Median CPU time of the main thread to draw the sandbox at 120×40 after one of 50 pods has come or gone; if it is much longer, keys feel slow.',
    run: async () => atMost('frame-cpu', (await measureFrames(small, 50)).cpuMs, 'ms CPU', cpuGoalMs),
  },
  {
    name: 'frame-cpu-big',
    what: 'The same with 100 nodes and 1,000 pods: a big cluster must not slow down the screen.',
    run: async () => atMost('frame-cpu-big', (await measureFrames(big, 1_000)).cpuMs, 'ms CPU', cpuGoalMs),
  },
  {
    name: 'frame-bytes',
    what: 'Bytes written for the frame of `frame-cpu`; a slow connection must keep up.',
    run: async () => atMost('frame-bytes', (await measureFrames(small, 50)).bytes, 'bytes', bytesGoal),
  },
];

async function measureFrames(spec: ClusterSpec, pods: number): Promise<{ cpuMs: number; bytes: number }> {
  const world = await bootedWorld(spec, 1);
  await runIn(
    world,
    `kubectl create deploy web --image=nginx:1.27 --replicas=${pods}; kubectl rollout status deploy/web`,
  );
  const app = openSandbox(clusterOf(world));
  let written = 0;
  const write = (text: string) => {
    written += Buffer.byteLength(text);
  };
  const painter = mountApp({ ...size, write }, app, fail);
  const cpus: number[] = [];
  const bytes: number[] = [];
  for (let frame = 1; frame <= frames + warmUpFrames; frame++) {
    await runIn(world, `kubectl scale deployment web --replicas=${pods - (frame % 2)}`);
    world.advance(2 * SECOND);
    written = 0;
    const spent = await mainThreadCpuMs(() => {
      app.tutor.send({ type: 'frame.requested' });
      return pause(settleMs);
    });
    cpus.push(spent);
    bytes.push(written);
  }
  painter.close();
  return { cpuMs: median(cpus.slice(warmUpFrames)), bytes: median(bytes.slice(warmUpFrames)) };
}
