import type { World } from '../../cluster/world.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import { passedOnBy } from '../../k8s/apiserver/wait.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import type { CallId } from '../../kernel/io.ts';

/** Whether the server has accepted a streaming call, even if it has sent nothing yet. */
function isAccepted(world: World, call: CallId): boolean {
  const { calls } = world.kernel.state;
  const memoryOf = (id: CallId) => calls.get(id)?.server?.memory;
  const apiserver = memoryOf(call) as Partial<ApiServer> | undefined;
  if (apiserver?.watchers?.has(call) === true) return true;
  const backend = passedOnBy(apiserver, call);
  const kubelet = backend === 0 ? undefined : (memoryOf(backend) as Partial<KubeletMemory> | undefined);
  return [...(kubelet?.served?.values() ?? [])].some((served) => served.call === backend && served.log !== '');
}

/**
 * Reports streaming calls that have been accepted, and forgets those that have already ended.
 * @param opening  calls with their callbacks
 * @param awaited  calls for which the world runs ahead
 */
export function reportOpenedStreams(world: World, opening: Map<CallId, () => void>, awaited: Set<CallId>): void {
  for (const [call, tell] of opening) {
    const isOpen = isAccepted(world, call);
    if (!isOpen && awaited.has(call)) continue;
    opening.delete(call);
    awaited.delete(call);
    if (isOpen) tell();
  }
}
