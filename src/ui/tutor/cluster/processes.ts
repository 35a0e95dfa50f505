/** The process tree of a machine, including the processes in its containers. */
import type { KernelState, Process } from '../../../sim/cluster/world.ts';
import { partView } from './cluster-view.ts';
import type { ProcessView } from './parts-view.ts';

export function processesOf(state: KernelState, host: string): readonly ProcessView[] {
  const children = new Map<string, Process[]>();
  for (const process of state.processes.values()) {
    if (process.host !== host || process.exitCode !== undefined) continue;
    const siblings = children.get(process.parent);
    if (siblings) siblings.push(process);
    else children.set(process.parent, [process]);
  }
  const views: ProcessView[] = [];
  const visit = (parent: string, depth: number) => {
    for (const process of children.get(parent) ?? []) {
      // Omit containerd's shims.
      const isShim = process.program === 'containerd-shim';
      const { id, health, state: word } = partView(host, process.program, process, true, true);
      if (!isShim) views.push({ id, name: process.name.split('/').at(-1) ?? process.name, health, state: word, depth });
      visit(process.id, isShim ? depth : depth + 1);
    }
  };
  visit('', 0);
  return views;
}
