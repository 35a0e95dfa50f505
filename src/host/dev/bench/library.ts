/** The library, as a test uses it. Each benchmark runs scripts in new processes, which load the built package. */
import { pathToFileURL } from 'node:url';
import { againstPeer, atMost, type Benchmark, type BenchResult, round } from './benchmark.ts';
import { compared, inTurns } from './comparison.ts';
import { libraryOf, missingBuild, ownVersion, runNode } from './processes.ts';

const PEER = '@ngrok/webernetes';
const ROUNDS = 5;

/** `measure(work)` returns CPU milliseconds. A script's result is what it prints. */
const prelude = (version: string) => `
async function measure(work) {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
const load = () => import(${JSON.stringify(pathToFileURL(libraryOf(version)).href)});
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

const SERVICE_CALLS = `
const cluster = await deploy(await create(), 1);
await cluster.run(\`kubectl expose deployment web --port=80
kubectl run client --image=busybox:1.36 -- sh -c 'while true; do wget -q -O /dev/null http://web; done'
kubectl wait --for=condition=Ready pod/client\`);
const ms = await measure(() => cluster.advance('30s'));
const { stdout } = await cluster.run('kubectl logs deployment/web --since=1s');
if (!stdout.includes('GET /')) throw new Error('no call reaches the Service');
console.log(ms);`;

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
  ['library-tenth', 'CPU time for the tenth cluster of a process.', TENTH, 50],
  ['library-snapshot', 'CPU time for a snapshot of a cluster with three pods.', copying('cluster.snapshot()'), 10],
  ['library-restore', 'CPU time to restore it.', copying('cluster.restore(snapshot)'), 10],
] as const;

const inEachVersion = (script: string) => async (version: string) => () => resultOf(script, version);

const BENCHMARKS: readonly Benchmark[] = [
  {
    name: 'library-import',
    what: 'CPU time to import the library in a new process.',
    run: async () => atMost('library-import', await medianOf('console.log(await measure(load));'), 'ms', 150),
  },
  compared(
    {
      name: 'library-first',
      what: 'The same, until the first cluster is Ready.',
      unit: 'ms',
      measures: 'time',
      rounds: 9,
    },
    inEachVersion('console.log(await measure(create));'),
  ),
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
    what: `CPU time until 100 pods are Ready on three workers, in a new process; if the current directory has ${PEER} installed, we must need no more than it does.`,
    run: measurePods,
  },
  compared(
    {
      name: 'service-calls',
      what: 'CPU time for 30 simulated seconds in which a pod calls a Service without a pause, like the load generator of an autoscaling tutorial.',
      unit: 'ms CPU',
      measures: 'time',
      rounds: 3,
    },
    inEachVersion(SERVICE_CALLS),
  ),
];

export const libraryBenchmarks: readonly Benchmark[] = BENCHMARKS.map((benchmark) => ({
  ...benchmark,
  missingTool: missingBuild,
}));

async function measurePods(): Promise<BenchResult> {
  const name = 'library-100-pods';
  const hasPeer = await resultOf(`try { import.meta.resolve('${PEER}'); console.log(1); } catch { console.log(0); }`);
  const [ours, theirs] = await inTurns(3, () => resultOf(PODS), hasPeer ? () => resultOf(PEER_PODS) : undefined);
  const peer = theirs === undefined ? `it needs ${PEER} in the current directory` : { name: PEER, value: theirs };
  const result = againstPeer({ name, value: ours, unit: 'ms' }, peer, ['≤', 1]);
  // Unlike the others, this ratio says how many times as fast we are, as docs/FORMATS.md states.
  return theirs === undefined ? result : { ...result, ratio: round(theirs / ours) };
}

async function medianOf(script: string): Promise<number> {
  const [median] = await inTurns(ROUNDS, () => resultOf(script));
  return median;
}

async function resultOf(script: string, version = ownVersion): Promise<number> {
  const { output } = await runNode(['--expose-gc', '--input-type=module', '--eval', `${prelude(version)}\n${script}`]);
  return Number(output.trim().split('\n').at(-1));
}
