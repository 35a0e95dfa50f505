/** The phase of a pod. @source pkg/api/v1/pod/util.go IsPodTerminal */
import type { Pod } from '../types.ts';

/** The pod has succeeded or failed, and will not run again. */
export function hasEnded({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}
