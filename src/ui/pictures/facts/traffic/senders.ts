/** Who sends requests in a scene, and along which way: those that a lesson names, and whoever really does. */

import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { type Entry, parseEntry } from '../../../../lessons/run/picture-entry.ts';
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { isCommand } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { hasEntry, targetsOfEntries } from '../../subject/entries.ts';
import { all, targetOf } from '../../subject/objects.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { isOfSystem, podsOfEntry, topOwnerOf, workloadKindOf } from '../../subject/workloads.ts';
import { oldestFirst, secondsSince } from '../ages.ts';
import { urlOfVariable } from './callees.ts';
import { endsOf, recentWays, samplesOf, senderOf, targetsOfWay, throughTunnel } from './requests.ts';
import { hasName, isName, isRoute, isService, targetsOfUrl } from './routes.ts';
import { backendsOf, boxOfPod, picks } from './services.ts';
import { keepsCalling, loopAddressOf } from './strip.ts';

export interface Sender {
  /** A machine, or the target of a pod. */
  readonly from: string;
  /** The Deployment for which that pod stands, so that the visitor stays through a rollout. */
  readonly workload?: string | undefined;
  /** The targets that it calls, in the order of a request. */
  readonly way: readonly string[];
  /** As an entry names it. */
  readonly url?: string | undefined;
  /** The lesson's field `requests`, if that names this sender. */
  readonly client?: string | undefined;
  /** The address that one of its commands keeps calling. */
  readonly loop?: string | undefined;
  /** Where its requests to other hosts enter, if it keeps calling several in turn. */
  readonly otherEntrances?: readonly string[] | undefined;
  /** Its recorded requests along that way, oldest first. */
  readonly requests: readonly Way[];
}

type Named = Pick<Sender, 'from' | 'url' | 'way' | 'workload'> & { readonly listed: readonly string[] };

const mostSenders = 3;
/** The objects that a client calls, or that stand on its way. */
const called = /^(dns|gateway|httproute|ingress|networkpolicy|service)\//;

/** The most important first. */
export function sendersOf(subject: Subject): Sender[] {
  const named = namedSenders(subject, targetsOfUrl).map((sender) => withServiceOfGoal(subject, sender));
  const known = expectedSenders(subject, named).map((sender) => withWayTaken(subject, sender));
  const isKnown = ({ from }: Sender) => known.some(({ workload }) => workload === topOwnerOf(subject.world, from));
  return firstOf([...known, ...otherSenders(subject).filter((sender) => !isKnown(sender))]);
}

/** Those that the lesson names, each on the way that it is meant to take. */
export function expectedSenders(subject: Subject, named: readonly Named[]): (Named & Sender)[] {
  const client = subject.focus?.lesson.requests;
  const logging = client === undefined || client === 'laptop' ? client : fullTarget(`pod/${client}`);
  const others = [...named, ...sendersOfVariables(subject)].filter(({ from }) => from !== logging);
  return firstOf([
    ...(logging === undefined ? [] : [{ ...loggingSender(subject, logging, named), client, listed: [] }]),
    ...others.map((sender) => ({ ...withRequests(subject, sender), loop: loopAddressOf(subject, sender.from) })),
  ]);
}

function firstOf<Each extends Sender>(senders: readonly Each[]): Each[] {
  return senders.filter(({ from }, at) => senders.findIndex((each) => each.from === from) === at).slice(0, mostSenders);
}

/** Each stands in `picture` before what it calls. */
export function namedSenders(subject: Subject, ofUrl: typeof targetsOfUrl): Named[] {
  const { entries, world } = subject;
  // After `machines`, pods are named for their places.
  if (entries[0]?.kind === 'machines') return [];
  const starts = entries.flatMap((_, index) => {
    const from = senderAt(subject, index);
    return from === undefined ? [] : { from, index };
  });
  return starts.map(({ from, index }, at) => {
    const rest = entries.slice(index + 1, starts[at + 1]?.index);
    const listed = rest.flatMap((entry) =>
      entry.kind === 'url' ? ofUrl(world, entry.url, from) : targetsOfEntry(entry),
    );
    const end = listed.findIndex((target) => !isName(target) && !isRoute(target) && !target.startsWith('gateway/'));
    const way = end < 0 ? listed : listed.slice(0, end + 1);
    const behind = listed.filter(isService).flatMap((service) => backendsOf(world, service));
    return { from, url: rest.find((entry) => entry.kind === 'url')?.url, way, listed: [...listed, ...behind] };
  });
}

/** An entry `env/board/MENU_URL` names a Deployment that calls the URL in its variable. Its newest pod that has called speaks for it. */
function sendersOfVariables({ entries, world }: Subject): Named[] {
  return entries
    .flatMap((entry) => urlOfVariable(world, entry) ?? [])
    .map(({ from: workload, url }) => {
      const pods = podsOfEntry(world, workload).toSorted(oldestFirst).map(targetOf);
      const callers = new Set(recentWays(world).map(senderOf));
      const way = [...(hasName(url) ? ['dns'] : []), ...targetsOfUrl(world, url, workload)];
      return { from: pods.findLast((pod) => callers.has(pod)) ?? pods.at(-1) ?? workload, workload, way, listed: way };
    });
}

/** The entries may leave out the Service through which a goal calls a workload. */
function withServiceOfGoal({ focus, world }: Subject, sender: Named): Named {
  const { from, listed, way } = sender;
  if (way.some((target) => isService(target) || isRoute(target))) return sender;
  const [service] = Object.values(focus?.lesson.goals ?? {})
    .flatMap(({ predicate }) => ('from' in predicate && isFrom(predicate, from) ? predicate.to : []))
    .flatMap((url) => targetsOfUrl(world, url, from))
    .filter((target) => serviceNamed(world, target));
  if (service === undefined) return sender;
  return { ...sender, way: [...way.filter((each) => !isWorkloadOrPod(each)), service], listed: [...listed, service] };
}

export function isFrom(goal: { readonly from: string }, from: string): boolean {
  return [goal.from, fullTarget(goal.from)].includes(from);
}

/** @returns the machine or the pod that the entry at this index names, if it is a client */
function senderAt({ entries, focus, world }: Subject, index: number): string | undefined {
  const [entry, next] = entries.slice(index);
  if (entry?.kind === 'client') return world.kernel.state.hosts.has(entry.name) ? entry.name : undefined;
  if (entry?.kind !== 'object' || !entry.target.startsWith('pod/') || !next) return undefined;
  const goals = Object.values(focus?.lesson.goals ?? {});
  const sendsForGoal = goals.some(({ predicate }) => 'from' in predicate && isFrom(predicate, entry.target));
  const isCalling =
    next.kind === 'object'
      ? called.test(next.target) || (sendsForGoal && isWorkloadOrPod(next.target))
      : hasEntry([next], 'dns', 'rules', 'url');
  return isCalling ? entry.target : undefined;
}

function isWorkloadOrPod(target: string): boolean {
  return target.startsWith('pod/') || workloadKindOf(target) !== undefined;
}

function targetsOfEntry(entry: Entry): string[] {
  if (entry.kind !== 'object') return entry.kind === 'dns' ? ['dns'] : [];
  const { target } = entry;
  return /^(dns|gateway|httproute|ingress|service)\//.test(target) || isWorkloadOrPod(target) ? [target] : [];
}

function withRequests({ world }: Subject, sender: Named): Named & Sender {
  const { listed } = sender;
  const own = recentWays(world).filter((way) => senderOf(way) === sender.from);
  const isListed = (way: Way) =>
    (way.port === 0 && listed.at(-1) === 'dns') ||
    (way.route !== undefined && way.route.object === undefined && listed.some(isRoute)) ||
    touchedBy(world, way).some((target) => listed.includes(target));
  return { ...sender, requests: alikeTo(own, samplesOf(own).filter(isListed)) };
}

/** Of several listed Services, its way leads to the one that it has called last in this step. Of several routes, it passes the one that served it last. */
function withWayTaken({ focus, world }: Subject, { listed, ...sender }: Named & Sender): Sender {
  const samples = samplesOf(sender.requests);
  const hasChoice = sender.url === undefined && new Set(listed.filter(isService)).size > 1;
  const hasRoutes = new Set(sender.way.filter(isRoute)).size > 1;
  const isTouring = hasChoice && new Set(listed.filter(isRoute)).size > 1 && keepsCalling(world, sender.from);
  const isChosen = (way: Way) => hasChoice && isCommand(way.from) && way.at >= (focus?.stepBeganAtUs ?? 0);
  const last = samples.findLast((way) => hasRoutes || isTouring || isChosen(way));
  const taken = last ? targetsOfWay(world, last) : [];
  const isTaken = taken.some(isService) && taken.every((target) => listed.includes(target));
  if (!isTaken) return sender;
  const way = [...sender.way.filter(isName), ...taken];
  const alike = samples.filter((each) => targetsOfWay(world, each).at(-1) === way.at(-1));
  const hostOf = ({ asked }: Way) => ('path' in asked ? asked.host : '');
  const latestByHost = new Map(isTouring ? samples.map((each) => [hostOf(each), each]) : []);
  const otherEntrances = [...latestByHost.values()].flatMap((each) => targetsOfWay(world, each).slice(0, 1));
  return { ...sender, way, otherEntrances, requests: alikeTo(sender.requests, alike) };
}

/** All its requests count, wherever they end. */
function loggingSender({ entries, focus, world }: Subject, from: string, senders: readonly Named[]): Sender {
  const requests = recentWays(world).filter((way) => senderOf(way) === from && !isCommand(way.from));
  const named = senders.find((sender) => sender.from === from);
  if (named && named.way.length > 0) return { from, url: named.url, way: named.way, requests };
  const serviceIn = (some: readonly Entry[]) => targetsOfEntries(some).find(isService);
  const [real] = samplesOf(requests)
    .map((way) => targetsOfWay(world, way))
    .filter((targets) => targets.some(isService))
    .slice(-1);
  // Its Service may be deleted, and still keeps its place.
  const service = serviceIn(entries) ?? (real ? undefined : serviceIn(focus?.firstPicture?.map(parseEntry) ?? []));
  return { from, way: service === undefined ? (real ?? []) : [service], requests };
}

/** Those that keep calling come first, and then the user's latest commands. */
function otherSenders(subject: Subject): Sender[] {
  const { focus, world } = subject;
  const ways = recentWays(world).filter((way) => !isOfSystem(way.from.pod?.namespace));
  const senders = [...new Set(ways.map(senderOf))].sort().flatMap((from): (Sender & { rank: number })[] => {
    const loop = loopAddressOf(subject, from);
    const isSteady = loop !== undefined || keepsCalling(world, from);
    const counts = (way: Way) => {
      if (loop) return isCommand(way.from) && way.address === loop;
      return isCommand(way.from) ? !isSteady && way.at >= (focus?.stepBeganAtUs ?? 0) : isSteady;
    };
    const sent = ways.filter((way) => senderOf(way) === from && counts(way));
    const own = focus?.lesson.demo ? sent.map(throughTunnel) : sent;
    const samples = isServer(world, from) ? [] : samplesOf(own).filter((way) => isShown(subject, way));
    // A client that calls several things in turn stays with one of them.
    const sample = isSteady ? samples.toSorted((a, b) => b.ip.localeCompare(a.ip)).at(-1) : samples.at(-1);
    // A loop keeps its strip when nothing answers any more, as after the end of a port-forward.
    if (!sample) return loop ? [{ from, loop, way: [], requests: own, rank: Number.MAX_SAFE_INTEGER }] : [];
    const way = targetsOfWay(world, sample);
    const alike = samples.filter((each) => targetsOfWay(world, each).at(-1) === way.at(-1));
    const requests = loop ? own : alikeTo(own, alike);
    return [{ from, loop, way, requests, rank: isSteady ? Number.MAX_SAFE_INTEGER : sample.at }];
  });
  return senders
    .filter((sender) => !isReplaced(world, sender, senders))
    .sort((a, b) => b.rank - a.rank)
    .map(({ rank, ...sender }) => sender);
}

/** A deleted pod gives way to a sender that has begun after its last request. */
function isReplaced(world: World, { from, requests }: Sender, others: readonly Sender[]): boolean {
  const lastUs = requests.at(-1)?.at ?? 0;
  const isDeleted = from.includes('/') && !objectNamed(world.kernel.state, from);
  return isDeleted && others.some((other) => (other.requests[0]?.at ?? 0) > lastUs);
}

function alikeTo(ways: readonly Way[], samples: readonly Way[]): Way[] {
  return ways.filter((way) => samples.some((sample) => endsOf(sample) === endsOf(way)));
}

/** A pod behind a Service is drawn in its tier, with a link to what it calls. */
function isServer(world: World, from: string): boolean {
  const [pod] = from.includes('/') ? podsOfEntry(world, from) : [];
  const services = pod ? all(world, 'Service', pod.metadata.namespace) : [];
  return services.some((service) => picks(service, pod?.metadata.labels));
}

/** Whether it calls one of the user's own things. In a lesson, that has to be a part of the subject. */
function isShown({ entries, focus, world }: Subject, way: Way): boolean {
  const callee = targetsOfWay(world, way).at(-1) ?? '';
  if (callee === senderOf(way) || callee === 'service/default/kubernetes') return false;
  if (!/^(httproute|ingress|pod|service)\//.test(callee) || isOfSystem(partsOfTarget(callee).namespace)) return false;
  // A name with a typo is no subject, but a Service that was deleted under its callers is one.
  if (isCommand(way.from) && !objectNamed(world.kernel.state, callee)) return false;
  if (!focus || focus.lesson.demo || hasEntry(entries, 'stage')) return true;
  // A client that belongs to the lesson appears when its text introduces it.
  const [pod] = isCommand(way.from) ? [] : podsOfEntry(world, senderOf(way));
  const ageUs = secondsSince(world, pod?.metadata.creationTimestamp) * SECOND;
  if (world.now - ageUs + SECOND < (focus.beganAtUs ?? 0)) return false;
  const subjects = targetsOfEntries(entries).flatMap((target) =>
    target.startsWith('pods/') ? podsOfEntry(world, target).map((pod) => boxOfPod(world, pod)) : target,
  );
  return touchedBy(world, way).some((target) => subjects.includes(target));
}

/** What a request is meant to pass, and the workloads at its end. */
function touchedBy(world: World, way: Way): string[] {
  return targetsOfWay(world, way).flatMap((target) => {
    if (isService(target)) return [target, ...backendsOf(world, target)];
    const [pod] = target.startsWith('pod/') ? podsOfEntry(world, target) : [];
    return pod ? [targetOf(pod), boxOfPod(world, pod)] : [target];
  });
}
