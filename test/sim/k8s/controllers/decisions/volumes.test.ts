import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, conditionsIn, queued, startsOn, sync } from './bench.ts';
import {
  annotated,
  condition,
  conditions,
  created,
  DELETING,
  finalized,
  meta,
  mounting,
  NOW,
  ORPHANED,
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
  volumeClaim,
} from './objects.ts';

const BY_US = 'pv.kubernetes.io/bound-by-controller';
const volume = (...patches: Patch[]) =>
  object(
    'PersistentVolume',
    'pv',
    spec({ accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } }),
    phase('Available'),
    ...patches,
  );
const claim = (...patches: Patch[]) => volumeClaim('data', phase('Pending'), ...patches);
const reserved = (uid: string | undefined, name = 'data') => spec({ claimRef: { namespace: 'default', name, uid } });
const OURS = reserved(claim().metadata.uid);
const NAMING = spec({ volumeName: 'pv' });
const COMPLETED = patched(NAMING, annotated({ 'pv.kubernetes.io/bind-completed': 'yes' }), phase('Bound'));
const binder = (...objects: KubeObject[]) => bench('persistentvolume-binder', objects);
const syncClaim = (...objects: KubeObject[]) => binder(...objects).sync('(claim)default/data');
const storageClass = (name: string, ...patches: Patch[]) =>
  object('StorageClass', name, { provisioner: 'disk' }, ...patches);

describe('the binder', () => {
  const FAST = spec({ storageClassName: 'fast' });
  const late = storageClass('fast', { volumeBindingMode: 'WaitForFirstConsumer' });
  const waiting = (name: string, ...patches: Patch[]) => pod(name, mounting('data'), onNode(undefined), ...patches);
  it.each<[string, KubeObject[]]>([
    ['FailedBinding no persistent volumes available', [claim()]],
    ['VolumeMismatch Cannot bind to requested volume', [claim(NAMING), volume(spec({ capacity: { storage: '1Mi' } }))]],
    ['FailedBinding volume "pv" already bound', [claim(NAMING), volume(reserved('x', 'other'))]],
    ['ClaimLost Bound claim has lost its PersistentVolume', [claim(COMPLETED)]],
    ['ClaimLost Bound claim has lost reference', [claim(COMPLETED, spec({ volumeName: undefined }))]],
    ['ClaimMisbound', [claim(COMPLETED), volume(reserved('x'))]],
    ['"fast" not found', [claim(FAST)]],
    [
      'no provisionable volume plugin matched',
      [claim(FAST), storageClass('fast', { provisioner: 'kubernetes.io/nfs' })],
    ],
    [
      'no volume plugin matched name',
      [claim(FAST), storageClass('fast', { provisioner: 'kubernetes.io/no-provisioner' })],
    ],
    [
      "external provisioner 'ebs.csi.aws.com'",
      [claim(FAST), storageClass('fast', { provisioner: 'kubernetes.io/aws-ebs' })],
    ],
    ['WaitForFirstConsumer', [claim(FAST), late, waiting('a', phase('Failed')), waiting('b', onNode('node-1'))]],
    ['waiting for pod a to', [claim(FAST), late, waiting('a')]],
    ['waiting for pods a,b to', [claim(FAST), late, waiting('a'), waiting('b')]],
    ["external provisioner 'disk'", [claim(FAST, annotated({ 'volume.kubernetes.io/selected-node': 'a' })), late]],
  ])('reports: %s', (text, objects) => {
    expect(syncClaim(...objects).events).toEqual([expect.stringContaining(text)]);
  });

  it('reports a lost claim only once', () => {
    expect(syncClaim(claim(COMPLETED, phase('Lost')))).toMatchObject({ writes: [], events: [] });
  });

  it.each<[string, KubeObject[], string, string | undefined]>([
    ['a volume that it chose', [claim(), volume()], 'PersistentVolume', 'yes'],
    ['a volume that the claim names', [claim(NAMING), volume()], 'PersistentVolume', 'yes'],
    ['a volume that lost its claimRef', [claim(COMPLETED), volume()], 'PersistentVolume', 'yes'],
    ['no volume that a user reserved', [claim(NAMING), volume(reserved(undefined))], 'PersistentVolume', undefined],
    ['a claim for which it chose', [claim(), volume(OURS, phase('Bound'))], 'PersistentVolumeClaim', 'yes'],
    [
      'no claim that names its volume',
      [claim(NAMING), volume(OURS, phase('Bound'))],
      'PersistentVolumeClaim',
      undefined,
    ],
  ])('marks as bound by the controller %s', (_, objects, kind, mark) => {
    const { body } = syncClaim(...objects);
    expect([body?.kind, body?.metadata.annotations?.[BY_US]]).toEqual([kind, mark]);
  });

  it.each([
    ['Pending', '1Gi'],
    ['Bound', '1Mi'],
  ])('gives a %s claim the capacity %s', (name, storage) => {
    const given = claim(COMPLETED, status({ phase: name, capacity: { storage: '1Mi' } }));
    expect(syncClaim(given, volume(OURS)).status).toEqual({
      phase: 'Bound',
      accessModes: ['ReadWriteOnce'],
      capacity: { storage },
    });
  });

  it('chooses the newest default class, and of those the first by name', () => {
    const standard = (name: string, age: number) =>
      storageClass(name, created(age), annotated({ 'storageclass.kubernetes.io/is-default-class': 'true' }));
    const classes = [standard('a', 9), standard('c', 5), standard('b', 5), storageClass('d', created(1))];
    for (const order of [classes, classes.toReversed()])
      expect(syncClaim(claim(), ...order).body).toMatchObject(spec({ storageClassName: 'b' }));
    expect(syncClaim(claim(spec({ storageClassName: '' })), ...classes).writes).toEqual([]);
  });

  it.each<[string, KubeObject[], string | undefined]>([
    ['without a claim', [volume(phase('Pending'))], 'Available'],
    ['that is only reserved', [volume(phase('Pending'), reserved(undefined))], 'Available'],
    ['that its claim names', [volume(OURS), claim(NAMING)], 'Bound'],
    ['whose claim is gone', [volume(OURS)], 'Released'],
    ['whose claim was made again', [volume(reserved('earlier')), claim(NAMING)], 'Released'],
    ['whose claim is yet to be bound', [volume(OURS), claim()], undefined],
  ])('sets the phase of a volume %s', (_, objects, expected) => {
    expect(binder(...objects).sync('pv').status?.['phase']).toBe(expected);
  });

  it('warns both sides of different volume modes', () => {
    const outcomes = ['Block', 'Filesystem'].map((volumeMode) =>
      binder(volume(OURS, spec({ volumeMode })), claim()).sync('pv'),
    );
    expect(outcomes.map(({ events }) => events.length)).toEqual([2, 0]);
  });

  it('frees a volume whose claim took another, but keeps the reservation of a user', () => {
    const free = (patch: Patch) => binder(volume(OURS, patch), claim(spec({ volumeName: 'other' }))).sync('pv').body;
    expect(free(annotated({ [BY_US]: 'yes' }))).not.toHaveProperty('spec.claimRef');
    expect(free(spec({ persistentVolumeReclaimPolicy: 'Delete' }))).toMatchObject(reserved(undefined));
  });

  it.each<[string, KubeObject, Change, string[]]>([
    ['a new class', storageClass('fast'), 'added', ['(claim)default/data']],
    ['a deleted class', storageClass('fast'), 'deleted', []],
    ['a new volume', volume(), 'added', ['pv', '(claim)default/bound', '(claim)default/data']],
    ['a deleted volume', volume(), 'deleted', ['pv', '(claim)default/bound']],
    ['a reserved volume', volume(reserved('x', 'x')), 'added', ['pv', '(claim)default/bound', '(claim)default/x']],
    ['an unbound claim', claim(), 'added', ['(claim)default/data']],
    ['a bound claim', claim(NAMING), 'deleted', ['(claim)default/data', 'pv']],
  ])('looks at what %s concerns', (_, changed, change, keys) => {
    expect(queued('persistentvolume-binder', [claim(), volumeClaim('bound', COMPLETED)], changed, change)).toEqual(
      keys,
    );
  });
});

const EPHEMERAL = spec({ volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: {} } } }] });
const ephemeral = (...patches: Patch[]) => volumeClaim('a-data', ownedBy(pod('a')), ...patches);

describe('the protection finalizer', () => {
  const NAME = 'persistentvolumeclaim-protection';
  const FINALIZER = 'kubernetes.io/pvc-protection';
  const leaving = patched(DELETING, finalized('other', FINALIZER));
  const SHUT_DOWN = meta({ deletionTimestamp: NOW, deletionGracePeriodSeconds: 0 });
  const user = (...patches: Patch[]) => pod('a', mounting('data'), ...patches);
  it.each<[string, KubeObject[], string[] | undefined]>([
    ['is restored', [claim(finalized('other')), user()], ['other', FINALIZER]],
    ['is added only once', [claim(finalized(FINALIZER))], undefined],
    ['stays for a scheduled pod, even one that is shut down', [claim(leaving), user(SHUT_DOWN)], undefined],
    ['goes in spite of an unscheduled pod', [claim(leaving), user(onNode(undefined))], ['other']],
    [
      'stays on the ephemeral claim of a terminating pod',
      [ephemeral(leaving), pod('a', EPHEMERAL, DELETING)],
      undefined,
    ],
    ['goes from it when the pod is shut down', [ephemeral(leaving), pod('a', EPHEMERAL, SHUT_DOWN)], ['other']],
    ['goes from a claim that only has its name', [ephemeral(leaving, ORPHANED), pod('a', EPHEMERAL)], ['other']],
  ])('%s', (_, objects, finalizers) => {
    expect(sync(NAME, objects).body?.metadata.finalizers).toEqual(finalizers);
  });

  it('is looked at when a pod of a deleted claim is gone or shut down', () => {
    const changes: Change[] = ['deleted', SHUT_DOWN, DELETING];
    expect(changes.map((change) => queued(NAME, [claim(leaving)], user(), change).length)).toEqual([1, 1, 0]);
    for (const claims of [[], [claim(finalized(FINALIZER))]])
      expect(queued(NAME, claims, user(), 'deleted')).toEqual([]);
  });

  it.each([
    ['Bound', undefined],
    ['Released', []],
  ])('of a deleted volume that is %s becomes %j', (name, finalizers) => {
    const given = volume(DELETING, finalized('kubernetes.io/pv-protection'), phase(name));
    expect(sync('persistentvolume-protection', [given]).body?.metadata.finalizers).toEqual(finalizers);
  });
});

describe('the condition Unused of a claim', () => {
  const NAME = 'persistentvolumeclaim-protection';
  const BOUND = patched(finalized('kubernetes.io/pvc-protection'), phase('Bound'));
  const [USED, UNUSED] = ['Unused False PodUsingPVC', 'Unused True NoPodsUsingPVC'];
  const known = (value: string) => conditions(condition('Unused', value), condition('Resizing'));
  const user = (...patches: Patch[]) => pod('a', mounting('data'), ...patches);
  const inState = (state: object) => status({ containerStatuses: [{ name: 'main', state }] });
  it.each<[string, KubeObject[], string[]]>([
    ['is true without pods', [claim(BOUND)], [UNUSED]],
    ['is false for an unscheduled pod', [claim(BOUND), user(onNode(undefined), phase('Pending'))], [USED]],
    ['is true for a finished pod', [claim(BOUND), user(phase('Succeeded'))], [UNUSED]],
    ['is false while a deleted pod runs', [claim(BOUND), user(DELETING, inState({ running: {} }))], [USED]],
    ['is true once it has stopped', [claim(BOUND), user(DELETING, inState({ terminated: {} }))], [UNUSED]],
    ['is false for an ephemeral volume', [ephemeral(BOUND), pod('a', EPHEMERAL)], [USED]],
    ['is true for a claim that only has its name', [ephemeral(BOUND, ORPHANED), pod('a', EPHEMERAL)], [UNUSED]],
    ['changes in its place', [claim(BOUND, known('True')), user()], [USED, 'Resizing True']],
    ['is not written again', [claim(BOUND, known('True'))], []],
    ['is not set before the claim is bound', [claim(BOUND, phase('Pending'))], []],
    ['is not set on a deleted claim', [claim(BOUND, DELETING), user()], []],
  ])('%s', (_, objects, expected) => {
    expect(conditionsIn(sync(NAME, objects).status)).toEqual(expected);
  });

  it('is looked at when the claim is bound, and when its first pod comes or its last one goes', () => {
    const keys = [
      queued(NAME, [], claim(BOUND, phase('Pending')), phase('Bound')),
      queued(NAME, [claim(BOUND, known('True'))], user(), 'added'),
      queued(NAME, [claim(BOUND, known('False'))], user(), 'deleted'),
      queued(NAME, [claim(BOUND, known('False'))], user(), OTHER_APP),
    ];
    expect(keys.map(({ length }) => length)).toEqual([1, 1, 1, 0]);
  });
});

describe('an ephemeral volume', () => {
  it.each<[string, KubeObject[], string[], number]>([
    ['gets a claim', [pod('a', EPHEMERAL)], ['POST persistentvolumeclaims/a-data'], 0],
    ['gets none in a terminating pod', [pod('a', EPHEMERAL, DELETING)], [], 0],
    ['keeps its claim', [pod('a', EPHEMERAL), ephemeral()], [], 0],
    ['warns of a foreign claim with its name', [pod('a', EPHEMERAL), ephemeral(ORPHANED)], [], 1],
  ])('%s', (_, objects, writes, warnings) => {
    expect(sync('ephemeral-volume', objects)).toMatchObject({ writes, events: { length: warnings } });
  });

  it('is looked at when its pod is added', () => {
    expect(queued('ephemeral-volume', [], pod('a', EPHEMERAL), 'added')).toEqual(['default/a']);
  });

  it.each<[string, KubeObject, Change, boolean]>([
    ['its pod is deleted', pod('a', EPHEMERAL), 'deleted', false],
    ['another pod is added', pod('b', mounting('data')), 'added', false],
    ['its claim is deleted', ephemeral(), 'deleted', true],
    ['its claim is added', ephemeral(), 'added', false],
    ['another claim of the pod is deleted', ephemeral(meta({ name: 'other' })), 'deleted', false],
  ])('is looked at, or not, when %s', (_, changed, change, looks) => {
    expect(queued('ephemeral-volume', [pod('a', EPHEMERAL)], changed, change)).toEqual(looks ? ['default/a'] : []);
  });
});

describe('the expander', () => {
  const NAME = 'persistentvolume-expander';
  const asking = (storage: string) => spec({ resources: { requests: { storage } } });
  const bound = claim(status({ phase: 'Bound', capacity: { storage: '2Gi' } }));
  it.each<[string, Patch, boolean]>([
    ['announces a request above the capacity', asking('3Gi'), true],
    ['ignores a request that the capacity meets', asking('2Gi'), false],
    ['ignores an unbound claim', patched(asking('3Gi'), phase('Pending')), false],
  ])('%s', (_, patch, acts) => {
    expect(startsOn(NAME, patched(bound, patch))).toBe(acts);
    expect(queued(NAME, [], bound, patch)).toHaveLength(Number(acts));
    expect(sync(NAME, [patched(bound, patch)]).events).toHaveLength(Number(acts));
  });

  it('looks only when the request changes', () => {
    for (const change of ['added', OTHER_APP] as const)
      expect(queued(NAME, [], patched(bound, asking('3Gi')), change)).toEqual([]);
  });
});
