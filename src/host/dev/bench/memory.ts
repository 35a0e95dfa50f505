/** Whether the memory of a cluster that only runs levels off. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { asAdmin } from '../../../lessons/goals/request-goals.ts';
import { enter } from '../../../lessons/start/prepare.ts';
import { bootUntilReady } from '../../../shell/boot/booted-world.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../sim/cluster/world.ts';
import { MINUTE } from '../../../sim/lib/units.ts';
import { atMost, type Benchmark } from './benchmark.ts';

const STEADY_WORK = `set -e
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80
kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- date
kubectl run crashing --image=busybox:1.36 -- false
kubectl run client --image=busybox:1.36 -- sh -c 'while :; do wget -qO- web; sleep 10; done'`;
/** Logs, etcd's history and the input log fill and are cut in cycles of some hours, so two peaks differ a little. */
const MAX_RATIO = 1.15;

/** @returns the bytes that are still in use after a garbage collection */
export function retainedBytes(): number {
  setFlagsFromString('--expose-gc');
  const collect: () => void = runInNewContext('gc');
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** @returns the megabytes that the cluster retains after each hour */
async function megabytesByHour(hours: number): Promise<number[]> {
  const before = retainedBytes();
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  await bootUntilReady(world);
  const { shell, gateway } = enter(world);
  if ((await shell.runScript(STEADY_WORK)).exitCode !== 0) throw new Error('the work was not accepted');
  const megabytes: number[] = [];
  for (let hour = 1; hour <= hours; hour++) {
    while (world.now < hour * 60 * MINUTE) {
      const answer = await asAdmin(gateway, { method: 'GET', path: '/api/v1/namespaces/default/pods/client' });
      if (answer?.status !== 200) throw new Error('the API server did not answer');
      await gateway.sleep(1_000);
    }
    megabytes.push((retainedBytes() - before) / 2 ** 20);
  }
  return megabytes;
}

function levellingOff(name: string, hours: number, what: string): Benchmark {
  return {
    name,
    what,
    onlyWhenNamed: true,
    async run() {
      const megabytes = await megabytesByHour(hours);
      const [early, late] = [Math.max(...megabytes.slice(0, hours / 2)), Math.max(...megabytes.slice(hours / 2))];
      const peer = { name: 'MB in the first half', value: Math.round(early) };
      return { ...atMost(name, late / early, '×', MAX_RATIO), peer };
    },
  };
}

export const memoryBenchmarks: readonly Benchmark[] = [
  levellingOff(
    'memory-day',
    24,
    'The most memory that `small` retains in the second half of a simulated day, relative to the first half. It runs a CronJob each minute, a crash loop and a pod that logs its requests, while a client polls each second. Takes some minutes.',
  ),
  levellingOff('memory-week', 7 * 24, 'The same for a simulated week. Takes seven times as long.'),
];
