/** Own images under load: CPU for each request, growing memory, retries, and a crowd that is a rate. */
import { beforeAll, describe, expect, it } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { openSession } from '../../../src/shell/laptop/sessions/open-session.ts';
import { sessionFromText, sessionToText } from '../../../src/shell/laptop/sessions/session-text.ts';
import { parseOwnImages, type World } from '../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { openLaptop, say } from '../../shell/laptop/transcript.ts';

const CLUSTER = `
workers: 1
addons: { metricsServer: true }
images:
  registry.example/app: { listens: 80, cpuPerRequest: 20ms, http: { /broken: 503, /absent: 404 }, size: 1M }
  registry.example/front:
    listens: 80
    size: 1M
    calls: { /: { url: 'http://app\${path}', retries: $RETRIES } }
  registry.example/cache:
    listens: 80
    size: 1M
    memory: 10Mi
    memoryGrowth: { perSecond: $LEAK, perRequest: 1Mi, upTo: $CACHE_SIZE }
`;

let start: World;
const run = (world: World, line: string) => say(createShell(createGateway(world)), line);
const pod = (name: string, image: string, container: object = {}) =>
  `kubectl run ${name} --image=registry.example/${image} --override-type=strategic --overrides='${JSON.stringify({ spec: { containers: [{ name, ...container }] } })}'`;
const env = (name: string, value: string) => ({ env: [{ name, value }] });
const front = (retries: number) =>
  pod('front', 'front', { ...env('RETRIES', `${retries}`), ports: [{ containerPort: 80, hostPort: 80 }] });
const crowd = (path: string, rate: number) =>
  `printf '[Service]\\nExecStart=/usr/bin/crowd node-1 ${path} ${rate}\\n' > /etc/systemd/system/crowd.service; systemctl daemon-reload; systemctl start crowd`;

async function worldAfter(...lines: string[]): Promise<World> {
  const world = start.fork();
  await run(world, lines.join('; '));
  return world;
}

async function top(world: World, selector: string, column: 'cpu' | 'memory'): Promise<number[]> {
  const rows = (await run(world, `kubectl top pods --no-headers -l ${selector}`)).trim().split('\n');
  return rows.map((row) => Number.parseInt(row.split(/ +/)[column === 'cpu' ? 1 : 2] ?? '', 10));
}

/** @returns the seconds until the last answer */
async function ask(world: World, name: string, count: number, path = '/'): Promise<number> {
  const ip = (await run(world, `kubectl get pod ${name} -o jsonpath='{.status.podIP}'`)).trim();
  const [gateway, began] = [createGateway(world), world.now];
  const one = () => gateway.call(`${ip}:80`, { method: 'GET', path }, { host: 'node-1', timeoutMs: 100_000 });
  const answers = await Promise.all(Array.from({ length: count }, one));
  expect(answers.every(({ ok }) => ok)).toBe(true);
  return (world.now - began) / SECOND;
}

beforeAll(async () => {
  start = openLaptop({ cluster: CLUSTER, seed: 1, bootSeconds: 40 }).world;
  await run(
    start,
    'kubectl create deploy app --image=registry.example/app --replicas=4; kubectl expose deploy app --port=80',
  );
});

describe('CPU for each request', () => {
  const throttled = async (world: World) =>
    Number(/nr_throttled (\d+)/.exec(await run(world, 'kubectl exec one -- cat /sys/fs/cgroup/cpu.stat'))?.[1]);

  it('40 requests at once wait for one core', async () => {
    expect(await ask(await worldAfter(pod('one', 'app'), 'sleep 10'), 'one', 40)).toBeCloseTo(0.8, 1);
  });

  it('under a limit of 10m they are throttled, and probes wait behind them', async () => {
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 5 };
    const world = await worldAfter(
      pod('one', 'app', { resources: { limits: { cpu: '10m' } }, readinessProbe }),
      'sleep 30',
    );
    const events = () => run(world, 'kubectl events --for pod/one');
    expect(await events()).not.toContain('deadline exceeded');
    expect(await ask(world, 'one', 40)).toBeCloseTo(80, 0);
    expect(await throttled(world)).toBeGreaterThan(750);
    expect(await events()).toMatch(/Readiness probe failed.*context deadline exceeded/);
  });

  it('requests that fit into the quota are not throttled', async () => {
    const world = await worldAfter(pod('one', 'app', { resources: { limits: { cpu: '500m' } } }), 'sleep 10');
    const before = await throttled(world);
    for (let asked = 0; asked < 10; asked++) await ask(world, 'one', 1);
    expect(await throttled(world)).toBe(before);
  });
});

describe('a crowd', () => {
  it('gives each pod of a Service its share, and takes as many events at any rate', async () => {
    const [world, small] = [
      await worldAfter(front(0), crowd('/', 100), 'sleep 70'),
      await worldAfter(front(0), crowd('/', 10), 'sleep 70'),
    ];
    const used = await top(world, 'app=app', 'cpu');
    expect(used).toHaveLength(4);
    for (const millis of used) expect(Math.abs(millis - 500)).toBeLessThan(75);
    expect(world.kernel.state.steps / small.kernel.state.steps).toBeLessThan(1.1);
  });

  it.each([
    ['/broken', 1_600],
    ['/absent', 400],
  ])('with three retries, 20 requests a second for %s use %i millicores', async (path, millis) => {
    const used = await top(await worldAfter(front(3), crowd(path, 20), 'sleep 70'), 'app=app', 'cpu');
    expect(used.reduce((sum, each) => sum + each) / millis).toBeCloseTo(1, 1);
  });

  it('makes others wait, also in a cluster that is saved and opened', async () => {
    const world = await worldAfter('kubectl scale deploy app --replicas=1', front(0), crowd('/', 75), 'sleep 50');
    expect(await ask(world, 'front', 1)).toBeCloseTo(2, 0);
    const read = await sessionFromText(await sessionToText(world.save(), undefined), undefined);
    if (!read.ok) throw new Error(read.problem);
    const ofAnotherVersion = { ...read.session, simulator: 'another', hash: 'another' };
    const { world: opened } = await openSession(ofAnotherVersion);
    await run(opened, 'sleep 40');
    expect(await ask(opened, 'front', 1)).toBeCloseTo(2, 0);
    await run(opened, 'systemctl stop crowd; sleep 15');
    expect(await ask(opened, 'front', 1)).toBeLessThan(0.1);
  });
});

describe('growing memory', () => {
  it('grows with each request, up to the bound in a variable', async () => {
    const world = await worldAfter(pod('one', 'cache', env('CACHE_SIZE', '30Mi')), 'sleep 10');
    for (const mebibytes of [30, 40]) {
      await ask(world, 'one', 20);
      await run(world, 'sleep 40');
      expect(await top(world, 'run=one', 'memory')).toEqual([mebibytes]);
    }
  });

  it('ends at the memory limit, on a full node, or with an eviction if it is slow', async () => {
    const limited = { ...env('LEAK', '1Mi'), resources: { limits: { memory: '40Mi' } } };
    const world = await worldAfter(pod('one', 'cache', limited), 'sleep 25');
    expect(await run(world, 'kubectl describe pod one')).not.toContain('OOMKilled');
    expect(await run(world, 'sleep 15; kubectl describe pod one')).toContain('OOMKilled');
    await run(world, `${pod('two', 'cache', env('LEAK', '300Mi'))}; sleep 50`);
    expect(await run(world, 'kubectl get events')).toContain('SystemOOM');
    await run(world, `kubectl delete pod two; ${pod('three', 'cache', env('LEAK', '8Mi'))}; sleep 1020`);
    expect(await run(world, 'kubectl describe pod three')).toContain('The node was low on resource: memory');
  });
});

describe('wrong values', () => {
  it('in a variable end the container', async () => {
    const world = await worldAfter(pod('one', 'cache', env('CACHE_SIZE', 'lots')), 'sleep 10');
    expect(await run(world, 'kubectl logs one')).toContain(
      'the environment variable CACHE_SIZE must be a quantity such as 64Mi, not "lots"',
    );
  });

  it.each([
    [
      { cpuPerRequest: 20 },
      'cpuPerRequest: must be a duration of up to a minute, such as 20ms, or a variable that holds one, not 20',
    ],
    [{ memoryGrowth: { upTo: '-1Mi' } }, 'memoryGrowth.upTo: must be a quantity'],
    [{ memoryGrowth: { upTo: `\${SIZE:-lots}` } }, 'memoryGrowth.upTo: must be a quantity'],
    [{ calls: { '/': { url: 'http://a', retries: 11 } } }, 'retries: must be a number from 0 to 10'],
  ])('in the file are refused: %j', (image, error) => {
    expect(parseOwnImages({ 'registry.example/a': image })).toMatchObject({
      ok: false,
      errors: [expect.stringContaining(error)],
    });
  });
});
