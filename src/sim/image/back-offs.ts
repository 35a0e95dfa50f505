/** Converts the kubelets' back-offs to their image and back. Without them, every crashing container would restart when a cluster is opened. */
import type { KernelState, Process } from '../kernel/state.ts';
import type { KubeletMemory } from '../kubelet/memory.ts';
import type { BackOffs } from '../kubelet/worker.ts';
import type { BackOffImage, ClusterImage } from './cluster-image.ts';

export function backOffImages({ processes }: KernelState): Readonly<Record<string, BackOffImage>> {
  const images: Record<string, BackOffImage> = {};
  for (const { program, memory } of processes.values()) {
    if (program !== 'kubelet') continue;
    for (const { uid, containers } of (memory as KubeletMemory).pods.values())
      for (const { name, backOffMs, backOffAtMs, pullBackOffMs, pullBackOffAtMs, pullError } of containers)
        if (backOffMs > 0 || pullBackOffMs > 0)
          images[`${uid}/${name}`] = {
            restart: [backOffMs, backOffAtMs],
            pull: [pullBackOffMs, pullBackOffAtMs, pullError],
          };
  }
  return images;
}

export function restoreBackOffs(kubelet: Process, { backOffs = {} }: ClusterImage): void {
  const entries = Object.entries(backOffs).map(([key, { restart, pull }]): [string, BackOffs] => [
    key,
    {
      backOffMs: restart[0],
      backOffAtMs: restart[1],
      pullBackOffMs: pull[0],
      pullBackOffAtMs: pull[1],
      pullError: pull[2],
    },
  ]);
  (kubelet.memory as KubeletMemory).savedBackOffs = Object.freeze(Object.fromEntries(entries));
}
