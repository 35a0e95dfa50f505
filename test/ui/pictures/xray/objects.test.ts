/** The history, the fields, the owners and the Events of an object, read from a store that the test fills. */
import { expect, test } from 'vitest';
import type { StoredObject } from '../../../../src/sim/cluster/observe/revisions.ts';
import { findKind, storageKey } from '../../../../src/sim/k8s/api/kinds.ts';
import { withReadLedger } from '../../../../src/sim/k8s/api/managed-fields/ledger.ts';
import { beginWrite, createMvcc, endWrite, put } from '../../../../src/sim/k8s/etcd/store/mvcc.ts';
import { createTrace } from '../../../../src/sim/kernel/trace.ts';
import { formatTime } from '../../../../src/sim/lib/time/time.ts';
import { EPOCH_MS } from '../../../../src/sim/lib/units.ts';
import { eventsTabOf } from '../../../../src/ui/pictures/xray/events.ts';
import { fieldsTabOf, historyTabOf } from '../../../../src/ui/pictures/xray/history.ts';
import { amount } from '../../../../src/ui/pictures/xray/node.ts';
import { ownersTabOf, stateOf } from '../../../../src/ui/pictures/xray/owners.ts';

/** Each value is a version, from revision 10 on. Undefined is a deletion. */
function withRevisions(values: readonly (object | undefined)[], firstVersion = 1, managedFields: object[] = []) {
  let version = firstVersion - 1;
  const revisions = values.map((value, index) => {
    version = value ? version + 1 : 0;
    return { modRevision: 10 + index, version, value };
  });
  const object = withReadLedger({ metadata: { managedFields } } as never, undefined);
  return { revisions, store: { compactRevision: 7 }, object } as never;
}

const trace = createTrace(10);
const replicas = (count: number) => ({ spec: { replicas: count } });

test('the history has the newest revision first, and fields only for a change', () => {
  const { compacted, steps } = historyTabOf(withRevisions([replicas(1), replicas(2), undefined, replicas(3)]), trace);
  expect(compacted).toBe(0);
  expect(steps).toEqual([
    { revision: 13, what: 'created', fields: [] },
    { revision: 12, what: 'deleted', fields: [] },
    { revision: 11, what: 'changed', fields: [{ path: 'spec.replicas', before: '1', after: '2' }] },
    { revision: 10, what: 'created', fields: [] },
  ]);
});

test('a history that begins later says where the rest was compacted', () => {
  expect(historyTabOf(withRevisions([replicas(1)], 2), trace)).toMatchObject({
    compacted: 7,
    steps: [{ what: 'kept' }],
  });
});

// biome-ignore format: one line for each case
test.each([
  [{ a: 'x', b: 1 }, { b: 1, c: { d: null } }, ['a: x → ', 'c:  → {"d":null}']],
  [{ a: [{ name: 'x', n: 1 }] }, { a: [{ name: 'new' }, { name: 'x', n: 2 }] }, ['a[x].n: 1 → 2', 'a[new]:  → {"name":"new"}']],
  [{ a: ['x', null, { name: 7, n: 1 }] }, { a: ['y', null, { name: 7, n: 2 }] }, ['a[0]: x → y', 'a[2].n: 1 → 2']],
  [{ a: [{ type: 'Ready', lastProbeTime: 1, ok: 1 }] }, { a: [{ type: 'Ready', lastProbeTime: 2, ok: 0 }] }, ['a[Ready].ok: 1 → 0']],
  [{ a: null, b: '1', metadata: { generation: 1 } }, { a: {}, b: 1, metadata: { generation: 2 } }, ['a: null → {}']],
])('from %j to %j, the changes are %j', (before, after, changes) => {
  const [step] = historyTabOf(withRevisions([before, after]), trace).steps;
  expect(step?.fields.map((field) => `${field.path}: ${field.before} → ${field.after}`)).toEqual(changes);
});

test('fields are grouped by their manager, the latest change first', () => {
  const entry = (manager: string, fieldsV1: object) => ({
    manager,
    operation: 'Update',
    apiVersion: 'v1',
    fieldsType: 'FieldsV1',
    fieldsV1,
  });
  const managedFields = [
    entry('kubectl', { 'f:spec': { 'f:image': {}, 'f:replicas': {} } }),
    entry('kubelet', {
      'f:status': {
        'f:conditions': { 'k:{"type":"Ready"}': { 'f:status': {}, 'f:type': {} } },
        'f:tags': { 'v:"a"': {} },
      },
    }),
  ];
  const value = (count: number, status: string) => ({
    metadata: { uid: 'u', labels: {} },
    spec: { image: 'a', replicas: count },
    status: { conditions: [{ type: 'Ready', status }] },
  });
  const values = [{ old: 1 }, undefined, value(1, 'False'), value(2, 'False'), value(2, 'True')];
  const { owners } = fieldsTabOf(withRevisions(values, 1, managedFields), trace);
  expect(
    owners.map(({ fields, manager }) => [manager, ...fields.map(({ path, revision }) => `${path} ${revision}`)]),
  ).toEqual([
    ['kubelet', 'status.conditions[Ready] 14', 'status.tags[a] 10'],
    ['kubectl', 'spec.replicas 13', 'spec.image 12'],
    ['', 'metadata.labels 12'],
  ]);
});

type Item = readonly [kind: string, name: string, metadata?: object, fields?: object];

/** The UID of an object is its name. @returns the first, in a store with all of them */
function stored(...items: readonly Item[]): StoredObject {
  const store = createMvcc();
  const txn = beginWrite(store);
  const all = items.map(([kindName, name, more, fields]) => {
    const kind = findKind(kindName)!;
    const metadata = { name, uid: name, ...(kind.namespaced && { namespace: 'shop' }), ...more };
    const object = { metadata, ...fields };
    put(store, txn, storageKey(kind, metadata.namespace, name), object as never, '' as never);
    return { kind, object, store };
  });
  endWrite(store, txn);
  return all[0] as never;
}

/** The last owner is the controller, if there are several. */
const ownedBy = (...names: string[]) => ({
  ownerReferences: names.map((name, index) => ({ kind: 'Job', name, uid: name, controller: index > 0 })),
});
const treeOf = (...items: readonly Item[]) =>
  ownersTabOf(stored(...items)).nodes.map(
    ({ depth, id, isSelf, name, unlisted }) =>
      `${depth} ${id || `gone ${name}`}${isSelf ? ' self' : ''}${unlisted ? ` +${unlisted}` : ''}`,
  );

// biome-ignore format: one line for each case
test.each<[string, Item[], string[]]>([
  ['begins at the topmost owner', [['pod', 'a', ownedBy('j')], ['pod', 'b', ownedBy('j')], ['job', 'j', ownedBy('c')], ['cronjob', 'c'], ['job', 'other']], ['0 cronjob/shop/c', '1 job/shop/j', '2 pod/shop/a self', '2 pod/shop/b']],
  ['follows the controller', [['pod', 'a', ownedBy('i', 'j')], ['job', 'i'], ['job', 'j']], ['0 job/shop/j', '1 pod/shop/a self']],
  ['names an owner that is gone', [['pod', 'a', ownedBy('j')]], ['0 gone j', '1 pod/shop/a self']],
  ['does not look into other namespaces', [['pod', 'a', ownedBy('j')], ['job', 'j', { namespace: 'other' }]], ['0 gone j', '1 pod/shop/a self']],
  ['of a node has its pods, but not its Lease', [['node', 'n'], ['pod', 'a', ownedBy('n')], ['lease', 'l', ownedBy('n')]], ['0 node/n self', '1 pod/shop/a']],
])('the tree of owners %s', (_, items, lines) => {
  expect(treeOf(...items)).toEqual(lines);
});

test('the tree ends in a cycle of owners, and lists fifty dependents and the object itself', () => {
  expect(treeOf(['job', 'j', ownedBy('j')]).at(-1)).toBe('12 job/shop/j self');
  const pods = Array.from({ length: 53 }, (_, index): Item => ['pod', `p${index + 10}`, ownedBy('j')]);
  expect(treeOf(['pod', 'z', ownedBy('j')], ['job', 'j'], ...pods).slice(50)).toEqual([
    '1 pod/shop/p59',
    '1 pod/shop/z self +3',
  ]);
});

const running = (ready: boolean) => ({
  metadata: {},
  spec: { containers: [{ name: 'a' }] },
  status: { phase: 'Running', containerStatuses: [{ name: 'a', ready, restartCount: 0, state: { running: {} } }] },
});
test.each([
  [running(true), { health: 'good', word: 'Running 1/1' }],
  [running(false), { health: 'working', word: 'Running 0/1' }],
  [replicas(0), { health: 'off', word: '0/0' }],
  [replicas(2), { health: 'working', word: '0/2' }],
  [
    { ...replicas(2), status: { readyReplicas: 2 } },
    { health: 'good', word: '2/2' },
  ],
  [{ status: { phase: 'Active' } }, undefined],
  [{ spec: { containers: [] } }, undefined],
])('pods and workloads have a state (%#)', (object, state) => {
  expect(stateOf(object as never)).toEqual(state);
});

test('the Events of an object come newest first, without those of a namesake', () => {
  const at = (seconds: number) => formatTime(EPOCH_MS + seconds * 1_000);
  const event = (name: string, about: object, fields: object = {}): Item => [
    'event',
    name,
    { creationTimestamp: at(1) },
    { reason: name, involvedObject: { kind: 'Pod', name: 'web', uid: 'u', ...about }, ...fields },
  ];
  const found = stored(
    ['pod', 'web', { uid: 'u' }],
    event('a', { uid: 'web' }),
    event('b', {}, { type: 'Warning', message: 'm', count: 2, lastTimestamp: at(5), source: { component: 'kubelet' } }),
    event(
      'c',
      {},
      {
        count: 2,
        lastTimestamp: at(2),
        series: { count: 7, lastObservedTime: at(3) },
        reportingComponent: 'scheduler',
      },
    ),
    event('earlier-pod', { uid: 'old' }),
    event('other-kind', { kind: 'Job' }),
    event('other-name', { name: 'db' }),
  );
  expect(eventsTabOf(found).events).toEqual([
    { reason: 'b', atUs: 5e6, isWarning: true, message: 'm', source: 'kubelet', count: 2 },
    { reason: 'c', atUs: 3e6, isWarning: false, message: '', source: 'scheduler', count: 7 },
    { reason: 'a', atUs: 1e6, isWarning: false, message: '', source: '', count: 1 },
  ]);
});

test.each([
  ['cpu', 250, '250m'],
  ['pods', 110, '110'],
  ['memory', 0, '0'],
  ['memory', 64 * 2 ** 20, '64Mi'],
  ['memory', 2 ** 30, '1.0Gi'],
])('%s of %i is written as %s', (resource, value, text) => {
  expect(amount(resource, value)).toBe(text);
});
