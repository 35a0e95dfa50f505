/**
 * A process as it is saved: its memory, and what the kernel holds for it. Like every part of a saved state, fields may be added but never change
 * their meaning.
 */
import type { SavedCall } from '../../kernel/calls.ts';
import { hashText } from '../../kernel/hash.ts';
import type { CallId, SpawnOptions } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import { pack, unpack } from '../../kernel/pack.ts';
import type { Piece } from '../../kernel/pipe.ts';
import type { QueueRow } from '../../kernel/queue.ts';
import type { RandomStream } from '../../kernel/random.ts';
import type { Listener } from '../../kernel/state.ts';
import type { Terminal } from '../../lib/linux/line-discipline.ts';
import type { Us } from '../../lib/units.ts';
import type { SavedProcess } from './saved-state.ts';

export interface Checkpoint {
  /** The state of its statechart. */
  readonly state: string;
  /** Without the fields that only repeat its arguments, environment or configuration. */
  readonly memory: object;
  readonly random: RandomStream;
  /** Timers, and messages on their way to it, in the order of their arrival. */
  readonly events: readonly Pick<QueueRow, 'at' | 'event' | 'from' | 'timer'>[];
  /** `server`: the process that is working on it. Without one it is sent again, unless its reply is among `events`. */
  readonly calls: readonly (SavedCall & { readonly server: string | undefined })[];
  /** Requests that it has received and not answered. */
  readonly serving: readonly CallId[];
  /** By their keys in `KernelState.listeners`. */
  readonly listeners: ReadonlyMap<string, Pick<Listener, 'only' | 'tls' | 'forward' | 'maySpeakFirst' | 'isIpv4Only'>>;
  /** Addresses for which it answers ARP requests. */
  readonly arp: readonly string[];
  /** Watched paths of the host. */
  readonly watches: readonly string[];
  /** Processes that it has started. They continue if they have a checkpoint, and else start again. */
  readonly children: readonly SpawnOptions[];
  readonly cpu: { readonly usedUs: number; readonly wants: number; readonly busyUntil: Us };
  /** Memory of a container's main process, beyond that of its idle image. */
  readonly memoryBytes: number;
  /** Output that its parent has not read yet. */
  readonly unread: readonly Piece[];
  readonly terminal: Terminal | undefined;
}

export function savedProcess(program: string, version: number, data: string): SavedProcess {
  return { program, version, data, checksum: hashText(data) };
}

/** @returns undefined if the process holds something that is not plain data */
export function writeCheckpoint(program: string, version: number, checkpoint: Checkpoint): SavedProcess | undefined {
  try {
    return savedProcess(program, version, pack(checkpoint));
  } catch {
    return undefined;
  }
}

/** @returns undefined if it is damaged, or if this program cannot continue from it */
export function readCheckpoint(image: SavedProcess | undefined, program: Program | undefined): Checkpoint | undefined {
  if (image?.program !== program?.name || image?.version !== program?.saving?.version) return undefined;
  if (typeof image?.data !== 'string' || image.checksum !== hashText(image.data)) return undefined;
  return unpack(image.data) as Checkpoint;
}
