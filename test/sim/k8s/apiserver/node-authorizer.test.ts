/** A kubelet may read only what the pods of its node need, and write only what belongs to its node. */
import { describe, expect, it } from 'vitest';
import { access, CONTAINER, CORE, create, createNamespace, pod, worldWith } from './requests.ts';

const NODE = 'system:node:a/system:nodes';
const UNRELATED = "no: node: no relationship found between node 'a' and this object";

const world = worldWith();
const other = createNamespace(world, 'other');
create(world, `${CORE}/serviceaccounts`, { metadata: { name: 'bot' } });
const env = [
  { name: 'A', valueFrom: { secretKeyRef: { name: 'env-secret', key: 'k' } } },
  { name: 'B', valueFrom: { configMapKeyRef: { name: 'env-map', key: 'k' } } },
];
const envFrom = [{ secretRef: { name: 'from-secret' } }, { configMapRef: { name: 'from-map' } }];
const sources = [{ secret: { name: 'projected-secret' } }, { configMap: { name: 'projected-map' } }];
create(world, `${CORE}/pods`, pod('mine', {
  nodeName: 'a',
  serviceAccountName: 'bot',
  containers: [{ ...CONTAINER, env }],
  initContainers: [{ name: 'init', image: 'i', envFrom }],
  imagePullSecrets: [{ name: 'pull-secret' }],
  resourceClaims: [{ name: 'gpu', resourceClaimName: 'gpu' }, { name: 'nic', resourceClaimName: 'nic' }],
  volumes: [
    { name: 's', secret: { secretName: 'volume-secret' } },
    { name: 'm', configMap: { name: 'volume-map' } },
    { name: 'p', projected: { sources } },
    { name: 'i', csi: { driver: 'd', nodePublishSecretRef: { name: 'inline-secret' } } },
    { name: 'c', persistentVolumeClaim: { claimName: 'data' } },
  ],
})); // biome-ignore format: a manifest
create(world, `${other}/pods`, pod('theirs', { nodeName: 'b', imagePullSecrets: [{ name: 'their-secret' }] }));
const mirror = { annotations: { 'kubernetes.io/config.mirror': 'x' } };
create(
  world,
  `${CORE}/pods`,
  pod('mirror', { nodeName: 'a', volumes: [{ name: 'm', configMap: { name: 'mirror-map' } }] }, mirror),
);
const size = { storage: '1Gi' };
const accessModes = ['ReadWriteOnce'];
const csi = { driver: 'd', volumeHandle: 'h', nodeStageSecretRef: { namespace: 'other', name: 'stage-secret' } };
create(world, '/api/v1/persistentvolumes', { metadata: { name: 'disk' }, spec: { capacity: size, accessModes, csi } });
create(world, `${CORE}/persistentvolumeclaims`, {
  metadata: { name: 'data' },
  spec: { accessModes, resources: { requests: size }, volumeName: 'disk' },
});
for (const nodeName of ['a', 'b']) {
  const pool = { name: 'p', generation: 1, resourceSliceCount: 1 };
  const metadata = { name: `on-${nodeName}` };
  create(world, '/apis/resource.k8s.io/v1/resourceslices', {
    metadata,
    spec: { driver: 'd.example.com', nodeName, pool },
  });
  const spec = { attacher: 'd', nodeName, source: { persistentVolumeName: 'disk' } };
  create(world, '/apis/storage.k8s.io/v1/volumeattachments', { metadata, spec });
}

describe('a node', () => {
  it.each([
    ...['env', 'from', 'projected', 'volume', 'pull', 'inline'].map((use) => `secrets default/${use}-secret`),
    ...['env', 'from', 'projected', 'volume'].map((use) => `configmaps default/${use}-map`),
    'secrets other/stage-secret',
    'pods default/mine',
    'serviceaccounts default/bot',
    'persistentvolumeclaims default/data',
    'persistentvolumes disk',
    'resourceclaims.resource.k8s.io default/gpu',
    'resourceslices.resource.k8s.io on-a',
    'volumeattachments.storage.k8s.io on-a',
  ])('may get %s, which it needs for its pods', (object) => {
    expect(access(world, NODE, `get ${object}`)).toBe('yes');
  });

  it.each([
    'secrets other/their-secret',
    'secrets other/env-secret',
    'secrets default/stage-secret',
    'secrets default/env-map',
    'configmaps default/pull-secret',
    'configmaps default/inline-secret',
    'configmaps other/stage-secret',
    'configmaps default/mirror-map',
    'pods other/theirs',
    'serviceaccounts default/default',
    'persistentvolumeclaims default/more',
    'persistentvolumes tape',
    'resourceclaims.resource.k8s.io default/fpga',
    'resourceslices.resource.k8s.io on-b',
    'volumeattachments.storage.k8s.io on-b',
  ])('may not get %s, which none of its pods needs', (object) => {
    expect(access(world, NODE, `get ${object}`)).toBe(UNRELATED);
  });

  const LEASES = 'leases.coordination.k8s.io';
  const CSI = 'csinodes.storage.k8s.io';
  const SLICES = 'resourceslices.resource.k8s.io';
  it.each([
    ['list secrets default/env-secret', 'yes'],
    ['watch configmaps default/env-map', 'yes'],
    ['list secrets default/', 'no: node: No Object name found'],
    ['list secrets', 'no: node: can only read namespaced object of this type'],
    ['update secrets default/env-secret', 'no: node: can only read resources of this type'],
    ['get secrets/status default/env-secret', 'no: node: cannot read subresource'],
    ['update persistentvolumeclaims/status default/data', 'yes'],
    ['patch persistentvolumeclaims/status default/data', 'yes'],
    ['patch persistentvolumeclaims/status default/more', UNRELATED],
    ['delete persistentvolumeclaims/status default/data', 'no: node: can only get/update/patch this type'],
    ['update persistentvolumeclaims default/data', 'no: node: can only get individual resources of this type'],
    ['get persistentvolumes/status disk', 'no: node: cannot get subresource'],
    ['create serviceaccounts/token default/bot', 'yes'],
    ['create serviceaccounts/token default/default', UNRELATED],
    ['create serviceaccounts/token default/', 'no: node: can only create tokens for individual service accounts'],
    ['get serviceaccounts/token default/bot', 'no: node: can only create tokens for individual service accounts'],
    ['create serviceaccounts default/bot', 'no: node: can only create token subresource of serviceaccount'],
    [`update ${LEASES} kube-node-lease/a`, 'yes'],
    [`create ${LEASES} kube-node-lease/`, 'yes'],
    [
      `update ${LEASES} kube-node-lease/b`,
      'no: node: can only access node lease with the same name as the requesting node',
    ],
    [`get ${LEASES} default/a`, 'no: node: can only access leases in the "kube-node-lease" system namespace'],
    [`list ${LEASES} kube-node-lease/`, 'no: node: can only get, create, update, patch, or delete a node lease'],
    [`patch ${CSI} a`, 'yes'],
    [`create ${CSI}`, 'yes'],
    [`patch ${CSI} b`, 'no: node: can only access CSINode with the same name as the requesting node'],
    [`get ${CSI}/status a`, 'no: node: CSINode status access requires CSIVolumeHealth feature'],
    [`watch ${CSI} a`, 'no: node: can only get, create, update, patch, or delete a CSINode'],
    [`create ${SLICES}`, 'yes'],
    [`get ${SLICES}/status on-a`, 'no: node: cannot authorize ResourceSlice subresources'],
    [`list ${SLICES}`, 'no: node: can only list/watch/deletecollection resourceslices with nodeName field selector'],
    ['get nodes a', 'yes'],
    ['get nodes b', "no: node: node 'a' cannot read 'b', only its own Node object"],
    ['list nodes', "no: node: node 'a' cannot read all nodes, only its own Node object"],
    ['delete nodes a', 'no'],
    ['update nodes/status a', 'yes'],
    ['patch nodes/status a', 'yes'],
    ['get nodes/status a', 'no'],
    ['update nodes/proxy a', 'no'],
    ['update pods/status default/mine', 'yes'],
    ['patch pods/status default/mine', 'yes'],
    ['create pods/status default/mine', 'no'],
    ['create pods/eviction default/mine', 'yes'],
    ['update pods/eviction default/mine', 'no'],
    ['create pods/exec default/mine', 'no'],
    ['update pods default/mine', 'no'],
    ['watch pods default/mine', 'yes'],
    ['list pods', 'no: node: can only list/watch pods with spec.nodeName field selector'],
    ['list services', 'yes'],
    ['list deployments.apps', 'no'],
    ['get /metrics', 'no'],
  ])('that asks to %s gets the answer "%s"', (question, answer) => {
    expect(access(world, NODE, question)).toBe(answer);
  });

  it.each([
    ['pods', 'spec.nodeName'],
    [SLICES, 'spec.nodeName'],
    ['nodes', 'metadata.name'],
  ])('may list %s only with the selector %s for itself', (resource, key) => {
    const may = (operator: string, ...values: string[]) =>
      access(world, NODE, `list ${resource}`, { fieldSelector: { requirements: [{ key, operator, values }] } }) ===
      'yes';
    expect([may('In', 'a'), may('In', 'b'), may('NotIn', 'a'), may('In', 'a', 'b')]).toEqual([
      true,
      false,
      false,
      false,
    ]);
  });

  it('is a user of the group system:nodes whose name has the prefix system:node:', () => {
    expect(access(world, 'system:node:a', 'get nodes a')).toBe('no');
    expect(access(world, 'a/system:nodes', 'get nodes a')).toBe('no');
    expect(access(world, 'system:node:/system:nodes', 'list services')).toBe(
      'no: node: unknown node for user "system:node:"',
    );
  });
});

it.each<[object, string | undefined]>([
  [{ fieldSelector: { rawSelector: 'a=b' }, labelSelector: { rawSelector: 'a=b' } }, undefined],
  [{ fieldSelector: { requirements: [{ key: 'a', operator: 'NotIn', values: ['b'] }] } }, undefined],
  [{ labelSelector: { requirements: [{ key: 'a', operator: 'Exists' }] } }, undefined],
  [{ fieldSelector: { rawSelector: 'a' } }, 'fieldSelector ignored'],
  [{ fieldSelector: { requirements: [{ key: 'a', operator: 'Near', values: ['b'] }] } }, 'fieldSelector ignored'],
  [{ fieldSelector: { requirements: [{ key: 'a', operator: 'In', values: ['b'] }, { key: 'a', operator: 'Exists' }] } }, 'fieldSelector partially ignored'],
  [{ labelSelector: { rawSelector: 'a in' } }, 'labelSelector ignored'],
  [{ labelSelector: { requirements: [{ key: 'a', operator: 'Exists' }, { key: 'a', operator: 'Near' }] } }, 'labelSelector partially ignored'],
])('an access review says which selectors it cannot use: %j', (selectors, problem) => {
  const spec = { user: 'jane', resourceAttributes: { verb: 'list', resource: 'pods', ...selectors } };
  const { body } = world.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec });
  const evaluationError = problem && `spec.resourceAttributes.${problem} due to parse error`;
  expect((body as { status: object }).status).toEqual({ allowed: false, evaluationError });
}); // biome-ignore format: a table
