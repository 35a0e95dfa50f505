/** Runs a container's statechart, whose state is in the kubelet's memory. Its delays are timers of the kubelet. */
import type { KernelEvent } from '../../../kernel/queue.ts';
import { type Chart, chartOf, dispatch, type Instance, start, type Timers } from '../../../kernel/run-machine.ts';
import type { ContainerEvent, DelayEvent } from '../pods/worker.ts';
import { setTimer } from '../timers.ts';
import { containerMachine } from './container.machine.ts';
import type { ContainerContext } from './container-context.ts';

/** Dispatches an event, then the events that its actions have queued. */
export function runWorker(
  chart: Chart,
  instance: Instance,
  context: object,
  event: KernelEvent,
  timers: Timers,
  next: KernelEvent[],
): void {
  if (instance.state === '') start(chart, instance, context, timers);
  dispatch(chart, instance, context, event, timers);
  for (let own = next.shift(); own !== undefined; own = next.shift()) dispatch(chart, instance, context, own, timers);
}

/** @returns whether the container's state changed; other containers or the pod may wait for that */
export function runContainer(context: ContainerContext, event: ContainerEvent | DelayEvent): boolean {
  const { me, io, pod, container } = context;
  me.dirty.add(pod.uid);
  const prefix = `container/${pod.uid}/${container.name}/`;
  const timers: Timers = {
    arm: (name, delayUs) =>
      setTimer(io, prefix + name, delayUs, { type: 'CONTAINER_TIMER', uid: pod.uid, container: container.name, name }),
    disarm: (name) => io.clearTimer(prefix + name),
  };
  const { state, started } = container;
  runWorker(chartOf(containerMachine), container, context, event, timers, container.next);
  return container.state !== state || container.started !== started;
}
