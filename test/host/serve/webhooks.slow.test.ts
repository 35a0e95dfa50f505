import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { objectsOf } from '../../../src/sim/cluster/observe/objects.ts';
import { type OutsideCall, replaySession } from '../../../src/sim/cluster/world.ts';
import { addingData, configurationOf, reviewedMap, startWebhook } from '../../support/own-webhook.ts';
import { hasOpenssl, realCertificates } from '../../support/real-certificates.ts';
import { VARIATION } from '../../support/sweep.ts';
import { serveCluster } from './served-cluster.ts';

async function served(speed: number) {
  const cluster = await serveCluster('single', { speed });
  onTestFinished(() => cluster.end());
  return { ...cluster, create: (object: object) => cluster.kubectl('create -f -', JSON.stringify(object)) };
}

describe.skipIf(!hasOpenssl)('webhooks of a served cluster', () => {
  it('a slow one on this machine gets its time at any speed, and a replay does without it', VARIATION, async () => {
    const { world, live, create } = await served(20);
    let calls = 0;
    const hook = await startWebhook(() => sleep(700, addingData({ call: `${++calls}` })));
    await create(configurationOf('Mutating', hook));
    expect((await create(reviewedMap('a'))).stdout).toBe('configmap/a created\n');
    live.stop();
    const replayed = replaySession(JSON.parse(JSON.stringify(world.save())));
    expect(replayed.hashChain()).toBe(world.hashChain());
    expect(objectsOf(replayed.kernel.state, 'configmaps')).toContainEqual(
      expect.objectContaining({ data: { call: '1' } }),
    );
    expect(calls).toBe(1);
  });

  it('only calls to loopback addresses are offered to this machine', async () => {
    const { world, create, kubectl } = await served(50);
    const offered: OutsideCall[] = [];
    // Replaces the real caller, so nothing is dialled.
    world.onOutsideCall((call) => offered.push(call));
    for (const [index, host] of ['192.0.2.1', 'hook.invalid', '127.0.0.1.invalid', '127.0.0.1', '[::1]'].entries()) {
      await kubectl('apply -f -', JSON.stringify(configurationOf('Validating', { url: `https://${host}:9443` })));
      expect((await create(reviewedMap(`map-${index}`))).stderr).toContain('failed calling webhook');
    }
    expect(offered.map(({ host }) => host)).toEqual(['127.0.0.1', '::1']);
  });

  it('one in the cluster serves a real certificate, which the API server checks against a real CA', async () => {
    const { create, kubectl } = await served(5);
    const { ca, certificate, key } = realCertificates('DNS:hook.default.svc', 'rsa:2048');
    const container = {
      name: 'hook',
      image: 'registry.k8s.io/e2e-test-images/agnhost:2.55',
      args: ['webhook', '--tls-cert-file=/tls/crt', '--tls-private-key-file=/tls/key'],
      volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
    };
    const spec = { containers: [container], volumes: [{ name: 'tls', secret: { secretName: 'tls' } }] };
    await create({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'tls' },
      stringData: { crt: certificate, key },
    });
    await create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'hook', labels: { app: 'hook' } }, spec });
    await kubectl('expose pod hook --port 443');
    await kubectl('wait pod/hook --for condition=Ready');
    const errorWith = async (roots: string) => {
      const service = { namespace: 'default', name: 'hook', path: '/always-deny' };
      await kubectl('apply -f -', JSON.stringify(configurationOf('Validating', { service, caBundle: btoa(roots) })));
      return (await create(reviewedMap('a'))).stderr;
    };
    await expect.poll(() => errorWith(ca), { timeout: 20_000 }).toContain('this webhook denies all requests');
    expect(await errorWith(realCertificates('DNS:a').ca)).toContain('certificate signed by unknown authority');
  });
});
