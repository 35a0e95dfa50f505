import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, conditionsIn, queued } from './bench.ts';
import {
  ago,
  DELETING,
  finalized,
  meta,
  OTHER_APP,
  object,
  onNode,
  ownedBy,
  type Patch,
  patched,
  phase,
  pod,
  spec,
  status,
  UNREADY,
  volumeClaim,
} from './objects.ts';

describe('a ResourceQuota is counted again', () => {
  const quota = (name: string) =>
    object('ResourceQuota', name, spec({ hard: { [name]: '5' } }), status({ hard: { [name]: '5' } }));
  const quotas = ['pods', 'services', 'persistentvolumeclaims', 'secrets'].map(quota);
  const service = object('Service', 'web', spec({ type: 'NodePort' }));
  const reporting = (cpu: string) =>
    status({ containerStatuses: [{ name: 'main', resources: { requests: { cpu } } }] });
  it.each<[string, KubeObject, Change, string | undefined]>([
    ['for a deleted object of its kind', object('Secret', 'a'), 'deleted', 'secrets'],
    ['not for a new object, which admission counts', pod('a'), 'added', undefined],
    ['not for an edited Secret', object('Secret', 'a'), spec({ activeDeadlineSeconds: 5 }), undefined],
    ['for a Service of a new type', service, spec({ type: 'ClusterIP' }), 'services'],
    ['not for another change of a Service', service, OTHER_APP, undefined],
    [
      'for a resized claim',
      volumeClaim('a'),
      spec({ resources: { requests: { storage: '2Gi' } } }),
      'persistentvolumeclaims',
    ],
    ['not for another change of a claim', volumeClaim('a'), OTHER_APP, undefined],
    ['for a pod that ends', pod('a'), phase('Failed'), 'pods'],
    ['not for a pod that had ended', pod('a', phase('Failed')), OTHER_APP, undefined],
    ['for a pod that gets a deadline', pod('a'), spec({ activeDeadlineSeconds: 5 }), 'pods'],
    ['for a resized pod', pod('a', reporting('2')), reporting('1'), 'pods'],
    ['not for the first report of its size', pod('a'), reporting('1'), undefined],
    ['not for another change of a pod', pod('a', reporting('1')), UNREADY, undefined],
    ['for a new limit', quota('pods'), spec({ hard: { pods: '6' } }), 'pods'],
    ['not for its own status', quota('pods'), status({ used: { pods: '1' } }), undefined],
  ])('%s', (_, changed, change, name) => {
    expect(queued('resourcequota', quotas, changed, change)).toEqual(name === undefined ? [] : [`default/${name}`]);
  });
});

describe('a ResourceClaim', () => {
  const PROTECTED = finalized('resource.kubernetes.io/delete-protection');
  const consumer = (name: string, more: object = {}) => ({ resource: 'pods', name, uid: `pod-${name}`, ...more });
  const claim = (reservedFor: object[], ...patches: Patch[]) =>
    object('ResourceClaim', 'gpu', status({ allocation: {}, reservedFor }), ...patches);
  const ended = pod('ended', phase('Succeeded'));
  const pods = [pod('running'), pod('stopping', DELETING), pod('unscheduled', DELETING, onNode(undefined)), ended];
  const run = (given: KubeObject) => bench('resourceclaim', [given, ...pods]).sync('claim|default/gpu');
  const [UPDATE, UNPROTECT] = ['PUT resourceclaims/gpu/status', 'PATCH resourceclaims/gpu'];

  it('stays reserved only for pods that may still run, and for other consumers', () => {
    const kept = [
      consumer('running'),
      consumer('stopping'),
      consumer('x', { apiGroup: 'example.com' }),
      consumer('y', { resource: 'nodes' }),
    ];
    const dropped = [
      consumer('ended'),
      consumer('unscheduled'),
      consumer('gone'),
      consumer('running', { uid: 'earlier' }),
    ];
    expect(run(claim([...kept, ...dropped], PROTECTED)).status).toEqual({ allocation: {}, reservedFor: kept });
  });

  it.each<[string, KubeObject, string[]]>([
    ['is freed with its last reservation', claim([consumer('ended')], PROTECTED), [UPDATE, UNPROTECT]],
    ['keeps an allocation that the scheduler did not make', claim([consumer('ended')]), [UPDATE]],
    ['is freed when it is deleted without a reservation', claim([], PROTECTED, DELETING), [UPDATE, UNPROTECT]],
    ['is not freed while it waits for a reservation', claim([], PROTECTED), []],
    ['is not freed while a pod runs', claim([consumer('running')], PROTECTED, DELETING), []],
    ['is deleted when the pod that owns it has ended', claim([], ownedBy(ended)), ['DELETE resourceclaims/gpu']],
    ['is deleted only once', claim([], ownedBy(ended), DELETING), []],
    ['is not deleted while another pod uses it', claim([consumer('running')], ownedBy(ended)), []],
    ['is not deleted while its owner runs', claim([], ownedBy(pod('running'))), []],
  ])('%s', (_, given, writes) => {
    expect(run(given).writes).toEqual(writes);
  });
});

it.each<[string, KubeObject[], string[]]>([
  ['nothing when it is empty', [], []],
  ['remaining objects', [object('Secret', 'a')], ['NamespaceContentRemaining']],
  [
    'their finalizers',
    [object('Secret', 'a', finalized('example.com/keep'))],
    ['NamespaceContentRemaining', 'NamespaceFinalizersRemaining'],
  ],
  [
    'an API that does not answer',
    [object('APIService', 'v1.example.com', spec({ service: {}, group: 'example.com', version: 'v1' }))],
    ['NamespaceDeletionDiscoveryFailure'],
  ],
])('a terminating namespace reports %s', (_, content, expected) => {
  const namespace = object(
    'Namespace',
    'shop',
    meta({ deletionTimestamp: ago(60) }),
    spec({ finalizers: ['kubernetes'] }),
    phase('Terminating'),
  );
  const controller = bench('namespace', [
    namespace,
    ...content.map((each) => (each.kind === 'Secret' ? patched(each, meta({ namespace: 'shop' })) : each)),
  ]);
  expect(controller.sync('shop').writes).toContain('DELETE namespaces/shop/secrets');
  const reported = conditionsIn(controller.sync('shop').status);
  expect(reported).toHaveLength(5);
  expect(reported.filter((line) => line.includes(' True ')).map((line) => line.split(' ')[0])).toEqual(expected);
});
