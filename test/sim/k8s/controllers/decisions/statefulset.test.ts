import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../../src/sim/k8s/api/types.ts';
import { type Change, conditionsIn, queued, sync } from './bench.ts';
import {
  condition,
  conditions,
  DELETING,
  labelled,
  object,
  ownedBy,
  owners,
  type Patch,
  patched,
  phase,
  pod,
  readyFor,
  referenceTo,
  revision,
  spec,
  status,
  UNREADY,
  volumeClaim,
  workload,
} from './objects.ts';

const set = (replicas: number, ...patches: Patch[]) =>
  workload('StatefulSet', spec({ replicas, serviceName: 'db' }), status({ currentRevision: 'web-v1' }), ...patches);
const member = (ordinal: number, ...patches: Patch[]) =>
  pod(
    `web-${ordinal}`,
    ownedBy(set(0)),
    labelled({ 'controller-revision-hash': 'web-v2', 'statefulset.kubernetes.io/pod-name': `web-${ordinal}` }),
    ...patches,
  );
const OLD = labelled({ 'controller-revision-hash': 'web-v1' });
const PARALLEL = spec({ podManagementPolicy: 'Parallel' });
const ON_DELETE = spec({ updateStrategy: { type: 'OnDelete' } });
const partition = (value: number) => spec({ updateStrategy: { rollingUpdate: { partition: value } } });
const allowing = (maxUnavailable: number | string) => spec({ updateStrategy: { rollingUpdate: { maxUnavailable } } });
const startingAt = (start: number) => spec({ ordinals: { start } });
const outdated = (...ordinals: number[]) => ordinals.map((ordinal) => member(ordinal, OLD));
const run = (owner: KubeObject, ...others: KubeObject[]) =>
  sync('statefulset', [owner, revision(owner, 'v1', 1), revision(owner, 'v2', 2), ...others]);
/** `+1` creates the pod web-1, and `-1` deletes it. */
const steps = (owner: KubeObject, pods: KubeObject[]) =>
  run(owner, ...pods)
    .actions.join(' ')
    .replaceAll('POST pods/web-', '+')
    .replaceAll('DELETE pods/web-', '-');

describe('a StatefulSet', () => {
  it.each<[string, KubeObject, KubeObject[], string, string]>([
    ['creates missing pods', set(3), [member(0)], '+1', '+1 +2'],
    ['counts from ordinals.start', set(2, startingAt(5)), [], '+5', '+5 +6'],
    ['with a pod that is not ready', set(2), [member(0, UNREADY)], '', '+1'],
    ['with a pod that is not running', set(2), [member(0, phase('Unknown'))], '', '+1'],
    ['with a terminating pod', set(2), [member(0, DELETING)], '', '+1'],
    ['with a pod before minReadySeconds', set(2, spec({ minReadySeconds: 30 })), [member(0, readyFor(29))], '', '+1'],
    ['deletes a finished pod', set(2), [member(0, phase('Succeeded'))], '-0', '-0 +1'],
    ['deletes a finished pod only once', set(2), [member(0, phase('Failed'), DELETING)], '', '+1'],
    ['scales down from the last ordinal', set(1), [member(0), member(2), member(10), member(1)], '-10', '-10 -2 -1'],
    ['deletes pods below ordinals.start', set(1, startingAt(1)), [member(0), member(1)], '-0', '-0'],
    ['scales down past a terminating pod', set(0), [member(0), member(1, DELETING)], '', '-0'],
    ['scales down while a wanted pod is not ready', set(1), [member(0, UNREADY), member(1)], '', '-1'],
    [
      'deletes a surplus pod that alone is not ready',
      set(1),
      [member(0), member(1), member(2, UNREADY)],
      '-2',
      '-2 -1',
    ],
    ['scales down while two surplus pods are not ready', set(0), [member(0, UNREADY), member(1, UNREADY)], '', '-1 -0'],
    ['deletes a ready surplus pod before one that is not', set(0), [member(0, UNREADY), member(1)], '-1', '-1 -0'],
    ['scales down before it updates', set(1), [member(0, OLD), member(1)], '-1', '-1'],
    ['updates while a surplus pod terminates', set(1), [member(0, OLD), member(1, DELETING)], '', '-0'],
    ['updates the last pod first', set(2), [member(0, OLD), member(1, OLD)], '-1', '-1'],
    ['updates down to the partition', set(3, partition(1)), [member(0, OLD), member(1, OLD), member(2)], '-1', '-1'],
    ['updates nothing below the partition', set(2, partition(1)), [member(0, OLD), member(1)], '', ''],
    ['waits for an updated pod to be ready', set(2), [member(0, OLD), member(1, UNREADY)], '', ''],
    ['waits for an outdated pod to terminate', set(2), [member(0, OLD), member(1, OLD, DELETING)], '', ''],
    ['updates maxUnavailable pods at once', set(3, allowing(2)), outdated(0, 1, 2), '-2 -1', '-2 -1'],
    ['rounds a percentage down', set(3, allowing('99%')), outdated(0, 1, 2), '-2 -1', '-2 -1'],
    ['updates one pod although the percentage is less', set(3, allowing('10%')), outdated(0, 1, 2), '-2', '-2'],
    ['stops at the partition with more to spare', set(3, allowing(3), partition(2)), outdated(0, 1, 2), '-2', '-2'],
    [
      'with one of two unavailable pods to spare',
      set(3, allowing(2)),
      [...outdated(0, 1), member(2, UNREADY)],
      '',
      '-1',
    ],
    [
      'counts an unavailable pod below the partition',
      set(2, partition(1)),
      [member(0, OLD, UNREADY), member(1, OLD)],
      '',
      '',
    ],
    [
      'with outdated pods that are unavailable',
      set(3),
      [member(0, OLD, UNREADY), member(1, OLD, UNREADY), member(2, OLD)],
      '',
      '-1 -0',
    ],
    [
      'deletes a finished outdated pod only once',
      set(2),
      [member(0, OLD, phase('Failed')), member(1, OLD)],
      '-0',
      '-0',
    ],
    ['updates nothing with OnDelete', set(1, ON_DELETE), [member(0, OLD)], '', ''],
    ['does nothing while it is being deleted', set(2, DELETING), [], '', ''],
    ['ignores its pod without an ordinal', set(0), [pod('web-x', ownedBy(set(0)))], '', ''],
  ])('%s: in order, and in parallel', (_, owner, pods, inOrder, inParallel) => {
    expect([steps(owner, pods), steps(patched(owner, PARALLEL), pods)]).toEqual([inOrder, inParallel]);
  });

  it.each<[string, Patch[], string[]]>([
    ['below the partition', [partition(1)], ['v1', 'v2']],
    ['below the partition, counted from ordinals.start', [partition(1), startingAt(5)], ['v1', 'v2']],
    ['below currentReplicas, without a rollingUpdate', [status({ currentReplicas: 1 })], ['v1', 'v2']],
    [
      'nowhere, without a partition',
      [status({ currentReplicas: 1 }), spec({ updateStrategy: { rollingUpdate: {} } })],
      ['v2', 'v2'],
    ],
    ['nowhere, with OnDelete', [status({ currentReplicas: 1 }), ON_DELETE], ['v2', 'v2']],
  ])('creates pods of the old revision %s', (_, patches, images) => {
    const pods = run(set(2, PARALLEL, ...patches)).bodies.slice(0, 2) as Pod[];
    expect(pods.map((one) => one.spec.containers[0]?.image)).toEqual(images);
  });

  it('creates a limited number of pods at a time, and still counts those beyond them', () => {
    const { actions, status: next } = run(set(1e9, PARALLEL), member(9_999));
    expect([actions.length, next?.['replicas']]).toEqual([501, 1]);
  });

  it("keeps other clients' conditions in its status", () => {
    expect(conditionsIn(run(set(1, conditions(condition('Custom')))).status)).toEqual(['Custom True']);
  });

  it('restores the labels that identify a pod', () => {
    const { actions, body } = run(set(1), member(0, labelled({ 'statefulset.kubernetes.io/pod-name': 'other' })));
    expect(actions).toEqual(['PUT pods/web-0']);
    expect(body).toMatchObject(
      labelled({ 'statefulset.kubernetes.io/pod-name': 'web-0', 'apps.kubernetes.io/pod-index': '0' }),
    );
  });

  it('reports a failed creation, unless a foreign pod has the name', () => {
    const reason = (...others: KubeObject[]) => run(set(1), ...others).result.writes[0]?.failureEvent?.reason;
    expect([reason(), reason(member(0, ownedBy(object('Job', 'other'))))]).toEqual(['FailedCreate', undefined]);
  });

  it('counts its pods by readiness and revision, and keeps the current revision', () => {
    const pods = [
      member(0, OLD),
      member(1, readyFor(10)),
      member(2, UNREADY),
      member(3, DELETING),
      member(4, phase('Unknown')),
    ];
    const owner = set(5, spec({ minReadySeconds: 30 }));
    const counts = { replicas: 5, readyReplicas: 3, availableReplicas: 2, currentReplicas: 1, updatedReplicas: 3 };
    const same = { currentRevision: 'web-v1', updateRevision: 'web-v2', observedGeneration: 1, collisionCount: 0 };
    expect(run(owner, ...pods).status).toEqual({ ...counts, ...same });
    expect(run(patched(owner, status({ ...counts, ...same }), conditions(condition('Custom'))), ...pods)).toMatchObject(
      { writes: [], againSeconds: 20 },
    );
    const waiting = run(set(1, spec({ revisionHistoryLimit: 0 })));
    expect(waiting.status).toEqual({ replicas: 0, availableReplicas: 0, ...same });
    expect(waiting.actions).toEqual(['POST pods/web-0']);
  });

  it.each<[string, KubeObject, KubeObject[], string]>([
    ['when all pods are updated and ready', set(1), [member(0)], 'web-v2'],
    ['not while one is outdated', set(1), [member(0, OLD)], 'web-v1'],
    ['not while one is not ready', set(1), [member(0, UNREADY)], 'web-v1'],
    ['not while a surplus pod exists', set(1), [member(0), member(1, OLD, UNREADY)], 'web-v1'],
    ['also with OnDelete', set(1, ON_DELETE), [member(0)], 'web-v2'],
  ])('completes an update %s', (_, owner, pods, currentRevision) => {
    expect(run(owner, ...pods).status).toMatchObject({ currentRevision });
  });
});

describe('the claims of a StatefulSet', () => {
  const data = { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'] } };
  const storing = (replicas: number, whenDeleted = 'Retain', whenScaled = 'Retain', ...patches: Patch[]) =>
    set(
      replicas,
      spec({ volumeClaimTemplates: [data], persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled } }),
      ...patches,
    );
  const volume = (name: string, claimName: string) => ({ name, persistentVolumeClaim: { claimName } });
  const user = (...patches: Patch[]) =>
    member(0, spec({ volumes: [{ name: 'tmp' }, volume('data', 'data-web-0')] }), ...patches);
  const claim = (...references: object[]) => volumeClaim('data-web-0', owners(...references));
  const [SET, POD] = [referenceTo(set(0)), referenceTo(member(0))];
  const FOREIGN = referenceTo(object('ConfigMap', 'other'));
  const SHARED = { ...FOREIGN, controller: false };
  const [CREATE_CLAIM, CREATE_POD] = ['POST persistentvolumeclaims/data-web-0', 'POST pods/web-0'];

  it("are made from their template, with the selector's labels", () => {
    const metadata = { name: 'data', labels: { a: 'b' }, annotations: { c: 'd' }, finalizers: ['example.com/keep'] };
    const { body } = run(storing(1, 'Retain', 'Retain', spec({ volumeClaimTemplates: [{ ...data, metadata }] })));
    expect(body?.metadata).toEqual({
      ...metadata,
      name: 'data-web-0',
      namespace: 'default',
      labels: { a: 'b', app: 'web' },
    });
    expect(run(storing(1, 'Delete')).body?.metadata.ownerReferences).toEqual([SET]);
  });

  it.each<[string, KubeObject, KubeObject[], string[]]>([
    ['are created before the pod', storing(1), [], [CREATE_CLAIM, CREATE_POD]],
    ['are reused', storing(1), [claim()], [CREATE_POD]],
    [
      'are created again for a pending pod',
      storing(1, 'Retain', 'Retain', PARALLEL),
      [user(phase('Pending'))],
      [CREATE_CLAIM],
    ],
    ['are not created again for a running pod', storing(1), [user()], []],
    ['hold up a pod while its predecessor owns them', storing(1, 'Retain', 'Delete'), [claim(SHARED, POD)], []],
    ['do not hold it up with whenScaled Retain', storing(1), [claim(POD)], [CREATE_POD]],
    [
      'do not hold it up for other owners',
      storing(1, 'Retain', 'Delete'),
      [claim({ ...POD, name: 'web-1' }, { ...POD, kind: 'Job' })],
      [CREATE_POD],
    ],
  ])('%s', (_, owner, others, actions) => {
    expect(run(owner, ...others).actions).toEqual(actions);
  });

  it('hold up a pod while they are being deleted', () => {
    expect(run(storing(1), patched(claim(), DELETING))).toMatchObject({
      actions: [],
      events: [
        'Warning FailedCreate Create Pod web-0 in StatefulSet web failed error: pvc data-web-0 is being deleted',
      ],
    });
  });

  it.each([
    ['another claim', volume('data', 'other'), []],
    ['another volume name', volume('other', 'data-web-0'), [volume('other', 'data-web-0')]],
  ])('are put into a pod that has %s', (_, wrong, kept) => {
    const { actions, bodies } = run(storing(1), user(spec({ volumes: [wrong] })));
    expect(actions).toEqual([CREATE_CLAIM, 'PUT pods/web-0']);
    expect((bodies[1] as Pod).spec.volumes).toEqual([volume('data', 'data-web-0'), ...kept]);
  });

  it.each<[string, KubeObject, object[], object[] | undefined]>([
    ['get the set with whenDeleted Delete', storing(1, 'Delete'), [SHARED], [SHARED, SET]],
    ['keep the set', storing(1, 'Delete'), [SET], undefined],
    ['lose the set with whenDeleted Retain', storing(1), [SET, SHARED], [SHARED]],
    ['get a surplus pod with whenScaled Delete', storing(0, 'Delete', 'Delete'), [SET], [POD]],
    ['get a pod below ordinals.start', storing(0, 'Retain', 'Delete', startingAt(1)), [], [POD]],
    ['do not get a surplus pod with whenScaled Retain', storing(0), [], undefined],
    ['lose a pod that is wanted again', storing(1, 'Retain', 'Delete'), [POD], []],
    [
      'are left alone if an earlier set with that name owns them',
      storing(1, 'Delete'),
      [{ ...SET, uid: 'earlier' }, POD],
      undefined,
    ],
    ['get no second controller', storing(1, 'Delete'), [SHARED, FOREIGN], undefined],
    ['keep a set with another name', storing(1), [{ ...SET, name: 'other' }], undefined],
    ['keep an owner of another kind', storing(1), [{ ...SET, kind: 'Deployment' }], undefined],
    ['keep an owner of another group', storing(1), [{ ...SET, apiVersion: 'example.com/v1' }], undefined],
  ])('as to their owners, %s', (_, owner, before, after) => {
    const written = run(owner, user(), claim(...before)).bodies.find((body) => body?.kind === 'PersistentVolumeClaim');
    expect(written?.metadata.ownerReferences).toEqual(after);
  });

  it.each<[string, KubeObject, KubeObject[], boolean]>([
    ['with whenDeleted Delete', storing(1, 'Delete'), [claim(SHARED, FOREIGN)], true],
    ['with whenScaled Delete', storing(1, 'Retain', 'Delete'), [claim({ ...POD, name: 'other' })], true],
    ['even if it has the name of the pod', storing(1, 'Delete'), [claim({ ...FOREIGN, name: 'web-0' })], true],
    ['when their pod is updated', storing(1, 'Delete'), [user(), claim(FOREIGN, SET)], true],
    ['not while nothing is written', storing(1, 'Delete'), [user(), claim(FOREIGN)], false],
    ['not if they are retained anyway', storing(1), [claim(FOREIGN)], false],
    ['not if that is the set, its pod or no controller', storing(1, 'Delete'), [claim(SET, POD, SHARED)], false],
  ])('are reported for another controller %s', (_, owner, others, warns) => {
    expect(
      run(owner, ...others).events.filter((event) => event.startsWith('Warning ConflictingController')),
    ).toHaveLength(warns ? 1 : 0);
  });

  it.each<[string, Change, string[]]>([
    ['data-web-3', 'deleted', ['default/web']],
    ['data-web-3', 'added', []],
    ['data-db-3', 'deleted', []],
  ])('queue their set only when they are deleted: %s %s', (name, change, keys) => {
    const owner = set(1, spec({ volumeClaimTemplates: [{ metadata: { name: 'logs' } }, data] }));
    expect(queued('statefulset', [owner], volumeClaim(name), change)).toEqual(keys);
  });
});
