/**
 * In-place resize of a running pod: granted if the node has enough resources, otherwise deferred until it has.
 * @source pkg/kubelet/allocation/allocation_manager.go, pkg/kubelet/events/resize.go
 */

import type { Io } from '../../../kernel/io.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { Container, Pod } from '../../api/types.ts';
import { limitsOf } from '../containers/container-config.ts';
import type { KubeletMemory } from '../memory.ts';
import { recordPodEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { lackingResources } from './admission.ts';
import { sendToContainer } from './run-pod-chart.ts';
import { containerSpec, type PodWorker } from './worker.ts';

const PENDING = 'PodResizePending';

/** Handles a change of the resources in the pod's spec. */
export function resourcesChanged(me: KubeletMemory, io: Io, worker: PodWorker, before: Pod): void {
  const old = [...before.spec.containers, ...(before.spec.initContainers ?? [])];
  if (old.every(({ name, resources }) => semanticEqual(resources, containerSpec(worker.pod, name)?.resources))) return;
  worker.granted ??= new Map(old.map(({ name, resources }) => [name, resources]));
  resize(me, io, worker);
}

/** Retries deferred resizes, because other pods may have freed resources. */
export function retryResizes(me: KubeletMemory, io: Io): void {
  for (const uid of me.pendingResizes) {
    const worker = me.pods.get(uid);
    if (worker === undefined || worker.finished) me.pendingResizes.delete(uid);
    else resize(me, io, worker);
  }
}

function resize(me: KubeletMemory, io: Io, worker: PodWorker): void {
  const { granted } = worker;
  if (granted === undefined) return;
  const lacking = lackingResources(me, worker);
  if (lacking !== undefined) {
    deferResize(me, io, worker, lacking.reason, lacking.message);
    return;
  }
  worker.granted = undefined;
  me.pendingResizes.delete(worker.uid);
  worker.extraConditions = worker.extraConditions.filter(({ type }) => type !== PENDING);
  me.dirty.add(worker.uid);
  const changed = worker.containers.filter(
    ({ name }) => !semanticEqual(granted.get(name), containerSpec(worker.pod, name)?.resources),
  );
  // The containers already have these resources.
  if (changed.length === 0) return;
  recordPodEvent(me, io, worker, 'Normal', 'ResizeStarted', `Pod resize started: ${summary(worker.pod)}`);
  for (const container of changed) {
    const spec = containerSpec(worker.pod, container.name);
    if (spec === undefined || container.current?.state !== 'CONTAINER_RUNNING') continue;
    if (needsRestart(spec, granted.get(container.name))) {
      container.replaced = true;
      const message = `Container ${container.name} resize requires restart`;
      const graceSeconds = worker.pod.spec.terminationGracePeriodSeconds ?? 30;
      sendToContainer(me, io, worker, container, { type: 'KILL', message, graceSeconds });
    } else {
      const request = {
        method: 'UpdateContainerResources',
        id: container.current.id,
        ...limitsOf(spec.resources),
      } as const;
      criRequest<'UpdateContainerResources'>(io, request, { detail: 'resize' });
    }
  }
  recordPodEvent(me, io, worker, 'Normal', 'ResizeCompleted', `Pod resize completed: ${summary(worker.pod)}`);
}

function deferResize(me: KubeletMemory, io: Io, worker: PodWorker, reason: string, message: string): void {
  const before = worker.extraConditions.find(({ type }) => type === PENDING);
  const { generation = 0 } = worker.pod.metadata;
  me.pendingResizes.add(worker.uid);
  if (before?.['observedGeneration'] === generation) return;
  const now = formatTime(io.wallMs());
  const pending = {
    type: PENDING,
    observedGeneration: generation,
    status: 'True' as const,
    lastProbeTime: now,
    lastTransitionTime: before?.lastTransitionTime ?? now,
    reason: 'Deferred',
    message,
  };
  worker.extraConditions = [...worker.extraConditions.filter(({ type }) => type !== PENDING), pending];
  me.dirty.add(worker.uid);
  recordPodEvent(me, io, worker, 'Warning', 'ResizeDeferred', `Pod resize ${reason}: ${summary(worker.pod, message)}`);
}

function needsRestart({ resources, resizePolicy }: Container, before: Container['resources']): boolean {
  if (!Array.isArray(resizePolicy)) return false;
  return (resizePolicy as readonly { readonly resourceName: string; readonly restartPolicy: string }[]).some(
    ({ resourceName, restartPolicy }) =>
      restartPolicy === 'RestartContainer' &&
      !semanticEqual(
        [before?.requests?.[resourceName], before?.limits?.[resourceName]],
        [resources?.requests?.[resourceName], resources?.limits?.[resourceName]],
      ),
  );
}

function summary({ metadata, spec }: Pod, error?: string): string {
  const resourcesOf = (containers: readonly Container[]) =>
    containers.map(({ name, resources = {} }) => ({ name, resources }));
  const { initContainers = [], containers } = spec;
  return JSON.stringify({
    ...(initContainers.length === 0 ? {} : { initContainers: resourcesOf(initContainers) }),
    containers: resourcesOf(containers),
    generation: metadata.generation,
    ...(error === undefined ? {} : { error }),
  });
}
