/** The library, as a test uses it. Each benchmark runs scripts in new processes, which load the built package. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { promisify } from 'node:util';
import { atLeast, atMost, type Benchmark, type BenchResult, median } from './benchmark.ts';

const PEER = '@ngrok/webernetes';
const ROUNDS = 5;

/** `measure(work)` returns CPU milliseconds. A script's result is what it prints. */
const PRELUDE = `
async function measure(work) {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
const load = () => import(${JSON.stringify(new URL('library.js', import.meta.url).href)});
const create = async () => (await load()).createCluster();
const labels = { app: 'web' };
const deployment = (replicas) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } } },
});
async function deploy(cluster, replicas) {
  await cluster.apply(deployment(replicas));
  await cluster.until(() => cluster.get('deployment/web').status?.readyReplicas === replicas, '10m');
  return cluster;
}`;

const TENTH = `
for (let count = 1; count < 10; count++) await create();
console.log(await measure(create));`;

const copying = (work: string) => `
const cluster = await deploy(await create(), 3);
const snapshot = cluster.snapshot();
const times = [];
for (let round = 0; round < 21; round++) times.push(await measure(() => ${work}));
console.log(times.sort((a, b) => a - b)[10]);`;

const MEMORY = `
const used = () => (gc(), process.memoryUsage().heapUsed + process.memoryUsage().arrayBuffers);
const clusters = [await deploy(await create(), 3)];
const before = used();
for (let count = 0; count < 20; count++) clusters.push(await deploy(await create(), 3));
console.log((used() - before) / (clusters.length - 1) / 2 ** 20);`;

const PODS = `
const cluster = await create();
console.log(await measure(() => deploy(cluster, 100)));`;

/** The peer is published for bundlers: its imports have no file extensions. */
const RESOLVE_HOOK = `export const resolve = (name, context, next) =>
  next(name, context).catch(() => next(name + '.js', context)).catch(() => next(name + '/index.js', context));`;

const PEER_PODS = `
(await import('node:module')).register(${JSON.stringify(`data:text/javascript,${encodeURIComponent(RESOLVE_HOOK)}`)});
const { BaseImage, Cluster } = await import('${PEER}');
const cluster = new Cluster();
cluster.registerImage(class extends BaseImage {
  static imageName = 'nginx';
  static imageVersion = '1.27';
  defaultCommand = ['nginx'];
  exec(context) { return context.waitUntilKilled(); }
});
await cluster.init();
const read = () => cluster.api.appsv1.readNamespacedDeployment({ name: 'web', namespace: 'default' });
console.log(await measure(async () => {
  await cluster.apply([deployment(100)]);
  while ((await read()).status?.readyReplicas !== 100) await new Promise((resolve) => setTimeout(resolve, 100));
}));
process.exit();`;

const OWN = [
  ['library-import', 'CPU time to import the library in a new process.', 'console.log(await measure(load));', 150],
  ['library-first', 'The same, until the first cluster is Ready.', 'console.log(await measure(create));', 400],
  ['library-tenth', 'CPU time for the tenth cluster of a process.', TENTH, 50],
  ['library-snapshot', 'CPU time for a snapshot of a cluster with three pods.', copying('cluster.snapshot()'), 10],
  ['library-restore', 'CPU time to restore it.', copying('cluster.restore(snapshot)'), 10],
] as const;

const BENCHMARKS: readonly Benchmark[] = [
  ...OWN.map(([name, what, script, limit]) => ({
    name,
    what,
    run: async () => atMost(name, await medianOf(script), 'ms', limit),
  })),
  {
    name: 'library-memory',
    what: 'Memory for each of 20 more clusters, after each has started three pods.',
    run: async () => atMost('library-memory', await resultOf(MEMORY), 'MB', 6),
  },
  {
    name: 'library-100-pods',
    what: `CPU time until 100 pods are Ready on three workers, in a new process; compared with ${PEER} if the current directory has it installed.`,
    run: measurePods,
  },
];

export const libraryBenchmarks: readonly Benchmark[] = BENCHMARKS.map((benchmark) => ({
  ...benchmark,
  missingTool: () => (existsSync(new URL('library.js', import.meta.url)) ? undefined : 'the built package'),
}));

async function measurePods(): Promise<BenchResult> {
  const name = 'library-100-pods';
  const hasPeer = await resultOf(`try { import.meta.resolve('${PEER}'); console.log(1); } catch { console.log(0); }`);
  const ours = await medianOf(PODS, 3);
  if (hasPeer === 0) return atMost(name, ours, 'ms', 2_000);
  const theirs = await medianOf(PEER_PODS, 3);
  const judged = atLeast(name, theirs / ours, 'ms', 10);
  const peer = { name: PEER, value: Math.round(theirs) };
  return { ...judged, value: Math.round(ours), peer, ratio: judged.value, goal: '≥ 10 × as fast as the peer' };
}

async function medianOf(script: string, rounds = ROUNDS): Promise<number> {
  const results: number[] = [];
  for (let round = 0; round < rounds; round++) results.push(await resultOf(script));
  return median(results);
}

async function resultOf(script: string): Promise<number> {
  const args = ['--expose-gc', '--input-type=module', '--eval', `${PRELUDE}\n${script}`];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: 300_000 });
  return Number(stdout.trim().split('\n').at(-1));
}
