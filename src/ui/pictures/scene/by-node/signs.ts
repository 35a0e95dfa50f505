/** The signs and short names of components, and what stays in sight where a medium has no room for all. */

import { glyphs } from '../../../words/health.ts';
import {
  type ControlPlane,
  type Copy,
  isFault,
  isTrouble,
  type NodeBox,
  type Pod,
  type State,
  type Thing,
} from '../../facts/thing.ts';
import type { ByNodeScene } from '../cluster-scene.ts';
import { leaderSign } from '../signs.ts';

/** The four components, each before its copies. */
export function componentsOf({ apiServer, controllers, etcd, scheduler }: ControlPlane): Thing[] {
  return [apiServer, etcd, scheduler, controllers].flatMap((each) => [each, ...each.copies]);
}

/** Whether a generated name needs its workload: there are several, or a first lesson has no Service above the nodes that says whose pods these are. */
export function needsGroups({ entrances, isClosed, isWayPassing, nodes, objects, plane }: ByNodeScene): boolean {
  if (isClosed && (isWayPassing || entrances.length === 0) && objects.some(({ shape }) => shape === 'owner'))
    return true;
  const groups = [...nodes.map(({ pods }) => pods), plane.waiting].flatMap(({ listed }) =>
    listed.map(({ group }) => group),
  );
  return new Set(groups.filter((group) => group !== '')).size > 1;
}

/** Beside a closed control plane, a node shows only its kubelet, if the step's text names it or the last command has passed it. */
export function partsInSight({ key, parts }: NodeBox, { attention, isClosed }: ByNodeScene): readonly Thing[] {
  const isCalled = ({ name }: Thing) => name === 'kubelet' && attention.calledNode === key;
  return isClosed ? parts.filter((part) => attention.named.includes(part.key) || isCalled(part)) : parts;
}

/** An empty place is a fault, unless nothing has been there yet. */
export function signOfThing({ health, isMissing }: Thing): string {
  return isMissing && health === 'off' ? '◌' : glyphs[health];
}

export function signOfCopy(copy: Copy): string {
  return copy.isLeader && copy.health === 'good' ? leaderSign : signOfThing(copy);
}

/** @returns the longest first */
export function namesOfPart({ name }: Thing): string[] {
  return [name, name.replace('kube-', '')];
}

/** @returns at most `count` things in their order, and among them those in trouble */
export function withTroubleKept<Each extends State>(things: readonly Each[], count: number): Each[] {
  const weight = (each: Each) => Number(isFault(each)) + Number(each.health !== 'good');
  const kept = things.toSorted((a, b) => weight(b) - weight(a)).slice(0, Math.max(0, count));
  return things.filter((each) => kept.includes(each));
}

/** The pod whose state matters most, for when there is no room to say that of each. */
export function worstOf(pods: readonly Pod[]): Pod | undefined {
  return pods.find(isFault) ?? pods.find(isTrouble);
}
