import { describe, expect, it } from 'vitest';
import { restartsAfter } from '../../../../src/sim/k8s/kubelet/pods/pod-status.ts';
import { POD_IP } from './fake-runtime.ts';
import { containerOf, gaps, LoneKubelet, objectOf, podOf } from './lone-kubelet.ts';

const exits = (code: number) => ({ command: ['exit', String(code)] });
const rule = (action: string, operator: string, ...values: number[]) => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action, exitCodes: { operator, values } }],
});
const started = (node: LoneKubelet) =>
  node
    .calls('CreateContainer')
    .map(({ config }) => config.name)
    .join(' ');
const loseSandbox = (node: LoneKubelet) => {
  node.act((io) => node.runtime.stopSandbox(io, [...node.runtime.sandboxes.keys()].at(-1)!));
  return node;
};

// biome-ignore format: a table
it.each([
  ['Always', {}, 'main', 0, true], ['OnFailure', {}, 'main', 0, false], ['OnFailure', {}, 'main', 1, true], ['Never', {}, 'main', 1, false],
  ['Always', {}, 'init', 0, false], ['Always', {}, 'init', 1, true], ['Never', {}, 'init', 1, false], ['Never', {}, 'sidecar', 0, true],
  ['Always', { restartPolicy: 'Never' }, 'main', 1, false], ['Never', { restartPolicy: 'OnFailure' }, 'main', 1, true],
  ['Never', rule('Restart', 'In', 42), 'main', 42, true], ['Never', rule('Restart', 'In', 42), 'main', 1, false],
  ['Never', rule('Restart', 'NotIn', 42), 'main', 42, false], ['Never', rule('Restart', 'NotIn', 42), 'main', 1, true],
  ['Never', { restartPolicyRules: [{ action: 'Restart' }] }, 'main', 1, false],
])('in a pod with the policy %s, the container %j (%s) restarts after exit code %i: %s', (restartPolicy, own, kind, exitCode, restarts) => {
  const pod = podOf('web', own, { restartPolicy });
  expect(restartsAfter(pod, pod.spec.containers[0], kind, exitCode)).toBe(restarts);
});

describe('the restart back-off', () => {
  const capped = (seconds: number) =>
    new LoneKubelet({ config: { crashLoopBackOff: { maxContainerRestartPeriod: `${seconds}s` } } });
  const delays = (node: LoneKubelet) => [
    ...new Set(node.logged('back-off').map((line) => /back-off (\w+)/.exec(line)![1])),
  ];

  it.each([
    [15, ['10s', '15s']],
    [4, ['4s']],
  ])('does not exceed a maximum of %i seconds', (seconds, expected) => {
    const node = capped(seconds)
      .start(exits(1))
      .run(3 * seconds);
    expect(delays(node)).toEqual(expected);
    expect(node.containerStatus().lastState?.terminated?.exitCode).toBe(1);
  });

  it.each([
    [20, 'Running web=Error'],
    [31, 'Running web=running'],
  ])('is forgotten only after twice its maximum: an exit after %i seconds gives %s', (seconds, summary) => {
    const node = capped(15).start().exit('web', 1).run(seconds).exit('web', 1);
    expect(node.summary()).toBe(summary);
    if (seconds > 30) expect(delays(node.exit('web', 1))).toEqual(['10s']);
  });

  it('shows as CrashLoopBackOff only once it is longer than the minute between two syncs', () => {
    const node = new LoneKubelet().start(exits(1));
    const shown = () => `${delays(node).at(-1)} ${node.summary()}`;
    const seconds = Array.from({ length: 600 }, () => node.run(1) && shown());
    const secondsOf = (text: string) => seconds.filter((each) => each === text).length;
    for (const delay of ['10s', '20s', '40s'])
      expect(secondsOf(`${delay} Running web=CrashLoopBackOff`)).toBeLessThan(3);
    expect(secondsOf('2m40s Running web=Error')).toBeGreaterThanOrEqual(59);
    expect(secondsOf('2m40s Running web=CrashLoopBackOff')).toBeGreaterThanOrEqual(69);
  });

  it('shows as CrashLoopBackOff as soon as a probe has noticed the exit', () => {
    const livenessProbe = { exec: { command: ['true'] }, periodSeconds: 5 };
    const node = new LoneKubelet().start({ livenessProbe }).exit('web', 1).exit('web', 1);
    expect(node.run(5).summary()).toBe('Running web=CrashLoopBackOff');
  });

  it('ends with a new image, and with the pod', () => {
    const node = new LoneKubelet().start(exits(1)).run(1);
    node.patch('pods/web', { spec: { containers: [containerOf('web', { ...exits(1), image: 'app:2' })] } }).run(2);
    expect(node.calls('CreateContainer').map(({ config }) => config.image)).toEqual(['app:1', 'app:1', 'app:2']);
    expect(node.terminate().run(3).has('pods/web')).toBe(false);
  });

  it('keeps only the two newest instances in the runtime', () => {
    const node = capped(1).start().run(3).exit('web', 1).run(3).exit('web', 1).run(3).exit('web', 1);
    expect([...node.runtime.containers.values()].map(({ config }) => config.attempt)).toEqual([2, 3]);
  });
});

describe('a pod with init containers', () => {
  const side = containerOf('side', { restartPolicy: 'Always' });

  it('repeats one that fails, and starts nothing after it', () => {
    const node = new LoneKubelet().start({}, { initContainers: [containerOf('init', exits(1))] });
    expect([started(node), node.summary()]).toEqual(['init init', 'Pending init=Error web=PodInitializing']);
  });

  it('goes on while a sidecar that has started backs off', () => {
    const node = new LoneKubelet().start({}, { initContainers: [side, containerOf('init')] });
    expect(node.exit('side', 1).exit('side', 1).exit('init', 0).summary()).toBe(
      'Running side=Error init=Completed web=running',
    );
    expect(node.condition('Initialized')?.status).toBe('True');
  });

  it('succeeds when its main containers have, and stops the sidecar', () => {
    const containers = [containerOf('web'), containerOf('b')];
    const node = new LoneKubelet().start({}, { restartPolicy: 'Never', initContainers: [side], containers });
    expect(node.exit('b', 0).running()).toEqual(['side', 'web']);
    node.runtime.stopSeconds.set('side', 4);
    expect([node.exit('web', 0).status().phase, node.condition('Ready')?.status]).toEqual(['Running', 'False']);
    expect(node.run(4).summary()).toBe('Succeeded side=Completed b=Completed web=Completed');
    expect(node.calls('StopContainer')).toMatchObject([{ timeoutSeconds: 30 }]);
  });

  it('restarts a sidecar for a new image, but not an init container', () => {
    const init = containerOf('init');
    const node = new LoneKubelet().start({}, { initContainers: [side, init] });
    node.patch('pods/web', { spec: { initContainers: [side, init].map((each) => ({ ...each, image: 'app:2' })) } });
    expect(node.run(3).events('Killing')).toEqual(['Init container side definition changed']);
    expect(started(node)).toBe('side init side');
  });
});

describe('a new image', () => {
  const change = (node: LoneKubelet, image: string, more: object = {}) =>
    node.patch('pods/web', { spec: { containers: [containerOf('web', { image, ...more })] } }).run(4);

  it.each([
    ['Always', 'Running web=InvalidImageName'],
    ['Never', 'Succeeded web=Completed'],
  ])('that is invalid leaves a pod with the policy %s as %s', (restartPolicy, summary) => {
    const node = change(new LoneKubelet().start({}, { restartPolicy }), 'BAD');
    expect(node.summary()).toBe(summary);
    expect(node.events('Killing')).toEqual(['Container web definition changed, will be restarted']);
  });

  it.each([
    [{}, true],
    [{ readinessProbe: { exec: { command: ['true'] }, periodSeconds: 1 } }, false],
  ])('is not reported during its pull, except by a readiness probe: %j', (container, ready) => {
    const node = new LoneKubelet().start(container, { restartPolicy: 'Never' });
    node.runtime.delays.set('PullImage', 6);
    change(node, 'app:2', container);
    expect([node.summary(), node.containerStatus().ready]).toEqual(['Running web=running', ready]);
    expect(node.run(6).containerStatus()).toMatchObject({ image: 'app:2', restartCount: 1, ready: true });
  });
});

describe('an ephemeral container', () => {
  const debug = (node: LoneKubelet, fields: object = {}) =>
    node.patch('pods/web', { spec: { ephemeralContainers: [containerOf('debug', fields)] } }).run(2);

  it('joins its target, is never ready, and never restarts', () => {
    const node = debug(new LoneKubelet().start(), { targetContainerName: 'web' });
    expect(node.container('debug').config.pids).toEqual({ target: node.container().id });
    expect(node.containerStatus('debug')).toMatchObject({ ready: false, state: { running: {} } });
    expect(node.containerStatus('debug').started).toBeUndefined();
    expect([node.summary(), node.condition('Ready')?.status]).toEqual(['Running web=running', 'True']);
    loseSandbox(node.exit('debug', 1)).run(4);
    expect(started(node)).toBe('web debug web');
  });

  it('starts while the init containers run, unless its target has not', () => {
    const stuck = () => new LoneKubelet().start({}, { initContainers: [containerOf('init')] });
    expect(debug(stuck()).running()).toEqual(['init', 'debug']);
    expect(debug(stuck(), { targetContainerName: 'web' }).warnings()).toEqual([
      'Failed: Error: unable to find target container web',
    ]);
  });
});

describe('the rule RestartAllContainers', () => {
  const containers = [
    containerOf('web', rule('RestartAllContainers', 'In', 42)),
    containerOf('b', { lifecycle: { preStop: { sleep: { seconds: 20 } } } }),
  ];
  const spec = { restartPolicy: 'Never', initContainers: [containerOf('init')], containers };

  it('starts the pod again in its sandbox, without hooks, and leaves out ephemeral containers', () => {
    const node = new LoneKubelet().start({}, spec).exit('init', 0);
    node.patch('pods/web', { spec: { ephemeralContainers: [containerOf('debug')] } }).run(2);
    expect(node.condition('AllContainersRestarting')?.status).toBe('False');
    node.runtime.stopSeconds.set('b', 60);
    expect(node.exit('web', 42).condition('AllContainersRestarting')).toMatchObject({
      status: 'True',
      reason: 'RestartAllContainersStarted',
    });
    expect(node.run(3).summary()).toBe('Pending init=running b=RestartingAllContainers web=RestartingAllContainers');
    expect(node.containerStatus('b')).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 137 } } });
    expect(node.condition('Initialized')?.status).toBe('True');
    expect(node.exit('init', 0).summary()).toBe('Running init=Completed b=running web=running');
    expect(node.containerStatus().lastState).toEqual({
      terminated: { exitCode: 137, reason: 'RestartingAllContainers', message: expect.any(String) },
    });
    expect(node.containerStatus('debug')).toMatchObject({ restartCount: 0, state: { terminated: {} } });
    expect([started(node), node.calls('RunPodSandbox').length]).toEqual(['init web b debug init web b', 1]);
  });

  it.each([
    [0, 'Succeeded', 'PodCompleted'],
    [1, 'Failed', 'PodFailed'],
  ])('does not apply to exit code %i', (exitCode, phase, reason) => {
    const node = new LoneKubelet().start({ ...exits(exitCode), ...rule('RestartAllContainers', 'In', 42) });
    expect([node.status().phase, node.condition('AllContainersRestarting')?.reason]).toEqual([phase, reason]);
  });
});

describe('a pod that loses its sandbox', () => {
  it.each([
    ['Always', 'init web job init web job'],
    ['OnFailure', 'init web job init web'],
    ['Never', 'init web job'],
  ])('with the policy %s starts %s', (restartPolicy, order) => {
    const containers = [containerOf('web'), containerOf('job')];
    const node = new LoneKubelet().start(
      {},
      { restartPolicy, containers, initContainers: [containerOf('init', exits(0))] },
    );
    if (restartPolicy !== 'Always') node.exit('job', 0);
    expect(started(loseSandbox(node).run(4))).toBe(order);
    expect(node.status().phase).toBe(restartPolicy === 'Never' ? 'Failed' : 'Running');
    expect(node.events('SandboxChanged')).toHaveLength(1);
  });

  it.each([
    ['Always', {}, [0, 1], 'Running web=running'],
    ['Never', {}, [0], 'Failed web=Error'],
    ['OnFailure', exits(0), [0], 'Succeeded web=Completed'],
  ])('with the policy %s, counts a container whose events were missed', (restartPolicy, web, attempts, summary) => {
    const node = new LoneKubelet();
    const { eventStream } = node.runtime;
    node.runtime.eventStream = 0;
    node.start(web, { restartPolicy }).runtime.eventStream = eventStream;
    loseSandbox(node).run(4);
    expect(node.calls('CreateContainer').map(({ config }) => config.attempt)).toEqual(attempts);
    expect(node.summary()).toBe(summary);
  });

  it('repeats no attempt, even if the runtime lists no containers', () => {
    const node = new LoneKubelet();
    node.runtime.errors.set('ListContainers', 'rpc error: code = Unknown desc = broken');
    loseSandbox(loseSandbox(node.start()).run(4)).run(4);
    expect(node.calls('CreateContainer').map(({ config }) => config.attempt)).toEqual([0, 1, 2]);
  });

  it('keeps one earlier sandbox, for its logs', () => {
    const node = loseSandbox(loseSandbox(new LoneKubelet().start()).run(3)).run(3);
    expect([...node.runtime.sandboxes.values()].map(({ config }) => config.attempt)).toEqual([1, 2]);
  });
});

describe('a failure of the runtime', () => {
  // biome-ignore format: one line for each case
  it.each([
    ['RunPodSandbox', 'ContainerCreating', 'FailedCreatePodSandBox: Failed to create pod sandbox: rpc error: code = Unknown desc = broken'],
    ['CreateContainer', 'CreateContainerError', 'Failed: Error: broken'],
    ['StartContainer', 'RunContainerError', 'Failed: Error: broken'],
  ] as const)('in %s is reported, and tried again after 10 to 15 seconds', (method, reason, warning) => {
    const node = new LoneKubelet();
    node.runtime.errors.set(method, 'rpc error: code = Unknown desc = broken');
    expect([node.start().summary(), ...new Set(node.warnings())]).toEqual([`Pending web=${reason}`, warning]);
    node.runtime.errors.clear();
    expect(node.run(14).summary()).toBe('Running web=running');
    expect(gaps(node.calls(method)).at(-1)).toBeGreaterThanOrEqual(10);
  });

  it("to set up the network holds up only pods without the host's network", () => {
    const node = new LoneKubelet({ prepare: ({ runtime }) => (runtime.isNetworkReady = false) });
    expect(
      node
        .put(podOf('host', {}, { hostNetwork: true }))
        .start()
        .running(),
    ).toEqual(['host']);
    expect(node.events('NetworkNotReady')[0]).toBe(
      'network is not ready: container runtime network not ready: NetworkReady=false reason:NoPlugin message:no CNI',
    );
    node.runtime.isNetworkReady = true;
    expect(node.run(10).running()).toEqual(['host', 'web']);
  });

  it('to list containers is followed by another list', () => {
    const node = new LoneKubelet().start({}, { restartPolicy: 'Never' });
    node.runtime.errors.set('ListContainers', 'broken');
    expect(node.exit('web', 0).status().phase).toBe('Running');
    node.runtime.errors.clear();
    expect(node.run(2).status().phase).toBe('Succeeded');
  });
});

describe('a kubelet that restarts', () => {
  it('keeps readiness, start time and address, and admits no running pod again', () => {
    const probe = { exec: { command: ['check'] }, periodSeconds: 2, failureThreshold: 9 };
    const node = new LoneKubelet().start({ readinessProbe: probe, startupProbe: probe }).run(3);
    const before = node.status();
    node.restart(() => {
      node.runtime.failing.add('check');
      node.write('/proc/meminfo', 'MemTotal: 2097152 kB');
      node.patch('nodes/node', { spec: { taints: [{ key: 'k', effect: 'NoExecute' }] } });
    });
    const containerStatuses = [{ ...before.containerStatuses![0], imageID: expect.any(String) }];
    expect(node.status()).toEqual({ ...before, containerStatuses });
    expect(before).toMatchObject({ podIP: POD_IP, containerStatuses: [{ ready: true }] });
  });

  it('does not start a finished pod again, even if the runtime has forgotten it', () => {
    const node = new LoneKubelet().start(exits(0), { restartPolicy: 'OnFailure' });
    const before = node.status();
    expect(node.restart().status()).toEqual(before);
    node.restart(() => {
      node.runtime.sandboxes.clear();
      node.runtime.containers.clear();
    });
    expect([node.status(), started(node)]).toEqual([before, 'web']);
    expect(node.terminate().run(2).has('pods/web')).toBe(false);
  });

  it('leaves the status of a pod as it is that failed before it had a sandbox', () => {
    const status = { phase: 'Failed', reason: 'OutOfcpu' };
    const node = new LoneKubelet().put({ ...podOf('web'), status }).run(15);
    expect([node.status(), node.runtime.sandboxes.size]).toEqual([status, 0]);
  });

  it('finishes what happened meanwhile: stops deleted and failed pods, and restarts exited containers', () => {
    const node = new LoneKubelet().put(podOf('gone'), podOf('ending'), podOf('failed')).start();
    node.restart(() => {
      node
        .remove('pods/gone')
        .terminate(5, 'ending')
        .patch('pods/failed', { status: { phase: 'Failed', reason: 'Lost' } });
      node.exit('web', 1);
    });
    expect([node.run(2).running(), node.has('pods/ending'), node.warnings()]).toEqual([['web'], false, []]);
    expect(node.status('failed')).toMatchObject({ phase: 'Failed', reason: 'Lost' });
    expect(node.containerStatus()).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 1 } } });
    expect([...node.runtime.sandboxes.values()].map(({ config }) => config.name)).toEqual(['failed', 'web']);
  });

  it('adopts no container of an old sandbox, so the init containers run again in the new one', () => {
    const node = new LoneKubelet().start({}, { initContainers: [containerOf('init', exits(0))] }).run(2);
    const { config } = node.calls('RunPodSandbox')[0]!;
    let sandboxId = '';
    node.restart(() => {
      sandboxId = loseSandbox(node).act((io) => node.runtime.runSandbox(io, { ...config, attempt: 1 })).id;
    });
    expect([started(node.run(3)), node.calls('RunPodSandbox').length]).toEqual(['init web init web', 1]);
    expect([node.container('init').sandboxId, node.container().sandboxId]).toEqual([sandboxId, sandboxId]);
    expect([node.summary(), node.containerStatus().restartCount]).toEqual(['Running init=Completed web=running', 1]);
  });

  it('goes on with the restart count of the status if the runtime has lost the container', () => {
    const node = new LoneKubelet().start().exit('web', 1);
    node.restart(() => {
      node.runtime.sandboxes.clear();
      node.runtime.containers.clear();
    });
    expect(node.containerStatus().restartCount).toBeGreaterThanOrEqual(1);
    expect(node.summary()).toBe('Running web=running');
  });

  it('counts activeDeadlineSeconds from the start of the pod, also after they are lowered', () => {
    const node = new LoneKubelet().start({}, { activeDeadlineSeconds: 100 }).restart();
    expect(
      node
        .patch('pods/web', { spec: { activeDeadlineSeconds: 10 } })
        .run(3)
        .running(),
    ).toEqual(['web']);
    expect(node.run(3).status()).toMatchObject({ phase: 'Failed', reason: 'DeadlineExceeded' });
  });
});

it('sets no deadline on a pod that has finished', () => {
  const node = new LoneKubelet().start(exits(0), { restartPolicy: 'Never', activeDeadlineSeconds: 5 }).run(5);
  expect([node.status().phase, node.events('DeadlineExceeded')]).toEqual(['Succeeded', []]);
});

it('removes a sandbox that crictl has started for no pod', () => {
  const node = new LoneKubelet().start();
  const { config } = node.calls('RunPodSandbox')[0]!;
  node.act((io) => node.runtime.runSandbox(io, { ...config, isManual: true }));
  expect([...node.run(3).runtime.sandboxes.keys()]).toEqual([node.container().sandboxId]);
  expect(node.events('SandboxChanged')).toEqual([]);
});

it('starts no container before it has read the Services', () => {
  const node = new LoneKubelet({ prepare: ({ api }) => api.answers.set('GET services', () => 'reset') });
  expect(node.start().containerStatus().state?.waiting).toEqual({
    reason: 'CreateContainerConfigError',
    message: 'services have not yet been read at least once, cannot construct envvars',
  });
  node.put(objectOf('Service', 'db', { spec: { clusterIP: '10.96.0.5' } })).api.answers.clear();
  expect(node.run(16).container().config.env).toContainEqual({ name: 'DB_SERVICE_HOST', value: '10.96.0.5' });
});
