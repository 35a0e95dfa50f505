import { Writable } from 'node:stream';
import { CoreV1Api, Exec, KubeConfig, makeInformer, PortForward, type V1Pod, Watch } from '@kubernetes/client-node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ServedCluster, serveCluster } from './served-cluster.ts';

let cluster: ServedCluster;
const config = new KubeConfig();
beforeAll(async () => {
  cluster = await serveCluster('single');
  config.loadFromFile(cluster.kubeconfig);
});
afterAll(() => cluster.end());

const pod = (name: string): V1Pod => ({
  metadata: { name },
  spec: { containers: [{ name, image: 'nginx:1.27' }] },
});

it('supports listing, creating and informers', async () => {
  const api = config.makeApiClient(CoreV1Api);
  const seen: string[] = [];
  const informer = makeInformer(config, '/api/v1/namespaces/default/pods', () =>
    api.listNamespacedPod({ namespace: 'default' }),
  );
  informer.on('add', ({ metadata }) => seen.push(`add ${metadata?.name}`));
  informer.on('delete', ({ metadata }) => seen.push(`delete ${metadata?.name}`));
  await informer.start();
  await api.createNamespacedPod({ namespace: 'default', body: pod('web') });
  await expect.poll(() => informer.get('web', 'default')?.status?.phase, { timeout: 30_000 }).toBe('Running');
  await api.createNamespacedPod({ namespace: 'default', body: pod('gone') });
  await api.deleteNamespacedPod({ namespace: 'default', name: 'gone', gracePeriodSeconds: 0 });
  await expect.poll(() => seen, { timeout: 30_000 }).toEqual(['add web', 'add gone', 'delete gone']);
  await informer.stop();
  const { items } = await api.listNode();
  expect(items.map(({ metadata }) => metadata?.name)).toEqual(['cp-1', 'node-1']);
  await expect(api.readNamespacedPod({ namespace: 'default', name: 'nope' })).rejects.toMatchObject({ code: 404 });
});

it('supports watches', async () => {
  const types: string[] = [];
  const watch = await new Watch(config).watch(
    '/api/v1/nodes',
    {},
    (type) => types.push(type),
    () => undefined,
  );
  await expect.poll(() => types, { timeout: 10_000 }).toEqual(['ADDED', 'ADDED']);
  watch.abort();
});

it('supports exec and port-forward', async () => {
  let output = '';
  const collect = () =>
    new Writable({
      write(chunk, _encoding, done) {
        output += String(chunk);
        done();
      },
    });
  const status = await new Promise((resolve) => {
    void new Exec(config).exec(
      'default',
      'web',
      'web',
      ['sh', '-c', 'echo hi; exit 2'],
      collect(),
      null,
      null,
      false,
      resolve,
    );
  });
  expect(output).toBe('hi\n');
  expect(status).toMatchObject({ status: 'Failure', reason: 'NonZeroExitCode' });
  output = '';
  const { PassThrough } = await import('node:stream');
  const input = new PassThrough();
  await new PortForward(config).portForward('default', 'web', [80], collect(), null, input);
  input.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
  await expect.poll(() => output, { timeout: 10_000 }).toContain('Welcome to nginx!');
});
