/** Schedules a container's probes from its start on, each with its own period. */

import type { Io } from '../../../kernel/io.ts';
import { SECOND } from '../../../lib/units.ts';
import type { Container, Probe } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import { type ContainerWorker, containerSpec, type PodWorker, type ProbeKind } from '../pods/worker.ts';
import { setTimer } from '../timers.ts';

const KINDS: readonly ProbeKind[] = ['startup', 'liveness', 'readiness'];

/** Starts the probes of a container that has begun to run. Without a readiness probe it is ready at once. */
export function beginProbes(me: KubeletMemory, io: Io, pod: PodWorker, container: ContainerWorker): void {
  const spec = containerSpec(pod.pod, container.name);
  if (spec === undefined || container.probes.size > 0) return;
  let hasAny = false;
  for (const kind of KINDS) {
    if (probeOf(spec, kind) === undefined) continue;
    hasAny = true;
    container.probes.set(kind, { streak: 0, passing: undefined, result: undefined, busy: false });
  }
  const wasStarted = container.started;
  container.started = spec.startupProbe === undefined || wasStarted;
  if (spec.readinessProbe === undefined) container.ready = container.started;
  me.dirty.add(pod.uid);
  if (!hasAny) return;
  if (spec.startupProbe !== undefined && !wasStarted) arm(io, pod, container, 'startup', spec.startupProbe, true);
  else armOthers(io, pod, container, spec);
}

export function endProbes(io: Io, pod: PodWorker, container: ContainerWorker, kinds = KINDS): void {
  for (const kind of kinds) if (container.probes.delete(kind)) io.clearTimer(timerOf(pod, container, kind));
}

/** A terminating pod reports no exit until its last container has exited, so the readiness probes of the others go on and fail. */
export function isStillProbed({ state, containers }: PodWorker): boolean {
  return state === 'Terminating' && containers.some(({ current }) => current?.state === 'CONTAINER_RUNNING');
}

export function armOthers(io: Io, pod: PodWorker, container: ContainerWorker, spec: Container): void {
  if (spec.livenessProbe !== undefined) arm(io, pod, container, 'liveness', spec.livenessProbe, true);
  if (spec.readinessProbe !== undefined) arm(io, pod, container, 'readiness', spec.readinessProbe, true);
}

/** The first probe runs after the initial delay, counted from the container's start; then one runs each period. */
export function arm(
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  kind: ProbeKind,
  probe: Probe,
  isFirst: boolean,
): void {
  const periodUs = (probe.periodSeconds ?? 10) * SECOND;
  const ranMs = Math.max(0, io.wallMs() - (container.current?.startedAtMs ?? 0));
  const restUs = (probe.initialDelaySeconds ?? 0) * SECOND - ranMs * 1_000;
  const delayUs = isFirst ? Math.max(0, restUs) : periodUs;
  setTimer(io, timerOf(pod, container, kind), delayUs, {
    type: 'PROBE_DUE',
    uid: pod.uid,
    container: container.name,
    probe: kind,
  });
}

export function timerOf(pod: PodWorker, container: ContainerWorker, kind: ProbeKind): string {
  return `probe/${pod.uid}/${container.name}/${kind}`;
}

export function probeOf(spec: Container, kind: ProbeKind): Probe | undefined {
  return kind === 'liveness' ? spec.livenessProbe : kind === 'readiness' ? spec.readinessProbe : spec.startupProbe;
}
