/** Who sends requests, and the ways that they take. */

import type { World } from '../../../../sim/cluster/world.ts';
import type { Subject } from '../../subject/subject.ts';
import { objectThingOf } from '../objects/object-of.ts';
import type { Link, Pod, Thing, Trip, Visitor } from '../thing.ts';

export interface Caller {
  readonly visitor: Visitor;
  /** The node whose rules its requests take; empty if it has none. */
  readonly node: string;
  /** The targets that it calls, in the order of a request: a name in DNS, a Gateway, an Ingress, a Service or a pod. */
  readonly way: readonly string[];
}

export interface Traffic {
  readonly links: readonly Link[];
  readonly trips: readonly Trip[];
  /** The addresses of deleted pods to which rules still lead, each with its Service. */
  readonly gone: readonly { readonly service: string; readonly pod: Pod }[];
  /** The kube-proxy on the first caller's node, with the state of its rules. */
  readonly proxy?: Thing | undefined;
}

/** The callers that the entries and the goals name, and whoever else keeps calling; the most important first. */
export function callersOf(_subject: Subject): Caller[] {
  return [];
}

/** @param targets  the Services, routes and workloads that are drawn. The scene drops links with an end that it does not draw */
export function trafficOf(_subject: Subject, _callers: readonly Caller[], _targets: readonly string[]): Traffic {
  return { links: [], trips: [], gone: [] };
}

/** @param target  a Service, an Ingress, a Gateway, a route, `dns` or `dns/NAME` */
export function entranceThingOf(subject: Subject, target: string, _callers: readonly Caller[] = []): Thing {
  return objectThingOf(subject, target);
}

/** @returns the targets of the workloads and lone pods whose pods a Service picks */
export function backendsOf(_world: World, _service: string): string[] {
  return [];
}

/** @returns the Services that a route leads to, or that a workload or a pod calls or names in its settings */
export function calleesOf(_world: World, _target: string): string[] {
  return [];
}

/** @param target  a workload or a pod. @returns the NetworkPolicies that pick its pods, as one wall */
export function wallOf(_subject: Subject, _target: string): Thing | undefined {
  return undefined;
}
