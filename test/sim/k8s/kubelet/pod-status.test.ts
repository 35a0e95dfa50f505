import { describe, expect, it } from 'vitest';
import type { ContainerStatus } from '../../../../src/sim/k8s/api/types.ts';
import { podPhase } from '../../../../src/sim/k8s/kubelet/pods/pod-phase.ts';
import { failure } from './fake-api.ts';
import { POD_IP } from './fake-runtime.ts';
import { containerOf, gaps, LoneKubelet, NODE_IP, objectOf, podOf } from './lone-kubelet.ts';

const exits = (code: number) => ({ command: ['exit', String(code)] });
const sidecar = (fields: object = {}) => containerOf('side', { restartPolicy: 'Always', ...fields });
const unready = { readinessProbe: { exec: { command: ['false'] } } };

const STATES: Readonly<Record<string, object>> = {
  waiting: { state: { waiting: {} } },
  starting: { state: { running: {} }, started: false },
  running: { state: { running: {} }, started: true },
  done: { state: { terminated: { exitCode: 0 } } },
  failed: { state: { terminated: { exitCode: 1 } } },
  backoff: { state: { waiting: {} }, lastState: { terminated: { exitCode: 1 } } },
  reset: { state: { waiting: {} }, lastState: { terminated: { exitCode: 137, reason: 'RestartingAllContainers' } } },
  unknown: { state: {} },
};

// biome-ignore format: a table
it.each([
  ['Always', 'main:running main:waiting', 'Pending'], ['Always', 'main:running main:backoff', 'Running'],
  ['Always', 'main:done', 'Running'], ['Always', 'main:backoff', 'Running'],
  ['OnFailure', 'main:done main:done', 'Succeeded'], ['OnFailure', 'main:done main:failed', 'Running'],
  ['Never', 'main:done main:failed', 'Failed'], ['Never', 'main:running main:failed', 'Running'],
  ['Never', 'main:reset', 'Running'], ['Never', 'main:missing', 'Pending'],
  ['Never', 'main:running main:unknown', 'Pending'], ['Never', 'main:done main:missing', 'Pending'],
  ['Never', 'init:failed main:waiting', 'Failed'], ['Never', 'init:backoff main:waiting', 'Failed'],
  ['Always', 'init:failed main:waiting', 'Pending'], ['Never', 'init:done main:running', 'Running'],
  ['Always', 'init:running main:done', 'Pending'], ['Always', 'init:missing main:running', 'Pending'],
  ['Never', 'side:starting main:waiting', 'Pending'], ['Never', 'side:failed main:waiting', 'Pending'],
  ['Never', 'side:starting main:running', 'Running'], ['Never', 'side:waiting main:running', 'Running'],
  ['Always', 'side:waiting main:backoff', 'Running'], ['Never', 'side:starting main:done', 'Running'],
  ['Never', 'side:running main:done', 'Running'], ['Never', 'side:failed main:done', 'Succeeded'],
  ['Never', 'side:backoff main:failed', 'Failed'], ['Never', 'side:waiting main:done', 'Succeeded'],
  ['Always', 'main:done', 'Succeeded', true], ['Always', 'main:done main:backoff', 'Failed', true],
])('a pod with the restart policy %s and the containers %s is %s', (restartPolicy, given, phase, isEnded = false) => {
  const all = given.split(' ').map((each, index) => ({ name: `${each}:${index}`, parts: each.split(':') }));
  const specs = (...kinds: string[]) =>
    all.filter(({ parts }) => kinds.includes(parts[0]!)).map(({ name, parts }) => (parts[0] === 'side' ? sidecar({ name }) : { name }));
  const pod = podOf('web', {}, { restartPolicy, initContainers: specs('init', 'side'), containers: specs('main') });
  const statuses = all.flatMap(({ name, parts }) => (parts[1] === 'missing' ? [] : { name, ...STATES[parts[1]!] }));
  expect(podPhase(pod, statuses as ContainerStatus[], isEnded)).toBe(phase);
});

const conditions = (node: LoneKubelet) =>
  node
    .status()
    .conditions?.map(({ type, status, reason, message }) => [type, status, reason, message].join(' ').trim());

describe("a pod's status", () => {
  it('has no address before the sandbox, and lists what is not ready', () => {
    const node = new LoneKubelet();
    node.runtime.delays.set('RunPodSandbox', 9);
    const { conditions: _, ...status } = node.start({}, { initContainers: [containerOf('init'), sidecar()] }).status();
    const waiting = { state: { waiting: { reason: 'PodInitializing' } }, lastState: {}, ready: false, started: false };
    const named = (name: string) => ({ name, ...waiting, restartCount: 0, image: 'app:1', imageID: '' });
    expect(status).toEqual({
      observedGeneration: 1,
      phase: 'Pending',
      hostIP: NODE_IP,
      hostIPs: [{ ip: NODE_IP }],
      startTime: '2026-01-01T09:00:01Z',
      initContainerStatuses: [named('init'), named('side')],
      containerStatuses: [named('web')],
      qosClass: 'BestEffort',
      resources: {},
    });
    expect(conditions(node)?.sort()).toEqual([
      'ContainersReady False ContainersNotReady containers with unready status: [side web]',
      'Initialized False ContainersNotInitialized containers with incomplete status: [init side]',
      'PodReadyToStartContainers False PodSandboxNotReady no pod sandbox exists',
      'PodScheduled True',
      'Ready False ContainersNotReady containers with unready status: [side web]',
    ]);
  });

  it('describes a running container, and the instance before it', () => {
    const volumeMounts = [
      { name: 'v', mountPath: '/a' },
      { name: 'v', mountPath: '/b', readOnly: true },
    ];
    const node = new LoneKubelet().start({ volumeMounts }, { volumes: [{ name: 'v', emptyDir: {} }] });
    const [first, startedAt, finishedAt] = [node.container().id, '2026-01-01T09:00:01Z', '2026-01-01T09:00:04Z'];
    expect(node.exit('web', 3).containerStatus()).toEqual({
      name: 'web',
      state: { running: { startedAt: expect.stringMatching(/T09:00:0[45]Z$/) } },
      lastState: {
        terminated: { exitCode: 3, reason: 'Error', startedAt, finishedAt, containerID: `containerd://${first}` },
      },
      ready: true,
      started: true,
      restartCount: 1,
      image: 'app:1',
      imageID: 'digest-app:1',
      containerID: `containerd://${node.container().id}`,
      resources: {},
      user: { linux: { uid: 0, gid: 0, supplementalGroups: [0] } },
      volumeMounts: [volumeMounts[0], { ...volumeMounts[1], recursiveReadOnly: 'Disabled' }],
    });
    const { conditions: _, containerStatuses, ...rest } = node.status();
    expect(Object.keys(rest).sort().join(' ')).toBe(
      'hostIP hostIPs observedGeneration phase podIP podIPs qosClass resources startTime',
    );
    expect(rest).toMatchObject({ startTime: startedAt, podIPs: [{ ip: POD_IP }] });
    expect(node.condition('Ready')).toMatchObject({ status: 'True', observedGeneration: 1 });
    expect(node.condition('PodScheduled')?.lastTransitionTime).toBe(startedAt);
    expect(node.condition('Ready')?.lastTransitionTime).not.toBe(startedAt);
  });

  it('lists init containers in their order, and the others by name', () => {
    const initContainers = ['z', 'y'].map((name) => containerOf(name, exits(0)));
    const node = new LoneKubelet().start(
      {},
      { initContainers, containers: ['b', 'c', 'a'].map((name) => containerOf(name)) },
    );
    expect(node.run(2).summary()).toBe('Running z=Completed y=Completed a=running b=running c=running');
    expect(node.containerStatus('z')).toMatchObject({ ready: true, started: false });
    expect(
      node
        .calls('StartContainer')
        .map(({ id }) => id[0])
        .join(''),
    ).toBe('zybca');
  });

  // biome-ignore format: one line for each case
  it.each([
    ['has succeeded', exits(0), [], 'Initialized True PodCompleted', 'Ready False PodCompleted'],
    ['has failed', exits(1), [], 'Initialized True', 'Ready False PodFailed'],
    ['has a failed init container', {}, [containerOf('init', exits(1))], 'Initialized False ContainersNotInitialized containers with incomplete status: [init]', 'Ready False PodFailed'],
    ['has an unready sidecar', {}, [sidecar(unready)], 'Initialized True', 'Ready False ContainersNotReady containers with unready status: [side]'],
    ['waits behind a started sidecar', { image: 'BAD' }, [sidecar(unready)], 'Initialized True', 'Ready False ContainersNotReady containers with unready status: [side web]'],
    ['has run its init container', {}, [containerOf('init', exits(0))], 'Initialized True', 'Ready True'],
  ])('has the conditions of a pod that %s', (_, container, initContainers, ...expected) => {
    const node = new LoneKubelet().start(container, { restartPolicy: 'Never', initContainers });
    expect(conditions(node)).toEqual(expect.arrayContaining(expected));
  });

  it('is Ready only when each readiness gate is True', () => {
    const node = new LoneKubelet().start({}, { readinessGates: [{ conditionType: 'lb' }] });
    const setGate = (status: string) => {
      const others = node.status().conditions!.filter(({ type }) => type !== 'lb');
      return conditions(node.patch('pods/web', { status: { conditions: [...others, { type: 'lb', status }] } }).run(1));
    };
    const closed = 'Ready False ReadinessGatesNotReady';
    expect(conditions(node)).toContain(`${closed} corresponding condition of pod readiness gate "lb" does not exist.`);
    expect(setGate('Unknown')).toContain(`${closed} the status of pod readiness gate "lb" is not "True", but Unknown`);
    expect(setGate('True')).toEqual(expect.arrayContaining(['Ready True', 'ContainersReady True', 'lb True']));
  });

  // biome-ignore format: one line for each case
  it.each([
    ['its containers', [], 'Failed web=ContainerStatusUnknown'],
    ['its first init container', [containerOf('a', { image: 'BAD' }), containerOf('b')], 'Failed a=ContainerStatusUnknown b=PodInitializing web=PodInitializing'],
    ['its second init container', [containerOf('a', exits(0)), containerOf('b'), containerOf('c')], 'Failed a=Completed b=Completed c=PodInitializing web=PodInitializing'],
  ])('ends as Failed if the pod is deleted while it waits for %s', (_, initContainers, summary) => {
    const node = new LoneKubelet().start({ image: 'BAD' }, { initContainers });
    node.api.answers.set('DELETE pods/web', () => failure(404));
    expect(node.terminate().run(5).summary()).toBe(summary);
  });

  it('of a rejected pod has only the reason, and the conditions of others', () => {
    const pod = podOf('web', {}, { os: { name: 'windows' } });
    const given = ['PodScheduled', 'own'].map((type) => ({ type, status: 'True' as const }));
    const node = new LoneKubelet().put({ ...pod, status: { phase: 'Pending', conditions: given } }).run(1);
    expect(node.status()).toEqual({
      observedGeneration: 1,
      phase: 'Failed',
      reason: 'PodOSNotSupported',
      message: "Pod was rejected: Failed to admit pod as the OS field doesn't match node OS",
      conditions: [given[1]],
      startTime: '2026-01-01T09:00:01Z',
      qosClass: 'BestEffort',
    });
  });
});

describe('a termination message', () => {
  const FALLBACK = { terminationMessagePolicy: 'FallbackToLogsOnError' };
  // biome-ignore format: one line for each case
  it.each([
    ['comes from the file', FALLBACK, 'written', 1, 'written'],
    ['is the end of a long file', {}, `a${'b'.repeat(4_096)}`, 0, 'b'.repeat(4_096)],
    ['falls back to the log after a failure', FALLBACK, '', 1, 'not simulated: x\nbye\n'],
    ['does not fall back after a success', FALLBACK, '', 0, undefined],
    ['tells what is not simulated', {}, '', 127, 'not simulated: x'],
    ['is empty after a signal', {}, '', 128, undefined],
  ])('%s', (_, container, file, exitCode, message) => {
    const node = new LoneKubelet().start(container, { restartPolicy: 'Never' });
    node.write(node.container().config.mounts.at(-1)!.hostPath, file);
    node.print('web', ['not simulated: x', 'bye']);
    expect(node.exit('web', exitCode).containerStatus().state?.terminated?.message).toBe(message);
  });
});

describe('the status manager', () => {
  const STATUS = 'PATCH pods/web/status';

  it('writes nothing while nothing changes, and then only what has changed', () => {
    const node = new LoneKubelet().start();
    const before = node.requests(STATUS).length;
    expect(node.run(30).requests(STATUS)).toHaveLength(before);
    const { body } = node.exit('web', 0).requests(STATUS)[before]!;
    expect(Object.keys((body as { status: object }).status)).toEqual(['conditions', 'containerStatuses']);
  });

  it.each([
    [500, 'refused', true],
    [422, 'status is invalid', true],
    [422, 'metadata.uid is immutable', false],
    [404, 'namespaces "default" not found', true],
    [409, 'refused', true],
  ])('repeats a write after the error %i %s: %s', (code, message, isRepeated) => {
    const node = new LoneKubelet();
    node.api.answers.set(STATUS, () => failure(code, message));
    node.start().api.answers.clear();
    expect(node.run(10).summary()).toBe(isRepeated ? 'Running web=running' : 'Pending');
  });

  it.each([
    [500, [10]],
    [409, []],
  ])('repeats the deletion of a terminated pod after the error %i: %j', (code, delays) => {
    const node = new LoneKubelet().start();
    node.api.answers.set('DELETE pods/web', () => failure(code));
    // The first repetition comes from the periodic check of pods that another client has changed.
    expect(gaps(node.terminate().run(20).requests('DELETE pods/web')).slice(1)).toEqual(delays);
  });

  it('restores a status that another client has overwritten', () => {
    const node = new LoneKubelet().start();
    node.patch('pods/web', { status: { reason: 'NodeLost', conditions: [{ type: 'Ready', status: 'False' }] } });
    expect(node.run(10).condition('Ready')?.status).toBe('True');
    expect(node.status().reason).toBeUndefined();
  });
});

it('a pod that has succeeded while a new kubelet cannot mount its volume stays so when the kubelet ends it', () => {
  const node = new LoneKubelet()
    .put(objectOf('ConfigMap', 'menu'))
    .start(
      { volumeMounts: [{ name: 'menu', mountPath: '/menu' }] },
      { restartPolicy: 'Never', activeDeadlineSeconds: 60, volumes: [{ name: 'menu', configMap: { name: 'menu' } }] },
    );
  node.remove('configmaps/menu').restart().exit('web', 0);
  expect([node.status().phase, node.events('DeadlineExceeded')]).toEqual(['Succeeded', []]);
  expect([node.run(90).status().phase, node.events('DeadlineExceeded').length]).toEqual(['Succeeded', 1]);
});
