/** Turns the entries of `picture` into routes: who sends requests, and the objects that follow from left to right. */

import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { valuesAt } from '../../subject/objects.ts';
import { partsOfEntry, podsOfEntry, templateOf, workloadNamed } from '../../subject/workloads.ts';
import { boxesOfPods, isBox } from './boxes.ts';
import { causesOf, type PathContext } from './context.ts';
import { variableOf } from './facts.ts';
import { nextAfter, referencesOf } from './references.ts';
import { partsOfUrl, targetsOfUrl } from './services.ts';

export interface Route {
  /** A machine, or the target of a pod. */
  readonly visitor?: string | undefined;
  readonly url?: string | undefined;
  readonly stops: readonly Stop[];
}

export interface Stop {
  readonly target: string;
  /** No wire leads to it. */
  readonly isBeside?: boolean;
}

/** The entries that have no place on a path, or that only say more about its pods. */
const withoutPlace =
  /^(access|addons|api-server|chart|close-up|containers|control-plane|copies|etcd|keys|kubectl|machines?|nodes|none|path|pod-network|probes|resources|rules|stage|watches)(\/|$)/;
const called = /^(dns|gateway|httproute|ing|ingress|netpol|networkpolicy|rules|service|svc)(\/|$)|:\/\//;
const used = /^(configmap|persistentvolumeclaim|secret|serviceaccount)\//;
const mostFollowed = 3;

/** Each visitor begins a route. */
export function routesOf(context: PathContext): Route[] {
  const { entries } = context;
  const starts = entries.flatMap((_, index) => (index === 0 || isVisitor(context, index) ? index : []));
  return starts.flatMap((start, at): Route[] => {
    const [first = '', ...rest] = entries.slice(start, starts[at + 1]);
    const visitor = !isVisitor(context, start) ? undefined : first.includes('/') ? fullTarget(first) : first;
    const own = visitor === undefined ? [first, ...rest] : rest;
    const listed = own
      .flatMap((entry) => targetsOf(context, entry, first))
      .map((target, index, all) => ({ target, isBeside: !leads(all[index - 1], target) }));
    const stops = [...listed, ...followed(context, listed)];
    return stops.length === 0 ? [] : [{ visitor, url: rest.find((entry) => entry.includes('://')), stops }];
  });
}

function isVisitor({ entries, focus, world }: PathContext, index: number): boolean {
  const [entry = '', next = ''] = entries.slice(index);
  const goals = Object.values(focus?.lesson.goals ?? {});
  const isSender = goals.some(({ predicate }) => 'from' in predicate && predicate.from === entry);
  const isCalling = called.test(next) || (isSender && next !== '' && !withoutPlace.test(next));
  return world.kernel.state.hosts.has(entry) || (entry.startsWith('pod/') && isCalling);
}

/** @param first  the first entry of the route */
function targetsOf(context: PathContext, entry: string, first: string): string[] {
  const { world } = context;
  const { kind, namespace, name } = partsOfEntry(entry);
  if (entry.includes('://')) return withoutHidden(context, targetsOfUrl(world, entry, first));
  if (withoutPlace.test(entry)) return [];
  if (entry === 'labels') return boxesOfPods(world, 'pods/default/');
  if (entry === 'volumes') return claimsOf(context, first).slice(0, 1);
  if (kind === 'pods') return boxesOfPods(world, entry);
  if (kind === 'env') return targetsOfVariable(context, `deployment/default/${namespace}`, name);
  return kind === 'dns' || /^[\w.:@-]+$/.test(name) ? [fullTarget(entry)] : [];
}

/** Whether an object of this kind is meant to call or to use the next. The kinds alone decide, so that a wire gives nothing away. */
function leads(from: string | undefined, to: string): boolean {
  if (from === undefined || called.test(to)) return true;
  const [one, other] = [partsOfEntry(from), partsOfEntry(to)];
  if (one.kind === 'service') return false;
  if (isBox(from)) return to.includes('webhookconfiguration/') || (used.test(to) && one.namespace === other.namespace);
  return one.kind !== other.kind && !(used.test(from) && isBox(to));
}

/** While the cause is secret, a backend that does not exist would give it away. */
function withoutHidden({ isSecret, world }: PathContext, targets: readonly string[]): string[] {
  return targets.filter((target, index) => !isSecret || index === 0 || objectNamed(world.kernel.state, target));
}

function claimsOf({ world }: PathContext, entry: string): string[] {
  const [pod] = podsOfEntry(world, entry).filter((each) => valuesAt(each, 'spec.volumes.persistentVolumeClaim')[0]);
  return referencesOf('Pod', pod, pod?.metadata.namespace).filter((each) => each.startsWith('persistentvolumeclaim/'));
}

/** A Deployment, and the way to the URL in one of its variables. */
function targetsOfVariable({ world }: PathContext, deployment: string, name: string): string[] {
  const workload = workloadNamed(world, deployment);
  const url = variableOf(workload && templateOf(workload), name);
  const isNamed = /[a-z]/i.test(partsOfUrl(url).host);
  return [deployment, ...(isNamed ? ['dns/default/'] : []), ...targetsOfUrl(world, url, deployment)];
}

/** Follows the references from the last stop onwards. While the cause is secret, the path ends before a missing or withheld object. */
function followed(context: PathContext, listed: readonly Stop[]): Stop[] {
  const { isSecret, world } = context;
  const withheld = causesOf(context);
  const stops = [...listed];
  while (stops.length > 0 && stops.length < listed.length + mostFollowed) {
    const target = nextAfter(world, stops.at(-1)?.target ?? '');
    if (target === undefined || stops.some((stop) => stop.target === target)) break;
    if (isSecret && (withheld.includes(target) || !objectNamed(world.kernel.state, target))) break;
    stops.push({ target });
  }
  return stops.slice(listed.length);
}
