/** How far a pod has come on its node: from the kubelet's memory or, without a kubelet that knows it, from the status that it last reported. */
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Memories } from '../../../../sim/cluster/observe/processes.ts';
import type { Container, KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';

export type PodWorker = NonNullable<ReturnType<Memories['kubelet']['pods']['get']>>;

export interface PodProgress {
  readonly pod: Pod;
  /** A state of the pod's statechart; empty if no kubelet has taken the pod. */
  readonly state: string;
  readonly ip: string;
  readonly hasMountFailed: boolean;
  /** Set if the kubelet has rejected or ended the pod. */
  readonly failure: { readonly reason: string; readonly message: string } | undefined;
  readonly isRejected: boolean;
  readonly isReady: boolean;
  readonly containers: readonly ContainerProgress[];
}

export interface ContainerProgress {
  readonly spec: Container;
  readonly isInit: boolean;
  /** A state of the container's statechart. */
  readonly state: string;
  readonly waiting: { readonly reason: string; readonly message: string } | undefined;
  readonly restarts: number;
  readonly lastExit: { readonly reason: string; readonly exitCode: number } | undefined;
  readonly isStarted: boolean;
  readonly isReady: boolean;
  /** The last result of one of its probes is a failure. */
  readonly failsProbe: boolean;
  /** The current wait after a crash or a failed pull, and its end in epoch ms. */
  readonly backOff: { readonly ms: number; readonly untilMs: number } | undefined;
}

function specsOf({ spec }: Pod) {
  return [
    ...(spec.initContainers ?? []).map((each) => ({ spec: each, isInit: true })),
    ...spec.containers.map((each) => ({ spec: each, isInit: false })),
  ];
}

export function progressIn(worker: PodWorker): PodProgress {
  const { pod, state, ip, verdict: failure, rejected, mounted, mountFailures, status, settled } = worker;
  if (settled) return reportedProgress(pod);
  const containers = specsOf(pod).flatMap((own): ContainerProgress[] => {
    const container = worker.containers.find(({ name }) => name === own.spec.name);
    if (!container) return [];
    const { current, previous, backOffMs, pullBackOffMs, pullBackOffAtMs } = container;
    const waiting = container.state === 'Running' ? undefined : container.waiting;
    const afterCrash = { ms: backOffMs, untilMs: (current?.finishedAtMs ?? 0) + backOffMs };
    const afterPull = { ms: pullBackOffMs, untilMs: pullBackOffAtMs + pullBackOffMs };
    const isPull = /^(ErrImagePull|ImagePullBackOff)$/.test(waiting?.reason ?? '');
    return [
      {
        ...own,
        state: container.state || 'ContainerCreating',
        waiting,
        restarts: Math.max(0, container.attempt),
        lastExit: current?.state === 'CONTAINER_EXITED' ? current : previous,
        isStarted: container.started,
        isReady: container.ready,
        failsProbe:
          container.state === 'Running' && [...container.probes.values()].some(({ passing }) => passing === false),
        backOff: container.state === 'CrashLoopBackOff' ? afterCrash : isPull ? afterPull : undefined,
      },
    ];
  });
  const isReady = status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') === true;
  const hasMountFailed = state === 'FailedMount' || (!mounted && mountFailures > 0);
  return { pod, state, ip, hasMountFailed, failure, isRejected: rejected, isReady, containers };
}

export function reportedProgress(pod: Pod): PodProgress {
  const { containerStatuses, initContainerStatuses = [], phase, podIP = '', reason, message = '' } = pod.status ?? {};
  const statuses = [...initContainerStatuses, ...(containerStatuses ?? [])];
  const containers = specsOf(pod).map((own): ContainerProgress => {
    const status = statuses.find(({ name }) => name === own.spec.name);
    const { running, terminated, waiting } = status?.state ?? {};
    const exit = terminated ?? status?.lastState?.terminated;
    const word = waiting?.reason?.replace('PodInitializing', '') || 'ContainerCreating';
    return {
      ...own,
      state: running ? 'Running' : terminated ? (terminated.exitCode === 0 ? 'Completed' : 'Error') : word,
      waiting: waiting?.message ? { reason: word, message: waiting.message } : undefined,
      restarts: status?.restartCount ?? 0,
      lastExit: exit && { reason: exit.reason ?? '', exitCode: exit.exitCode },
      isStarted: status?.started === true,
      isReady: status?.ready === true,
      failsProbe: false,
      backOff: undefined,
    };
  });
  const has = (condition: string) => isTrue(pod as Pod & KubeObject, condition);
  const state = () => {
    if (phase === 'Succeeded' || phase === 'Failed') return 'Terminated';
    if (!containerStatuses) return '';
    if (!has('PodReadyToStartContainers')) return 'ContainerCreating';
    return has('Initialized') ? 'Running' : 'PodInitializing';
  };
  const failure = phase === 'Failed' && reason ? { reason, message } : undefined;
  const isRejected = failure !== undefined && message.startsWith('Pod was rejected');
  return {
    pod,
    state: state(),
    ip: podIP,
    hasMountFailed: false,
    failure,
    isRejected,
    isReady: has('ContainersReady'),
    containers,
  };
}
