/** How the cluster's time waits for real clients. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { mock } from 'node:test';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import {
  CoreV1Api,
  Exec,
  KubeConfig,
  makeInformer,
  type V1ConfigMap,
  type V1Status,
  Watch,
} from '@kubernetes/client-node';
import { afterEach, expect, it, vi } from 'vitest';
import type { Cluster, ClusterOptions } from '../../../src/host/library/api.ts';
import { createCluster } from '../../../src/host/library/index.ts';
import { environmentFor, runReal, unpacked } from '../serve/real-tools.ts';

const namespace = 'default';
const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
  vi.useRealTimers();
  mock.timers.reset();
});

async function connect(options: ClusterOptions = {}) {
  const cluster = await createCluster(options);
  cleanUps.push(() => cluster.close());
  const config = new KubeConfig();
  config.loadFromFile(cluster.kubeconfig);
  const api = config.makeApiClient(CoreV1Api);
  const informer = makeInformer<V1ConfigMap>(config, '/api/v1/namespaces/default/configmaps', () =>
    api.listNamespacedConfigMap({ namespace }),
  );
  cleanUps.push(() => informer.stop());
  const createSecret = (name: string) => api.createNamespacedSecret({ namespace, body: { metadata: { name } } });
  return { cluster, config, api, informer, createSecret };
}

const secretsOf = (cluster: Cluster) => cluster.list('secrets', namespace);

it('a slow client gives the same cluster as a fast one', async () => {
  async function play(work: (index: number) => Promise<void>) {
    const { cluster, informer, createSecret } = await connect();
    informer.on('add', ({ metadata }) => {
      for (const index of [1, 2, 3]) void work(index).then(() => createSecret(`${metadata?.name}-${index}`));
    });
    void informer.start();
    await cluster.run('kubectl create configmap a; kubectl create configmap b');
    await cluster.until(() => secretsOf(cluster).length === 9, '1s');
    return [cluster.now, secretsOf(cluster)];
  }
  const slowly = async (index: number) => {
    for (let round = 0; round < 4 - index; round++) {
      for (const end = performance.now() + 5; performance.now() < end; );
      await readFile(import.meta.filename);
      await nextTurn();
    }
  };
  const atOnce = await play(async () => {});
  expect(await play(slowly)).toEqual(atOnce);
  expect(await play((index) => sleep(30 * index))).toEqual(atOnce);
});

it('time passes for an answer and its watch event, and then stands still', async () => {
  const { cluster, api, informer } = await connect();
  await informer.start();
  const seen = new Promise((resolve) => informer.on('add', resolve));
  await api.createNamespacedConfigMap({ namespace, body: { metadata: { name: 'new' } } });
  expect(await seen).toMatchObject({ metadata: { name: 'new' } });
  await cluster.advance('1s');
  const { now } = cluster;
  await sleep(100);
  expect(cluster.now).toEqual(now);
});

it('time passes until a command in a container has ended', async () => {
  const { cluster, config } = await connect();
  await cluster.run('kubectl run web --image=nginx && kubectl wait pod/web --for=condition=Ready');
  const output = new PassThrough();
  const command = ['sh', '-c', 'echo a; sleep 5; echo b'];
  const status = await new Promise<V1Status>((resolve) => {
    void new Exec(config).exec(namespace, 'web', 'web', command, output, null, null, false, resolve);
  });
  expect([status.status, await text(output)]).toEqual(['Success', 'a\nb\n']);
});

it('until takes a promise that only a later watch event resolves', async () => {
  const { cluster, informer } = await connect();
  await cluster.run('kubectl create job wait --image=busybox -- true');
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: 'wait', uid: cluster.get('job/wait')?.metadata.uid };
  await cluster.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'owned', ownerReferences: [owner] } });
  await informer.start();
  const deleted = new Promise((resolve) => informer.on('delete', resolve));
  await cluster.run(`kubectl patch job wait -p '{"spec": {"ttlSecondsAfterFinished": 5}}'`);
  expect(await cluster.until(() => deleted)).toMatchObject({ metadata: { name: 'owned' } });
});

it('time passes for input to a command that has been idle for long', async () => {
  const { cluster, config } = await connect();
  await cluster.run('kubectl run web --image=nginx && kubectl wait pod/web --for=condition=Ready');
  const [input, output] = [new PassThrough(), new PassThrough()];
  await new Exec(config).exec(namespace, 'web', 'web', ['sh'], output, null, input, false);
  await cluster.advance('66s');
  input.write('sleep 1; echo late\n');
  expect(String(await once(output, 'data'))).toBe('late\n');
});

it('an informer follows a restore and a rewind', async () => {
  const { cluster, informer } = await connect();
  await informer.start();
  const clean = cluster.snapshot();
  await cluster.run('kubectl create configmap before');
  expect(informer.get('before', namespace)).toBeDefined();
  cluster.restore(clean);
  await cluster.run('kubectl create configmap after');
  expect(informer.list().map(({ metadata }) => metadata?.name)).toEqual(['kube-root-ca.crt', 'after']);
  await cluster.run('sleep 2; kubectl delete configmap after; rewind 1s; kubectl create configmap again');
  expect(informer.list().map(({ metadata }) => metadata?.name)).toEqual(['kube-root-ca.crt', 'after', 'again']);
});

it('the port is closed while the API server is down, and after close', async () => {
  const { cluster, api } = await connect();
  const { kubeconfig } = cluster;
  cluster.fault({ kind: 'power', host: 'cp-1' });
  await cluster.advance('1s');
  await expect(api.listNode()).rejects.toThrow('ECONNREFUSED');
  const [fork, config] = [cluster.fork(), new KubeConfig()];
  cleanUps.push(() => fork.close());
  config.loadFromFile(fork.kubeconfig);
  await expect(config.makeApiClient(CoreV1Api).listNode()).rejects.toThrow('ECONNREFUSED');
  cluster.heal();
  await cluster.until(() => api.listNode().catch(() => false), '2m');
  await cluster.close();
  await expect(api.listNode()).rejects.toThrow('ECONNREFUSED');
  expect(existsSync(kubeconfig)).toBe(false);
});

it('a restore opens the port at once, and an informer that had lost its API server lists again', async () => {
  const { cluster, api, informer } = await connect();
  const clean = cluster.snapshot();
  await informer.start();
  for (const [fault, name] of [
    [{ kind: 'power', host: 'cp-1' }, 'a'],
    [{ kind: 'kill', process: 'cp-1/kube-apiserver' }, 'b'],
  ] as const) {
    await cluster.run('kubectl create configmap before');
    cluster.fault(fault);
    await cluster.advance('100ms');
    cluster.restore(clean);
    await api.createNamespacedConfigMap({ namespace, body: { metadata: { name } } });
    await informer.start();
    await cluster.advance('1s');
    expect(informer.list().map(({ metadata }) => metadata?.name)).toEqual(['kube-root-ca.crt', name]);
  }
});

it('a watch from a new list does not expire because an older one broke at the same revision', async () => {
  const { cluster, config, api } = await connect();
  const clean = cluster.snapshot();
  for (const _round of [1, 2]) {
    const resourceVersion = (await api.listNamespacedSecret({ namespace })).metadata?.resourceVersion;
    const types: string[] = [];
    const path = '/api/v1/namespaces/default/secrets';
    await new Watch(config).watch(
      path,
      { resourceVersion },
      (type) => types.push(type),
      () => {},
    );
    cluster.fault({ kind: 'power', host: 'cp-1' });
    await cluster.advance('100ms');
    cluster.restore(clean);
    expect(types).toEqual([]);
  }
});

it('the fake date is that of the cluster that moved last', async () => {
  vi.useFakeTimers();
  const { cluster } = await connect({ timers: vi });
  const fork = cluster.fork();
  await fork.advance('3s');
  await fork.close();
  await cluster.advance('1s');
  expect(new Date()).toEqual(cluster.now);
});

it('the timers of node:test must be enabled first, and may be reset before the cluster is closed', async () => {
  await expect(createCluster({ timers: mock.timers })).rejects.toThrow('call mock.timers.enable() first');
  mock.timers.enable({ apis: ['Date'] });
  const { cluster, createSecret } = await connect({ timers: mock.timers });
  await cluster.advance('1s');
  expect(Date.now()).toBe(cluster.now.getTime());
  mock.timers.reset();
  await createSecret('a');
  await cluster.advance('1s');
});

it('fake timers follow the cluster, and what they start arrives in time', async () => {
  await expect(createCluster({ timers: vi })).rejects.toThrow('call vi.useFakeTimers() first');
  vi.useFakeTimers({ now: 0 });
  const { cluster, createSecret } = await connect({ timers: vi });
  const clean = cluster.snapshot();
  const fired: number[] = [];
  setInterval(() => void createSecret(`s${fired.push(Date.now() - clean.takenAt.getTime())}`), 10_000);
  await cluster.advance('9999ms');
  expect(fired).toEqual([]);
  await cluster.advance('20201ms');
  expect(fired).toEqual([10_000, 20_000, 30_000]);
  expect(secretsOf(cluster)).toHaveLength(3);
  expect(new Date()).toEqual(cluster.now);
  cluster.restore(clean);
  expect(new Date()).toEqual(clean.takenAt);
});

it('fake timers that the cluster does not know do not stop it', async () => {
  vi.useFakeTimers({ now: 0 });
  const { cluster, createSecret } = await connect();
  await createSecret('a');
  await cluster.run('sleep 5');
  expect([secretsOf(cluster).length, Date.now()]).toEqual([1, 0]);
});

it('a client in another process gets the real clock', async () => {
  const { cluster } = await connect();
  const [fromMs, realFromMs] = [cluster.now.getTime(), performance.now()];
  const url = '/api/v1/namespaces/default/secrets?watch=1&timeoutSeconds=1';
  expect(await runReal('kubectl', ['get', '--raw', url], cluster.kubeconfig)).toMatchObject({ exitCode: 0 });
  expect(cluster.now.getTime() - fromMs).toBeGreaterThanOrEqual(1_000);
  expect(performance.now() - realFromMs).toBeGreaterThanOrEqual(900);
});

it('until waits for a process that has not connected yet', async () => {
  const { cluster } = await connect();
  const script = `sleep 0.5; ${unpacked('kubectl')} create secret generic late`;
  const child = spawn('sh', ['-c', script], { env: environmentFor(cluster.kubeconfig), stdio: 'ignore' });
  cleanUps.push(() => child.kill());
  expect(await cluster.until(() => cluster.get('secret/late'), '30s')).toMatchObject({ kind: 'Secret' });
});

it('forks that are made in one turn each answer on a port of their own, which close frees at once', async () => {
  const { cluster } = await connect();
  const forks = [1, 2, 3, 4].map(() => cluster.fork());
  const apis = forks.map((fork) => {
    cleanUps.push(() => fork.close());
    const config = new KubeConfig();
    config.loadFromFile(fork.kubeconfig);
    return config.makeApiClient(CoreV1Api);
  });
  void forks.pop()?.close();
  await expect(apis.pop()?.listNode()).rejects.toThrow('ECONNREFUSED');
  for (const [index, api] of apis.entries())
    await api.createNamespacedSecret({ namespace, body: { metadata: { name: `s${index}` } } });
  const names = [cluster, ...forks].map((each) => secretsOf(each).map(({ metadata }) => metadata.name));
  expect(names).toEqual([[], ['s0'], ['s1'], ['s2']]);
});

it("a client is served without Node's private list of handles", async () => {
  const own = Reflect.get(process, '_getActiveHandles');
  cleanUps.push(() => Reflect.set(process, '_getActiveHandles', own));
  Reflect.set(process, '_getActiveHandles', undefined);
  const { cluster, createSecret } = await connect();
  await createSecret('a');
  await expect(cluster.until(() => secretsOf(cluster).length === 2, '10ms')).rejects.toThrow('until: waited 10ms');
  expect(secretsOf(cluster)).toHaveLength(1);
});

it('on Bun, kubeconfig says that it needs Node, and the cluster goes on', async () => {
  const cluster = await createCluster();
  cleanUps.push(() => cluster.close());
  process.versions['bun'] = '1.5.0';
  cleanUps.push(() => delete process.versions['bun']);
  expect(() => cluster.kubeconfig).toThrow('cannot connect on Bun; run this test with Node');
  expect(await cluster.run('kubectl get nodes')).toMatchObject({ exitCode: 0 });
});
