/** The conditions and events of a resize. @source pkg/kubelet/status/status_manager.go, pkg/kubelet/events/resize.go */

import type { Io } from '../../../kernel/io.ts';
import { formatTime } from '../../../lib/time/time.ts';
import type { Condition, Container, Pod } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import type { PodWorker } from './worker.ts';

/** The node has no room for the spec. */
export const PENDING = 'PodResizePending';
/** The cgroups do not have the allocated resources yet. */
export const IN_PROGRESS = 'PodResizeInProgress';

export function conditionOf({ extraConditions }: PodWorker, type: string): Condition | undefined {
  return extraConditions.find((condition) => condition.type === type);
}

export function generationOf(condition: Condition | undefined): number {
  return Number(condition?.['observedGeneration'] ?? 0);
}

export function clearCondition(me: KubeletMemory, worker: PodWorker, type: string): void {
  worker.extraConditions = worker.extraConditions.filter((condition) => condition.type !== type);
  me.dirty.add(worker.uid);
}

export function setCondition(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  type: string,
  observedGeneration: number,
  why?: { readonly reason: string; readonly message: string },
): void {
  const before = conditionOf(worker, type);
  const now = formatTime(io.wallMs());
  const lastTransitionTime = (before?.reason === why?.reason ? before?.lastTransitionTime : undefined) ?? now;
  clearCondition(me, worker, type);
  worker.extraConditions.push({
    type,
    observedGeneration,
    status: 'True',
    lastProbeTime: now,
    lastTransitionTime,
    ...why,
  });
}

/** The message of an event. As in Kubernetes, it lacks the pod's own resources. */
export function resizeMessage(what: string, { spec }: Pod, generation: number, error?: string): string {
  const listed = (containers: readonly Container[]) =>
    containers.map(({ name, resources = {} }) => ({ name, resources }));
  const { initContainers = [], containers } = spec;
  const summary = {
    ...(initContainers.length > 0 && { initContainers: listed(initContainers) }),
    containers: listed(containers),
    generation,
    error,
  };
  return `Pod resize ${what}: ${JSON.stringify(summary)}`;
}
