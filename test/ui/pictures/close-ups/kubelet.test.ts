import { expect, test } from 'vitest';
import type { NodePod } from '../../../../src/sim/cluster/observe/close-ups/node-pods.ts';
import { CRI_PORT } from '../../../../src/sim/k8s/api/protocols/cri.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { controlsOfNode } from '../../../../src/ui/pictures/close-ups/kubelet/controls.ts';
import { otherPods, shownPods } from '../../../../src/ui/pictures/close-ups/kubelet/data.ts';
import { type Emphasis, kubeletCloseUp, pictureOfNode } from '../../../../src/ui/pictures/close-ups/kubelet/kubelet.ts';
import { kubeletMechanism } from '../../../../src/ui/pictures/close-ups/kubelet/mechanism.ts';
import { messageOf, moveOf } from '../../../../src/ui/pictures/close-ups/kubelet/moves.ts';
import type { NodeReading } from '../../../../src/ui/pictures/close-ups/kubelet/node.ts';
import { PodNarrator } from '../../../../src/ui/pictures/close-ups/kubelet/pod-narrator.ts';
import { termsOf, wordingOf } from '../../../../src/ui/pictures/close-ups/kubelet/pod-row.ts';
import { situationOf } from '../../../../src/ui/pictures/close-ups/kubelet/situation.ts';
import { pictureOfStandIn } from '../../../../src/ui/pictures/close-ups/kubelet/stand-in.ts';
import { kubeletWords } from '../../../../src/ui/pictures/close-ups/kubelet/words.ts';
import { isReady, objectOf, type Parts, podOf, timeAt } from '../../../support/plain-objects.ts';
import { cases, outline, outlines } from './cases.ts';
import { bornAt, changeOf, eventFor, has, plainCluster, sends, together } from './plain-cluster.ts';

const words = kubeletWords.en;
const running = {
  id: '0123456789abcdef',
  state: 'running',
  startedAtMs: 50_000,
  finishedAtMs: 0,
  config: { attempt: 0 },
};
const exited = (exitCode?: number, fields: object = {}) => ({
  ...running,
  state: 'exited',
  exitCode,
  finishedAtMs: 95_000,
  ...fields,
});
const ended = (exitCode?: number, fields: object = {}) => {
  const instance = exited(exitCode, fields);
  return { newest: instance, lastExit: instance };
};
const restarted = (lastExit: object = exited(1)) => ({ newest: { ...running, config: { attempt: 2 } }, lastExit });
const unmade = { newest: undefined };
const deleted = { metadata: { deletionTimestamp: timeAt(130) } };
const imageSpec = { image: 'library/nginx:1.27' };

/** Unless the fields say otherwise, it runs and is ready. @param worker  what the kubelet knows of it */
function container(fields: object = {}, worker: object = {}) {
  const known = {
    name: 'app',
    kind: 'main',
    state: 'Running',
    ready: true,
    started: true,
    probes: new Map(),
    ...worker,
  };
  return { name: 'app', kind: 'main', spec: imageSpec, newest: running, worker: known, ...fields };
}

const stuck = (state: string, fields: object = unmade, worker: object = {}) => ({
  containers: [container(fields, { state, ...worker })],
});
const probed = (probe: string, worker: object = {}, spec: object = {}) =>
  stuck('Running', { spec }, { probes: new Map([[probe, { isActive: true, passing: false, streak: 2 }]]), ...worker });
const inState = (state: string, fields: object = {}) => ({ worker: { state, pod: podOf('web'), ...fields } });
const terminating = inState('Terminating', { pod: podOf('web', 'node-1', deleted) });
const early = (state: string, fields: object = {}) => ({ ...inState(state, fields), ...stuck('') });
const stored = (parts: Parts) => ({ stored: podOf('web', 'node-1', parts) });

/** Unless the fields say otherwise, it is Ready on the node and in the API. */
function pod(fields: object = {}, name = 'web'): NodePod {
  return {
    ...{ uid: name, name, namespace: 'default', isStatic: false, createdMs: 0, sandbox: { ip: '10.0.0.2' } },
    ...{
      stored: podOf(name, 'node-1'),
      spec: { restartPolicy: 'Always', volumes: [{ configMap: {} }] },
      containers: [container()],
    },
    ...inState('Running', { status: isReady() }),
    ...fields,
  } as unknown as NodePod;
}

function nodeWith(pods: NodePod[], fields: object = {}): NodeReading {
  return {
    ...{ state: plainCluster().state, host: 'node-1', nowMs: 100_000, isKubeletActive: true, isRuntimeActive: true },
    ...{ outages: [], pods, isReady: true, judgedMs: 0, lease: { renewedMs: 97_000, ageSeconds: 3, isLate: false } },
    ...fields,
  } as unknown as NodeReading;
}

const down = { isKubeletActive: false, outages: ['kubeletStopped'] };
const off = { isKubeletActive: false, isRuntimeActive: false, outages: ['power'] };
const stopping = { runtime: { stopDeadlines: new Map([[running.id, 104.5 * SECOND]]) } };
const recorded = (event: string, messages: string[], seconds = 90) => ({
  kubelet: {
    recorder: {
      similar: new Map([[`default/Pod/web/web|${event}`, { at: seconds * SECOND, messages }]]),
      seen: new Map(),
    },
  },
});
const killed = (seconds = 90, name = 'app') =>
  recorded('Normal|Killing', [`Container ${name} failed liveness probe`], seconds);
const pullFails = (message: string) =>
  stuck('ImagePullBackOff', unmade, {
    waiting: { reason: 'ImagePullBackOff', message },
    pullBackOffMs: 20_000,
    pullBackOffAtMs: 85_000,
  });
const crashes = (fields: object = {}, backOffMs = 10_000) =>
  stuck('CrashLoopBackOff', ended(137, fields), { backOffMs, current: { finishedAtMs: 95_000 } });
const limited = { spec: { resources: { limits: { memory: '64Mi' } } } };

type Case = [pod: object, node?: object];

const rowOf = ([fields, nodeFields]: Case) =>
  pictureOfNode(nodeWith([pod(fields)], nodeFields), {}, words).pods.items[0]!;

cases(
  'a pod',
  (given: Case) => {
    const node = nodeWith([pod(given[0])], given[1]);
    const placed = { pod: node.pods[0]!, situation: situationOf(node, node.pods[0]!) };
    const [{ track, health, label, why }, terms] = [rowOf(given), termsOf(node, placed, words)];
    const signs = track.map((each) => ({ passed: '✓', skipped: '·', lost: '✗' })[each]).join('');
    const move = moveOf(messageOf(placed.situation.kind, terms, words), node, 'web');
    return [
      outline([`${signs} ${health}: ${label}`.trim(), why]),
      `${wordingOf(node, placed, terms, words).sentence} [${move.from.key} ${move.isLost ? '✗' : '→'} ${move.to[0]?.key}: ${move.label}]`,
    ];
  },
  [
    ['is Ready', [{}], ['✓✓✓✓·✓ good: Ready', 'web has passed every station and is Ready. [kubelet → api: Ready]']],
    [
      'is unknown to its kubelet',
      [{ worker: undefined, sandbox: undefined, ...stuck('') }],
      [
        'off: not begun | bound to node-1; its kubelet has yet to hear of it',
        'web is bound to node-1. Nothing of it runs yet. [api → kubelet: pod spec]',
      ],
    ],
    [
      'mounts its volumes',
      [early('Pending')],
      ['working: mounting', 'The kubelet first mounts the volumes of web. [kubelet → pod: volumes]'],
    ],
    [
      'cannot mount them',
      [early('Pending', { mountFailures: 1 }), recorded('Warning|FailedMount', ['old', 'mount: not found: unknown'])],
      ['broken: stuck | FailedMount | not found', 'web is stuck: FailedMount. [kubelet → api: Warning]'],
    ],
    [
      'gets a sandbox after it has mounted them',
      [{ ...early('ContainerCreating', { mounted: true, mountFailures: 1 }), sandbox: undefined, spec: {} }],
      [
        '· working: creating the sandbox',
        'It asks containerd for a sandbox, which the containers will share. [kubelet → runtime: RunPodSandbox]',
      ],
    ],
    [
      'gets an address',
      [early('ContainerCreating')],
      ['✓✓ working: 10.0.0.2', 'The CNI plugin gives the sandbox its address, 10.0.0.2. [runtime → pod: 10.0.0.2]'],
    ],
    [
      'uses the address of its node',
      [{ ...early('ContainerCreating'), sandbox: { ip: '' } }],
      [
        '✓✓ working: hostNetwork',
        "With hostNetwork, the sandbox uses the node's own address. [runtime → pod: hostNetwork]",
      ],
    ],
    [
      'waits for the network',
      [{ ...early('NetworkNotReady'), sandbox: undefined }],
      ['✓✗ broken: stuck | NetworkNotReady', 'web is stuck: NetworkNotReady. [kubelet → api: Warning]'],
    ],
    [
      'gets no sandbox',
      [early('FailedCreatePodSandBox'), recorded('Warning|FailedCreatePodSandBox', ['exit status: 1'])],
      ['✓ broken: stuck | FailedCreatePodSandBox', 'web is stuck: FailedCreatePodSandBox. [kubelet → api: Warning]'],
    ],
    [
      'gets no network',
      [early('FailedCreatePodSandBox'), recorded('Warning|FailedCreatePodSandBox', ['failed to setup network: no IP'])],
      [
        '✓✓ broken: stuck | FailedCreatePodSandBox | no IP',
        'web is stuck: FailedCreatePodSandBox. [kubelet → api: Warning]',
      ],
    ],
    [
      'looks for its image',
      [stuck('Pulling')],
      [
        '✓✓✓ working: nginx:1.27',
        'The kubelet looks for nginx:1.27 on the node first. [kubelet → runtime: ImageStatus]',
      ],
    ],
    [
      'pulls it',
      [
        stuck('Pulling', ended(1)),
        {
          kubelet: {
            pulls: [{ waiting: [] }, { waiting: [{ uid: 'other' }, { uid: 'web' }] }],
            recorder: recorded('', []).kubelet.recorder,
          },
        },
      ],
      [
        '✓✓✓ working: pulling | nginx:1.27 from its registry',
        'containerd pulls nginx:1.27 from its registry. [kubelet → runtime: PullImage]',
      ],
    ],
    [
      'cannot pull it',
      [pullFails('pull: not found')],
      [
        '✓✓✓ broken: ImagePullBackOff | cannot pull nginx:1.27 | back-off 20 s: again in 5 s | not found',
        'The pull fails. The kubelet waits 20 s before it tries again. [kubelet ✗ runtime: PullImage]',
      ],
    ],
    [
      "hides a registry's misleading answer",
      [pullFails('repository does not exist: authorization failed'), { nowMs: 105_000 }],
      [
        '✓✓✓ broken: ImagePullBackOff | cannot pull nginx:1.27 | back-off 20 s: again soon',
        'The pull fails. The kubelet waits 20 s before it tries again. [kubelet ✗ runtime: PullImage]',
      ],
    ],
    [
      'has an invalid image',
      [stuck('InvalidImageName', unmade, { waiting: { reason: 'InvalidImageName' } })],
      ['✓✓✓ broken: stuck | InvalidImageName', 'web is stuck: InvalidImageName. [kubelet → api: Warning]'],
    ],
    [
      'lacks its configuration',
      [stuck('CreateContainerConfigError', unmade, { waiting: { reason: 'CreateContainerConfigError' } })],
      [
        '✓✓✓✓· broken: stuck | CreateContainerConfigError',
        'web is stuck: CreateContainerConfigError. [kubelet → api: Warning]',
      ],
    ],
    [
      'runs an init container',
      [{ containers: [container({ kind: 'init' }), container(unmade, { state: '' })] }],
      [
        '✓✓✓✓ working: initializing | app must finish before the others start',
        'The init container app must finish first. [kubelet → runtime: StartContainer]',
      ],
    ],
    [
      'starts after its init container',
      [
        {
          containers: [
            container({ kind: 'init', ...ended(0) }, { state: 'Completed' }),
            container(unmade, { state: 'ContainerCreating' }),
          ],
        },
      ],
      [
        '✓✓✓✓✓ working: starting',
        'containerd creates the container in the sandbox, and starts it. [kubelet → runtime: StartContainer]',
      ],
    ],
    [
      'has just started',
      [inState('Running')],
      ['✓✓✓✓· working: running', 'web runs, but is not Ready yet. [runtime → kubelet: Running]'],
    ],
    [
      'waits for its gates',
      [
        {
          ...inState('Running', {
            status: {
              conditions: [
                { type: 'Initialized', status: 'True' },
                { type: 'Ready', status: 'False' },
              ],
            },
          }),
          spec: { readinessGates: [{}] },
        },
      ],
      [
        '·✓✓✓·✓ working: waiting | running, but not Ready until its readiness gates are true',
        'web waits for its readiness gates. [kubelet → api: ContainersReady]',
      ],
    ],
    [
      'waits for its startup probe',
      [stuck('Running', { spec: { startupProbe: {}, readinessProbe: {} } }, { ready: false, started: false })],
      [
        '✓✓✓✓·✓ working: probing | running, but not Ready until its startup probe passes',
        'web runs, and waits for its startup probe. [kubelet → pod: startup?]',
      ],
    ],
    [
      'waits for its readiness probe',
      [stuck('Running', { spec: { startupProbe: {}, readinessProbe: {} } }, { ready: false })],
      [
        '✓✓✓✓·✓ working: probing | running, but not Ready until its readiness probe passes',
        'web runs, and waits for its readiness probe. [kubelet → pod: readiness?]',
      ],
    ],
    [
      'fails its liveness probe',
      [
        probed('liveness', { ready: false }, { livenessProbe: { failureThreshold: 5 } }),
        recorded('Warning|Unhealthy', ['Liveness probe failed with statuscode: 500', 'Readiness probe failed: no']),
      ],
      [
        '✓✓✓✓·✓ warning: failing | liveness probe failed 2 of 5 times | then it is killed | HTTP 500',
        'The liveness probe fails. At 5 in a row, the container is killed. [kubelet ✗ pod: liveness?]',
      ],
    ],
    [
      'fails its readiness probe, and is still Ready',
      [probed('readiness')],
      [
        '✓✓✓✓·✓ warning: failing | readiness probe failed 2 of 3 times | then not Ready',
        'The readiness probe fails. At 3 in a row, the pod is not Ready. [kubelet ✗ pod: readiness?]',
      ],
    ],
    [
      'is unready',
      [probed('readiness', { ready: false })],
      [
        '✓✓✓✓·✓ broken: unready | readiness probe fails: no traffic, but no restart',
        'Readiness fails: the pod gets no traffic, but is not restarted. [kubelet ✗ pod: readiness?]',
      ],
    ],
    [
      'has exited',
      [stuck('Running', ended(3))],
      ['✓✓✓✓· broken: exit 3', "The container's process ends (exit 3). [runtime → kubelet: exit 3]"],
    ],
    [
      'was killed for its memory',
      [stuck('Starting', { ...limited, ...ended(137, { isOomKilled: true }) }, { waiting: {} })],
      [
        '✓✓✓✓· broken: OOMKilled | memory limit 64Mi',
        'The container uses too much memory, so the kernel kills it. [runtime → kubelet: OOMKilled]',
      ],
    ],
    [
      "was killed for the node's memory",
      [stuck('Running', { ...limited, ...ended(137, { isOomKilled: true, isKilledForNode: true }) })],
      [
        '✓✓✓✓· broken: OOMKilled | out of memory',
        'The container uses too much memory, so the kernel kills it. [runtime → kubelet: OOMKilled]',
      ],
    ],
    [
      'restarts',
      [stuck('Creating', ended(1))],
      [
        '✓✓✓✓· working: restarting | a new container after exit 1',
        'The kubelet starts a new container in the same pod. [kubelet → runtime: StartContainer]',
      ],
    ],
    [
      'backs off',
      [crashes(), killed()],
      [
        '✓✓✓✓· broken: exit 137 | liveness probe failed | CrashLoopBackOff 10 s: again in 5 s',
        'It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff. [kubelet → api: CrashLoopBackOff]',
      ],
    ],
    [
      'has restarted lately',
      [stuck('Running', restarted()), killed()],
      [
        '✓✓✓✓·✓ good: Ready | restarted after exit 1 | liveness probe failed',
        'web has passed every station and is Ready. [kubelet → api: Ready]',
      ],
    ],
    [
      'runs its preStop hook',
      [
        { ...terminating, ...stuck('Running', {}, { termination: { step: 'preStop', deadline: 130 * SECOND } }) },
        killed(),
      ],
      [
        '✓✓✓✓· warning: preStop | stopping: first the hook, then SIGTERM | 30 s of grace left',
        'The grace period begins, and the preStop hook runs first. [kubelet → pod: preStop]',
      ],
    ],
    [
      'gets SIGTERM',
      [terminating, stopping],
      [
        '✓✓✓✓· warning: SIGTERM | asked to stop: SIGKILL in 5 s',
        'The process gets SIGTERM, and may use the rest of its grace period. [runtime → pod: SIGTERM]',
      ],
    ],
    [
      'gets SIGTERM for its probe',
      [{}, { ...stopping, ...killed() }],
      [
        '✓✓✓✓· warning: SIGTERM | liveness probe failed | asked to stop: SIGKILL in 5 s',
        'The liveness probe failed, so the container gets SIGTERM. [runtime → pod: SIGTERM]',
      ],
    ],
    [
      'cannot be stopped while containerd is down',
      [terminating, { ...stopping, isRuntimeActive: false }],
      [
        '✓✓✓✓· warning: stopping',
        'The kubelet wants to stop web, which still runs. [kubelet ✗ runtime: StopContainer]',
      ],
    ],
    [
      'was stopped with SIGKILL',
      [{ ...terminating, ...stuck('', ended(137)) }],
      [
        '✓✓✓✓· off: exit 137 | ended by SIGKILL | the pod is being removed',
        'The process has not ended by itself: SIGKILL ends it (exit 137). [runtime → pod: SIGKILL]',
      ],
    ],
    [
      'was removed before it started',
      [early('Terminated', { removed: true })],
      [
        'off: ended | the pod is being removed',
        'Nothing runs any more. The kubelet removes sandbox and volumes. [kubelet → runtime: StopPodSandbox]',
      ],
    ],
    [
      'cannot be killed',
      [inState('FailedKillPod')],
      ['✓✓✓✓· broken: stuck | FailedKillPod', 'web is stuck: FailedKillPod. [kubelet → api: Warning]'],
    ],
    [
      'has completed, whatever its sidecar says',
      [{ ...inState('Terminated'), containers: [container({ kind: 'sidecar', ...ended(143) }), container(ended(0))] }],
      ['✓✓✓✓✓ off: Completed', 'web has completed, and is not restarted. [kubelet → api: Succeeded]'],
    ],
    [
      'has failed in its init container',
      [{ ...inState('Terminated'), containers: [container({ kind: 'init', ...ended(2) }), container(unmade)] }],
      ['✓✓✓✓ broken: exit 2 | it is not restarted', 'web has failed for good: exit 2. [kubelet → api: Failed]'],
    ],
    [
      'was rejected',
      [early('Terminated', { verdict: { phase: 'Failed', reason: 'OutOfcpu', message: 'no room' } })],
      [
        'broken: Failed | OutOfcpu | it is not restarted | no room',
        'web has failed for good: OutOfcpu. [kubelet → api: Failed]',
      ],
    ],
    [
      'runs on without a kubelet',
      [{}, down],
      [
        '✓✓✓✓· good: still running | nobody probes it, and nobody would restart it',
        'web runs on: a container needs no kubelet. [runtime ✗ kubelet: Running]',
      ],
    ],
    [
      'stays dead without a kubelet',
      [stuck('Running', ended(0)), down],
      [
        '✓✓✓✓· broken: exit 0 | the API still says Running | nobody restarts it',
        'The container has ended, and nobody is there to restart it. [runtime ✗ kubelet: exit 0]',
      ],
    ],
    [
      'is not taken further without a kubelet',
      [stuck(''), down],
      [
        '✓✓✓ warning: no container | the API still says Running | no kubelet takes it further',
        'No kubelet starts the containers of web. [api ✗ kubelet: pod spec]',
      ],
    ],
    [
      'has ended with its machine',
      [{ sandbox: undefined, ...stuck('', ended()) }, off],
      [
        '✗ broken: nothing runs | the API still says Running',
        'web has ended with its machine. [api ✗ kubelet: pod spec]',
      ],
    ],
    [
      'only runs if the node controller has overruled its kubelet',
      [stored({ status: isReady('False') }), { isReady: false, outages: ['api'] }],
      ['✓✓✓✓·✓ good: running', 'web runs, but the API does not count it as Ready. [kubelet ✗ api: Ready]'],
    ],
  ],
);

cases(
  'the situation',
  ([fields, nodeFields]: Case) => {
    const { kind, station } = situationOf(nodeWith([], nodeFields), pod(fields));
    return `${kind} at ${station}`;
  },
  [
    [
      'ignores the first stations while a container runs',
      [inState('Pending', { status: isReady() })],
      'ready at probes',
    ],
    [
      'is that of the container in trouble',
      [{ containers: [container(unmade, { state: 'Creating' }), ...probed('liveness').containers] }],
      'probeFails at probes',
    ],
    [
      'is else that of a container before its probes',
      [
        {
          containers: [
            container({ spec: { readinessProbe: {} } }, { ready: false }),
            container(unmade, { state: 'Creating' }),
          ],
        },
      ],
      'starting at start',
    ],
    [
      'ignores a container without a worker',
      [{ containers: [container(), container({ ...unmade, worker: undefined })] }],
      'ready at probes',
    ],
    [
      'ignores probes that pass, rest or have no result',
      [
        stuck(
          'Running',
          {},
          {
            probes: new Map([
              ['startup', { passing: false, streak: 1 }],
              ['liveness', { isActive: true, passing: true, streak: 1 }],
              ['readiness', { isActive: true, passing: false }],
            ]),
          },
        ),
      ],
      'ready at probes',
    ],
    ['is mounting before any failure', [early('Pending', { mountFailures: 0 })], 'mounting at volumes'],
    [
      'finds Ready among other conditions',
      [inState('Running', { status: { conditions: [{ type: 'Initialized' }, ...isReady().conditions] } })],
      'ready at probes',
    ],
    [
      'does not wait for the pull of another pod',
      [stuck('Pulling'), { kubelet: { pulls: [{ waiting: [{ uid: 'other' }] }] } }],
      'findingImage at image',
    ],
    ['is started during a postStart hook', [stuck('PostStart', {})], 'started at start'],
    [
      'is started before a container without probes is ready',
      [stuck('Running', {}, { ready: false, started: false })],
      'started at start',
    ],
    [
      'is stopping once a termination has begun',
      [stuck('Running', {}, { termination: { step: 'stop' } })],
      'stopping at start',
    ],
    ['is init while that container is created', [stuck('Starting', { ...unmade, kind: 'init' })], 'init at init'],
    ['is init after that container has succeeded', [stuck('Running', { ...ended(0), kind: 'init' })], 'init at init'],
    ['is exited after that container has failed', [stuck('Running', { ...ended(1), kind: 'init' })], 'exited at init'],
    ['is exited after another has succeeded', [stuck('Running', ended(0))], 'exited at start'],
    ['is restarting while a known image is checked', [stuck('Pulling', ended(1))], 'restarting at start'],
    ['is a back-off after the first failed pull', [stuck('ErrImagePull')], 'pullBackOff at image'],
    ['is blocked by a failed mount', [early('FailedMount')], 'blocked at volumes'],
    ['is blocked by a sandbox that cannot be removed', [early('FailedKillPod')], 'blocked at sandbox'],
    ['is dead while containerd is down', [crashes(), { isRuntimeActive: false }], 'dead at start'],
    ['is unwatched before the worker has a state', [inState('')], 'unwatched at start'],
    [
      'follows the API once the worker has settled',
      [{ ...early('Running', { settled: true }), ...stored({ status: { phase: 'Failed' } }) }],
      'failed at volumes',
    ],
    [
      'follows a running container rather than the API',
      [stored({ status: { phase: 'Failed' } }), down],
      'unwatched at start',
    ],
    [
      'lets an init container end without a kubelet',
      [{ sandbox: undefined, containers: [container({ kind: 'init', ...ended(0) }), container(unmade)] }, down],
      'halted at sandbox',
    ],
    [
      "lets one of a Job's containers succeed",
      [{ spec: {}, containers: [container(ended(0)), container()] }, down],
      'unwatched at start',
    ],
    [
      "does not let one of a Job's containers fail",
      [{ spec: {}, containers: [container(ended(1)), container()] }, down],
      'dead at start',
    ],
    [
      "does not let one of a server's containers end",
      [{ containers: [container(ended(0)), container()] }, down],
      'dead at start',
    ],
  ],
);

test.each([
  ['csi', 'stuck'],
  ['configMap', 'mounting'],
])('after a failed attachment, a pod with a %s volume is %s', (source, label) => {
  const { state, put } = plainCluster();
  put(objectOf('Event', 'e', { involvedObject: { uid: 'web' }, reason: 'FailedAttachVolume' }));
  expect(rowOf([{ ...early('Pending'), spec: { volumes: [{ secret: {} }, { [source]: {} }] } }, { state }]).label).toBe(
    label,
  );
});

function evicting(paused: boolean) {
  const { state, run } = plainCluster();
  const own = new Map([['taint-eviction-controller', new Map([['default/web', { dueMs: 130_500 }]])]]);
  run('cp-1/kube-controller-manager', { client: {}, own }, { paused });
  return { state, isTainted: true };
}

cases(
  'the remarks',
  (given: Case) => {
    const { stored, label, why } = rowOf(given);
    return outline([stored, label, why]);
  },
  [
    [
      'say that a pod outlives its object',
      [{ stored: undefined }],
      'off: not in the API | running | not in the API, but it still runs here',
    ],
    [
      'say that a deletion has not reached the kubelet',
      [{ ...stored(deleted), ...stuck('') }],
      'working: 1/1 Terminating | starting | deleted in the API',
    ],
    [
      'say that an eviction has not reached the kubelet',
      [
        {
          ...terminating,
          ...stored({ ...deleted, status: { conditions: [{ type: 'DisruptionTarget', status: 'True' }] } }),
        },
        down,
      ],
      'working: 1/1 Terminating | still running | evicted in the API, but it still runs here | nobody probes it, and nobody would restart it',
    ],
    [
      'leave out a deletion that the kubelet knows',
      [{ ...inState('Terminating', { removed: true }), stored: undefined }, killed()],
      'off: not in the API | stopping',
    ],
    [
      'count down to an eviction',
      [{}, { ...evicting(false), isReady: false }],
      'good: 1/1 Running | Ready | tolerates the taint: evicted in 31 s',
    ],
    ['do not count down while the manager is frozen', [{}, evicting(true)], 'good: 1/1 Running | Ready'],
    [
      'say that a static pod needs no API',
      [{ isStatic: true, stored: undefined }, { outages: ['api'] }],
      'off: not in the API | Ready | a static pod comes from a manifest, and needs no API',
    ],
    ['say nothing about a static pod otherwise', [{ isStatic: true }], 'good: 1/1 Running | Ready'],
    [
      'warn of a stale status',
      [stuck('Running', ended(1)), down],
      'warning: 1/1 Running | exit 1 | the API still says Running | nobody restarts it',
    ],
    [
      'do not warn if the API has no running container',
      [
        {
          ...stuck('Running', ended(1)),
          ...stored({ status: { containerStatuses: [{ state: { waiting: { reason: 'Error' } } }] } }),
        },
        down,
      ],
      'broken: 0/1 Error | exit 1 | nobody restarts it',
    ],
    [
      'leave out a deletion that the kubelet has heard of',
      [{ ...terminating, ...stored(deleted) }],
      'working: 1/1 Terminating | stopping',
    ],
    [
      'still call a pod Ready before the API does',
      [stored({ status: { ...isReady('False'), containerStatuses: [{ state: { running: {} } }] } })],
      'working: 0/1 Running | Ready',
    ],
    [
      'do not warn while one of two containers runs',
      [{ containers: [container(), container(ended(1))] }, down],
      'good: 1/1 Running | exit 1 | nobody restarts it',
    ],
    [
      'explain the restart of one of two containers',
      [{ containers: [container(), container(restarted())] }],
      'good: 1/1 Running | Ready | restarted after exit 1',
    ],
    [
      'leave out a restart while a probe fails',
      [
        stuck('Running', restarted(), {
          ready: false,
          probes: new Map([['readiness', { isActive: true, passing: false, streak: 1 }]]),
        }),
      ],
      'good: 1/1 Running | unready | readiness probe fails: no traffic, but no restart',
    ],
    [
      'forget a restart after a minute',
      [stuck('Running', restarted(exited(1, { finishedAtMs: 40_000 })))],
      'good: 1/1 Running | Ready',
    ],
    ['blame no probe before the start', [stuck('Running', ended(1)), killed(49)], 'good: 1/1 Running | exit 1'],
    ['blame no probe after the end', [stuck('Running', ended(1)), killed(96)], 'good: 1/1 Running | exit 1'],
    [
      "blame no other container's probe",
      [stuck('Running', ended(1)), killed(90, 'side')],
      'good: 1/1 Running | exit 1',
    ],
  ],
);

test('a row lists its containers, restarts and waits', () => {
  const containers = [
    container({ name: 'first', kind: 'init', ...ended(0) }, { state: 'Completed' }),
    container({ ...restarted(), ...limited, kind: 'sidecar' }),
    ...crashes({ config: { attempt: 1 } }, 30_000).containers,
    container(unmade, { state: '' }),
  ];
  const row = rowOf([{ isStatic: true, containers }]);
  expect(outlines(row.briefFact, row.facts, row.backOff, row.containers)).toEqual([
    '↺ 3',
    '3 restarts',
    'static',
    'at 2 · steps(10 s | 20 s | 30 s | 40 s | 80 s | 160 s | 300 s)',
    'facts(init | exit 0 | nginx:1.27) · first · state(off: Exited)',
    'facts(sidecar | 2 restarts | last exit 1 | limit 64Mi | 10.0.0.2) · app · state(good: Running)',
    'facts(1 restart | exit 137 | nginx:1.27) · app · state(broken: Exited)',
    'facts(nginx:1.27) · app · state(off: no container)',
  ]);
  expect(rowOf([{}])).toMatchObject({ briefFact: '', facts: [], backOff: undefined, message: '', isLit: false });
});

const ofSystem = { namespace: 'kube-system' };
const mixed = [
  pod({ ...inState('Terminated'), ...stuck('', ended(0)), createdMs: 9 }, 'done'),
  pod(ofSystem, 'dns'),
  pod({}, 'b'),
  pod({}, 'a'),
  pod({ createdMs: 5 }, 'new'),
  pod({ isStatic: true }, 'static'),
  pod(stuck('Running', restarted()), 'again'),
  pod({ ...ofSystem, ...crashes() }, 'proxy'),
  pod(crashes(), 'crash'),
  pod(stored(deleted), 'going'),
];

cases(
  'the pods are ranked',
  (emphasis: Emphasis) =>
    pictureOfNode(nodeWith(mixed), emphasis, words)
      .pods.items.map(({ name, isLit }) => (isLit ? `[${name}]` : name))
      .join(' '),
  [
    ['by their trouble', {}, 'crash going proxy again static new a b dns done'],
    [
      "with a chosen pod after the user's troubled ones",
      { chosen: new Set(['b']) },
      'crash going b proxy again static new a dns done',
    ],
    [
      'with the followed pod first, and then a chosen one in trouble',
      { followed: 'dns', lit: 'pod', chosen: new Set(['proxy']) },
      '[dns] proxy crash going again static new a b done',
    ],
  ],
);

test('the first pods are drawn in their steady order, spoken, and have controls', () => {
  const node = nodeWith([...mixed, pod({}, 'eleventh')]);
  const { pods, headline, spoken, links, hasManifests } = pictureOfNode(node, {}, words);
  expect([shownPods(pods, 4).map(({ name }) => name), shownPods(pods, 0).length, hasManifests]).toEqual([
    ['again', 'crash', 'going', 'proxy'],
    1,
    true,
  ]);
  expect([otherPods(pods, 10), otherPods(pods, 11), pods.more]).toEqual(['+1 pod', '', 1]);
  expect(outlines(headline, spoken, links)).toEqual([
    'broken: crash is at “start”: CrashLoopBackOff',
    'kubelet on node-1.',
    'crash, start: exit 137. It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff.',
    'going, probes: Ready. The pod is deleted in the API. Only its kubelet can stop it.',
    'proxy, start: exit 137. It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff.',
    'The node is Ready.',
    'pod/default/crash · Pod crash',
  ]);
  expect(controlsOfNode(node, new Set(), 'en', words).map(({ name }) => name)).toEqual([
    'kubelet',
    'crash',
    'node-1',
    'stop going',
    'proxy',
  ]);
});

test('the button stops the main container, and only while containerd answers', () => {
  const pods = [
    pod({
      stored: undefined,
      containers: [container({ kind: 'sidecar', newest: { ...running, id: 'side' } }), container()],
    }),
  ];
  const lines = (fields: object) =>
    controlsOfNode(nodeWith(pods, fields), new Set(), 'en', words).flatMap((each) =>
      each.kind === 'send' ? each.line : [],
    );
  expect([lines({}), lines({ isRuntimeActive: false })]).toEqual([['ssh node-1 crictl stop -t 5 0123456789abc'], []]);
});

cases(
  "with the learner's kubelet",
  ([fields, nodeFields]: Case) => {
    const program = { file: 'mine.js', state: 'running' } as never;
    const { headline, pods, outages } = pictureOfStandIn(
      nodeWith([pod(fields)], { ...down, ...nodeFields }),
      program,
      {},
      words,
      'en',
    );
    return outline([headline, pods.items[0]?.why, outages]);
  },
  [
    ['a pod is Ready if the API says so', [{}], 'good: web has passed every station and is Ready'],
    [
      'a pod lacks its status',
      [stored({ status: isReady('False') })],
      'working: web is at “start”: running | its status in the API is not Ready',
    ],
    [
      'a dead pod is not restarted',
      [stuck('', ended(1))],
      'broken: web is at “start”: exit 1 | the API still says Running | mine.js has not restarted it',
    ],
    [
      "the system's pods only run on",
      [ofSystem],
      'good: web runs on: a container needs no kubelet | nobody probes it, and nobody would restart it',
    ],
    ['a silent node is the headline', [{}, { isReady: false }], 'broken: The API says that node-1 is NotReady'],
    [
      'another outage stays the headline',
      [{}, { isReady: false, outages: ['kubeletStopped', 'runtimeStopped'] }],
      'broken: containerd on node-1 is down: containers run on, but none starts | broken: containerd stopped',
    ],
  ],
);

const mounts = early('Pending');
const exits = (id: string) => stuck('Running', ended(1, { id }));
const isStatic = { isStatic: true, stored: undefined };

cases(
  'the narrator of a pod',
  ([first, ...moments]: (Case | undefined)[]) => {
    const nodeAt = (given?: Case) => nodeWith(given ? [pod(given[0])] : [], given?.[1]);
    const before = first && { pod: pod(first[0]), situation: situationOf(nodeAt(first), pod(first[0])) };
    const narrator = new PodNarrator('web', before, words);
    const stills = moments.flatMap((moment) => narrator.stepsAt(nodeAt(moment)));
    return [
      ...stills.map(({ sentence, picture: { move } }) => `${sentence} [${move?.from.key} → ${move?.to[0]?.name}]`),
      `waits ${narrator.patienceSeconds} s`,
    ];
  },
  [
    [
      'passes the stations once, and finds the image present',
      [
        undefined,
        [mounts],
        [mounts],
        [early('ContainerCreating')],
        [stuck('Pulling')],
        [stuck('Creating')],
        [inState('Running')],
        [{}],
      ],
      [
        'The kubelet first mounts the volumes of web. [kubelet → web]',
        'The CNI plugin gives the sandbox its address, 10.0.0.2. [runtime → web]',
        'The image is already on the node, so the container starts at once. [kubelet → containerd]',
        'web has passed every station and is Ready. [kubelet → API server]',
        'waits 12 s',
      ],
    ],
    [
      'tells each exit, and ends with the back-off',
      [
        [{}],
        [exits('a')],
        [stuck('Creating', ended(1))],
        [{}],
        [exits('b')],
        [stuck('Creating', ended(1))],
        [{}],
        [crashes()],
        [{}],
      ],
      [
        "The container's process ends (exit 1). [runtime → kubelet]",
        'The kubelet starts a new container in the same pod. [kubelet → containerd]',
        'web has passed every station and is Ready. [kubelet → API server]',
        "The container's process ends (exit 1). [runtime → kubelet]",
        'web has passed every station and is Ready. [kubelet → API server]',
        'It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff. [kubelet → API server]',
        'waits 0 s',
      ],
    ],
    [
      'ends when a probe kills again',
      [[{}], [{}, stopping], [stuck('Creating')], [{}, stopping], [{}]],
      [
        'The process gets SIGTERM, and may use the rest of its grace period. [runtime → web]',
        'containerd creates the container in the sandbox, and starts it. [kubelet → containerd]',
        'waits 0 s',
      ],
    ],
    [
      'follows a deletion past an ending',
      [[{}], [stored(deleted)], [{ ...crashes(), stored: undefined }], undefined, undefined],
      [
        'The pod is deleted in the API. Only its kubelet can stop it. [api → kubelet]',
        'It keeps ending, so the kubelet waits 10 s: CrashLoopBackOff. [kubelet → API server]',
        'Nothing of web is left on the node. [kubelet → API server]',
        'waits 0 s',
      ],
    ],
    ['does not repeat an earlier deletion', [[stored(deleted)], undefined], ['waits 0 s']],
    [
      'begins with the manifest of a static pod',
      [undefined, undefined, [{ ...isStatic, ...mounts }], [{ ...isStatic, ...early('FailedMount') }]],
      [
        'The kubelet reads web from a file on its node. [manifests → kubelet]',
        'The kubelet first mounts the volumes of web. [kubelet → web]',
        'web is stuck: FailedMount. [kubelet → API server]',
        'waits 0 s',
      ],
    ],
    [
      'says that a manifest has gone',
      [[isStatic], [{ ...isStatic, ...mounts }], [{ ...isStatic, ...inState('Terminating', { removed: true }) }]],
      [
        'The kubelet first mounts the volumes of web. [kubelet → web]',
        'Its manifest has changed or gone, so the kubelet stops the pod. [manifests → kubelet]',
        'waits 40 s',
      ],
    ],
    [
      'says that a container dies without a kubelet',
      [
        [{}, down],
        [stuck('', ended(1)), down],
      ],
      ['The container has ended, and nobody is there to restart it. [runtime → kubelet]', 'waits 3 s'],
    ],
    [
      'tells a pull after the network',
      [[early('ContainerCreating')], [pullFails('')]],
      ['The pull fails. The kubelet waits 20 s before it tries again. [kubelet → containerd]', 'waits 0 s'],
    ],
    [
      'says that a kubelet takes a container over',
      [[{}, down], [{}]],
      ['It takes over the running container, without restarting it. [runtime → kubelet]', 'waits 12 s'],
    ],
    [
      'does not tell a death after a power cut',
      [
        [stuck('', ended()), off],
        [stuck('', ended()), down],
      ],
      ['waits 0 s'],
    ],
  ],
);

const KUBELET = 'node-1/kubelet';

/** On node-1 and node-2, a kubelet and containerd run. */
function twoNodes() {
  const cluster = plainCluster();
  const memory = { config: {}, registered: true, leaseFailures: 0, pods: new Map() };
  for (const host of ['cp-1', 'node-1', 'node-2', 'node-3']) {
    cluster.run(`${host}/kubelet`, host === 'node-1' ? memory : { ...memory, pods: new Map() });
    cluster.run(`${host}/containerd`);
  }
  return { ...cluster, memory };
}

type Cluster = ReturnType<typeof twoNodes>;
type Arrange = (cluster: Cluster) => unknown;

const renewed = (seconds: number) =>
  has(
    objectOf('Lease', 'node-1', {
      metadata: { namespace: 'kube-node-lease' },
      spec: { renewTime: timeAt(seconds), leaseDurationSeconds: 39 },
    }),
  );
const judged = (status: string, effect = 'NoSchedule', seconds = 5) =>
  has(
    objectOf('Node', 'node-1', {
      spec: { taints: [{ effect: 'NoSchedule' }, { effect }] },
      status: {
        conditions: [{ type: 'DiskPressure' }, { type: 'Ready', status, lastTransitionTime: timeAt(seconds) }],
      },
    }),
  );
const stops =
  (id: string): Arrange =>
  ({ state }) =>
    state.processes.delete(id);
const kubeletWith =
  (memory: object, fields: object = {}): Arrange =>
  (cluster) =>
    cluster.run(KUBELET, { ...cluster.memory, ...memory }, fields);
const powers =
  (powered: boolean): Arrange =>
  ({ host }) =>
    Object.assign(host('node-1'), { powered });

function arranged(...steps: Arrange[]): Cluster {
  const cluster = twoNodes();
  together(judged('True'), renewed(97), ...steps)(cluster);
  return cluster;
}

cases(
  'a node',
  (steps: Arrange[]) => {
    const { headline, machine, kubelet, runtime, isConnected, heartbeat, spoken } = kubeletMechanism.pictureOf(
      arranged(...steps).subject('node/node-1'),
    )!;
    return outlines(
      headline,
      outline([machine, kubelet.text, runtime.text, isConnected && 'connected']),
      outline(heartbeat),
      spoken.slice(1).join(' '),
    );
  },
  [
    [
      'works, and one failure may be a conflict',
      [kubeletWith({ leaseFailures: 1 }), renewed(87)],
      [
        'off: node-1 has no pod',
        'good | running | running | connected',
        'good: Lease renewed 13 s ago | good: node Ready',
        'The node is Ready.',
      ],
    ],
    [
      'has no power',
      [powers(false)],
      [
        'broken: node-1 has no power: no kubelet, and no containers',
        'broken: powered off | stopped | stopped',
        'good: Lease 3 s old | good: node still Ready',
        'The node is Ready.',
      ],
    ],
    [
      'has a kubelet without a configuration, and no containerd',
      [kubeletWith({ config: undefined }), stops('node-1/containerd'), renewed(86), judged('Unknown', 'NoExecute')],
      [
        'broken: The kubelet on node-1 is down: nobody starts or restarts pods',
        'good | stopped | stopped',
        'warning: Lease 14 s old | broken: NotReady | broken: NoExecute taint',
        "containerd on node-1 is down: containers run on, but none starts. The Lease is the node's heartbeat, and it is no longer renewed. The node is NotReady, so it gets no new pods. A NoExecute taint evicts each pod when its toleration runs out.",
      ],
    ],
    [
      'has a frozen kubelet',
      [kubeletWith({}, { paused: true }), judged('True', 'NoSchedule', 98)],
      [
        'broken: The kubelet on node-1 is frozen: nobody starts or restarts pods',
        'good | frozen | running',
        'good: Lease 3 s old | good: node Ready',
        'The node is Ready.',
      ],
    ],
    [
      'has a frozen containerd, and a Lease from the future',
      [({ run }) => run('node-1/containerd', {}, { paused: true }), renewed(105)],
      [
        'broken: containerd on node-1 is frozen: containers run on, none starts',
        'good | running | frozen | connected',
        'good: Lease 0 s old | good: node still Ready',
        'The node is Ready.',
      ],
    ],
    [
      'cannot renew its Lease',
      [kubeletWith({ leaseFailures: 2 })],
      [
        'broken: The kubelet on node-1 cannot report, and keeps its pods running',
        'good | running | running',
        'good: Lease 3 s old | good: node still Ready',
        'The node is Ready.',
      ],
    ],
    [
      'cannot register under another name',
      [kubeletWith({ config: { nodeName: 'other' }, registered: false, registerFailures: 2 })],
      [
        'broken: The kubelet on node-1 cannot report, and keeps its pods running',
        'good | running | running',
        'off: no Lease | broken: no Node',
      ],
    ],
    [
      'has a kubelet that was started by hand',
      [({ run }) => run(KUBELET, {}, { program: 'sh' }), ({ run, memory }) => run('node-1/kubelet/2', memory)],
      [
        'off: node-1 has no pod',
        'good | running | running | connected',
        'good: Lease renewed 3 s ago | good: node Ready',
        'The node is Ready.',
      ],
    ],
  ],
);

test("a pod's X-ray shows only that pod, and links to its kubelet", () => {
  const { state } = arranged(has(podOf('a', 'node-1'), podOf('b', 'node-1'), podOf('far', 'node-2')));
  const views = [undefined, podOf('b'), podOf('gone')].map((own) => kubeletCloseUp(state, 'node-1', own, 'en'));
  expect(views.map(({ pods, links }) => `${pods.items.map(({ name }) => name)} ${links[0]?.id}`)).toEqual([
    'a,b pod/default/a',
    'b node-1/kubelet',
    'a,b node-1/kubelet',
  ]);
});

const request = (path: string, method = 'PATCH') => ({
  type: 'request',
  address: 'api:6443',
  body: { method, path: `/api/v1${path}` },
});
const toPod = (name: string, method?: string) => request(`/namespaces/default/pods/${name}`, method);
const fault = (host: string) => ({ type: 'fault', fault: { kind: 'power', host } });
const spread = has(podOf('a', 'node-2'), podOf('b', 'node-3', bornAt(20)));

cases(
  'the node on screen',
  ([entries, ...steps]: [string[], ...Arrange[]]) =>
    kubeletMechanism.pictureOf(arranged(...steps).subject(...entries))?.host,
  [
    ['is the first worker', [[], has(podOf('dns', 'node-2', bornAt(1, ofSystem)))], 'node-1'],
    ['has the newest pod of a worker', [[], spread, has(podOf('c', 'cp-1', bornAt(30)), podOf('d'))], 'node-3'],
    [
      'has a pod that restarts',
      [
        [],
        spread,
        has(podOf('a', 'node-2', { status: { containerStatuses: [{ restartCount: 0 }, { restartCount: 1 }] } })),
      ],
      'node-2',
    ],
    [
      'has a pod that waits',
      [
        [],
        spread,
        has(podOf('a', 'node-2', { status: { containerStatuses: [{ state: { waiting: { message: 'no' } } }] } })),
      ],
      'node-2',
    ],
    ['has a pod that is deleted', [[], spread, has(podOf('a', 'node-2', deleted))], 'node-2'],
    ['is the named one', [['node/cp-1'], spread], 'cp-1'],
    ['has a named pod, whatever was done to others', [['pod/a'], spread, sends(toPod('b'))], 'node-2'],
    ['has a named pod', [['pod/a'], spread], 'node-2'],
    ['has an outage', [[], spread, stops('node-2/containerd')], 'node-2'],
    ['has not merely lost the API', [[], spread, kubeletWith({ leaseFailures: 2 })], 'node-3'],
    [
      'was touched last',
      [[], spread, sends(fault('node-2')), sends(fault('cp-1')), sends({ ...fault('node-3'), type: 'packet' })],
      'cp-1',
    ],
    [
      'was asked with crictl',
      [
        [],
        spread,
        sends({
          type: 'request',
          host: 'node-2',
          address: `localhost:${CRI_PORT}`,
          body: { method: 'ListContainers' },
        }),
      ],
      'node-2',
    ],
    [
      'had its Node changed',
      [[], spread, sends(request('/nodes/node-2')), sends(request('/nodes/cp-1', 'GET'))],
      'node-2',
    ],
    [
      'was touched, unless it lacks the named pods',
      [['pod/a', 'pod/b'], spread, sends(fault('node-2')), sends(fault('cp-1'))],
      'node-2',
    ],
    [
      'was touched and is down',
      [['pod/a'], spread, stops('cp-1/kubelet'), stops(KUBELET), sends(fault('cp-1'))],
      'cp-1',
    ],
    [
      'has the pod of the last change',
      [
        [],
        spread,
        has(podOf('a', 'cp-1', bornAt(30, { namespace: 'shop' }))),
        sends(toPod('a')),
        sends(toPod('b', 'GET')),
      ],
      'node-2',
    ],
    ['has a pod that a request has created', [[], spread, sends(request('/x'), 11.9)], 'node-2'],
    ['has no pod that was created two seconds earlier', [[], spread, sends(request('/x'), 12)], 'node-3'],
    [
      'has a pod that a request has deleted',
      [
        [],
        spread,
        has(podOf('a', 'cp-1', bornAt(1, { ...deleted.metadata, deletionGracePeriodSeconds: 30 }))),
        stops('node-2/kubelet'),
        sends(request('/x')),
      ],
      'cp-1',
    ],
    [
      'is the one of those that is down',
      [[], spread, has(podOf('b', 'node-3')), stops('node-2/kubelet'), sends(request('/x'), 10)],
      'node-2',
    ],
    ['had a pod that is gone', [[], spread, sends(toPod('a', 'DELETE')), ({ remove }) => remove(podOf('a'))], 'node-2'],
  ],
);

const works =
  (name: string, state: string): Arrange =>
  ({ memory }) =>
    memory.pods.set(name, { state, pod: podOf(name, 'node-1'), containers: [] });
const web = has(podOf('web', 'node-1'));
const unit = { type: 'systemctl', host: 'node-1' };

cases(
  'the replay',
  ([before, input, ...moments]: [Arrange[], { type: string }, ...Arrange[]]) => {
    const cluster = arranged(...before);
    const change = changeOf({ inputs: [cluster.input(input)], direct: input.type === 'request' ? undefined : input });
    const narrator = kubeletMechanism.narrate(cluster.subject(), change);
    const stills = moments.flatMap((moment) => {
      moment(cluster);
      return [eventFor('cp-1/etcd'), undefined].flatMap((event) => narrator.after(event));
    });
    const lines = stills.map(({ sentence, picture: { host, move, outages, heartbeat } }) =>
      outline([
        host,
        sentence,
        `${move?.from.name} ${move?.isLost ? '✗' : '→'} ${move?.to[0]?.key}: ${move?.label}`,
        [...outages, ...heartbeat].find(({ isLit }) => isLit)?.text,
      ]),
    );
    return [...lines, `waits ${narrator.patienceUs() / SECOND} s`];
  },
  [
    ['has no steps if no pod changes', [[web], request('/x'), web], ['waits 2 s']],
    ['waits for a probe after an exec', [[web], toPod('web/exec', 'POST'), judged('False')], ['waits 15 s']],
    ['waits for the Lease after a fault', [[], fault('node-1')], ['waits 15 s']],
    [
      'turns to the node of a new pod',
      [[web], request('/x'), has(podOf('new')), has(podOf('new', 'node-2'))],
      ['node-2 | new is bound to node-2. Nothing of it runs yet. | API server → kubelet: pod spec', 'waits 3 s'],
    ],
    [
      'follows a pod that waited for a node',
      [[has(podOf('old'))], request('/x'), has(podOf('old', 'node-2'))],
      ['node-2 | old is bound to node-2. Nothing of it runs yet. | API server → kubelet: pod spec', 'waits 3 s'],
    ],
    [
      'waits for the Lease after a program has run',
      [[], { ...unit, type: 'run', program: 'iptables-restore', args: [] } as typeof unit],
      ['waits 15 s'],
    ],
    [
      'waits for the verdict on a late Lease',
      [[], unit, renewed(50)],
      [
        "node-1 | The Lease is the node's heartbeat, and it is no longer renewed. | kubelet ✗ api: Lease | Lease 50 s old",
        'waits 50 s',
      ],
    ],
    [
      'follows a deleted pod',
      [[web], toPod('web', 'DELETE'), has(podOf('web', 'node-1', deleted))],
      [
        'node-1 | The pod is deleted in the API. Only its kubelet can stop it. | API server → kubelet: deletion',
        'waits 3 s',
      ],
    ],
    [
      'follows an edited pod',
      [[web], request('/x'), has(podOf('web', 'node-1', { metadata: { generation: 2 } })), works('web', 'Pending')],
      ['node-1 | The kubelet first mounts the volumes of web. | kubelet → pod: volumes', 'waits 40 s'],
    ],
    [
      'follows the addressed pod, and no other',
      [[web, has(podOf('a', 'node-1'))], toPod('web'), works('a', 'Pending'), works('web', 'ContainerCreating')],
      [
        'node-1 | It asks containerd for a sandbox, which the containers will share. | kubelet → runtime: RunPodSandbox',
        'waits 40 s',
      ],
    ],
    [
      'ignores restless pods and other nodes after a command for the node',
      [[web, works('web', 'Pending')], unit, works('web', 'ContainerCreating'), has(podOf('far', 'node-2'))],
      ['waits 2 s'],
    ],
    [
      'follows a node that fails until it is tainted',
      [[], unit, stops(KUBELET), renewed(50), judged('Unknown'), judged('Unknown', 'NoExecute')],
      [
        'node-1 | The kubelet on node-1 is down: nobody starts or restarts pods. | API server ✗ kubelet: pod specs | kubelet stopped',
        "node-1 | The Lease is the node's heartbeat, and it is no longer renewed. | kubelet ✗ api: Lease | Lease 50 s old",
        'node-1 | Without a heartbeat, the controller manager marks the node NotReady. | controller manager → node: NotReady | NotReady',
        'node-1 | A NoExecute taint evicts each pod when its toleration runs out. | API server → node: NoExecute | NoExecute taint',
        'waits 2 s',
      ],
    ],
    [
      'waits for the verdict, and follows the first pod',
      [[web, works('web', 'Pending')], unit, stops(KUBELET)],
      [
        'node-1 | The kubelet on node-1 is down: nobody starts or restarts pods. | API server ✗ kubelet: pod specs | kubelet stopped',
        'node-1 | web is bound to node-1. Nothing of it runs yet. | API server ✗ kubelet: pod spec',
        'waits 50 s',
      ],
    ],
    [
      'follows a node that returns',
      [
        [powers(false), stops(KUBELET), renewed(50), judged('Unknown', 'NoExecute')],
        fault('node-1'),
        powers(true),
        kubeletWith({}),
        renewed(99),
        judged('True', 'NoExecute'),
        judged('True'),
      ],
      [
        'node-1 | The machine boots. None of its containers has survived. | API server ✗ kubelet: pod specs',
        'node-1 | The kubelet starts, and compares what runs with what should run. | API server → kubelet: pod specs',
        'node-1 | The kubelet renews its Lease, which tells that the node is alive. | kubelet → api: Lease | Lease renewed 1 s ago',
        'node-1 | The node is Ready. | kubelet → api: Ready | node Ready',
        'node-1 | The taint is removed, so no more pods are evicted. | API server → node: no taint',
        'waits 15 s',
      ],
    ],
    [
      'waits until the taint is gone',
      [[judged('False', 'NoExecute')], unit, judged('True', 'NoExecute')],
      ['node-1 | The node is Ready. | kubelet → api: Ready | node Ready', 'waits 50 s'],
    ],
    [
      'says that the kubelet reports NotReady',
      [[], unit, stops('node-1/containerd'), judged('False')],
      [
        'node-1 | containerd on node-1 is down: containers run on, but none starts. | kubelet ✗ runtime: ListContainers | containerd stopped',
        'node-1 | The node is NotReady, so it gets no new pods. | kubelet → api: NotReady | NotReady',
        'waits 50 s',
      ],
    ],
    [
      'tells a lost API once',
      [[], unit, kubeletWith({ leaseFailures: 2 }), kubeletWith({}), kubeletWith({ leaseFailures: 2 })],
      [
        'node-1 | The kubelet on node-1 cannot report, and keeps its pods running. | kubelet ✗ api: status | cannot reach the API',
        'node-1 | The kubelet can report to the API server again. | kubelet → api: status',
        'waits 50 s',
      ],
    ],
    ['leaves out the late result of an earlier command', [[stops(KUBELET)], unit, renewed(50)], ['waits 2 s']],
  ],
);

test.each([
  [KUBELET, 0, 1],
  ['node-1/containerd', 0, 1],
  ['node-2/kubelet', 249_999, 0],
  ['node-2/kubelet', 250_000, 1],
])('an event for %s after %i µs has %i steps', (to, us, steps) => {
  const cluster = arranged();
  const narrator = kubeletMechanism.narrate(cluster.subject(), changeOf({ inputs: [cluster.input(unit)] }));
  narrator.after(undefined);
  powers(false)(cluster);
  cluster.state.now += us;
  expect(narrator.after(eventFor(to))).toHaveLength(steps);
});

test('a pod waits for nobody only if no kubelet runs', () => {
  const { why } = rowOf([{ worker: undefined, sandbox: undefined, ...stuck('') }, { isKubeletActive: false }]);
  expect(why).toEqual(['bound to node-1, but no kubelet works on it']);
});

test('the Lease is left out until a lesson introduces it, unless it is late', () => {
  const drawnFacts = (isLate: boolean) => {
    const node = nodeWith([pod({})], { lease: { renewedMs: 0, ageSeconds: isLate ? 30 : 3, isLate } });
    return kubeletMechanism.without?.(pictureOfNode(node, {}, words), ['lease'], 'en').heartbeat.length;
  };
  expect([false, true].map(drawnFacts)).toEqual([0, 2]);
});
