/** The stored pods, their order and their short names. */

import { createStoreReader } from '../../../sim/cluster/observe/changes.ts';
import { clusterStore } from '../../../sim/cluster/observe/etcd.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { splitPodName } from '../../words/pod-name.ts';

const podReader = createStoreReader('pods', (object) => object as Pod);

/** @returns the same array until a pod changes */
export function storedPods(state: KernelState): readonly Pod[] {
  return podReader.read(clusterStore(state));
}

export function byAge(a: KubeObject, b: KubeObject): number {
  const [first = '', second = ''] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp];
  return first < second ? -1 : first > second ? 1 : 0;
}

export function keyOf({ metadata }: Pod): string {
  return `${metadata.namespace}/${metadata.name}`;
}

/** `web-7d4b9c6f5-jw7zc` → `…jw7zc`. A name that was not generated stays whole. */
export function podSuffixOf(name: string): string {
  const { end } = splitPodName(name);
  return /^-\w{5}$/.test(end) ? `…${end.slice(1)}` : name;
}

/** `web-7d4b9c6f5-jw7zc` → `jw7zc`. A short name stays whole, and a name that ends in a number keeps the word before it. */
export function endOfName(name: string, node = ''): string {
  // The name of a static pod ends with that of its node.
  if (node !== '' && name.endsWith(`-${node}`)) {
    const word = name.slice(0, -node.length - 1).replace(/^(?=.{8}).*-/, '');
    return word.length <= 7 ? word : `${word.slice(0, 6)}…`;
  }
  const end = name.length <= 7 ? name : (/[^-]+(-\d+)?$/.exec(name)?.[0] ?? name);
  return end.length <= 7 ? end : `…${end.slice(-6)}`;
}
