/** Finds the drawn thing that stands for the target of a cause or a repair. */
import { isPartOf } from '../../../../lessons/run/moments/target.ts';
import { thingsOf } from '../cluster-scene.ts';
import { isOfCluster, type Scene } from '../scene.ts';

export interface FoundPlace {
  readonly key: string;
  /** The place is the thing itself, so a note need not name the thing. */
  readonly isExact: boolean;
}

/** @param target  spelled out, see `lessons/run/moments/target.ts`. @returns undefined if nothing in the scene stands for it */
export function placeFor(scene: Scene, target: string): FoundPlace | undefined {
  const things = isOfCluster(scene) ? thingsOf(scene) : [];
  const found = things.find(({ key }) => key === target) ?? things.find(({ key }) => isPartOf(target, key));
  return found && { key: found.key, isExact: found.key === target };
}
