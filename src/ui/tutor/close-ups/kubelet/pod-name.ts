import { shortened } from '../../shortened.ts';

/** Leaves out a part of a name: the node at the end of a static pod's, or else the middle. */
export function shortPodName(name: string, width: number): string {
  return name.length <= width ? name : shortened(name.replace(/-(cp|node)-\d+$/, '…'), width);
}
