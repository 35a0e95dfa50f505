/** Finds the Service that an entry of `picture` names, and the pods that it selects. */

import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Service } from '../../../sim/k8s/api/types.ts';
import { all, named } from './objects.ts';

export function serviceNamed(world: World, target: string): Service | undefined {
  const { kind, namespace, name } = partsOfTarget(target);
  return kind === 'service' ? named(all(world, 'Service', namespace), name) : undefined;
}

/** @returns `pods/shop/app=web`; undefined without a selector */
export function selectionOf(world: World, target: string): string | undefined {
  const pairs = Object.entries(serviceNamed(world, target)?.spec.selector ?? {}).map((pair) => pair.join('='));
  return pairs.length === 0 ? undefined : `pods/${partsOfTarget(target).namespace}/${pairs.join(',')}`;
}
