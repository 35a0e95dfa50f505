/** Cost of one frame at 120×40 after one pod has changed, including React and Ink. */

import { mountApp } from '../../../ui/ink/mount.tsx';
import { staticCluster } from '../../../ui/tutor/cluster/static-cluster.ts';
import { atMost, type Benchmark, cpuMs, median } from './benchmark.ts';
import { bigCluster, withOneChange } from './fake-cluster.ts';
import { fail, openMap } from './open-tutor.ts';

/** About ten seconds of a busy cluster. */
const frames = 300;
const warmUpFrames = 30;
/** Ink writes shortly after React commits. Waiting costs no CPU time. */
const settleMs = 6;
const cpuGoalMs = 16;
const bytesGoal = 2_048;

export const frameBenchmarks: readonly Benchmark[] = [
  {
    name: 'frame-cpu',
    what: 'Median CPU time to draw the map at 120×40 after one of 50 pods has changed; if it is much longer, keys feel slow.',
    run: async () => atMost('frame-cpu', (await measureFrames(3, 50)).cpuMs, 'ms CPU', cpuGoalMs),
  },
  {
    name: 'frame-cpu-big',
    what: 'The same with 100 nodes and 3,000 pods: a big cluster must not slow down the screen.',
    run: async () => atMost('frame-cpu-big', (await measureFrames(100, 3_000)).cpuMs, 'ms CPU', cpuGoalMs),
  },
  {
    name: 'frame-bytes',
    what: 'Bytes written for that frame; a slow connection must keep up.',
    run: async () => atMost('frame-bytes', (await measureFrames(3, 50)).bytes, 'bytes', bytesGoal),
  },
];

async function measureFrames(workers: number, pods: number): Promise<{ cpuMs: number; bytes: number }> {
  let view = bigCluster(workers, pods);
  const app = openMap(staticCluster(() => view));
  let written = 0;
  const terminal = {
    width: 120,
    height: 40,
    write(text: string) {
      written += Buffer.byteLength(text);
    },
  };
  const painter = mountApp(terminal, app, fail);
  const cpus: number[] = [];
  const bytes: number[] = [];
  for (let frame = 1; frame <= frames + warmUpFrames; frame++) {
    view = withOneChange(view);
    const before = written;
    const spent = await cpuMs(async () => {
      app.tutor.send({ type: 'frame.requested' });
      await new Promise((resolve) => setTimeout(resolve, settleMs));
    });
    if (frame <= warmUpFrames) continue;
    cpus.push(spent);
    bytes.push(written - before);
  }
  painter.close();
  return { cpuMs: median(cpus), bytes: median(bytes) };
}
