/** The plugin NodeRestriction looks into the objects that a kubelet writes, which the authorizer cannot do. */
import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { signingRequestPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { CORE, create, DRY, pod, verdict, worldWith } from './requests.ts';

// Without the Node authorizer, every refusal is the plugin's own.
const world = worldWith(['--authorization-mode=AlwaysAllow']);
const NODES = '/api/v1/nodes';
const PODS = `${CORE}/pods`;

function asNode(method: HttpRequest['method'], path: string, body?: unknown, node = 'a'): string {
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : undefined;
  return verdict(world.ask({ method, path, body, contentType, query: DRY }, `system:node:${node}/system:nodes`));
}

const { uid } = create(world, NODES, {
  metadata: { name: 'a', labels: { 'node-role.kubernetes.io/worker': '' } },
}).metadata;
create(world, NODES, { metadata: { name: 'b' } });
const volumes = [
  { name: 'vault', projected: { sources: [{ serviceAccountToken: { audience: 'vault', path: 't' } }] } },
  { name: 'inline', csi: { driver: 'store' } },
];
const mine = create(world, PODS, pod('mine', { nodeName: 'a', volumes }));
const theirs = create(world, PODS, pod('theirs', { nodeName: 'b' }));

describe('a kubelet and its Node', () => {
  it.each([
    ['team', true],
    ['example.com/team', true],
    ['kubernetes.io/hostname', true],
    ['topology.kubernetes.io/zone', true],
    ['node.kubernetes.io/pool', true],
    ['x.kubelet.kubernetes.io/pool', true],
    ['kubernetes.io/role', false],
    ['k8s.io/role', false],
    ['node-role.kubernetes.io/control-plane', false],
    ['node-restriction.kubernetes.io/secure', false],
    ['x.node-restriction.kubernetes.io/secure', false],
  ])('may it set the label %s? %s', (label, may) => {
    const metadata = { labels: { [label]: 'x' } };
    expect(asNode('PATCH', `${NODES}/a`, { metadata })).toBe(
      may ? 'ok' : `403 is not allowed to modify labels: ${label}`,
    );
    expect(asNode('POST', NODES, { metadata: { ...metadata, name: 'c' } }, 'c')).toBe(
      may ? 'ok' : `403 node "c" is not allowed to set the following labels: ${label}`,
    );
  });

  const owner = { apiVersion: 'v1', kind: 'Pod', name: 'x', uid: 'u' };
  const configSource = { configMap: { name: 'c', namespace: 'default', kubeletConfigKey: 'k' } };
  it.each<[string, object, string]>([
    ['b', { metadata: { labels: { a: 'b' } } }, 'node "a" is not allowed to modify node "b"'],
    ['a', { spec: { taints: null } }, 'node "a" is not allowed to modify taints'],
    ['a', { metadata: { ownerReferences: [owner] } }, 'node "a" is not allowed to modify ownerReferences'],
    ['a', { spec: { configSource } }, 'node "a" is not allowed to update configSource to a new non-nil configSource'],
    ['a', { metadata: { labels: { 'node-role.kubernetes.io/worker': null, 'k8s.io/a': 'b' } } }, 'is not allowed to modify labels: k8s.io/a, node-role.kubernetes.io/worker'],
  ])('it may not patch node %s with %j', (name, patch, why) => {
    expect(asNode('PATCH', `${NODES}/${name}`, patch)).toBe(`403 ${why}`);
  }); // biome-ignore format: a table

  it('it may delete no other Node, and needs a name', () => {
    expect(asNode('DELETE', `${NODES}/b`)).toBe('403 node "a" is not allowed to modify node "b"');
    expect(asNode('PATCH', `${NODES}/a`, { spec: { unschedulable: true } }, '')).toBe(
      '403 could not determine node from user "system:node:"',
    );
  });
});

describe('a kubelet and pods', () => {
  const owner = { apiVersion: 'v1', kind: 'Node', name: 'a', uid, controller: true };
  const annotations = { 'kubernetes.io/config.mirror': 'x' };
  const mirror = (owners: object[], spec: object = {}) =>
    pod('static', { nodeName: 'a', ...spec }, { annotations, ownerReferences: owners });
  const using = (source: object) => mirror([owner], { volumes: [{ name: 'v', ...source }] });
  const ONLY = '403 node "a" can only create pods with';
  const REFERS = '403 node "a" can not create pods that reference';
  it.each<[string, object, string]>([
    ['that its Node owns', mirror([owner]), 'ok'],
    ['with a hostPath', using({ hostPath: { path: '/etc' } }), 'ok'],
    ['for another node', mirror([owner], { nodeName: 'b' }), `${ONLY} spec.nodeName set to itself`],
    ['without an owner', mirror([]), `${ONLY} an owner reference set to itself`],
    ['with two owners', mirror([owner, { ...owner, uid: 'u', controller: false }]), `${ONLY} a single owner reference set to itself`],
    ['of another Node', mirror([{ ...owner, name: 'b' }]), `${ONLY} an owner reference set to itself`],
    ['of another kind of owner', mirror([{ ...owner, kind: 'Pod' }]), `${ONLY} an owner reference set to itself`],
    ['whose owner is no controller', mirror([{ ...owner, controller: false }]), `${ONLY} a controller owner reference set to itself`],
    ['that blocks the deletion of the Node', mirror([{ ...owner, blockOwnerDeletion: true }]), '403 node "a" must not set blockOwnerDeletion on an owner reference'],
    ['of an earlier Node of that name', mirror([{ ...owner, uid: 'old' }]), `403 node a UID mismatch: expected old got ${uid}`],
    ['with a ConfigMap', using({ configMap: { name: 'm' } }), `${REFERS} configmaps`],
    ['with a claim', using({ persistentVolumeClaim: { claimName: 'c' } }), `${REFERS} persistentvolumeclaims`],
    ['with a device', mirror([owner], { resourceClaims: [{ name: 'g', resourceClaimName: 'g' }] }), `${REFERS} resourceclaims`],
    ['with a Secret', using({ secret: { secretName: 's' } }), '403 a mirror pod may not reference secrets'],
    ['with an account', mirror([owner], { serviceAccountName: 'default' }), '403 a mirror pod may not reference service accounts'],
    ['with a token', using({ projected: { sources: [{ downwardAPI: {} }, { serviceAccountToken: { path: 't' } }] } }), '403 a mirror pod may not use ServiceAccountToken volume projections'],
  ])('a mirror pod %s', (_what, body, expected) => {
    expect(asNode('POST', PODS, body)).toBe(expected);
  }); // biome-ignore format: a table

  const running = { status: { phase: 'Running' } };
  it.each<[HttpRequest['method'], string, object | undefined, string]>([
    ['PATCH', 'mine/status', running, 'ok'],
    ['PATCH', 'theirs/status', running, '403 node "a" can only update pod status for pods with spec.nodeName set to itself'],
    ['PATCH', 'mine/status', { metadata: { labels: { app: 'db' } } }, '403 node "a" cannot update labels through pod status'],
    ['PATCH', 'mine/status', { status: { resourceClaimStatuses: [{ name: 'g' }] } }, '403 node "a" cannot update resource claim statues'],
    ['PATCH', 'mine', { metadata: { labels: { app: 'db' } } }, '403 unexpected operation "UPDATE", node "a" can only create and delete mirror pods'],
    ['PATCH', 'mine/resize', { spec: {} }, `403 unexpected pod subresource "resize", only 'status' and 'eviction' are allowed`],
    ['DELETE', 'mine', undefined, 'ok'],
    ['DELETE', 'theirs', undefined, '403 node "a" can only delete pods with spec.nodeName set to itself'],
    ['POST', 'mine/eviction', { metadata: { name: 'mine' } }, 'ok'],
    ['POST', 'theirs/eviction', { metadata: { name: 'theirs' } }, '403 node a can only evict pods with spec.nodeName set to itself'],
  ])('%s %s with %j', (method, path, body, expected) => {
    expect(asNode(method, `${PODS}/${path}`, body)).toBe(expected);
  }); // biome-ignore format: a table
});

describe('a kubelet gets a token only for a pod of its node', () => {
  const bound = { apiVersion: 'v1', kind: 'Pod', name: 'mine', uid: mine.metadata.uid };
  const UNBOUND = '403 node requested token not bound to a pod';
  it.each<[object | undefined, string[], unknown]>([
    [bound, [], 'ok'],
    [bound, ['vault'], 'ok'],
    [bound, ['vault', 'other'], '403 node may only request 0 or 1 audiences'],
    [undefined, [], UNBOUND],
    [{ ...bound, kind: 'Secret' }, [], UNBOUND],
    [{ ...bound, apiVersion: 'v2' }, [], UNBOUND],
    [{ ...bound, name: '' }, [], UNBOUND],
    [{ ...bound, uid: '' }, [], '403 node requested token with a pod binding without a uid'],
    [{ ...bound, name: 'gone' }, [], '404 pod "gone" not found'],
    [{ ...bound, uid: 'old' }, [], expect.stringContaining('403 the UID in the bound object reference (old) does not match')],
    [{ ...bound, name: 'theirs', uid: theirs.metadata.uid }, [], '403 node requested token bound to a pod scheduled on a different node'],
  ])('bound to %j, for the audiences %j', (boundObjectRef, audiences, expected) => {
    expect(asNode('POST', `${CORE}/serviceaccounts/default/token`, { spec: { boundObjectRef, audiences } })).toEqual(expected);
  }); // biome-ignore format: a table

  it('and only for an audience that a volume, its driver or a role names', () => {
    const strict = worldWith();
    const { metadata } = create(strict, PODS, pod('mine', { nodeName: 'a', volumes }));
    create(strict, '/apis/storage.k8s.io/v1/csidrivers', {
      metadata: { name: 'store' },
      spec: { tokenRequests: [{ audience: 'cloud' }] },
    });
    const rbac = '/apis/rbac.authorization.k8s.io/v1';
    const rules = [{ verbs: ['request-serviceaccounts-token-audience'], apiGroups: [''], resources: ['registry'] }];
    create(strict, `${rbac}/clusterroles`, { metadata: { name: 'r' }, rules });
    const subjects = [{ kind: 'Group', name: 'system:nodes' }];
    create(strict, `${rbac}/clusterrolebindings`, {
      metadata: { name: 'r' },
      roleRef: { kind: 'ClusterRole', name: 'r' },
      subjects,
    });
    const answers = ['vault', 'cloud', 'registry', 'bank'].map((audience) => {
      const body = { spec: { boundObjectRef: { ...bound, uid: metadata.uid }, audiences: [audience] } };
      return strict.ask(
        { method: 'POST', path: `${CORE}/serviceaccounts/default/token`, body },
        'system:node:a/system:nodes',
      );
    });
    expect(answers.map(verdict)).toEqual([
      'ok',
      'ok',
      'ok',
      expect.stringContaining('403 audience "bank" not found in pod spec volume'),
    ]);
  });
});

describe('a kubelet and other objects', () => {
  const leases = (namespace: string) => `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;
  const CSI_NODES = '/apis/storage.k8s.io/v1/csinodes';
  const SLICES = '/apis/resource.k8s.io/v1/resourceslices';
  const CSRS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const slice = (nodeName: string) => ({
    driver: 'd.example.com',
    nodeName,
    pool: { name: 'p', generation: 1, resourceSliceCount: 1 },
  });
  const csr = (cn: string, signerName = 'kubernetes.io/kube-apiserver-client-kubelet') => ({
    request: btoa(signingRequestPem({ subject: { cn, o: ['system:nodes'] }, sans: [], keyId: 'k' })),
    signerName,
    usages: ['client auth'],
  });
  it.each<[string, string, string, object, string]>([
    ['its Lease', leases('kube-node-lease'), 'a', {}, 'ok'],
    ['the Lease of another node', leases('kube-node-lease'), 'b', {}, '403 can only access node lease with the same name as the requesting node'],
    ['a Lease in another namespace', leases('default'), 'a', {}, '403 can only access leases in the "kube-node-lease" system namespace'],
    ['its CSINode', CSI_NODES, 'a', { drivers: [] }, 'ok'],
    ['another CSINode', CSI_NODES, 'b', { drivers: [] }, '403 can only access CSINode with the same name as the requesting node'],
    ['a ResourceSlice of its node', SLICES, 's', slice('a'), 'ok'],
    ['a ResourceSlice of another node', SLICES, 's', slice('b'), '403 can only create ResourceSlice with the same NodeName as the requesting node'],
    ['a certificate request in its name', CSRS, 'r', csr('system:node:a'), 'ok'],
    ['a certificate request in another name', CSRS, 'r', csr('system:node:b'), '403 can only create a node CSR with CN=system:node:a'],
    ['a certificate request for another signer', CSRS, 'r', csr('web', 'example.com/web'), 'ok'],
  ])('it creates %s', (_what, path, name, spec, expected) => {
    expect(asNode('POST', path, { metadata: { name }, spec })).toBe(expected);
  }); // biome-ignore format: a table

  it('the name in a certificate request is checked only when it is created', () => {
    create(world, CSRS, { metadata: { name: 'of-b' }, spec: csr('system:node:b') });
    expect(asNode('PATCH', `${CSRS}/of-b`, { metadata: { labels: { seen: 'yes' } } })).toBe('ok');
  });

  it('it deletes only its own ResourceSlices', () => {
    for (const node of ['a', 'b']) create(world, SLICES, { metadata: { name: node }, spec: slice(node) });
    expect(asNode('DELETE', `${SLICES}/a`)).toBe('ok');
    expect(asNode('DELETE', `${SLICES}/b`)).toBe(
      '403 can only delete ResourceSlice with the same NodeName as the requesting node',
    );
  });

  it('of a claim, it changes only the size and the conditions in the status', () => {
    const claims = `${CORE}/persistentvolumeclaims`;
    create(world, claims, {
      metadata: { name: 'c' },
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
    });
    expect(asNode('PATCH', `${claims}/c/status`, { status: { capacity: { storage: '2Gi' } } })).toBe('ok');
    expect(asNode('PATCH', `${claims}/c/status`, { status: { phase: 'Lost' } })).toContain(
      '403 node "a" is not allowed to update fields other than',
    );
    expect(asNode('PATCH', `${claims}/c`, { metadata: { labels: { a: 'b' } } })).toBe('403 may only update PVC status');
  });
});
