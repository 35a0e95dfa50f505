/** The visitor, its requests and the Service that it calls. The wires are the rules on the visitor's node, so a stale rule leads to a pod that is gone. */

import { fullTarget } from '../../../lessons/run/moments/target.ts';
import { nftablesOf } from '../../../sim/cluster/observe/close-ups/nftables.ts';
import { iptablesOf, type ServiceRules } from '../../../sim/cluster/observe/netfilter.ts';
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../sim/cluster/observe/processes.ts';
import { hasFailed, type Way, waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Service as ServiceObject } from '../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp, splitHostPort } from '../../../sim/lib/address.ts';
import type { ClusterView } from '../../cluster/parts-view.ts';
import { callerOf } from '../scene/path/requests.ts';
import { all, targetOf } from '../subject/objects.ts';
import { serviceNamed } from '../subject/services.ts';
import type { Subject } from '../subject/subject.ts';
import { isOfSystem } from '../subject/workloads.ts';
import { isCut } from './links.ts';
import {
  broken,
  good,
  type Panorama,
  type PodTile,
  type State,
  type Thing,
  type Trip,
  unrevealed,
  type Wire,
} from './panorama.ts';
import { requestsOf } from './strip.ts';
import { visitorOf } from './visitor.ts';
import { wordsIn } from './words.ts';

export interface Website extends Pick<Panorama, 'proxy' | 'requests' | 'service' | 'trips' | 'visitor'> {
  /** The addresses of deleted pods to which rules still lead. */
  readonly gone: readonly PodTile[];
}

/** A request is drawn for this long after it ended, or after it began if it is still waiting. */
const shownUs = 1_500_000;
const mostTrips = 8;

/** A wire is broken for this long after the latest request over it has failed. */
const blamedUs = 10_000_000;

/** Who calls the Service, and from where. */
interface Caller {
  readonly node: string;
  readonly ways: readonly Way[];
}

export function websiteOf(subject: Subject, view: ClusterView): Website {
  const { focus, world } = subject;
  const client = focus?.lesson.requests;
  const allWays = client === undefined ? [] : waysOf(world.kernel.state);
  const requests = client === undefined ? undefined : requestsOf(world, client, allWays);
  const { thing: visitor, node = '' } =
    client === undefined || client === 'laptop' ? {} : visitorOf(subject, fullTarget(`pod/${client}`));
  const ways = allWays.filter((way) => callerOf(way) === visitor?.key);
  const target = serviceTargetOf(subject, ways);
  if (target === undefined) return { requests, visitor, trips: [], gone: [] };
  // Where a request ends may be the cause.
  if (focus?.isSecret) return { requests, visitor, service: { ...thingOf(target), wires: [] }, trips: [], gone: [] };
  const caller = { node, ways };
  const { proxy, service } = serviceFrom(caller, target, subject, view);
  const wires = withDeadEnds(service.wires, caller, world, view);
  const gone = goneOf(subject, wires);
  return { requests, visitor, proxy, service: { ...service, wires }, trips: tripsOf(world, ways), gone };
}

/** The Service as its caller finds it. If that has no node, its wires are its endpoints. */
function serviceFrom({ node, ways }: Caller, target: string, subject: Subject, view: ClusterView) {
  const { entries, language, world } = subject;
  const words = wordsIn[language];
  const rules = rulesFor(world, node, target);
  const staleness = rules && isStale(rules) && (rules.state === 'unknown' ? words.noRule : words.oldRules);
  const ofRules = staleness ? broken(staleness) : rules ? good(words.upToDate) : unrevealed;
  const proxy = node !== '' && entries.includes('rules') ? { ...proxyOn(subject, node), ...ofRules } : undefined;
  const object = serviceNamed(world, target);
  const endpoints = object ? endpointsOf(world, object) : [];
  const strayIp = node === '' ? undefined : untranslatedIn(world, ways);
  const lacksRule = !rules && strayIp !== undefined && strayIp === object?.spec.clusterIP;
  const wires = rules ? wiresOf(rules) : lacksRule ? [] : endpoints.map((to): Wire => ({ to, health: 'good' }));
  // A machine of the control plane is usually not drawn as a node, so its name would point at nothing.
  const isOnWorker = view.nodes.some(({ name, role }) => name === node && role === 'worker');
  const located = (fault: string) => (isOnWorker ? words.on(fault, node) : fault);
  const stateOf = (): State & Pick<Thing, 'isRemoved'> => {
    const ofNode = node === '' ? [] : [rules ? words.oldRules : words.noRule];
    if (!object) return { ...broken([words.missing, ...ofNode].join(' · ')), isRemoved: true };
    if (endpoints.length === 0) return broken(words.endpoints(0));
    if (staleness && !proxy) return broken(located(staleness));
    if (lacksRule) return broken(located(words.noRule));
    // A Service that is created again gets a new address, which a caller without DNS does not learn.
    const hasMoved = strayIp !== undefined && !all(world, 'Service').some(({ spec }) => spec.clusterIP === strayIp);
    return hasMoved ? broken(words.otherAddress) : good(words.endpoints(endpoints.length));
  };
  return { proxy, service: { ...thingOf(target), ...stateOf(), wires } };
}

/** @returns the address of the latest request, if that has just failed and no rule has led it to a pod */
function untranslatedIn(world: World, ways: readonly Way[]): string | undefined {
  const way = ways.findLast((each) => each.name === undefined && isJudged(each));
  return way && hasFailed(way) && !way.packet?.translation && world.now - way.at < blamedUs ? way.ip : undefined;
}

/** A rule that is up to date may still lead to a machine without power, over a cut link, or to a pod that does not answer. */
function withDeadEnds(wires: readonly Wire[], { node, ways }: Caller, world: World, view: ClusterView): Wire[] {
  const judged = ways.filter((way) => isJudged(way) && world.now - (way.endedAt ?? world.now) < blamedUs);
  const failures = new Map(judged.map((way) => [destinationOf(world, way), hasFailed(way)]));
  const hosts = new Map(all(world, 'Pod').map((pod) => [targetOf(pod), pod.spec.nodeName ?? '']));
  return wires.map((wire) => {
    const host = hosts.get(wire.to) ?? '';
    const isOff = world.kernel.state.hosts.get(host)?.powered === false;
    return isOff || isCut(view, node, host) || failures.get(wire.to) ? { ...wire, health: 'broken' } : wire;
  });
}

function thingOf(target: string): Thing {
  return { key: target, id: target, name: partsOfTarget(target).name, isLit: true, ...unrevealed };
}

/** The Service that an entry names, or else, in this order: the visitor's Service, the Service in the lesson's picture, the users' newest Service. */
function serviceTargetOf({ entries, focus, world }: Subject, ways: readonly Way[]): string | undefined {
  const serviceIn = (some: readonly string[]) => some.map(fullTarget).find((target) => target.startsWith('service/'));
  const called = new Set(ways.map(({ ip }) => ip));
  const born = ({ metadata }: ServiceObject) => metadata.creationTimestamp ?? '';
  const own = all(world, 'Service').filter(({ metadata, spec }) => spec.selector && !isOfSystem(metadata.namespace));
  const [callee] = own
    .filter(({ spec }) => called.has(spec.clusterIP ?? ''))
    .map(targetOf)
    .slice(-1);
  const [newest] = own
    .sort((a, b) => born(a).localeCompare(born(b)))
    .map(targetOf)
    .slice(-1);
  return serviceIn(entries) ?? callee ?? serviceIn(focus?.firstPicture ?? []) ?? newest;
}

function proxyOn({ language, world }: Subject, node: string): Thing {
  const words = wordsIn[language];
  const id = `${node}/kube-proxy`;
  const process = processOf(world.kernel.state, id);
  const detail = !process ? words.down : process.paused ? words.frozen : undefined;
  return { key: `rules/${node}`, id, name: node, detail, isLit: true, ...unrevealed };
}

/** @returns the keys of the pods that are ready */
export function endpointsOf(world: World, { metadata: { name, namespace } }: ServiceObject): string[] {
  return all(world, 'EndpointSlice', namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .flatMap((slice) => slice.endpoints ?? [])
    .flatMap(({ conditions, targetRef }) => (conditions?.ready === false ? [] : `pod/${namespace}/${targetRef?.name}`));
}

/** @returns undefined if the rules cannot be read: a running kube-proxy without any writes IPVS */
function rulesFor({ kernel: { state } }: World, node: string, target: string): ServiceRules | undefined {
  if (!state.hosts.has(node)) return undefined;
  const rules = nftablesOf(state, node) ?? iptablesOf(state, node).services;
  const hasRules = rules.some(({ endpoints }) => endpoints.some(({ chain }) => chain !== ''));
  if (!hasRules && processOf(state, `${node}/kube-proxy`)) return undefined;
  return rules.find(({ port }) => `service/${port.split(':')[0]}` === target);
}

function isStale({ endpoints, state }: ServiceRules): boolean {
  return state === 'unknown' || state === 'deleted' || endpoints.some((each) => each.state !== 'current');
}

function wiresOf({ endpoints }: ServiceRules): Wire[] {
  return endpoints.flatMap(({ pod, state, target }): Wire[] => {
    if (state === 'missing' || (state === 'current' && pod === '')) return [];
    const to = pod === '' ? `gone/${splitHostPort(target).host}` : `pod/${pod}`;
    return [{ to, health: state === 'current' ? 'good' : pod === '' ? 'broken' : 'warning' }];
  });
}

/** An address is drawn on the node whose range it is in. */
function goneOf({ language, world }: Subject, wires: readonly Wire[]): PodTile[] {
  return wires.flatMap(({ to: key }): PodTile[] => {
    const [kind, name = ''] = key.split('/');
    const ip = kind === 'gone' ? parseIp(name) : undefined;
    const ranges = ip
      ? all(world, 'Node').map(({ metadata, spec }) => ({ node: metadata.name, range: parseCidr(spec?.podCIDR ?? '') }))
      : [];
    const node = ranges.find(({ range }) => ip && range && contains(range, ip))?.node;
    return node === undefined
      ? []
      : [{ key, name, group: '', node, lifecycle: 'gone', isLit: true, ...broken(wordsIn[language].gone) }];
  });
}

function tripsOf(world: World, ways: readonly Way[]): Trip[] {
  return ways
    .filter((way) => world.now - (way.endedAt ?? way.at) < shownUs && isJudged(way))
    .slice(-mostTrips)
    .map((way) => ({ key: String(way.id), to: destinationOf(world, way), isAnswered: !hasFailed(way) }));
}

/** Whether it is a request, and is known to be answered or lost. */
function isJudged(way: Way): boolean {
  return way.port !== 0 && (way.answer !== undefined || hasFailed(way));
}

/** @returns the key of the pod to which a request was sent */
function destinationOf(world: World, way: Way): string | undefined {
  const address = way.packet?.translation?.ip;
  const pod = way.server?.pod ?? all(world, 'Pod').find(({ status }) => address && status?.podIP === address)?.metadata;
  return pod ? `pod/${pod.namespace}/${pod.name}` : address && `gone/${address}`;
}
