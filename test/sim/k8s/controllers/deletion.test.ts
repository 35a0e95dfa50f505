import { describe, expect, it } from 'vitest';
import type { Namespace } from '../../../../src/sim/k8s/api/types.ts';
import { createCluster, deployment, type TestCluster } from './cluster.ts';

const owner = (c: TestCluster, target: string, more: object = {}) => {
  const { apiVersion, kind, metadata } = c.get(target)!;
  return { apiVersion, kind, name: metadata.name, uid: metadata.uid, ...more };
};
const configMap = (name: string, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
});
const finalizers = (c: TestCluster, target: string) => c.get(target)?.metadata.finalizers ?? [];

function withDeployment(): TestCluster {
  const c = createCluster();
  c.create(deployment('web', 3));
  c.until(() => c.pods().length === 3 && c.pods().every((pod) => pod.status?.phase === 'Running'));
  c.run(1);
  return c;
}

describe('the garbage collector', () => {
  it('follows an owner of a kind that nothing else watches', () => {
    const c = createCluster();
    c.create({ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'high' }, value: 1 });
    c.create(configMap('owned', { ownerReferences: [owner(c, 'priorityclass/high')] }));
    c.run(2);
    expect(c.get('configmap/owned')).toBeDefined();
    c.delete('priorityclass/high');
    c.run(2);
    expect(c.get('configmap/owned')).toBeUndefined();
  });

  it('keeps an object whose owner it cannot look up, and warns of an owner in another namespace', () => {
    const c = createCluster();
    c.create(configMap('owner'));
    const ownerReferences = [owner(c, 'configmap/owner')];
    c.create({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'wide', ownerReferences },
    });
    c.create(
      configMap('old', { ownerReferences: [{ apiVersion: 'apps/v7', kind: 'Deployment', name: 'a', uid: '1' }] }),
    );
    c.run(2);
    expect(c.get('clusterrole/wide')).toBeDefined();
    expect(c.get('configmap/old')).toBeDefined();
    expect(c.events('clusterrole/wide').join()).toContain('Warning OwnerRefInvalidNamespace');
  });

  it('background deletion removes the owner first, then its dependents', () => {
    const c = withDeployment();
    c.delete('deployment/web');
    expect(c.get('deployment/web')).toBeUndefined();
    expect(c.list('replicasets')).toHaveLength(1);
    c.until(() => c.list('replicasets').length === 0 && c.pods().length === 0);
    expect(c.writesIn(60)).toEqual([]);
  });

  it('foreground deletion keeps the owner until its blocking dependents are gone', () => {
    const c = withDeployment();
    c.kubelet.stopSeconds = 5;
    c.delete('deployment/web', { propagationPolicy: 'Foreground' });
    expect(finalizers(c, 'deployment/web')).toEqual(['foregroundDeletion']);
    c.run(2);
    expect(c.list('replicasets')[0]?.metadata.finalizers).toEqual(['foregroundDeletion']);
    expect(c.pods().every((pod) => pod.metadata.deletionTimestamp !== undefined)).toBe(true);
    let early = false;
    c.until(() => {
      if (c.get('deployment/web') === undefined && c.list('replicasets').length > 0) early = true;
      if (c.list('replicasets').length === 0 && c.pods().length > 0) early = true;
      return c.get('deployment/web') === undefined;
    });
    expect(early).toBe(false);
    expect(c.pods()).toHaveLength(0);
  });

  it('orphan deletion keeps the dependents without an owner', () => {
    const c = withDeployment();
    c.delete('deployment/web', { propagationPolicy: 'Orphan' });
    c.until(() => c.get('deployment/web') === undefined);
    expect(c.list('replicasets')[0]?.metadata.ownerReferences ?? []).toEqual([]);
    c.run(10);
    expect(c.pods()).toHaveLength(3);
  });

  it('deletes objects without an existing owner, and removes references to a missing one of several', () => {
    const c = createCluster();
    c.create(configMap('real'));
    const ghost = { apiVersion: 'v1', kind: 'ConfigMap', name: 'ghost', uid: '00000000-0000-0000-0000-000000000001' };
    c.create(configMap('lost', { ownerReferences: [ghost] }));
    c.create(configMap('half', { ownerReferences: [ghost, owner(c, 'configmap/real')] }));
    c.until(() => c.get('configmap/lost') === undefined);
    c.until(() => c.get('configmap/half')?.metadata.ownerReferences?.length === 1);
    c.run(5);
    expect(c.get('configmap/half')).toBeDefined();
    c.delete('configmap/real');
    c.until(() => c.get('configmap/half') === undefined);
    expect(c.writesIn(60)).toEqual([]);
  });

  it('waits for other finalizers', () => {
    const c = createCluster();
    c.create(configMap('parent'));
    const ownerReferences = [owner(c, 'configmap/parent', { blockOwnerDeletion: true })];
    c.create(configMap('child', { ownerReferences, finalizers: ['example.com/hold'] }));
    c.delete('configmap/parent', { propagationPolicy: 'Foreground' });
    c.run(10);
    expect(c.get('configmap/child')?.metadata.deletionTimestamp).toBeDefined();
    expect(c.get('configmap/parent')).toBeDefined();
    expect(c.writesIn(30)).toEqual([]);
    c.patch('configmap/child', { metadata: { finalizers: null } });
    c.until(() => c.get('configmap/parent') === undefined);
  });
});

describe('a namespace that is deleted', () => {
  const conditions = (c: TestCluster) =>
    (c.get<Namespace>('namespace/team')?.status?.conditions ?? []).map(
      ({ type, status, message }) => `${type} ${status} ${message}`,
    );
  const create = () => {
    const c = createCluster();
    c.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } });
    c.until(
      () =>
        c.get('serviceaccount/team/default') !== undefined && c.get('configmap/team/kube-root-ca.crt') !== undefined,
    );
    return c;
  };

  it('rejects new objects, deletes its content, then disappears', () => {
    const c = create();
    const web = deployment('web', 2) as { metadata: object };
    c.create({ ...web, metadata: { name: 'web', namespace: 'team' } });
    c.until(() => c.list('pods', 'team').length === 2);
    c.delete('namespace/team');
    expect(c.get<Namespace>('namespace/team')?.status?.phase).toBe('Terminating');
    const refused = c.ask('POST', '/api/v1/namespaces/team/configmaps', configMap('late', { namespace: 'team' }));
    expect(refused.status).toBe(403);
    c.until(() => c.get('namespace/team') === undefined, 60);
    for (const kind of ['pods', 'replicasets', 'deployments', 'configmaps', 'serviceaccounts', 'events'])
      expect(c.list(kind, 'team')).toEqual([]);
    expect(c.managerLog().filter((line) => line.includes('web'))).toEqual([]);
  });

  it('reports a deletion that admission refuses', () => {
    const c = createCluster();
    const policy = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'keep' } };
    const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['DELETE'], resources: ['secrets'] };
    const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'false' }] };
    c.create({ ...policy, kind: 'ValidatingAdmissionPolicy', spec });
    const binding = { policyName: 'keep', validationActions: ['Deny'] };
    c.create({ ...policy, kind: 'ValidatingAdmissionPolicyBinding', spec: binding });
    c.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kept' } });
    c.create({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's', namespace: 'kept' } });
    c.delete('namespace/kept');
    c.run(8);
    expect(c.get<Namespace>('namespace/kept')?.status?.conditions).toContainEqual(
      expect.objectContaining({ reason: 'ContentDeletionFailed', message: expect.stringContaining('denied request') }),
    );
  });

  it('reports what blocks its deletion', () => {
    const c = create();
    c.create(configMap('held', { namespace: 'team', finalizers: ['example.com/hold'] }));
    c.delete('namespace/team');
    c.run(20);
    expect(conditions(c)).toEqual([
      'NamespaceDeletionDiscoveryFailure False All resources successfully discovered',
      'NamespaceDeletionGroupVersionParsingFailure False All legacy kube types successfully parsed',
      'NamespaceDeletionContentFailure False All content successfully deleted, may be waiting on finalization',
      'NamespaceContentRemaining True Some resources are remaining: configmaps. has 1 resource instances',
      'NamespaceFinalizersRemaining True Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances',
    ]);
    expect(c.writesIn(60)).toEqual([]);
    c.patch('configmap/team/held', { metadata: { finalizers: null } });
    c.until(() => c.get('namespace/team') === undefined, 30);
  });

  it('waits while an aggregated API server is unavailable', () => {
    const c = create();
    c.create({
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1beta1.metrics.k8s.io' },
      spec: {
        group: 'metrics.k8s.io',
        version: 'v1beta1',
        service: { namespace: 'kube-system', name: 'metrics-server' },
        groupPriorityMinimum: 100,
        versionPriority: 100,
      },
    });
    c.delete('namespace/team');
    c.run(60);
    expect(conditions(c)[0]).toBe(
      'NamespaceDeletionDiscoveryFailure True Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
    );
    c.delete('apiservice/v1beta1.metrics.k8s.io');
    c.until(() => c.get('namespace/team') === undefined, 30);
  });
});
