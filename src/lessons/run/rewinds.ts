/** Notices that a world was taken back, whoever did it: undo, the timeline, or the shell's `rewind`. */
import { isGivenFile } from '../../shell/laptop/home/real-files.ts';
import { inputsBetween, isCacheWrite, isChange, type LoggedInput, type World } from '../../sim/cluster/world.ts';

/** A moment in the history of a cluster. */
export interface ClusterMoment {
  readonly atUs: number;
  /** The number of the world's inputs before it, because several may share one microsecond. */
  readonly inputs: number;
}

/** The last moment that the old history and the new one share. */
export interface Rewind {
  readonly atUs: number;
  /** Number of inputs that were kept; infinite if none was lost. */
  readonly inputs: number;
}

/** @returns a cheap function that reports each rewind once, even if time has passed since */
export function watchRewinds(world: World): () => Rewind | undefined {
  const look = () => ({ kernel: world.kernel, inputs: world.inputs, forgotten: world.forgotten });
  let seen = look();
  return () => {
    if (seen.inputs === world.inputs) return undefined;
    const before = seen;
    seen = look();
    if (before.kernel === world.kernel) return undefined;
    const first = Math.max(before.forgotten?.count ?? 0, world.forgotten?.count ?? 0);
    const [lived, inputs] = [inputsBetween(before, first), world.inputsSince(first)];
    const lost = lived.findIndex(({ at, step }, index) => inputs[index]?.at !== at || inputs[index].step !== step);
    const atUs = Math.min(
      world.now,
      lived[lost]?.at ?? world.now,
      inputs[lost < 0 ? lived.length : lost]?.at ?? world.now,
    );
    return { atUs, inputs: lost < 0 ? Number.POSITIVE_INFINITY : first + lost };
  };
}

/** The log names it as the command of the inputs with which `undo` writes the learner's texts again. */
export const KEPT_BY_UNDO = '--undo';

/** Whether `undo` stops at the command that has made this input. */
export function isUndoable(logged: LoggedInput): boolean {
  const { input, command } = logged;
  const isByTutor = isGivenFile(logged) || command?.line === KEPT_BY_UNDO;
  return isChange(input) && !isCacheWrite(input) && !isByTutor && command?.program === undefined;
}

/** @returns the virtual time of the last change that `undo` would take back; 0 if there is none */
export function lastChangeUs({ inputs }: World): number {
  return inputs.findLast(isUndoable)?.at ?? 0;
}

/** A copy of the world at an earlier moment. */
export function copyAt(world: World, { atUs, inputs }: ClusterMoment): World {
  const copy = world.fork();
  copy.rewind(atUs, inputs);
  return copy;
}

/**
 * A copy of the world before its first change after this many inputs.
 * @param atUs  the moment to take if there is no such change; by default now
 */
export function copyBeforeChange(world: World, inputs: number, atUs?: number): World {
  const since = world.inputsSince(inputs);
  const index = since.findIndex(isUndoable);
  const change = since[index];
  if (change) return copyAt(world, { atUs: change.at, inputs: inputs + index });
  return atUs === undefined ? world.fork() : copyAt(world, { atUs, inputs });
}
