/**
 * Decides when a container is probed. Each probe has a ticker that starts when the kubelet takes up the pod, and goes on across restarts of
 * the container. A sync of the pod probes an unready container at once, and starts that ticker anew.
 * Ticks at which the real worker does nothing are computed, and need no timer.
 * @source pkg/kubelet/prober/worker.go run, doProbe; pkg/kubelet/prober/prober_manager.go UpdatePodStatus
 */

import type { Io } from '../../../kernel/io.ts';
import { MILLISECOND, SECOND, type Us } from '../../../lib/units.ts';
import type { Container, Probe } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import {
  type ContainerWorker,
  containerSpec,
  isEnding,
  type PodWorker,
  type ProbeKind,
  type ProbeState,
} from '../pods/worker.ts';
import { setTimer } from '../timers.ts';

const KINDS: readonly ProbeKind[] = ['startup', 'liveness', 'readiness'];
export const SYNC_FREQUENCY_US = 60 * SECOND;
/** A sync waits for a list of containers that is newer than the sync before, and the kubelet makes one each second. */
export const SYNC_GAP_US = SECOND;
/** The real kubelet counts as just started for a whole period. Here that would also delay the first pods of every new cluster. */
const JUST_STARTED_US = 10 * SECOND;

/** Starts the tickers of the pod's probes, unless they run already. */
export function startTickers(me: KubeletMemory, io: Io, pod: PodWorker): void {
  for (const container of pod.containers) {
    const spec = containerSpec(pod.pod, container.name);
    if (spec === undefined || container.probes.size > 0) continue;
    for (const kind of KINDS) {
      const probe = probeOf(spec, kind);
      if (probe !== undefined) container.probes.set(kind, newProbeState(me, io, probe));
    }
  }
}

function newProbeState(me: KubeletMemory, io: Io, { periodSeconds = 10 }: Probe): ProbeState {
  const periodUs = periodSeconds * SECOND;
  const ageUs = Math.abs(io.wallMs() - me.startedAtMs) * MILLISECOND;
  // A kubelet that has just started spreads its probes over one period. The kubelet of a saved cluster has not really restarted.
  const isSpread = ageUs < Math.min(periodUs, JUST_STARTED_US) && me.savedContainers === undefined;
  const firstTick = io.now + (isSpread ? Math.floor(io.random() * periodUs) : 0);
  return {
    periodUs,
    firstTick,
    nextTick: firstTick,
    notBefore: 0,
    isActive: false,
    busy: false,
    streak: 0,
    passing: undefined,
    result: undefined,
  };
}

/** Begins to probe a container that has begun to run. Without a readiness probe it is ready as soon as it has started. */
export function beginProbes(me: KubeletMemory, io: Io, pod: PodWorker, container: ContainerWorker): void {
  const spec = containerSpec(pod.pod, container.name);
  if (spec === undefined) return;
  startTickers(me, io, pod);
  container.started ||= spec.startupProbe === undefined;
  if (spec.readinessProbe === undefined) container.ready = container.started;
  me.dirty.add(pod.uid);
  for (const kind of container.started ? (['liveness', 'readiness'] as const) : (['startup'] as const)) {
    const state = container.probes.get(kind);
    if (state === undefined || state.isActive) continue;
    state.isActive = true;
    state.notBefore = io.now + remainingDelayUs(io, container, probeOf(spec, kind));
    awaitTick(io, pod, container, kind, state);
    // The worker records the initial result of a new container, and that causes a second sync.
    if (kind === 'readiness') pod.isSyncRepeated = true;
  }
  requestSync(io, pod);
}

/** The initial delay counts from the start time in the pod's status, which has whole seconds. */
function remainingDelayUs(io: Io, { current }: ContainerWorker, probe: Probe | undefined): Us {
  const startedAtMs = Math.floor((current?.startedAtMs ?? 0) / 1_000) * 1_000;
  const ranUs = Math.max(0, io.wallMs() - startedAtMs) * MILLISECOND;
  return Math.max(0, (probe?.initialDelaySeconds ?? 0) * SECOND - ranUs);
}

/** The tickers and the counts of equal results stay for the container's next instance. */
export function endProbes(io: Io, pod: PodWorker, container: ContainerWorker, kinds = KINDS): void {
  for (const kind of kinds) {
    const state = container.probes.get(kind);
    if (state?.isActive !== true) continue;
    state.isActive = false;
    state.busy = false;
    state.result = undefined;
    io.clearTimer(timerOf(pod, container, kind));
  }
}

/**
 * When a probe notices that the container has exited. Its result then changes, which causes a sync of the pod.
 * The result of a readiness probe that the container has not passed stays the same.
 */
export function exitNoticedAt(io: Io, { probes, ready }: ContainerWorker): Us | undefined {
  const noticing = [...probes].filter(([kind, { isActive }]) => kind !== 'readiness' || ready || !isActive);
  return noticing.length === 0 ? undefined : Math.min(...noticing.map(([, state]) => tickFrom(state, io.now)));
}

/** Marks the probe as running, and uses up the ticks until now. */
export function takeTick(io: Io, state: ProbeState): void {
  state.busy = true;
  state.nextTick = tickFrom(state, io.now + 1);
}

/** Schedules the probe that follows the one that has ended. The ticker keeps a tick that came meanwhile, so that probe runs at once. */
export function continueProbing(
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  kind: ProbeKind,
  state: ProbeState,
): void {
  state.busy = false;
  arm(io, pod, container, kind, Math.max(io.now, state.nextTick));
}

/** Schedules a sync of the pod, if a sync would probe one of its containers. */
export function requestSync(io: Io, pod: PodWorker): void {
  if (pod.containers.some(awaitsReadiness)) armSync(io, pod, Math.max(0, pod.syncedAt + SYNC_GAP_US - io.now));
}

/** Probes the pod's unready containers. The next sync follows after the sync frequency plus up to 50 % jitter, unless a change comes first. */
export function syncPod(io: Io, pod: PodWorker): void {
  const unready = pod.containers.filter(awaitsReadiness);
  if (unready.length === 0 || isEnding(pod)) return;
  for (const container of unready) {
    const state = container.probes.get('readiness');
    if (state === undefined) continue;
    state.nextTick = Math.max(io.now, state.firstTick);
    if (!state.busy) awaitTick(io, pod, container, 'readiness', state);
  }
  armSync(io, pod, pod.isSyncRepeated ? SYNC_GAP_US : Math.round(SYNC_FREQUENCY_US * (1 + io.random() / 2)));
  pod.syncedAt = io.now;
  pod.isSyncRepeated = false;
}

/** A terminating pod reports no exit until its last container has exited, so the readiness probes of the others go on and fail. */
export function isStillProbed({ state, containers }: PodWorker): boolean {
  return state === 'Terminating' && containers.some(({ current }) => current?.state === 'CONTAINER_RUNNING');
}

export function probeOf(spec: Container, kind: ProbeKind): Probe | undefined {
  return kind === 'liveness' ? spec.livenessProbe : kind === 'readiness' ? spec.readinessProbe : spec.startupProbe;
}

function awaitsReadiness({ ready, probes }: ContainerWorker): boolean {
  return !ready && probes.get('readiness')?.isActive === true;
}

/** Waits for the first tick after the initial delay. */
function awaitTick(io: Io, pod: PodWorker, container: ContainerWorker, kind: ProbeKind, state: ProbeState): void {
  state.nextTick = tickFrom(state, Math.max(io.now, state.notBefore));
  arm(io, pod, container, kind, state.nextTick);
}

/** The first tick that is not before this time. */
function tickFrom({ nextTick, periodUs }: ProbeState, time: Us): Us {
  return nextTick + Math.max(0, Math.ceil((time - nextTick) / periodUs)) * periodUs;
}

function arm(io: Io, pod: PodWorker, container: ContainerWorker, probe: ProbeKind, at: Us): void {
  const event = { type: 'PROBE_DUE', uid: pod.uid, container: container.name, probe } as const;
  setTimer(io, timerOf(pod, container, probe), at - io.now, event);
}

function armSync(io: Io, { uid }: PodWorker, delayUs: Us): void {
  setTimer(io, `pod/${uid}/sync`, delayUs, { type: 'SYNC_POD', uid });
}

function timerOf(pod: PodWorker, container: ContainerWorker, kind: ProbeKind): string {
  return `probe/${pod.uid}/${container.name}/${kind}`;
}
