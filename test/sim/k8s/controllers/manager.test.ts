import { describe, expect, it } from 'vitest';
import type { Lease } from '../../../../src/sim/k8s/api/types.ts';
import { createCluster, deployment, type TestCluster } from './cluster.ts';

const holder = (c: TestCluster) =>
  c.get<Lease>('lease/kube-system/kube-controller-manager')?.spec?.holderIdentity?.split('_')[0] ?? '';
const process = (c: TestCluster, host: string) => c.kernel.state.processes.get(`${host}/kube-controller-manager`);
const available = (c: TestCluster) =>
  (c.get('deployment/web')?.['status'] as { availableReplicas?: number } | undefined)?.availableReplicas;

describe('three controller managers', () => {
  it('have one leader; if it freezes, another takes over when the Lease expires', () => {
    const c = createCluster({ managers: 3 });
    const first = holder(c);
    expect(first).not.toBe('');
    c.kernel.processes.pause(`${first}/kube-controller-manager`);
    c.create(deployment('web', 2));
    const seconds = c.until(() => holder(c) !== first, 40);
    expect(seconds).toBeGreaterThan(12);
    expect(seconds).toBeLessThan(22);
    expect(c.get<Lease>('lease/kube-system/kube-controller-manager')?.spec?.leaseTransitions).toBe(1);
    c.until(() => available(c) === 2, 20);
    // The old leader resumes, finds that it has lost the Lease, and exits.
    c.kernel.processes.resume(`${first}/kube-controller-manager`);
    c.run(5);
    expect(process(c, first)).toBeUndefined();
    expect(holder(c)).not.toBe(first);
    c.run(30);
    expect(c.list('replicasets')).toHaveLength(1);
    expect(c.pods()).toHaveLength(2);
    expect(c.writesIn(120)).toEqual([]);
  });
});

describe('a controller manager', () => {
  it('publishes the CA of its kubeconfig if --root-ca-file is not set', () => {
    const c = createCluster({ flags: ['--root-ca-file='] });
    c.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'new' } });
    c.run(2);
    const [published] = c.list('configmaps', 'new');
    expect(published?.metadata.name).toBe('kube-root-ca.crt');
    expect(JSON.stringify(published?.['data'])).toContain('BEGIN CERTIFICATE');
  });

  it('runs only the controllers enabled by --controllers', () => {
    const c = createCluster({ flags: ['--controllers=-deployment,*'] });
    c.create(deployment('web', 1));
    c.run(10);
    expect(c.list('replicasets')).toEqual([]);
    expect(c.manager.controllers.has('replicaset-controller')).toBe(true);
    expect(c.manager.controllers.has('bootstrap-signer-controller')).toBe(true);
  });

  it('has no queued keys, retries or expectations when idle', () => {
    const c = createCluster();
    c.create(deployment('web', 5));
    c.until(() => available(c) === 5);
    c.delete('deployment/web');
    c.until(() => c.pods().length === 0);
    c.run(5);
    const { controllers, inFlight, expectations, waitingFor, blocked, failures } = c.manager;
    for (const { queue } of controllers.values())
      expect([...queue.ready, ...queue.processing, ...queue.failures]).toEqual([]);
    for (const left of [inFlight, expectations, waitingFor, blocked, failures]) expect(left.size).toBe(0);
    expect(c.writesIn(700)).toEqual([]);
  });
});

it('refuses to start without its client CA', () => {
  const log = createCluster({ nodes: 0, flags: ['--client-ca-file=/none'] }).managerLog();
  expect(log.join()).toContain('unable to load client CA provider: open /none: no such file or directory');
});
