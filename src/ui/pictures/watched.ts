/**
 * What can change a picture by itself. A picture is made again after each event that the trace keeps, and otherwise only if a watched value has changed.
 * So code that reads the clock, or something that changes without such an event, must read it through this file.
 */
import type { World } from '../../sim/cluster/world.ts';
import { deepEqual } from '../../sim/k8s/api/equal.ts';

/** Whether a value is still the one that the picture was made from. */
export type Watch = () => boolean;

const watchesOfKernel = new WeakMap<
  World['kernel'],
  { readonly now: number; readonly inputCount: number; readonly watches: Watch[] }
>();

/** The watches belong to a moment and not to a picture, because the pictures of one moment share memoized answers. */
export function watchesOf({ inputCount, kernel, now }: World): Watch[] {
  const known = watchesOfKernel.get(kernel);
  if (known?.now === now && known.inputCount === inputCount) return known.watches;
  const watches: Watch[] = [];
  watchesOfKernel.set(kernel, { now, inputCount, watches });
  return watches;
}

/** @param read  is called again in each second, so it must be cheap. It returns plain data */
export function watched<Value>(world: World, read: () => Value): Value {
  const value = read();
  watchesOf(world).push(() => deepEqual(read(), value));
  return value;
}

/** Whether that time is still to come. A time that has passed needs no watch. */
export function isBefore(world: World, atUs: number): boolean {
  return world.now < atUs && watched(world, () => world.now < atUs);
}

/** The picture shows something that differs in each second, such as a countdown. */
export function keepsChanging(world: World): void {
  watched(world, () => world.now);
}
