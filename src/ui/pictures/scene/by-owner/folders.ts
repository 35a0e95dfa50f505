/** Kustomizations are on the laptop, so they are a group of their own: a base, its overlays, and the namespace to which each overlay leads. */

import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { isBaseOf, isKustomization } from '../../facts/objects/kustomization.ts';
import { objectThingOf } from '../../facts/objects/object-of.ts';
import { withRunningPods } from '../../facts/objects/running-pods.ts';
import { noPods, type Thing } from '../../facts/thing.ts';
import type { View } from '../../facts/view.ts';
import type { Group } from '../cluster-scene.ts';
import { isBox } from './plan.ts';

export interface Folders {
  /** None, or one. */
  readonly groups: readonly Group[];
  /** Whether the group stands for this target, which then needs no other place. */
  holds(target: string): boolean;
}

/** @param named  the targets that the entries name. A namespace among them is a frame, as without an overlay */
export function foldersOf(subject: View, named: readonly string[]): Folders {
  const { facts, world } = subject;
  const folders = named.filter(isKustomization);
  const isRoot = (folder: string) =>
    folders.some((other) => isBaseOf(world, folder, other)) && !folders.some((other) => isBaseOf(world, other, folder));
  const roots = folders.filter(isRoot);
  const lines: string[][] = [];
  for (const folder of folders.filter((each) => !roots.includes(each))) {
    const line = lines.find((each) => isBaseOf(world, each.at(-1) ?? '', folder));
    if (line) line.push(folder);
    else lines.push([folder]);
  }
  const ends = new Set<string>();
  const chains = lines.map((line) => {
    const things = line.map((folder) => objectThingOf(subject, folder));
    const end = facts.namespaceOfOverlay(world, line.at(-1) ?? '');
    if (end === undefined || named.includes(end) || ends.has(end)) return things;
    ends.add(end);
    return [...things.map(withoutNamespace), withRunningPods(subject, objectThingOf(subject, end))];
  });
  const sources = roots.map((folder) => objectThingOf(subject, folder));
  const tier = { services: [], sources, owners: [], pods: noPods, chains, isOfFolders: true };
  const isSummedUp = (target: string) =>
    isBox(target) && !named.includes(target) && ends.has(`namespace/default/${partsOfTarget(target).namespace}`);
  return {
    groups: folders.length === 0 ? [] : [{ visitors: [], entrance: [], tiers: [tier] }],
    holds: (target) => isKustomization(target) || ends.has(target) || isSummedUp(target),
  };
}

/** Its wire leads to the namespace, so no detail repeats that. */
function withoutNamespace(overlay: Thing): Thing {
  return { ...overlay, details: overlay.details.filter(({ name }) => name !== 'namespace') };
}
