/** How long ago something has happened in the cluster. */

import { type World, wallMs } from '../../../sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { isBefore } from '../watched.ts';

/** Pods and other objects may take this long to come or go before they count as waiting. */
export const patienceSeconds = 10;

/** A comparison with the present uses `isYounger`, which notes when its answer changes. @returns NaN without a time */
export function secondsSince({ kernel }: World, time: string | undefined): number {
  return (wallMs(kernel.state, 'laptop') - Date.parse(time ?? '')) / 1_000;
}

/** @returns false without a time */
export function isYounger(world: World, time: string | undefined, seconds: number): boolean {
  return isBefore(world, world.now + (seconds - secondsSince(world, time)) * SECOND);
}

/** A machine's clock may be ahead, so a time in the near future counts too. */
export function isRecent(world: World, time: string | undefined, seconds = patienceSeconds): boolean {
  return !isYounger(world, time, -seconds) && isYounger(world, time, seconds);
}

export function oldestFirst(
  { metadata: a }: Pick<KubeObject, 'metadata'>,
  { metadata: b }: Pick<KubeObject, 'metadata'>,
): number {
  const field = a.creationTimestamp === b.creationTimestamp ? 'name' : 'creationTimestamp';
  const one = a[field] ?? '';
  const other = b[field] ?? '';
  return one < other ? -1 : Number(one > other);
}

export function isPod(object: KubeObject | undefined): object is Pod {
  return object?.kind === 'Pod';
}
