/** Sends events to the statecharts of pods and containers. */
import type { Io } from '../../../kernel/io.ts';
import { chartOf, type Timers } from '../../../kernel/run-machine.ts';
import { runWorker } from '../containers/run-container-chart.ts';
import type { KubeletMemory } from '../memory.ts';
import { podMachine } from './pod.machine.ts';
import { tellContainerOf } from './pod-actions.ts';
import type { ContainerEvent, ContainerWorker, PodEvent, PodWorker } from './worker.ts';

export function tellPod(me: KubeletMemory, io: Io, pod: PodWorker, event: PodEvent): void {
  me.dirty.add(pod.uid);
  const timers: Timers = {
    arm: (name, delayUs) => io.setTimer(`pod/${pod.uid}/${name}`, delayUs, { type: 'POD_TIMER', uid: pod.uid, name }),
    disarm: (name) => io.clearTimer(`pod/${pod.uid}/${name}`),
  };
  const outer = pod.busy;
  pod.busy = true;
  runWorker(chartOf(podMachine), pod, { me, io, pod }, event, timers, pod.next);
  pod.busy = outer;
}

export function tellContainer(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  event: ContainerEvent,
): void {
  tellContainerOf({ me, io, pod }, container, event);
  settle(me, io, pod);
}

/** Processes the events that the pod's actions have queued, unless its statechart is already running and will do so itself. */
export function settle(me: KubeletMemory, io: Io, pod: PodWorker): void {
  if (pod.busy) return;
  for (let event = pod.next.shift(); event !== undefined; event = pod.next.shift()) tellPod(me, io, pod, event);
}
