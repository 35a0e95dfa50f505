import { shortened } from '../../shortened.ts';

/** Leaves out a part of a name: the node at the end of a static pod's, or else the middle. */
export function shortPodName(name: string, width: number): string {
  const withoutNode = name.replace(/-(cp|node)-\d+$/, '-…');
  return name.length > width && withoutNode.length <= width ? withoutNode : shortened(name, width);
}
