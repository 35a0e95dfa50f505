/**
 * Restarts all containers of a pod, init containers first, when a restart rule demands it. The pod keeps its sandbox, its address and its volumes.
 * @source pkg/kubelet/kuberuntime/kuberuntime_manager.go getContainersToReset
 */
import type { CriContainer } from '../../api/protocols/cri.ts';
import { RESTARTING_ALL } from '../containers/restart-policy.ts';
import { criRequest } from '../runtime.ts';
import type { PodContext } from './pod.machine.ts';
import { sendToOwnContainer } from './pod-actions.ts';
import { isAlive } from './worker.ts';

/** Kills running containers without grace period or hooks. When none is left, the containers start again. */
export function stopForRestart(context: PodContext): void {
  const running = context.pod.containers.filter(isAlive);
  for (const container of running)
    if (container.state !== 'Stopping')
      sendToOwnContainer(context, container, { type: 'KILL', message: 'killing', graceSeconds: 0 });
  if (running.length === 0) context.pod.next.push({ type: 'CONTAINERS_STOPPED' });
}

export function resetContainers(context: PodContext): void {
  for (const container of context.pod.containers) {
    if (container.kind === 'ephemeral') continue;
    const { current } = container;
    if (current !== undefined) {
      criRequest<'RemoveContainer'>(context.io, { method: 'RemoveContainer', id: current.id });
      container.current = removed(current);
    }
    sendToOwnContainer(context, container, { type: 'RESET' });
  }
}

function removed(container: CriContainer): CriContainer {
  const message = 'The container is removed because RestartAllContainers in place';
  return { ...container, state: 'CONTAINER_EXITED', exitCode: 137, reason: RESTARTING_ALL, message };
}
