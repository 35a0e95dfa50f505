import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { conditionsIn, sync } from './bench.ts';
import { DEADLINE, deployment, PAUSED, RECREATE, REVISION, replicaSet, rolling } from './deployments.ts';
import {
  ago,
  annotated,
  condition,
  conditions,
  created,
  DELETING,
  meta,
  NOW,
  object,
  ownedBy,
  type Patch,
  patched,
  spec,
  status,
  template,
} from './objects.ts';

const run = (...objects: KubeObject[]) => sync('deployment', objects);
const progressing = (reason: string, secondsAgo: number, value = 'True') =>
  condition('Progressing', value, 900, { reason, lastUpdateTime: ago(secondsAgo) });
const AVAILABLE = condition('Available', 'True', 900, { reason: 'MinimumReplicasAvailable' });
const HISTORY = 'deployment.kubernetes.io/revision-history';

describe('the status of a Deployment', () => {
  it('adds up its ReplicaSets', () => {
    const old = replicaSet(1, 3, 3, status({ terminatingReplicas: 1 }));
    const web = deployment(4, DELETING, status({ collisionCount: 2 }));
    expect(run(web, old, replicaSet(2, 2, 0, status({ readyReplicas: 1 }))).status).toEqual({
      observedGeneration: 1,
      replicas: 5,
      updatedReplicas: 2,
      readyReplicas: 4,
      availableReplicas: 3,
      unavailableReplicas: 2,
      terminatingReplicas: 1,
      collisionCount: 2,
      conditions: [
        {
          type: 'Available',
          status: 'True',
          reason: 'MinimumReplicasAvailable',
          message: 'Deployment has minimum availability.',
          lastUpdateTime: NOW,
          lastTransitionTime: NOW,
        },
      ],
    });
  });

  it('leaves out counts of zero, and is not written again', () => {
    const web = deployment(0, PAUSED);
    const { status: first } = run(web);
    expect(Object.keys(first ?? {})).toEqual(['observedGeneration', 'terminatingReplicas', 'conditions']);
    expect(run(patched(web, { status: first })).writes).toEqual([]);
  });

  it.each<[string, Patch, number, string]>([
    ['with replicas minus maxUnavailable pods', rolling(1, 1), 3, 'Available True MinimumReplicasAvailable'],
    ['not with one fewer', rolling(1, 1), 2, 'Available False MinimumReplicasUnavailable'],
    ['only with all pods under Recreate', RECREATE, 3, 'Available False MinimumReplicasUnavailable'],
  ])('is Available %s', (_, strategy, available, expected) => {
    expect(conditionsIn(run(deployment(4, strategy), replicaSet(2, 4, available)).status)).toEqual([expected]);
  });

  it("shows the new ReplicaSet's failure, else an old one's, and drops it afterwards", () => {
    const failing = (reason: string) => conditions(condition('ReplicaFailure', 'True', 5, { reason }));
    const shown = (old: Patch, fresh: Patch) =>
      conditionsIn(
        run(deployment(1, failing('Past')), replicaSet(1, 0, 0, old), replicaSet(2, 1, 1, fresh)).status,
      ).filter((text) => text.startsWith('Replica'));
    expect(shown(failing('Old'), failing('New'))).toEqual(['ReplicaFailure True New']);
    expect(shown(failing('Old'), {})).toEqual(['ReplicaFailure True Old']);
    expect(shown({}, {})).toEqual([]);
  });
});

describe('the condition Progressing', () => {
  const counts = {
    observedGeneration: 1,
    replicas: 3,
    updatedReplicas: 1,
    readyReplicas: 2,
    availableReplicas: 2,
    unavailableReplicas: 1,
    terminatingReplicas: 0,
  };
  const stuck = (known: object, ...patches: Patch[]) =>
    run(
      deployment(2, rolling(1, 0), DEADLINE, status(counts), conditions(AVAILABLE, known), ...patches),
      replicaSet(1, 2, 2),
      replicaSet(2, 1, 0),
    );
  const last = (outcome: ReturnType<typeof run>) => (outcome.status?.['conditions'] as object[] | undefined)?.at(-1);

  it.each([
    ['more updated pods', { replicas: 2, updatedReplicas: 0 }],
    ['fewer old pods', { replicas: 4 }],
    ['more ready pods', { readyReplicas: 1 }],
    ['more available pods', { availableReplicas: 1 }],
  ])('is renewed by %s', (_, before) => {
    expect(last(stuck(progressing('ReplicaSetUpdated', 700), status(before)))).toEqual({
      ...progressing('ReplicaSetUpdated', 0),
      message: 'ReplicaSet "v2" is progressing.',
    });
  });

  it('is checked again just after the deadline, and turns False then', () => {
    expect(stuck(progressing('ReplicaSetUpdated', 100))).toMatchObject({ writes: [], againSeconds: 501 });
    expect(stuck(progressing('ReplicaSetUpdated', 600))).toMatchObject({ writes: [], againSeconds: 1 });
    expect(last(stuck(progressing('ReplicaSetUpdated', 601)))).toMatchObject({
      status: 'False',
      reason: 'ProgressDeadlineExceeded',
      message: 'ReplicaSet "v2" has timed out progressing.',
      lastTransitionTime: NOW,
    });
  });

  it('stays False until there is progress', () => {
    const exceeded = progressing('ProgressDeadlineExceeded', 5, 'False');
    expect(stuck(exceeded)).toMatchObject({ writes: [], againSeconds: undefined });
    expect(stuck(exceeded, PAUSED).status).toBeUndefined();
    expect(last(stuck(exceeded, status({ readyReplicas: 1 })))).toMatchObject({
      status: 'True',
      lastTransitionTime: NOW,
    });
  });

  it('does not time out after a rollout was complete, until the next one progresses', () => {
    const done = progressing('NewReplicaSetAvailable', 700);
    expect(stuck(done).writes).toEqual([]);
    expect(last(stuck(done, status({ updatedReplicas: 0 })))).toMatchObject({ reason: 'ReplicaSetUpdated' });
    const recovering = run(deployment(2, DEADLINE, conditions(done)), replicaSet(2, 2, 1));
    expect(conditionsIn(recovering.status)).toContain('Progressing True NewReplicaSetAvailable');
  });

  it('reports a complete rollout, which needs no further check', () => {
    const web = deployment(2, DEADLINE, conditions(progressing('ReplicaSetUpdated', 5)));
    const outcome = run(web, replicaSet(2, 2, 2));
    expect(last(outcome)).toEqual({
      ...progressing('NewReplicaSetAvailable', 0),
      message: 'ReplicaSet "v2" has successfully progressed.',
    });
    expect(run(patched(web, { status: outcome.status }), replicaSet(2, 2, 2))).toMatchObject({
      writes: [],
      againSeconds: undefined,
    });
  });

  it('names the Deployment while it has no new ReplicaSet', () => {
    expect(last(run(deployment(2, DEADLINE, RECREATE), replicaSet(1, 2, 2)))).toMatchObject({
      message: 'Deployment "web" is progressing.',
    });
  });

  it('is Unknown while paused and after resuming', () => {
    const paused = progressing('DeploymentPaused', 5, 'Unknown');
    expect(last(stuck(progressing('ReplicaSetUpdated', 5), PAUSED))).toMatchObject({
      status: 'Unknown',
      reason: 'DeploymentPaused',
    });
    expect(stuck(paused, PAUSED).status).toBeUndefined();
    expect(last(stuck(paused))).toMatchObject({ status: 'Unknown', reason: 'DeploymentResumed' });
  });

  it('is removed if the deadline is the largest int32', () => {
    const { status: next } = stuck(progressing('ReplicaSetUpdated', 5), spec({ progressDeadlineSeconds: 2 ** 31 - 1 }));
    expect(conditionsIn(next)).toEqual(['Available True MinimumReplicasAvailable']);
  });

  it('starts with FoundNewReplicaSet if the ReplicaSet exists already', () => {
    expect(conditionsIn(run(deployment(1, DEADLINE, conditions(AVAILABLE)), replicaSet(2, 1, 1)).status).at(-1)).toBe(
      'Progressing True FoundNewReplicaSet',
    );
  });
});

describe('a new ReplicaSet', () => {
  it('gets the highest revision plus one, minReadySeconds, and the annotations of the Deployment', () => {
    const notes = annotated({ team: 'a', 'kubectl.kubernetes.io/last-applied-configuration': '{}' });
    const old = [
      replicaSet(7, 0, 0, created(500)),
      replicaSet(3, 0, 0),
      replicaSet(9, 0, 0, annotated({ [REVISION]: 'x' })),
    ];
    const { body, bodies, status: next } = run(deployment(4, DEADLINE, notes, spec({ minReadySeconds: 5 })), ...old);
    expect(body?.metadata.annotations).toEqual({
      team: 'a',
      [REVISION]: '8',
      'deployment.kubernetes.io/desired-replicas': '4',
      'deployment.kubernetes.io/max-replicas': '5',
    });
    expect(body).toMatchObject(spec({ minReadySeconds: 5 }));
    expect(bodies[1]).toMatchObject(annotated({ [REVISION]: '8' }));
    expect(conditionsIn(next)).toEqual(['Progressing True NewReplicaSetCreated']);
  });

  it.each<[string, Patch, Patch, Patch]>([
    ['follows a change of minReadySeconds', spec({ minReadySeconds: 5 }), {}, spec({ minReadySeconds: 5 })],
    ['follows a change of annotations', annotated({ team: 'a' }), {}, annotated({ team: 'a', [REVISION]: '2' })],
    [
      'remembers its former revision',
      {},
      annotated({ [REVISION]: '0' }),
      annotated({ [REVISION]: '2', [HISTORY]: '0' }),
    ],
    [
      'remembers all its former revisions',
      {},
      annotated({ [REVISION]: '1', [HISTORY]: '0' }),
      annotated({ [HISTORY]: '0,1' }),
    ],
    [
      'forgets the oldest beyond 2000 characters',
      {},
      annotated({ [REVISION]: '1', [HISTORY]: `7,${'0'.repeat(1_998)}` }),
      annotated({ [HISTORY]: `${'0'.repeat(1_998)},1` }),
    ],
  ])('%s', (_, web, set, expected) => {
    const { writes, body } = run(deployment(1, web), replicaSet(1, 0, 0), replicaSet(2, 1, 1, set));
    expect(writes).toEqual(['PUT replicasets/v2']);
    expect(body).toMatchObject(expected);
  });

  it('has no history with its first revision, and passes its revision on to the Deployment', () => {
    expect(
      run(deployment(1), replicaSet(2, 1, 1, meta({ annotations: undefined }))).body?.metadata.annotations,
    ).toEqual({ [REVISION]: '1' });
    expect(run(deployment(1), replicaSet(2, 1, 1, annotated({ [REVISION]: '5' }))).body).toMatchObject({
      kind: 'Deployment',
      ...annotated({ [REVISION]: '5' }),
    });
  });

  const path = '/apis/apps/v1/namespaces/default/replicasets';
  const afterFailure = (reason: string, objects: KubeObject[], more: object = {}) =>
    sync('deployment', objects, { failure: { method: 'POST', path, status: 403, reason, message: 'no', ...more } });
  const name = run(deployment(1)).body?.metadata.name ?? '';
  const [CREATE, STATUS] = [`POST replicasets/${name}`, 'PUT deployments/web/status'];

  it('that was refused is reported before the next attempt', () => {
    const { writes, status: next, result } = afterFailure('Forbidden', [deployment(1, DEADLINE)]);
    expect(writes).toEqual([STATUS, CREATE]);
    expect(next).toMatchObject({
      conditions: [
        { status: 'False', reason: 'ReplicaSetCreateError', message: `Failed to create new replica set "${name}": no` },
      ],
    });
    expect(result.writes[1]?.failureEvent?.reason).toBe('ReplicaSetCreateError');
    expect(afterFailure('Forbidden', [deployment(1, DEADLINE, { status: next })]).writes).toEqual([CREATE, STATUS]);
  });

  it.each<[string, string, Patch, object]>([
    ['without a progress deadline', 'Forbidden', {}, {}],
    ['if it exists already', 'AlreadyExists', DEADLINE, {}],
    ['after the failure of another verb', 'Forbidden', DEADLINE, { method: 'PUT' }],
    ['after the failure of another path', 'Forbidden', DEADLINE, { path: '/other' }],
  ])('is not reported as refused %s', (_, reason, patch, more) => {
    const { writes, result } = afterFailure(reason, [deployment(1, patch)], more);
    expect(writes).toEqual([CREATE, STATUS]);
    expect(result.writes[0]?.failureEvent === undefined).toBe(reason === 'AlreadyExists');
  });

  it.each([
    ['belongs to another owner', replicaSet(2, 0, 0, meta({ name }), ownedBy(object('Deployment', 'other')))],
    ['has another template', replicaSet(1, 0, 0, meta({ name }))],
  ])('counts a collision if the one with its name %s', (_, other) => {
    expect(afterFailure('AlreadyExists', [deployment(1), other])).toMatchObject({
      writes: [STATUS],
      status: { collisionCount: 1 },
    });
    expect(afterFailure('Forbidden', [deployment(1), other]).writes).toEqual([CREATE, STATUS]);
  });
});

describe('the deprecated rollback annotation', () => {
  const sets = [
    replicaSet(1, 0, 0, annotated({ team: 'old' })),
    replicaSet(2, 1, 1, annotated({ owner: 'b' })),
    replicaSet(0, 0, 0, created(1)),
  ];
  const rollBack = (to: string, known = sets) =>
    run(deployment(1, annotated({ 'deprecated.deployment.rollback.to': to, owner: 'b' })), ...known);

  it.each(['1', '0'])('with %s restores the template and the annotations of the previous revision', (to) => {
    const { body, events } = rollBack(to);
    expect(events).toEqual(['Normal DeploymentRollback Rolled back deployment "web" to revision 1']);
    expect(body).toMatchObject(spec({ template: template('v1') }));
    expect(body?.metadata.annotations).toEqual({ [REVISION]: '2', team: 'old' });
  });

  it.each([
    ['9', sets, 'DeploymentRollbackRevisionNotFound Unable to find the revision to rollback to.'],
    ['0', sets.slice(1), 'DeploymentRollbackRevisionNotFound Unable to find last revision.'],
    [
      '2',
      sets,
      'DeploymentRollbackTemplateUnchanged The rollback revision contains the same template as current deployment "web"',
    ],
  ])('with %s is removed with a warning if there is nothing to go back to', (to, known, warning) => {
    const { body, events } = rollBack(to, known);
    expect(events).toEqual([`Warning ${warning}`]);
    expect(body?.metadata.annotations).toEqual({ [REVISION]: '2', owner: 'b' });
  });

  it('is ignored unless it is a number', () => {
    expect(rollBack('last').actions).toEqual([]);
  });
});
