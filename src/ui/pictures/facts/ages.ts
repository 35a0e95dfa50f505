/** How long ago something has happened in the cluster. */

import { type World, wallMs } from '../../../sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';

/** Pods and other objects may take this long to come or go before they count as waiting. */
const patienceSeconds = 10;

/** @returns NaN without a time */
export function secondsSince({ kernel }: World, time: string | undefined): number {
  return (wallMs(kernel.state, 'laptop') - Date.parse(time ?? '')) / 1_000;
}

export function isRecent(world: World, time: string | undefined): boolean {
  return Math.abs(secondsSince(world, time)) < patienceSeconds;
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
