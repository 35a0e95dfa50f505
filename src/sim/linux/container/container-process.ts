/** Configuration that a shim passes to a program in a container, beside its arguments. */

import type { ContainerUser, Expected } from '../../k8s/api/protocols/cri.ts';
import { type NodeMemory, nodeMemory } from '../../k8s/api/protocols/node-memory.ts';
import type { Io } from '../../kernel/io.ts';
import type { Pipe } from '../../kernel/pipe.ts';
import type { NamespaceKind } from '../../lib/linux/namespaces.ts';
import type { ProcessConfig } from '../../lib/linux/process-config.ts';
import { isWithin } from '../../lib/paths.ts';
import type { Confinement } from './confinement.ts';

export interface ContainerProcessConfig extends ProcessConfig {
  /** The shim process that accounts for the container's memory. */
  readonly shim: string;
  readonly container: string;
  /** Name of a PID namespace that it shares with other containers, or with the node; by default, each container has its own. */
  readonly pidNamespace?: string;
  /** The image whose programs it finds, if it is not that of the container: after chroot. */
  readonly image?: string;
  /** The node's namespaces into which `nsenter` has moved it. */
  readonly entered?: readonly NamespaceKind[];
  /** Standard input stays open: more input may follow. */
  readonly keepsStdin: boolean;
  /** Input piped into `kubectl exec`. */
  readonly stdin?: string;
  readonly user?: ContainerUser;
  readonly confinement?: Confinement;
  /** Ports that the pod declares, and whether the program is expected to finish. */
  readonly expected?: Expected;
  /** Started by a probe or a lifecycle hook. */
  readonly isProbe?: true;
  /** Pipe for its output; without one, output goes to the log. */
  readonly output?: Pipe;
  /** Name of its terminal in the node's kernel. */
  readonly terminal?: string;
  /** Copy of the terminal's output for clients of `kubectl attach`; the log has it too. */
  readonly screen?: Pipe;
}

/** @returns undefined for a process outside of containers */
export function containerConfigOf(config: unknown): ContainerProcessConfig | undefined {
  return typeof config === 'object' && config !== null && 'shim' in config && 'container' in config
    ? (config as ContainerProcessConfig)
    : undefined;
}

/**
 * Reports all the memory that this process holds beyond the image's idle usage. The kernel kills a container if that exceeds a limit.
 * @param briefBytes  what it has needed on top of that for a moment
 */
export function takeMemory(io: Io, config: ContainerProcessConfig | undefined, bytes: number, briefBytes = 0): void {
  if (config === undefined) return;
  io.send(config.shim, {
    type: 'MEMORY',
    container: config.container,
    process: io.self,
    bytes: Math.min(bytes, ALL_BYTES),
    ...(briefBytes > 0 && { briefBytes }),
  });
}

/** More than any node has, and small enough for exact sums. */
const ALL_BYTES = 2 ** 50;

/** For a process that allocates without end: it is killed at its limit, or when its node is full. */
export function runOutOfMemory(io: Io, config: ContainerProcessConfig | undefined): void {
  takeMemory(io, config, ALL_BYTES);
}

/** What a process of this container has taken. */
export function takenBytes(
  memory: NodeMemory | undefined,
  config: ContainerProcessConfig | undefined,
  process: string,
): number {
  return (config && memory?.pods.get(config.shim)?.containers.get(config.container)?.allocated.get(process)) ?? 0;
}

/** Frees the memory of a child that has ended, because only its parent hears of that. */
export function freeMemoryOf(io: Io, config: ContainerProcessConfig | undefined, process: string): void {
  if (config === undefined) return;
  const holders = nodeMemory(io).pods.get(config.shim)?.containers.get(config.container)?.allocated.keys() ?? [];
  if ([...holders].some((holder) => isWithin(holder, process)))
    io.send(config.shim, { type: 'MEMORY_FREED', container: config.container, process });
}

/** The id of the container's main process, also when the caller runs in an exec. */
export function mainProcessOf(io: Pick<Io, 'self'>): string {
  return io.self.replace(/\/exec-\d+(\/.*)?$/, '');
}
