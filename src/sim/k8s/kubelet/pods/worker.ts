/** The kubelet's state of each pod and container, and the events of their statecharts. Plain data. */

import type { Us } from '../../../lib/units.ts';
import { limitsStorage } from '../../api/pods/pod-resources.ts';
import type { CriContainer } from '../../api/protocols/cri.ts';
import type {
  Condition,
  Container,
  ContainerState,
  KubeObject,
  ObjectReference,
  Pod,
  PodStatus,
} from '../../api/types.ts';
import { RESTARTING_ALL, restartAction } from '../containers/restart-policy.ts';
import type { PodCertificate } from '../volumes/pod-certificates.ts';

export type ContainerKind = 'init' | 'sidecar' | 'main' | 'ephemeral';
export type ProbeKind = 'liveness' | 'readiness' | 'startup';

export interface ProbeState {
  readonly periodUs: Us;
  /** No probe runs before this tick, not even at a sync of the pod. */
  readonly firstTick: Us;
  /** The next tick that no probe has used. While the probe is not active it may be past; ticks follow it each period. */
  nextTick: Us;
  /** End of the initial delay of the container's current instance. */
  notBefore: Us;
  /** The current instance of the container is being probed. */
  isActive: boolean;
  /** Number of consecutive equal results. */
  streak: number;
  /** The result that `streak` counts; undefined before the first one. */
  passing: boolean | undefined;
  /** Result after applying the thresholds. Undefined until the current instance has one. */
  result: boolean | undefined;
  /** A probe is running. */
  busy: boolean;
}

export interface WaitingReason {
  readonly reason: string;
  readonly message: string;
}

export interface ContainerWorker {
  readonly name: string;
  readonly kind: ContainerKind;
  /** State of the container's statechart. */
  state: string;
  /** Current instance, as the runtime reports it; undefined before the first one. */
  current: CriContainer | undefined;
  /** Previous instance, which has exited. */
  previous: CriContainer | undefined;
  /** Number of instances so far, minus one. */
  attempt: number;
  /** Why its last start has failed or has to wait; undefined if there is no reason yet. */
  waiting: WaitingReason | undefined;
  /** The reason in the pod's status, which lags one sync behind: see containers/retries.ts. */
  reportedWaiting: WaitingReason | undefined;
  /** When an event of the runtime or a probe causes a sync, which may come before the retry of a failed start. */
  earlySyncAt: Us | undefined;
  /** Crash back-off: current length and when it was last raised. */
  backOffMs: number;
  backOffAtMs: number;
  /** Back-off after failed image pulls. */
  pullBackOffMs: number;
  pullBackOffAtMs: number;
  pullError: string;
  imageRef: string;
  /** Image IDs of its image volumes, by volume name. */
  readonly volumeImages: Map<string, string>;
  /** The startup probe has passed, or there is none. */
  started: boolean;
  ready: boolean;
  readonly probes: Map<ProbeKind, ProbeState>;
  /** Type of probe → result → how often, for the kubelet's metrics. */
  probeCounts?: Record<string, Record<string, number>>;
  /** Killed in order to start it again, whatever its exit code: its definition has changed, or a probe has failed. */
  replaced: boolean;
  /** While it is being stopped: when its grace period ends, and whether it runs its hook, waits for other containers or has been signalled. */
  termination: { readonly deadline: Us; step: 'preStop' | 'turn' | 'signal' } | undefined;
  /** ID of the instance with the number `attempt`, known from the reply that created it; empty until then. */
  createdId: string;
  /** Events queued by its own actions; empty between steps. */
  readonly next: ContainerEvent[];
}

/** The end of a delay in the statechart of a pod or container. XState names its type. */
export type DelayEvent = { readonly type: string; readonly isDelay: true };

/** Events of the container statechart. */
export type ContainerEvent =
  | {
      readonly type:
        | 'START'
        | 'IMAGE_READY'
        | 'OBJECTS_READY'
        | 'CREATED'
        | 'STARTED'
        | 'RUNNING'
        | 'EXITED'
        | 'HOOK_DONE'
        | 'RESET'
        | 'SPEC_CHANGED'
        | 'ADOPT';
    }
  | {
      readonly type: 'IMAGE_FAILED' | 'CREATE_FAILED' | 'START_FAILED';
      readonly reason: string;
      readonly message: string;
    }
  | { readonly type: 'KILL'; readonly message: string; readonly graceSeconds: number };

/** Events of the pod statechart. */
export type PodEvent = {
  readonly type:
    | 'BEGIN'
    | 'VOLUMES_READY'
    | 'VOLUMES_FAILED'
    | 'UNMOUNTED'
    | 'SANDBOX_READY'
    | 'SANDBOX_FAILED'
    | 'NETWORK_NOT_READY'
    | 'SANDBOX_GONE'
    | 'INITIALIZED'
    | 'RESTART_ALL'
    | 'ALL_DONE'
    | 'CONTAINERS_STOPPED'
    | 'STOPPED'
    | 'STOP_FAILED'
    | 'SEEN_STOPPED'
    | 'DELETE'
    | 'KILL'
    | 'REJECT';
};

export interface PodWorker {
  readonly uid: string;
  readonly key: string;
  /** Newest version of the object; for a static pod, from its manifest. */
  pod: Pod;
  readonly isStatic: boolean;
  state: string;
  readonly startedAtMs: number;
  readonly containers: ContainerWorker[];
  sandboxId: string;
  sandboxAttempt: number;
  /** Earlier sandboxes. They keep the logs of earlier containers until the pod is gone. */
  readonly oldSandboxes: string[];
  ip: string;
  /** Its address of the other family. */
  additionalIps: readonly string[];
  /** The volumes are set up. */
  mounted: boolean;
  /** Objects that have not been read yet: `configmap/x`, `secret/y`, `token/z`. */
  readonly wanted: Set<string>;
  /** Objects that the pod uses: `configmap/x` → the object, or an error message. */
  readonly objects: Map<string, KubeObject | string>;
  /** The state of each `podCertificate` source, by its name among the objects. Few pods have any. */
  certificates?: Map<string, PodCertificate>;
  mountFailures: number;
  /** When a sync last probed its unready containers. */
  syncedAt: Us;
  /** Another sync follows the next one as soon as it can. */
  isSyncRepeated: boolean;
  /** Grace period with which its containers are stopped, once it is deleted or has a verdict. */
  graceSeconds: number;
  /** Set when the kubelet itself ends the pod: rejection, eviction or deadline. */
  verdict: { readonly phase: 'Failed' | 'Succeeded'; readonly reason: string; readonly message: string } | undefined;
  /** The pod has a storage limit, so its disk usage must be measured. */
  readonly hasStorageLimit: boolean;
  /** Rejected by admission, so it never started. */
  rejected: boolean;
  /** It had finished before the kubelet started, so its status stays as it is. */
  settled: boolean;
  /** In a copy, it starts for the first time: see returning-pods.ts. */
  isReturning: boolean;
  /** All containers have exited, but the kubelet has not relisted them yet. */
  stopped: boolean;
  /** Nothing of the pod is left on the node, so its API object can be deleted. */
  cleaned: boolean;
  /** Allocated resources while a resize is deferred, by container; the pod's own are under `POD_LEVEL`. */
  granted: ReadonlyMap<string, Container['resources']> | undefined;
  /** Calls to the runtime that a resize waits for. */
  resizeCalls: number;
  /** Conditions set by the kubelet itself, such as DisruptionTarget. */
  extraConditions: Condition[];
  /** All containers have exited and will not restart. */
  finished: boolean;
  /** Its containers and files were removed to free disk space. */
  isCleanedUp: boolean;
  /** Newest status, and the one that the API server has confirmed. */
  status: PodStatus | undefined;
  reported: PodStatus | undefined;
  /** Resource version of the kubelet's last write. */
  reportedVersion: number;
  reporting: boolean;
  /** The last write of its status failed, perhaps only on the way back. */
  isUnconfirmed: boolean;
  /** Removed from its source: the API or the manifest directory. */
  removed: boolean;
  deleting: boolean;
  /** Outstanding replies while the pod is being stopped. */
  stopping: number;
  /** Events queued by its own actions; empty between steps. */
  readonly next: PodEvent[];
  /** The pod's statechart is running within this step. */
  busy: boolean;
}

export function isEnding({ state, verdict }: PodWorker): boolean {
  return verdict !== undefined || state === 'Terminating' || state === 'Terminated';
}

/** The container has exited, and its restart rules demand a restart of all containers of the pod. */
export function wantsAllRestarted({ pod, verdict }: PodWorker, { name, current }: ContainerWorker): boolean {
  if (current?.state !== 'CONTAINER_EXITED' || current.reason === RESTARTING_ALL) return false;
  if (verdict !== undefined || pod.metadata.deletionTimestamp !== undefined) return false;
  return restartAction(containerSpec(pod, name), current.exitCode) === 'RestartAllContainers';
}

const STATES_OF_LIFE: ReadonlySet<string> = new Set(['Starting', 'PostStartHook', 'Running', 'Stopping']);

/** The container runs, or may turn out to run. */
export function isAlive({ state, current }: ContainerWorker): boolean {
  return STATES_OF_LIFE.has(state) || current?.state === 'CONTAINER_RUNNING';
}

/** The grace period in the pod's spec, in seconds. */
export function specifiedGrace({ pod }: PodWorker): number {
  return pod.spec.terminationGracePeriodSeconds ?? 30;
}

export const POST_START_ERROR = 'PostStartHookError';

/** ID of the newest instance. The runtime's list may still show the previous one, or one whose creation was never confirmed. */
export function instanceId({ current, createdId, attempt }: ContainerWorker): string {
  return current !== undefined && (createdId === '' || current.config.attempt === attempt) ? current.id : createdId;
}

/** Its postStart hook is running or has failed. Later containers of the pod wait, and the container is not reported as started yet. */
export function isBlockedByPostStart({ state, waiting }: ContainerWorker): boolean {
  return state === 'PostStartHook' || (state === 'Stopping' && waiting?.reason === POST_START_ERROR);
}

export function containerSpec(pod: Pod, name: string): Container | undefined {
  return (
    pod.spec.containers.find((container) => container.name === name) ??
    pod.spec.initContainers?.find((container) => container.name === name) ??
    pod.spec.ephemeralContainers?.find((container) => container.name === name)
  );
}

/** The container's current spec in the pod. */
export function specOf({
  pod,
  container,
}: {
  readonly pod: PodWorker;
  readonly container: ContainerWorker;
}): Container {
  const spec = containerSpec(pod.pod, container.name);
  if (spec === undefined) throw new Error(`pod ${pod.key} has no container ${container.name}`);
  return spec;
}

/** Object reference for events about a container. */
export function containerReference(worker: PodWorker, container: ContainerWorker): ObjectReference {
  const list = {
    init: 'initContainers',
    sidecar: 'initContainers',
    main: 'containers',
    ephemeral: 'ephemeralContainers',
  };
  return { ...podReference(worker), fieldPath: `spec.${list[container.kind]}{${container.name}}` };
}

export function podReference({ pod }: PodWorker): ObjectReference {
  const { namespace, name, uid, resourceVersion } = pod.metadata;
  return { apiVersion: 'v1', kind: 'Pod', namespace, name, uid, resourceVersion };
}

export function newPodWorker(pod: Pod, isStatic: boolean, nowMs: number): PodWorker {
  const { namespace = 'default', name, uid = '' } = pod.metadata;
  return {
    uid,
    key: `${namespace}/${name}`,
    pod,
    isStatic,
    state: '',
    startedAtMs: nowMs,
    containers: workersOf(pod),
    sandboxId: '',
    sandboxAttempt: -1,
    oldSandboxes: [],
    ip: '',
    additionalIps: [],
    mounted: false,
    wanted: new Set(),
    objects: new Map(),
    mountFailures: 0,
    syncedAt: 0,
    isSyncRepeated: false,
    graceSeconds: 30,
    verdict: undefined,
    hasStorageLimit: limitsStorage(pod.spec),
    rejected: false,
    settled: false,
    isReturning: false,
    stopped: false,
    cleaned: false,
    granted: undefined,
    resizeCalls: 0,
    extraConditions: [],
    finished: false,
    isCleanedUp: false,
    status: undefined,
    reported: pod.status?.containerStatuses === undefined ? undefined : pod.status,
    reportedVersion: 0,
    reporting: false,
    isUnconfirmed: false,
    removed: false,
    deleting: false,
    stopping: 0,
    next: [],
    busy: false,
  };
}

export function newContainerWorker(name: string, kind: ContainerKind): ContainerWorker {
  return {
    name,
    kind,
    state: '',
    current: undefined,
    previous: undefined,
    attempt: -1,
    waiting: undefined,
    reportedWaiting: undefined,
    earlySyncAt: undefined,
    backOffMs: 0,
    backOffAtMs: 0,
    pullBackOffMs: 0,
    pullBackOffAtMs: 0,
    pullError: '',
    imageRef: '',
    volumeImages: new Map(),
    started: false,
    ready: false,
    probes: new Map(),
    replaced: false,
    termination: undefined,
    createdId: '',
    next: [],
  };
}

function workersOf(pod: Pod): ContainerWorker[] {
  const { initContainers = [], containers, ephemeralContainers = [] } = pod.spec;
  return [
    ...initContainers.map(({ name, restartPolicy }) =>
      newContainerWorker(name, restartPolicy === 'Always' ? 'sidecar' : 'init'),
    ),
    ...containers.map(({ name }) => newContainerWorker(name, 'main')),
    ...ephemeralContainers.map(({ name }) => newContainerWorker(name, 'ephemeral')),
  ];
}

/** The container's state for the pod status. A container without an instance is waiting. */
export function runtimeState(container: CriContainer, time: (ms: number) => string): ContainerState {
  switch (container.state) {
    case 'CONTAINER_RUNNING':
      return { running: { startedAt: time(container.startedAtMs) } };
    case 'CONTAINER_EXITED':
      return {
        terminated: {
          exitCode: container.exitCode,
          reason: container.reason,
          ...(container.message === '' ? {} : { message: container.message }),
          startedAt: time(container.startedAtMs),
          finishedAt: time(container.finishedAtMs),
          containerID: `containerd://${container.id}`,
        },
      };
    default:
      return { waiting: {} };
  }
}

/** No container has this name. */
export const POD_LEVEL = '';

/** The pod with the resources that are allocated to it, which differ from those in its spec while a resize is deferred. */
export function podInForce({ pod, granted }: PodWorker): Pod {
  if (granted === undefined) return pod;
  const inForce = (container: Container) => ({ ...container, resources: granted.get(container.name) });
  const { containers, initContainers } = pod.spec;
  const resources = granted.has(POD_LEVEL) ? granted.get(POD_LEVEL) : pod.spec.resources;
  return {
    ...pod,
    spec: { ...pod.spec, resources, containers: containers.map(inForce), initContainers: initContainers?.map(inForce) },
  };
}
