/** Webhooks in the test's own process. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ClusterOptions } from '../../../src/host/library/api.ts';
import { createCluster } from '../../../src/host/library/index.ts';
import { addingData, configurationOf, reviewedMap, startWebhook } from '../../support/own-webhook.ts';
import { hasOpenssl, realCertificates } from '../../support/real-certificates.ts';

const namespace = 'default';

async function open(options: ClusterOptions = {}) {
  const cluster = await createCluster(options);
  onTestFinished(() => cluster.close());
  return cluster;
}

describe.skipIf(!hasOpenssl)("a webhook on the user's machine", () => {
  it('denies, warns and changes objects', async () => {
    const cluster = await open();
    const validating = await startWebhook(({ name, userInfo }) =>
      name === 'bad' ? { allowed: false, status: { message: 'no' } } : { allowed: true, warnings: [userInfo.username] },
    );
    const mutating = await startWebhook(() => addingData({ added: '1' }), 'localhost');
    await cluster.apply([configurationOf('Validating', validating), configurationOf('Mutating', mutating)]);
    expect(await cluster.apply(reviewedMap('good'))).toEqual({ warnings: ['kubernetes-admin'] });
    expect(cluster.get('configmap/good')).toMatchObject({ data: { added: '1' } });
    await expect(cluster.apply(reviewedMap('bad'))).rejects.toThrow('"my.example.com" denied the request: no');
  });

  it('is called at the path that client-go makes of its URL', async () => {
    const cluster = await open();
    const { url, caBundle } = await startWebhook((_, target) => ({ allowed: true, warnings: [target] }));
    for (const [index, [written, called]] of [
      ['//mutate--v1-secret', '/mutate--v1-secret'],
      ['', '/'],
      ['/a/../b/./c/', '/b/c'],
      ['/a%2F%2Fb ñ!', '/a/b%20%C3%B1%21'],
    ].entries()) {
      await cluster.apply(configurationOf('Validating', { url: `${new URL(url).origin}${written}`, caBundle }));
      expect(await cluster.apply(reviewedMap(`map-${index}`))).toEqual({ warnings: [`${called}?timeout=10s`] });
    }
  });

  it('receives the options of the request', async () => {
    const cluster = await open();
    const seen: object[] = [];
    const hook = await startWebhook(({ options }) => ({ allowed: seen.push(options) > 0 }));
    await cluster.apply(reviewedMap('a'));
    const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['*'], resources: ['configmaps'] }];
    await cluster.apply(configurationOf('Validating', hook, { rules }));
    await cluster.run(`
      kubectl label configmap a b=c --dry-run=server
      kubectl delete configmap a --cascade=foreground --grace-period=3 --dry-run=server`);
    const common = { apiVersion: 'meta.k8s.io/v1', dryRun: ['All'] };
    expect(seen).toEqual([
      { ...common, kind: 'UpdateOptions', fieldManager: 'kubectl-label' },
      { ...common, kind: 'DeleteOptions', gracePeriodSeconds: 3, propagationPolicy: 'Foreground' },
    ]);
  });

  it('mutates a new object before it has a uid, a creation time or a generated name, and may name it', async () => {
    const cluster = await open();
    const seen: unknown[] = [];
    const hook = await startWebhook(({ name, object: { metadata, data } }) => {
      seen.push([name, Object.keys(metadata).toSorted()]);
      const patch = btoa(JSON.stringify([{ op: 'add', path: `/metadata/${data.field}`, value: data.value }]));
      return { allowed: true, patchType: 'JSONPatch', patch };
    });
    await cluster.apply(configurationOf('Mutating', hook));
    const metadata = { generateName: 'a-', labels: { reviewed: 'yes' } };
    for (const [field, value, name] of [
      ['generateName', 'a-', /^a-\w{5}$/],
      ['generateName', 'b-', /^b-\w{5}$/],
      ['name', 'chosen', /^chosen$/],
    ] as const) {
      const stdin = JSON.stringify({ ...reviewedMap(''), metadata, data: { field, value } });
      const { stdout } = await cluster.run('kubectl create -f - -o jsonpath={.metadata.name}', { stdin });
      expect(stdout).toMatch(name);
      const assigned = { uid: expect.any(String), creationTimestamp: expect.any(String) };
      expect(cluster.get(`configmap/${stdout}`)?.metadata).toMatchObject(assigned);
    }
    expect(seen).toEqual(Array(3).fill([undefined, ['generateName', 'labels', 'managedFields', 'namespace']]));
  });

  it('converts custom resources, also at a URL with two slashes', async () => {
    const cluster = await open();
    const { url, caBundle } = await startWebhook(({ objects, desiredAPIVersion: apiVersion }, target) => ({
      result: { status: target?.startsWith('/review?') ? 'Success' : 'Failure' },
      convertedObjects: objects.map((object: object) => ({ ...object, apiVersion, seenAs: apiVersion })),
    }));
    const clientConfig = { url: url.replace('/review', '//review'), caBundle };
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const spec = {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Shop', plural: 'shops' },
      versions: ['v1', 'v2'].map((name) => ({ name, served: true, storage: name === 'v1', schema })),
      conversion: { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } },
    };
    await cluster.apply([
      {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        metadata: { name: 'shops.example.com' },
        spec,
      },
      { apiVersion: 'example.com/v1', kind: 'Shop', metadata: { name: 'a' } },
    ]);
    const { stdout } = await cluster.run('kubectl get shops.v2.example.com a -o jsonpath={.seenAs}');
    expect(stdout).toBe('example.com/v2');
  });

  it('may ask the cluster before it answers, also about the request of a real client', async () => {
    const cluster = await open();
    const config = new KubeConfig();
    config.loadFromFile(cluster.kubeconfig);
    const api = config.makeApiClient(CoreV1Api);
    const hook = await startWebhook(async () => addingData({ nodes: `${(await api.listNode()).items.length}` }));
    await cluster.apply([configurationOf('Mutating', hook)]);
    await cluster.apply(reviewedMap('a'));
    expect(cluster.get('configmap/a')).toMatchObject({ data: { nodes: '4' } });
    expect((await api.createNamespacedConfigMap({ namespace, body: reviewedMap('b') })).data).toEqual({ nodes: '4' });
  });

  it('takes no time of the cluster, however slow it is', async () => {
    const endOf = async (ms: number) => {
      const cluster = await open();
      await cluster.apply(configurationOf('Validating', await startWebhook(() => sleep(ms, { allowed: true }))));
      await cluster.apply(reviewedMap('a'));
      return [cluster.now, cluster.get('configmap/a')];
    };
    expect(await endOf(300)).toEqual(await endOf(0));
  });

  it('has its timeout in real time, also with fake timers', async () => {
    const hook = await startWebhook(() => new Promise(() => {}));
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const cluster = await open({ timers: vi });
    await cluster.apply(configurationOf('Validating', hook, { timeoutSeconds: 1 }));
    await expect(cluster.apply(reviewedMap('a'))).rejects.toThrow('/review?timeout=1s": context deadline exceeded');
  });

  it("fails in the API server's words", async () => {
    const cluster = await open();
    const hook = await startWebhook(() => ({ allowed: true }));
    const plain = createServer().listen(0, '127.0.0.1');
    await once(plain, 'listening');
    const plainUrl = `https://127.0.0.1:${(plain.address() as AddressInfo).port}`;
    const errorWith = async (change: object) => {
      await cluster.apply(configurationOf('Validating', { ...hook, ...change }));
      return cluster.apply(reviewedMap('a')).catch(String);
    };
    expect(await errorWith({ caBundle: btoa(realCertificates('DNS:a').ca) })).toContain('signed by unknown authority');
    expect(await errorWith({ url: plainUrl })).toContain('http: server gave HTTP response to HTTPS client');
    await once(plain.close(), 'close');
    expect(await errorWith({ url: plainUrl })).toContain('connect: connection refused');
  });

  it('is called by a fork and after a restore', async () => {
    const cluster = await open();
    await cluster.apply(configurationOf('Mutating', await startWebhook(({ name }) => addingData({ name }))));
    const [snapshot, fork] = [cluster.snapshot(), cluster.fork()];
    onTestFinished(() => fork.close());
    cluster.restore(snapshot);
    for (const each of [cluster, fork]) {
      await each.apply(reviewedMap('a'));
      expect(each.get('configmap/a')).toMatchObject({ data: { name: 'a' } });
    }
  });
});
