/** Where a pod stands, and why. The runtime says what runs, and the kubelet what it is doing about it. */
import {
  type ContainerInstance,
  type NodeContainer,
  type NodePod,
  recordedEvents,
} from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Health } from '../../../words/health.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import { eventsAbout } from '../pieces.ts';
import type { Station } from './data.ts';
import type { NodeReading } from './node.ts';

export const healthOf = {
  unseen: 'off',
  mounting: 'working',
  sandbox: 'working',
  network: 'working',
  findingImage: 'working',
  pulling: 'working',
  init: 'working',
  starting: 'working',
  started: 'working',
  probing: 'working',
  gated: 'working',
  ready: 'good',
  blocked: 'broken',
  pullBackOff: 'broken',
  probeFails: 'warning',
  unready: 'broken',
  exited: 'broken',
  restarting: 'working',
  crashBackOff: 'broken',
  preStop: 'warning',
  stopping: 'warning',
  sigterm: 'warning',
  stopped: 'off',
  completed: 'off',
  failed: 'broken',
  unwatched: 'good',
  dead: 'broken',
  halted: 'warning',
  off: 'broken',
} as const satisfies Record<string, Health>;

export type SituationKind = keyof typeof healthOf;
const PROBES = ['startup', 'liveness', 'readiness'] as const;
type Probe = (typeof PROBES)[number];

export interface Situation {
  readonly kind: SituationKind;
  readonly station: Station;
  readonly container?: NodeContainer | undefined;
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
  readonly probe?: Probe;
  readonly failures?: number;
  readonly threshold?: number;
  readonly backOffMs?: number;
  /** The rest of a back-off or of a grace period. */
  readonly leftMs?: number;
}

type Worker = NonNullable<NodePod['worker']>;

export const isRunning = ({ newest }: NodeContainer) => newest?.state === 'running';
const stationOf = (container: NodeContainer | undefined): Station => (container?.kind === 'init' ? 'init' : 'start');
const at = (kind: SituationKind, container: NodeContainer | undefined): Situation => ({
  kind,
  station: stationOf(container),
  container,
});

export function situationOf(node: NodeReading, pod: NodePod): Situation {
  const { worker, containers } = pod;
  if (!node.isKubeletActive || !worker || worker.settled || worker.state === '') return unattended(node, pod);
  if (['Terminating', 'Terminated', 'FailedKillPod'].includes(worker.state)) return ending(node, pod, worker);
  // A kubelet that has restarted goes through the first stations again, while the containers run on.
  const early = containers.some(isRunning) ? undefined : beforeContainers(node, pod, worker);
  if (early) return early;
  const open = containers.flatMap((container) => ofContainer(node, pod, container) ?? []);
  const first =
    open.find(({ kind }) => healthOf[kind] !== 'working') ??
    open.find(({ station }) => station !== 'probes') ??
    open[0];
  if (first) return first;
  const container = containers.find(({ lastExit, kind }) => lastExit && kind !== 'init');
  if (!containers.some(isRunning)) return at('starting', container);
  if (worker.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
    return { kind: 'ready', station: 'probes', container };
  return pod.spec?.readinessGates?.length ? { kind: 'gated', station: 'probes' } : at('started', container);
}

/** No kubelet works on this pod. */
function unattended(node: NodeReading, { containers, namespace, sandbox, spec, stored }: NodePod): Situation {
  const running = containers.findLast(isRunning);
  if (stored && isOver(stored) && !running) return outcome(containers, stored.status);
  if (!sandbox && !containers.some(({ newest }) => newest)) return { kind: 'unseen', station: 'volumes' };
  if (node.outages.includes('power')) return { kind: 'off', station: 'sandbox' };
  const dead = containers.find(({ kind, newest }) => {
    const mayEnd = kind === 'init' || (running !== undefined && spec?.restartPolicy !== 'Always');
    return newest?.state === 'exited' && !(mayEnd && newest.exitCode === 0);
  });
  if (dead) return at('dead', dead);
  if (running && node.hasStandIn && !isOfSystem(namespace))
    return stored && isTrue(stored, 'Ready') ? { kind: 'ready', station: 'probes' } : at('started', running);
  return running ? at('unwatched', running) : { kind: 'halted', station: sandbox ? 'image' : 'sandbox' };
}

function outcome(
  containers: readonly NodeContainer[],
  verdict: Pick<Situation, 'message' | 'reason'> & { readonly phase?: string | undefined } = {},
): Situation {
  const failed = containers.find(({ kind, newest }) => kind !== 'sidecar' && newest?.exitCode);
  if (!failed && verdict.phase !== 'Failed') return at('completed', undefined);
  const station = containers.some(({ newest }) => newest) ? stationOf(failed) : 'volumes';
  return {
    kind: 'failed',
    station,
    container: failed,
    reason: verdict.reason ?? (failed ? undefined : 'Failed'),
    message: verdict.message,
  };
}

function ending(node: NodeReading, pod: NodePod, worker: Worker): Situation {
  const running = pod.containers.findLast(isRunning);
  if (worker.state === 'FailedKillPod')
    return blocked(node, pod, running ? stationOf(running) : 'sandbox', worker.state);
  if (running) return stopping(node, running);
  if (!worker.removed && worker.pod.metadata.deletionTimestamp === undefined)
    return outcome(pod.containers, worker.verdict);
  const last = pod.containers.findLast(({ lastExit }) => lastExit);
  return last ? at('stopped', last) : { kind: 'stopped', station: 'volumes' };
}

function stopping({ runtime, isRuntimeActive, state }: NodeReading, container: NodeContainer): Situation {
  const killUs = isRuntimeActive ? runtime?.stopDeadlines.get(container.newest?.id ?? '') : undefined;
  if (killUs !== undefined) return { ...at('sigterm', container), leftMs: (killUs - state.now) / 1_000 };
  const termination = container.worker?.termination;
  return termination?.step === 'preStop'
    ? { ...at('preStop', container), leftMs: (termination.deadline - state.now) / 1_000 }
    : at('stopping', container);
}

function blocked({ kubelet }: NodeReading, pod: NodePod, station: Station, reason: string): Situation {
  return {
    kind: 'blocked',
    station,
    reason,
    message: recordedEvents(kubelet, pod, 'Warning', reason)?.messages.at(-1),
  };
}

function beforeContainers(
  node: NodeReading,
  pod: NodePod,
  { state, mounted, mountFailures }: Worker,
): Situation | undefined {
  if (state === 'FailedMount' || (!mounted && mountFailures > 0)) return blocked(node, pod, 'volumes', 'FailedMount');
  if (state === 'Pending') {
    const hasDriver = pod.spec?.volumes?.some((volume) =>
      ['persistentVolumeClaim', 'ephemeral', 'csi', 'nfs'].some((source) => source in volume),
    );
    const events = hasDriver ? eventsAbout(node.state, pod.namespace, [pod.uid]) : [];
    const failure = events.find(({ reason }) => /^Failed(Mount|AttachVolume|MapVolume)/.test(reason ?? ''));
    return {
      kind: failure ? 'blocked' : 'mounting',
      station: 'volumes',
      reason: failure?.reason,
      message: failure?.message,
    };
  }
  if (state === 'NetworkNotReady') return blocked(node, pod, 'network', state);
  if (state === 'FailedCreatePodSandBox') {
    const failure = blocked(node, pod, 'sandbox', state);
    return failure.message?.includes('setup network') ? { ...failure, station: 'network' } : failure;
  }
  const station = pod.sandbox ? 'network' : 'sandbox';
  return state === 'ContainerCreating' ? { kind: station, station } : undefined;
}

/** @returns undefined if the container holds nothing up, or waits for another */
function ofContainer(node: NodeReading, pod: NodePod, container: NodeContainer): Situation | undefined {
  const { worker, newest, kind } = container;
  if (!worker) return undefined;
  if (isRunning(container)) {
    if (worker.termination || node.runtime?.stopDeadlines.has(newest?.id ?? '')) return stopping(node, container);
    return kind === 'init' ? at('init', container) : ofProbes(node, pod, container, worker);
  }
  const { state, waiting, backOffMs, pullBackOffMs, pullBackOffAtMs, current } = worker;
  if (['', 'ContainerCreating', 'Completed'].includes(state)) return undefined;
  if (newest?.state === 'exited' && !node.isRuntimeActive) return at('dead', container);
  if (state === 'CrashLoopBackOff')
    return {
      ...at('crashBackOff', container),
      reason: state,
      backOffMs,
      leftMs: (current?.finishedAtMs ?? 0) + backOffMs - node.nowMs,
    };
  const image = { station: 'image', container } as const;
  if (state === 'ErrImagePull' || state === 'ImagePullBackOff')
    return {
      ...image,
      ...waiting,
      kind: 'pullBackOff',
      backOffMs: pullBackOffMs,
      leftMs: pullBackOffAtMs + pullBackOffMs - node.nowMs,
    };
  if (state === 'Pulling') {
    const isPulled = node.kubelet?.pulls.some((job) => job.waiting.some(({ uid }) => uid === pod.uid));
    if (isPulled || !newest) return { ...image, kind: isPulled ? 'pulling' : 'findingImage' };
  }
  const hasEnded = newest?.state === 'exited' && state !== 'Pulling' && state !== 'Creating';
  if (!hasEnded && ['Pulling', 'Creating', 'Starting'].includes(state))
    return at(container.lastExit ? 'restarting' : kind === 'init' ? 'init' : 'starting', container);
  if (waiting && state !== 'Starting')
    return { ...at('blocked', container), ...(state.includes('Image') && image), ...waiting };
  return at(kind === 'init' && newest?.exitCode === 0 ? 'init' : 'exited', container);
}

function ofProbes(
  node: NodeReading,
  pod: NodePod,
  container: NodeContainer,
  worker: NonNullable<NodeContainer['worker']>,
): Situation | undefined {
  if (worker.state !== 'Running') return at('started', container);
  const here = { station: 'probes', container } as const;
  for (const probe of PROBES) {
    const { isActive, passing, streak = 0 } = worker.probes.get(probe) ?? {};
    if (!isActive || passing !== false || streak === 0) continue;
    const messages = recordedEvents(node.kubelet, pod, 'Warning', 'Unhealthy', worker)?.messages;
    const message = messages?.findLast((each) => each.toLowerCase().startsWith(probe));
    const kind = probe === 'readiness' && !worker.ready ? 'unready' : 'probeFails';
    return {
      ...here,
      kind,
      probe,
      message,
      failures: streak,
      threshold: container.spec?.[`${probe}Probe`]?.failureThreshold ?? 3,
    };
  }
  if (worker.ready) return undefined;
  if (!worker.started && container.spec?.startupProbe) return { ...here, kind: 'probing', probe: 'startup' };
  return container.spec?.readinessProbe ? { ...here, kind: 'probing', probe: 'readiness' } : at('started', container);
}

/** The probe for whose failure the kubelet stops, or has stopped, this instance. */
export function killingProbe(
  { kubelet, nowMs, state }: NodeReading,
  pod: NodePod,
  { name, worker }: NodeContainer,
  instance: ContainerInstance,
): Probe | undefined {
  const kills = recordedEvents(kubelet, pod, 'Normal', 'Killing', worker);
  if (!kills || pod.worker?.removed || pod.worker?.pod.metadata.deletionTimestamp !== undefined) return undefined;
  const killedMs = nowMs - Math.ceil((state.now - kills.atUs) / 1_000);
  if (killedMs < instance.startedAtMs || killedMs > (instance.finishedAtMs || nowMs)) return undefined;
  return PROBES.find((probe) => kills.messages.at(-1)?.includes(` ${name} failed ${probe} probe`));
}
