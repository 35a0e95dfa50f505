/** Tells two clusters apart by what was done to them, so that the result of an expensive check can be kept. */
import { isChange, type LoggedInput, type World } from '../../sim/cluster/world.ts';

/** A copy of the cluster gives the same object, until one of the two is changed. */
export function lastChange({ inputs }: World): LoggedInput | undefined {
  return inputs.findLast(({ input }) => isChange(input));
}

/** @param inputCount  that the world had then */
export function hasChangedSince(world: World, inputCount: number): boolean {
  return world.inputsSince(inputCount).some(({ input }) => isChange(input));
}
