/** Cases at the edges of the workload controllers: foreign owners, edited objects, failing writes and timers. */
import { describe, expect, it } from 'vitest';
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Job,
  Pod,
  PodDisruptionBudget,
  StatefulSet,
} from '../../../../src/sim/k8s/api/types.ts';
import { finishedMs } from '../../../../src/sim/k8s/controllers/jobs/job-backoff.ts';
import {
  byDeletionOrder,
  byLeastProgress,
  ownerReference,
} from '../../../../src/sim/k8s/controllers/workloads/pods.ts';
import { formatTime, parseTime } from '../../../../src/sim/lib/time/time.ts';
import { createCluster, deployment, type TestCluster, template } from './cluster.ts';

const TRACKING = 'batch.kubernetes.io/job-tracking';
const labels = { app: 'web' };
const selector = { matchLabels: labels };
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };

const object = (apiVersion: string, kind: string, spec: object, metadata: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name: 'web', ...metadata },
  spec,
});
const pod = (image: string, metadata: object = {}, spec: object = {}) =>
  object(
    'v1',
    'Pod',
    { restartPolicy: 'Never', containers: [{ name: 'main', image }], ...spec },
    { labels, ...metadata },
  );
const jobSpec = (image: string, spec: object = {}) => ({
  template: template('web', image, { restartPolicy: 'Never' }),
  ...spec,
});
const job = (image: string, spec: object = {}, metadata: object = {}) =>
  object('batch/v1', 'Job', jobSpec(image, spec), metadata);
const cronJob = (spec: object) => object('batch/v1', 'CronJob', { jobTemplate: { spec: jobSpec('nginx') }, ...spec });
const set = (kind: string, spec: object = {}) =>
  object('apps/v1', kind, { selector, template: template('web'), ...spec });
const budget = (spec: object, name = 'web') =>
  object('policy/v1', 'PodDisruptionBudget', { selector, ...spec }, { name });
const image = (name: string) => ({ spec: { template: { spec: { containers: [{ name: 'main', image: name }] } } } });
const hasEvent = (c: TestCluster, target: string, text: string) =>
  c.events(target).some((event) => event.includes(text));
const evict = (c: TestCluster, name = 'web', deleteOptions: object = {}) =>
  c.ask('POST', `/api/v1/namespaces/default/pods/${name}/eviction`, {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name },
    deleteOptions,
  });
const disruptionOf = (c: TestCluster) =>
  c.get<Pod>('pod/web')?.status?.conditions?.find(({ type }) => type === 'DisruptionTarget');

describe('the order of pods', () => {
  const running = (name: string, second: number, more: { cost?: string; sidecarRestarts?: number } = {}): Pod => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      uid: name,
      creationTimestamp: formatTime(second * 1_000),
      annotations: { 'controller.kubernetes.io/pod-deletion-cost': more.cost ?? '0' },
    },
    spec: { nodeName: 'node-1', containers: [], initContainers: [{ name: 'proxy', restartPolicy: 'Always' }] },
    status: {
      phase: 'Running',
      initContainerStatuses: [
        {
          name: 'proxy',
          image: '',
          imageID: '',
          ready: false,
          restartCount: more.sidecarRestarts ?? 0,
          state: { terminated: { exitCode: 0, finishedAt: formatTime(90_000) } },
        },
      ],
    },
  });
  const names = (pods: readonly Pod[]) => pods.map(({ metadata }) => metadata.name);

  it('puts the newest pod of a Job first, whatever its deletion cost', () => {
    expect(names(byLeastProgress([running('a', 1, { cost: '-5' }), running('c', 3), running('b', 2)]))).toEqual([
      'c',
      'b',
      'a',
    ]);
  });

  it('counts the restarts of sidecars, and a pod has finished when they have', () => {
    expect(names(byDeletionOrder([running('a', 1), running('b', 1, { sidecarRestarts: 2 })], [], 9_000))).toEqual([
      'b',
      'a',
    ]);
    expect(finishedMs(running('a', 1))).toBe(90_000);
  });
});

describe('a Job', () => {
  it('tracks a pod that it adopts, and no longer one that it releases', () => {
    const c = createCluster();
    c.create(pod('nginx', { name: 'stray', finalizers: ['example.com/keep'] }));
    c.create(job('nginx', { manualSelector: true, selector }));
    c.run(3);
    expect([...(c.get('pod/stray')?.metadata.finalizers ?? [])].sort()).toEqual([TRACKING, 'example.com/keep']);
    c.patch('pod/stray', { metadata: { labels: { app: 'other' } } });
    c.run(3);
    expect(c.get('pod/stray')?.metadata.finalizers).toEqual(['example.com/keep']);
  });

  it('leaves the tracking finalizer to another kind of controller', () => {
    const c = createCluster();
    const owner = c.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'owner' } });
    c.create(pod('nginx', { finalizers: [TRACKING], ownerReferences: [ownerReference(owner)] }));
    c.run(3);
    expect(c.get('pod/web')?.metadata.finalizers).toEqual([TRACKING]);
  });

  it('keeps the index in the name of a pod when its own name is long', () => {
    const c = createCluster();
    c.create(job('nginx', { completionMode: 'Indexed', completions: 1 }, { name: 'x'.repeat(60) }));
    c.run(1);
    expect(c.pods()[0]?.metadata.name).toMatch(/^x{55}-0-\w{5}$/);
  });

  it('retries a refused pod after 1, 2, 4 seconds and so on, and still fails at its deadline', () => {
    const c = createCluster();
    const refused = template('web', 'nginx', { restartPolicy: 'Never', serviceAccountName: 'missing' });
    c.create(job('nginx', { template: refused, activeDeadlineSeconds: 45 }));
    expect(c.until(() => hasEvent(c, 'job/web', 'DeadlineExceeded'))).toBeLessThan(52);
    expect(c.events('job/web')[0]).toMatch(/^Warning FailedCreate .*\(x[2-7]\)$/);
  });
});

describe('a CronJob', () => {
  it('writes the scheduled time in its time zone, and replaces a Job without missing it', () => {
    const c = createCluster();
    c.create(cronJob({ schedule: '* * * * *', timeZone: 'Asia/Kolkata', concurrencyPolicy: 'Replace' }));
    c.until(() => hasEvent(c, 'cronjob/web', 'SuccessfulDelete'), 130);
    c.run(2);
    const { active, lastScheduleTime } = c.get<CronJob>('cronjob/web')?.status ?? {};
    const scheduled = c.get<Job>(`job/${active?.[0]?.name}`)?.metadata.annotations?.[
      'batch.kubernetes.io/cronjob-scheduled-timestamp'
    ];
    expect(scheduled).toMatch(/:00\+05:30$/);
    expect(parseTime(scheduled)).toBe(parseTime(lastScheduleTime));
    expect(c.events('cronjob/web').map((text) => text.split(' ')[1])).toEqual([
      'SuccessfulCreate',
      'SuccessfulDelete',
      'SuccessfulCreate',
    ]);
  });

  it('waits for the next time of a changed schedule, and keeps a Job active that has lost its owner', () => {
    const c = createCluster();
    c.create(cronJob({ schedule: '@every 10h' }));
    c.run(70);
    c.patch('cronjob/web', { spec: { schedule: '* * * * *' } });
    c.run(2);
    expect(c.list('jobs')).toEqual([]);
    c.until(() => c.list('jobs').length === 1, 60);
    c.run(1);
    c.patch(`job/${c.list('jobs')[0]?.metadata.name}`, { metadata: { ownerReferences: null } });
    c.run(1);
    expect(c.get<CronJob>('cronjob/web')?.status?.active).toHaveLength(1);
  });
});

describe('a StatefulSet', () => {
  const withClaims = (spec: object = {}) =>
    set('StatefulSet', {
      template: template('web', 'nginx', { nodeName: 'node-1' }),
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
      ...spec,
    });
  const CLAIM = 'persistentvolumeclaim/data-web-0';
  const status = (c: TestCluster) => c.get<StatefulSet>('statefulset/web')?.status;

  it('reports a claim that is being deleted, and creates claim and pod again when it is gone', () => {
    const c = createCluster();
    c.create(withClaims());
    c.until(() => status(c)?.readyReplicas === 1);
    expect(c.get('pod/web-0')?.metadata.generateName).toBe('web-');
    const { uid } = c.patch(CLAIM, { metadata: { finalizers: ['example.com/keep'] } }).metadata;
    c.delete(CLAIM);
    c.delete('pod/web-0');
    c.run(5);
    expect(hasEvent(c, 'statefulset/web', 'failed error: pvc data-web-0 is being deleted')).toBe(true);
    c.patch(CLAIM, { metadata: { finalizers: null } });
    c.until(() => status(c)?.readyReplicas === 1, 5);
    expect(c.get(CLAIM)?.metadata.uid).not.toBe(uid);
  });

  it('warns of a claim with another controller, and does not own it', () => {
    const c = createCluster();
    const owner = ownerReference(c.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'owner' } }));
    c.create(object('v1', 'PersistentVolumeClaim', claimSpec, { name: 'data-web-0', ownerReferences: [owner] }));
    c.create(withClaims({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }));
    c.until(() => status(c)?.readyReplicas === 1);
    expect(hasEvent(c, 'statefulset/web', 'Warning ConflictingController')).toBe(true);
    expect(c.get(CLAIM)?.metadata.ownerReferences).toEqual([owner]);
  });

  it('restores the identity of an adopted pod, but cannot give it volumes', () => {
    const c = createCluster();
    c.create(pod('nginx', { name: 'web-0' }));
    c.create(set('StatefulSet'));
    c.until(() => hasEvent(c, 'statefulset/web', 'Update Pod web-0 in StatefulSet web successful'), 5);
    expect(c.get('pod/web-0')?.metadata.labels?.['statefulset.kubernetes.io/pod-name']).toBe('web-0');
    const other = createCluster();
    other.create(pod('nginx', { name: 'web-0' }));
    other.create(withClaims());
    other.until(() => hasEvent(other, 'statefulset/web', 'Warning FailedUpdate'), 5);
  });

  it('counts only unused revisions against its history limit', () => {
    const c = createCluster();
    c.create(set('StatefulSet', { revisionHistoryLimit: 1, updateStrategy: { type: 'OnDelete' } }));
    for (const name of ['app:2', 'app:3', 'app:4']) {
      c.run(2);
      c.patch('statefulset/web', image(name));
    }
    c.run(2);
    expect(
      c
        .list('controllerrevisions')
        .map((revision) => revision['revision'])
        .sort(),
    ).toEqual([1, 3, 4]);
  });
});

describe.each([
  ['StatefulSet', 'availableReplicas'],
  ['DaemonSet', 'numberAvailable'],
])('a %s', (kind, available) => {
  it('counts a pod as available on time although it changes meanwhile, and keeps foreign conditions', () => {
    const c = createCluster();
    const target = `${kind.toLowerCase()}/web`;
    c.create(set(kind, { minReadySeconds: 20 }));
    c.run(15);
    c.patch(target, { status: { conditions: [{ type: 'Checked', status: 'True' }] } }, 'status');
    c.run(1);
    expect(c.get<DaemonSet>(target)?.status?.conditions).toHaveLength(1);
    c.run(7);
    expect(c.get(target)?.['status']).toMatchObject({ [available]: kind === 'DaemonSet' ? 3 : 1 });
  });
});

describe('other controllers of pods', () => {
  it('a DaemonSet replaces a toleration of unreachable nodes that has a time limit', () => {
    const c = createCluster();
    const forever = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' };
    c.create(
      set('DaemonSet', { template: template('web', 'nginx', { tolerations: [{ ...forever, tolerationSeconds: 5 }] }) }),
    );
    c.run(1);
    expect(c.pods()[0]?.spec.tolerations?.filter(({ key }) => key === forever.key)).toEqual([forever]);
  });

  it('a Deployment whose ReplicaSet was edited creates another under a new name', () => {
    const c = createCluster();
    c.create(deployment('web', 1));
    c.run(3);
    c.patch(`replicaset/${c.list('replicasets')[0]?.metadata.name}`, image('edited'));
    c.run(5);
    expect(c.get<Deployment>('deployment/web')?.status).toMatchObject({ collisionCount: 1, updatedReplicas: 1 });
  });

  it('the eviction for a taint is dated by the wall clock', () => {
    const c = createCluster();
    const { creationTimestamp } = c.create(
      pod('nginx', { finalizers: ['example.com/keep'] }, { nodeName: 'node-1' }),
    ).metadata;
    c.patch('node/node-1', { spec: { taints: [{ key: 'gone', effect: 'NoExecute' }] } });
    c.run(1);
    expect(parseTime(disruptionOf(c)?.lastTransitionTime)).toBeGreaterThanOrEqual(
      parseTime(creationTimestamp) ?? Number.NaN,
    );
  });
});

describe('disruptions', () => {
  const status = (c: TestCluster) => c.get<PodDisruptionBudget>('poddisruptionbudget/web')?.status;

  it('resets DisruptionTarget after two minutes without a deletion', () => {
    const c = createCluster();
    const lastTransitionTime = c.create(pod('stuck')).metadata.creationTimestamp;
    c.patch(
      'pod/web',
      { status: { conditions: [{ type: 'DisruptionTarget', status: 'True', lastTransitionTime }] } },
      'status',
    );
    expect(c.until(() => disruptionOf(c)?.status === 'False', 125)).toBeGreaterThan(118);
  });

  it('expects as many pods as the scale of a custom resource says', () => {
    const c = createCluster();
    const version = {
      name: 'v1',
      served: true,
      storage: true,
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      subresources: { scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' } },
    };
    const spec = {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'flocks', kind: 'Flock' },
      versions: [version],
    };
    c.create(object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', spec, { name: 'flocks.example.com' }));
    c.run(6);
    const flock = c.ask(
      'POST',
      '/apis/example.com/v1/namespaces/default/flocks',
      object('example.com/v1', 'Flock', { size: 4 }),
    );
    c.create(pod('nginx', { ownerReferences: [ownerReference(flock.body as Pod)] }));
    c.create(budget({ maxUnavailable: '25%' }));
    c.run(3);
    expect(status(c)).toMatchObject({ expectedPods: 4, desiredHealthy: 3, currentHealthy: 1 });
  });

  it('says why an eviction is refused', () => {
    const c = createCluster();
    c.create(budget({ maxUnavailable: 1 }));
    c.create(job('nginx'));
    c.run(3);
    const name = c.pods()[0]?.metadata.name;
    const message =
      'The disruption budget web does not allow evicting pods currently because it failed sync: jobs.batch does not implement the scale subresource';
    expect(evict(c, name).body).toMatchObject({ code: 429, details: { causes: [{ message }] } });
    expect(evict(c, name, { ignoreStoreReadErrorWithClusterBreakingPotential: true }).status).toBe(422);
    c.create(budget({ minAvailable: 0 }, 'second'));
    expect(evict(c, name).body).toMatchObject({
      code: 500,
      message: expect.stringMatching(/^This pod has more than one/),
    });
    c.patch(`pod/${name}`, { metadata: { annotations: { seen: 'yes' } } });
    c.until(() => hasEvent(c, `pod/${name}`, 'Warning MultiplePodDisruptionBudgets'), 3);
  });

  it('marks a pod that is evicted while it terminates', () => {
    const c = createCluster();
    c.create(pod('nginx', { finalizers: ['example.com/keep'] }));
    c.run(2);
    c.delete('pod/web');
    expect(evict(c).status).toBe(201);
    expect(disruptionOf(c)?.reason).toBe('EvictionByEvictionAPI');
  });
});

describe('the protection of a claim', () => {
  it('comes back when it is removed, and lasts until a finished pod is deleted', () => {
    const c = createCluster();
    c.create(object('v1', 'PersistentVolumeClaim', claimSpec));
    c.patch('persistentvolumeclaim/web', { metadata: { finalizers: null } });
    c.create(
      pod(
        'exit-0',
        {},
        { nodeName: 'node-1', volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] },
      ),
    );
    c.until(() => c.pods()[0]?.status?.phase === 'Succeeded');
    c.delete('persistentvolumeclaim/web');
    c.run(3);
    expect(c.get('persistentvolumeclaim/web')?.metadata.finalizers).toEqual(['kubernetes.io/pvc-protection']);
    c.delete('pod/web');
    c.until(() => c.get('persistentvolumeclaim/web') === undefined, 3);
  });

  it('does not hold up the foreground deletion of a pod with an ephemeral volume', () => {
    const c = createCluster();
    const volumes = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: claimSpec } } }];
    c.create(pod('nginx', {}, { nodeName: 'node-1', volumes }));
    c.until(() => c.get('persistentvolumeclaim/web-data') !== undefined);
    c.run(2);
    c.delete('pod/web', { propagationPolicy: 'Foreground' });
    c.until(() => c.pods().length === 0, 15);
    expect(c.list('persistentvolumeclaims')).toEqual([]);
  });
});
