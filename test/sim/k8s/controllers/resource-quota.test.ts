import { expect, it } from 'vitest';
import type { ResourceQuota } from '../../../../src/sim/k8s/api/types.ts';
import { createCluster } from './cluster.ts';

it('counts objects of every kind, and releases what they no longer use', () => {
  const c = createCluster();
  const quota = (name: string, hard: object, spec: object = {}) =>
    c.create({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name }, spec: { hard, ...spec } });
  const used = (name: string) => {
    c.run(1);
    return c.get<ResourceQuota>(`resourcequota/${name}`)?.status?.used;
  };
  const counts = (n: string) => ({ 'count/roles.rbac.authorization.k8s.io': n, 'services.nodeports': n });
  c.create({ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'Role', metadata: { name: 'a' } });
  c.create({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'a' },
    spec: { type: 'NodePort', ports: [{ port: 80 }] },
  });
  c.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  });
  quota('lasting', { pods: '5' }, { scopes: ['NotTerminating'] });
  quota('all', { ...counts('5'), resourcequotas: '5', 'count/unknown': '5' });
  expect(used('all')).toEqual({ ...counts('1'), resourcequotas: '2' });
  expect(used('lasting')).toEqual({ pods: '1' });
  c.patch('pod/a', { spec: { activeDeadlineSeconds: 100 } });
  expect(used('lasting')).toEqual({ pods: '0' });
  c.patch('service/a', { spec: { type: 'ClusterIP' } });
  expect(used('all')).toMatchObject({ 'services.nodeports': '0' });
  c.delete('role/a');
  expect(used('all')).toMatchObject(counts('0'));
  c.delete('resourcequota/lasting');
  expect(used('all')).toMatchObject({ resourcequotas: '1' });
});
