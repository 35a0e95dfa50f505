/** Keeps the inventory from the start of a learner's current task, through undo and the commands of the lesson's text. */
import type { World } from '../../../sim/cluster/world.ts';
import type { Assignment } from '../../format/lesson/tasks.ts';
import { hasChangedSince } from '../../goals/last-change.ts';
import type { Rewind } from '../rewinds.ts';
import { createInventoryReader, type Inventory } from './inventory.ts';
import { shortCutsTaken, type TakenShortCut } from './notice.ts';
import { bootsOf, rebootSince } from './reboots.ts';

export interface ShortCutWatch {
  taken(task: Assignment): TakenShortCut[];
  beginTask(): void;
  /** A change by a command of the text is not the learner's short cut. @returns the function to call when it has ended */
  beforeText(task: Assignment): () => void;
  forget(rewind: Rewind): void;
  keep(): Inventory;
}

export function watchShortCuts(world: World, kept?: Inventory, withReboots = false): ShortCutWatch {
  const read = createInventoryReader();
  const take = () => ({
    inventory: { ...read(world.kernel.state), ...(withReboots && { boots: bootsOf(world.kernel.state) }) },
    inputs: world.inputCount,
  });
  /** Oldest first. An undo goes back to an earlier inventory. */
  let starts = [kept ? { inventory: kept, inputs: 0 } : take()];
  const keep = () => (starts.at(-1) ?? take()).inventory;
  const taken = (task: Assignment) => {
    const [{ state }, before] = [world.kernel, keep()];
    const reboot = rebootSince(state, before.boots);
    return [...shortCutsTaken(state, before, task, read(state)), ...(reboot ? [reboot] : [])];
  };
  const beginTask = () => void starts.push(take());
  return {
    taken,
    beginTask,
    keep,
    beforeText(task) {
      const [from, isClean] = [world.inputCount, taken(task).length === 0];
      return () => {
        if (isClean && hasChangedSince(world, from)) beginTask();
      };
    },
    forget({ inputs }) {
      starts = starts.filter((start) => start.inputs <= inputs);
      if (starts.length === 0) beginTask();
    },
  };
}
