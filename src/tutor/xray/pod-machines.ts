/** Reads the kubelet's state machines of a pod and its containers, and the processes in it. */

import type { World } from '../../cluster/world.ts';
import type { Pod } from '../../k8s/api/types.ts';
import { containerMachine } from '../../k8s/kubelet/containers/container.machine.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import { podMachine } from '../../k8s/kubelet/pods/pod.machine.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { processOf } from '../cluster/cluster-view.ts';
import { chartViewOf, type MachineTab } from './machine.ts';

const mirrored = 'kubernetes.io/config.mirror';

/** @returns the processes in a pod's containers; those of static pods are shown as parts instead */
export function processesOfPod(state: KernelState, { metadata, spec }: Pod): Process[] {
  const start = `${spec.nodeName}/${metadata.namespace}/${metadata.name}/`;
  return [...state.processes.values()].filter(({ id }) => id.startsWith(start));
}

/** @returns undefined if no kubelet runs the pod */
export function podMachinesOf(world: World, pod: Pod): MachineTab | undefined {
  const { metadata, spec } = pod;
  const { state: kernelState, programs } = world.kernel;
  const kubelet = processOf(kernelState, `${spec.nodeName}/kubelet`)?.memory as KubeletMemory | undefined;
  const worker = kubelet?.pods.get(metadata.annotations?.[mirrored] ?? metadata.uid ?? '');
  if (!worker) return undefined;
  return {
    tab: 'machine',
    // Containers first: kubectl's STATUS is usually the state of a container.
    charts: [
      ...worker.containers.map(({ name, state }) => ({ title: name, ...chartViewOf(containerMachine, state) })),
      { title: 'pod', ...chartViewOf(podMachine, worker.state) },
      ...processesOfPod(kernelState, pod).flatMap(({ program, state }) => {
        const machine = programs.get(program)?.machine;
        return machine ? [{ title: program, ...chartViewOf(machine, state) }] : [];
      }),
    ],
    recent: [],
    memory: [],
    atUs: world.now,
  };
}
