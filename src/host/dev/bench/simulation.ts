import { serialize } from 'node:v8';
import { checkPassive } from '../../../lessons/goals/goals.ts';
import { asAdmin } from '../../../lessons/goals/request-goals.ts';
import { enter } from '../../../lessons/start/prepare.ts';
import { bootUntilReady } from '../../../shell/boot/booted-world.ts';
import { createGateway } from '../../../shell/laptop/gateway/gateway.ts';
import { laptopPlace } from '../../../shell/laptop/terminals/place.ts';
import { type ClusterSpec, createWorld, NAMED_CLUSTERS, type World } from '../../../sim/cluster/world.ts';
import type { TutorShell } from '../../../ui/cluster/tutor-shell.ts';
import { WorldProvider } from '../../../ui/tutor/live-cluster/provider.ts';
import { fuzzSeed } from '../fuzz/fuzzer.ts';
import { atLeast, atMost, type Benchmark, cpuMs, median, round, withoutGoal } from './benchmark.ts';
import { comparedByBench } from './comparison.ts';

const SECOND = 1_000_000;

const bootHa: Benchmark = {
  name: 'boot-ha',
  what: 'CPU time to boot the cluster `ha` until all six nodes are Ready; median of 15 boots in one process.',
  async run() {
    const times: number[] = [];
    for (let seed = 1; seed <= 15; seed++) {
      times.push(
        await cpuMs(() => {
          const world = createWorld(NAMED_CLUSTERS.ha, seed);
          while (!checkPassive(world, { kind: 'nodesReady', count: 6 }).met) world.advance(SECOND / 2);
        }),
      );
    }
    return atMost('boot-ha', median(times), 'ms CPU', 150);
  },
};

const bootLab: Benchmark = {
  name: 'boot-lab',
  what: 'CPU time to boot the cluster `lab` until its nodes are Ready and CoreDNS runs, relative to `small`; medians of 15 boots in turns.',
  async run() {
    const small: number[] = [];
    const lab: number[] = [];
    for (let seed = 1; seed <= 15; seed++) {
      small.push(await cpuMs(() => bootUntilReady(createWorld(NAMED_CLUSTERS.small, seed))));
      lab.push(await cpuMs(() => bootUntilReady(createWorld(NAMED_CLUSTERS.lab, seed))));
    }
    const ratio = round(median(lab) / median(small));
    const peer = { name: 'ms for small', value: Math.round(median(small)) };
    return { ...withoutGoal('boot-lab', ratio, '×'), peer, ratio };
  },
};

const idleHa = comparedByBench(
  {
    name: 'idle-ha',
    what: 'Simulated seconds per second of CPU on an idle cluster `ha`: only heartbeats, leases and probes. The first half hour is not counted, because V8 still compiles.',
    unit: '× real time',
    measures: 'rate',
    rounds: 3,
  },
  async () => {
    const world = createWorld(NAMED_CLUSTERS.ha, 1);
    await bootUntilReady(world);
    world.advance(1_800 * SECOND);
    const rates: number[] = [];
    for (let i = 0; i < 11; i++) {
      const ms = await cpuMs(() => world.advance(300 * SECOND));
      rates.push(300_000 / ms);
    }
    return median(rates);
  },
);

const rewindMinutes: Benchmark = {
  name: 'rewind-10min',
  what: 'CPU time to rewind 10 of 20 simulated minutes on `small`, run at 100× as in the tutor: the delay after pressing ←.',
  async run() {
    const world = createWorld(NAMED_CLUSTERS.small, 1);
    const { gateway } = enter(world);
    const tutor = new WorldProvider({ world, gateway, openShell: () => noShell, speed: 100, earliestUs: 0 });
    const times: number[] = [];
    for (let i = 0; i < 7; i++) {
      while (world.now < (20 * 60 + i) * SECOND) tutor.pass(50, 1_000);
      times.push(await cpuMs(() => tutor.rewind(600 * SECOND)));
      tutor.setPaused(false);
    }
    return atMost('rewind-10min', median(times), 'ms CPU', 100);
  },
};

const noShell: TutorShell = {
  prompt: () => '',
  place: () => laptopPlace,
  run: async () => 0,
  complete: async () => ({ from: 0, candidates: [] }),
};

/** @returns CPU milliseconds, median of three clusters */
async function deployPods(pods: number): Promise<number> {
  const times: number[] = [];
  for (let seed = 1; seed <= 3; seed++) {
    const world = createWorld(NAMED_CLUSTERS.big, seed);
    await bootUntilReady(world);
    times.push(await cpuMs(() => runDeployment(world, pods)));
  }
  return median(times);
}

async function runDeployment(world: World, pods: number): Promise<void> {
  const labels = { app: 'bench' };
  const container = { name: 'web', image: 'nginx:1.27', resources: { requests: { cpu: '10m', memory: '16Mi' } } };
  const spec = {
    replicas: pods,
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container] } },
  };
  const body = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'bench' }, spec };
  const answer = await asAdmin(createGateway(world), {
    method: 'POST',
    path: '/apis/apps/v1/namespaces/default/deployments',
    body,
  });
  if (answer?.status !== 201) throw new Error('the Deployment was not accepted');
  const goal = { kind: 'podsReady', namespace: 'default', selector: 'app=bench', count: pods } as const;
  for (let second = 0; second < 600 && !checkPassive(world, goal).met; second += 2) world.advance(2 * SECOND);
  if (!checkPassive(world, goal).met) throw new Error('the pods did not become ready');
}

const deploy1000 = comparedByBench(
  {
    name: 'deploy-1000',
    what: 'CPU time until a Deployment of 1,000 pods is ready on the 100 nodes of the cluster `big`; median of three.',
    unit: 's CPU',
    measures: 'time',
    rounds: 3,
  },
  async () => (await deployPods(1_000)) / 1_000,
);

/** With the default of 20 requests per second, creating the pods alone would take more than eight minutes. */
const FASTER_CLIENT = { 'kube-api-qps': '500', 'kube-api-burst': '500' };

const THOUSAND_NODES: ClusterSpec = {
  ...NAMED_CLUSTERS.big,
  workers: 1_000,
  cidrs: { ...NAMED_CLUSTERS.big.cidrs, pods: '10.128.0.0/12' },
  flags: { 'kube-controller-manager': FASTER_CLIENT, 'kube-scheduler': FASTER_CLIENT },
};

const MAX_MEGABYTES = 2_048;

const deploy10000: Benchmark = {
  name: 'deploy-10000',
  what: 'Peak memory, and in brackets the CPU time, to boot 1,000 nodes and start 10,000 pods, with --kube-api-qps=500 for the controller manager and the scheduler, as in real clusters of that size. Runs only when named.',
  onlyWhenNamed: true,
  async run() {
    const ms = await cpuMs(async () => {
      const world = createWorld(THOUSAND_NODES, 1);
      await bootUntilReady(world);
      await runDeployment(world, 10_000);
    });
    const megabytes = Math.round(process.resourceUsage().maxRSS / 1_024);
    const peer = { name: 's CPU', value: round(ms / 1_000) };
    return { ...atMost('deploy-10000', megabytes, 'MB', MAX_MEGABYTES), peer };
  },
};

const deployScaling: Benchmark = {
  name: 'deploy-scaling',
  what: 'CPU time per pod in a Deployment of 1,000, relative to one of 100: how the cost of an event grows with the cluster.',
  async run() {
    const small = (await deployPods(100)) / 100;
    const large = (await deployPods(1_000)) / 1_000;
    const result = atMost('deploy-scaling', large / small, '×', 2);
    return { ...result, peer: { name: 'ms a pod at 100 pods', value: small }, ratio: result.value };
  },
};

const podMemory: Benchmark = {
  name: 'pod-memory',
  what: 'Memory of the processes of a pod, without their files; mean of 50 nginx pods.',
  async run() {
    const pods = 50;
    const world = createWorld(NAMED_CLUSTERS.big, 1);
    await bootUntilReady(world);
    // CoreDNS and kube-proxy have started by then.
    world.advance(60 * SECOND);
    const { processes } = world.kernel.state;
    const before = new Set(processes.keys());
    await runDeployment(world, pods);
    let bytes = 0;
    for (const [key, process] of processes)
      if (!before.has(key) && process.host !== 'laptop') bytes += serialize(process).length;
    return atMost('pod-memory', bytes / pods / 1_000, 'kB', 15);
  },
};

const fuzzRate: Benchmark = {
  name: 'fuzz-rate',
  what: 'Seeds that `fuzz` tests per minute of CPU, checking every invariant.',
  async run() {
    const seeds = 8;
    const ms = await cpuMs(async () => {
      for (let seed = 1; seed <= seeds; seed++) await fuzzSeed(seed);
    });
    return atLeast('fuzz-rate', (seeds * 60_000) / ms, 'seeds/min', 20);
  },
};

export const simulationBenchmarks: readonly Benchmark[] = [
  bootHa,
  bootLab,
  idleHa,
  rewindMinutes,
  deploy1000,
  deploy10000,
  deployScaling,
  podMemory,
  fuzzRate,
];
