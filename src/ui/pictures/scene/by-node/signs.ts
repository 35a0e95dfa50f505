/** The signs and short names of components, and what stays in sight where a medium has no room for all. */

import { glyphs } from '../../../words/health.ts';
import {
  type ControlPlane,
  type Copy,
  isFault,
  isTrouble,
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

/** Whether the pods with generated names belong to several workloads. If not, their names need no beginning. */
export function hasMixedPods({ nodes, plane }: ByNodeScene): boolean {
  const groups = [...nodes.map(({ pods }) => pods), plane.waiting].flatMap(({ listed }) =>
    listed.map(({ group }) => group),
  );
  return new Set(groups.filter((group) => group !== '')).size > 1;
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
