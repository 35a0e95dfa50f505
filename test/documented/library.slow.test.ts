/** The options and members of the library that the docs show, with the built package. The type check holds its types to these calls too. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type * as api from '../../src/host/library/api.ts';
import { bin } from '../support/built-program.ts';

const library: typeof api = createRequire(bin)('k8s-descompuesto');

async function open(options?: api.ClusterOptions): Promise<api.Cluster> {
  const cluster = await library.createCluster(options);
  onTestFinished(() => cluster.close());
  return cluster;
}

const map = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, labels: { name } } });
const names = (objects: api.KubernetesObject[]) => objects.map(({ metadata }) => metadata.name);

test('a cluster applies, runs, reads and waits', async () => {
  const cluster = await open();
  expect(names(cluster.list('nodes'))).toEqual(['cp-1', 'node-1', 'node-2', 'node-3']);
  expect([cluster.now.toISOString().slice(0, 10), cluster.notice]).toEqual(['2026-01-01', '']);

  const applied: api.Applied = await cluster.apply('{apiVersion: v1, kind: Namespace, metadata: {name: shop}}');
  expect(applied).toMatchObject({ warnings: [] });
  await cluster.apply(map('a'));
  await cluster.apply([map('b'), map('c')], { namespace: 'shop', serverSide: true } satisfies api.ApplyOptions);
  await expect(cluster.apply(map('Bad_'))).rejects.toThrow('Invalid value: "Bad_"');
  const metadata: api.Metadata | undefined = cluster.get('cm/a')?.metadata;
  expect(metadata).toMatchObject({ namespace: 'default', creationTimestamp: expect.any(String) });
  expect(cluster.get<{ kind: string }>('configmap/b', 'shop')?.kind).toBe('ConfigMap');
  expect(cluster.get('configmap/b')).toBeUndefined();
  expect(names(cluster.list('configmaps', 'shop', 'name=c'))).toEqual(['c']);

  const result: api.RunResult = await cluster.run('cat; echo b >&2; exit 3', { stdin: 'a' } satisfies api.RunOptions);
  expect(result).toMatchObject({ stdout: 'a', stderr: 'b\n', exitCode: 3 });
  await expect(cluster.run('sleep 5', { timeout: '1s' })).rejects.toThrow();

  const before = cluster.now.getTime();
  for (const duration of ['2s', 500] satisfies api.Duration[]) await cluster.advance(duration);
  expect(cluster.now.getTime() - before).toBe(2_500);
  expect(await cluster.until(async () => cluster.now.getTime() > before + 4_000 && 'later')).toBe('later');
  await expect(cluster.until(() => false, '1s', 'the impossible')).rejects.toThrow('the impossible');
});

test('a cluster is saved, forked, served and closed', async () => {
  const cluster = await open();
  const snapshot: api.Snapshot = cluster.snapshot();
  expect(snapshot.takenAt).toEqual(cluster.now);
  await cluster.apply(map('a'));
  const fork = cluster.fork();
  cluster.restore(snapshot);
  expect([cluster.get('cm/a'), fork.get('cm/a')?.kind]).toEqual([undefined, 'ConfigMap']);
  const { kubeconfig } = fork;
  expect(readFileSync(kubeconfig, 'utf8')).toContain('https://127.0.0.1:');
  await fork.close();
  expect(existsSync(kubeconfig)).toBe(false);
});

test('every fault is injected and healed', async () => {
  const cluster = await open();
  const [host, from, to] = ['node-1', 'node-2', 'node-3'];
  const path = '/var/lib/kubelet/config.yaml';
  const faults: api.Fault[] = [
    { kind: 'edit-object', target: 'deployment/kube-system/coredns', patch: '{"spec":{"replicas":1}}' },
    { kind: 'kill', process: 'cp-1/kube-scheduler' },
    { kind: 'pause', process: 'cp-1/kube-controller-manager' },
    { kind: 'stalled-watch', process: 'node-1/kubelet' },
    { kind: 'cut', from, to, oneWay: true },
    { kind: 'slow', from, to, extraMs: 5 },
    { kind: 'loss', from, to, share: 0.1 },
    { kind: 'partition', hosts: [host] },
    { kind: 'disk-full', host: from },
    { kind: 'small-disk', host, path: '/var/log', kilobytes: 1_000 },
    { kind: 'slow-disk', host: 'cp-1', fsyncMs: 2 },
    { kind: 'clock-skew', host, seconds: 5 },
    { kind: 'expire-certificate', host: 'cp-1', path: '/etc/kubernetes/scheduler.conf' },
    { kind: 'edit-file', host, path, find: '10.96.0.10', replace: '10.96.0.11' },
    { kind: 'remove-file', host: from, path },
    { kind: 'power', host: to },
  ];
  expect(faults.map((fault) => cluster.fault(fault))).toMatchObject(faults);
  const reaches = async () => (await cluster.run(`ssh ${to} true`)).exitCode === 0;
  expect(await reaches()).toBe(false);
  cluster.heal(faults.at(-1));
  cluster.heal();
  await cluster.advance('10s');
  expect(await reaches()).toBe(true);
});

test('the options describe the cluster, its images and the timers', async () => {
  const capacity: api.Capacity = { cpu: 3, memory: '6Gi', disk: '50Gi', pods: 50 };
  const fields: api.ClusterFields = { name: 'shop', workers: 1, capacity: { worker: capacity }, zones: ['north'] };
  const migrate: api.Program = { exits: { code: 3, after: '1s' } };
  const image: api.Image = { logs: ['starting'], commands: { migrate } };
  let timerMs = 0;
  const timers: api.FakeTimers = { tick: (ms: number) => (timerMs += ms), setTime: (ms: number) => (timerMs = ms) };
  const cluster = await open({ cluster: fields, seed: 2, images: { 'registry.example/shop': image }, timers });
  expect(cluster.get('node/node-1')?.status.capacity).toMatchObject({ cpu: '3' });
  await cluster.run('kubectl run a --image=registry.example/shop:1 --restart=Never -- migrate');
  const ended = () => cluster.get('pod/a')?.status.containerStatuses?.[0].state.terminated;
  expect(await cluster.until(ended)).toMatchObject({ exitCode: 3 });
  expect(timerMs).toBeCloseTo(cluster.now.getTime(), -1);
});

test('the copy of a dump keeps its Secrets only when asked', async () => {
  const dump = join(import.meta.dirname, '../released/files/second/dump.yaml');
  const [without, whole] = [await open({ cluster: dump }), await open({ cluster: dump, withSecrets: true })];
  expect([without, whole].map((each) => atob(each.get('secret/key', 'shop')?.['data'].word))).toEqual([
    'left-out',
    'open',
  ]);
  expect(without.notice).toContain('shop/key');
});

test('a refusal has a code and a reason, and `await using` closes a cluster', async () => {
  const cluster = await library.createCluster({
    cluster: { workers: 1, machines: 'ready', addons: { kubeProxy: true } },
  });
  const refusal: Pick<api.ApplyError, 'code' | 'reason'> = { code: 422, reason: 'Invalid' };
  await expect(cluster.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'A_' } })).rejects.toMatchObject(
    refusal,
  );
  await cluster[Symbol.asyncDispose]();
  await expect(async () => cluster.run('true')).rejects.toThrow(/closed/);
}, 60_000);
