/** The visitor, its requests and the Service that it calls. The wires are the rules on the visitor's node, so a stale rule leads to a pod that is gone. */
import { nftablesOf } from '../../../sim/cluster/observe/close-ups/nftables.ts';
import { iptablesOf, type ServiceRules } from '../../../sim/cluster/observe/netfilter.ts';
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../sim/cluster/observe/processes.ts';
import { hasFailed, type Way, waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Service as ServiceObject } from '../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp, splitHostPort } from '../../../sim/lib/address.ts';
import { clientLogOf } from '../scene/client-log.ts';
import { all, fullTarget, named, targetOf } from '../scene/objects.ts';
import { callerOf } from '../scene/path/requests.ts';
import { serviceNamed } from '../scene/path/services.ts';
import type { Subject } from '../scene/subject.ts';
import { isOfSystem } from '../scene/workloads.ts';
import {
  broken,
  good,
  type Panorama,
  type PodTile,
  type Requests,
  type Service,
  type Thing,
  type Trip,
  unrevealed,
  type Wire,
} from './panorama.ts';
import { wordsIn } from './words.ts';

export interface Website extends Pick<Panorama, 'proxy' | 'requests' | 'service' | 'trips' | 'visitor'> {
  /** The addresses of deleted pods to which rules still lead. */
  readonly gone: readonly PodTile[];
}

const longestStrip = 200;
/** A request is drawn for this long after it ended, or after it began if it is still waiting. */
const shownUs = 1_500_000;
const mostTrips = 8;

export function websiteOf(subject: Subject): Website {
  const { focus, world } = subject;
  const client = focus?.lesson.requests;
  const requests = client === undefined ? undefined : requestsOf(world, client);
  const visitor = client === undefined || client === 'laptop' ? undefined : thingOf(fullTarget(`pod/${client}`));
  const ways = visitor ? waysOf(world.kernel.state).filter((way) => callerOf(way) === visitor.key) : [];
  const target = serviceTargetOf(subject, ways);
  if (target === undefined) return { requests, visitor, trips: [], gone: [] };
  // Where a request ends may be the cause.
  if (focus?.isSecret) return { requests, visitor, service: { ...thingOf(target), wires: [] }, trips: [], gone: [] };
  const { name, namespace } = partsOfTarget(visitor?.key ?? '');
  const { proxy, service } = serviceFrom(
    named(all(world, 'Pod', namespace), name)?.spec.nodeName ?? '',
    target,
    subject,
  );
  return { requests, visitor, proxy, service, trips: tripsOf(world, ways), gone: goneOf(subject, service.wires) };
}

function requestsOf(world: World, client: string): Requests {
  const { answered, count } = clientLogOf(world, client, longestStrip);
  return {
    name: client.slice(client.indexOf('/') + 1),
    seconds: answered.map((is) => (is ? 'answered' : 'failed')),
    count,
  };
}

/** The Service as a caller on this node finds it. Without a node, its wires are its endpoints. */
function serviceFrom(node: string, target: string, subject: Subject): { proxy: Thing | undefined; service: Service } {
  const { entries, language, world } = subject;
  const words = wordsIn[language];
  const rules = rulesFor(world, node, target);
  const staleness = rules && isStale(rules) && (rules.state === 'unknown' ? words.noRule : words.oldRules);
  const ofRules = staleness ? broken(staleness) : rules ? good(words.upToDate) : unrevealed;
  const proxy = node !== '' && entries.includes('rules') ? { ...proxyOn(subject, node), ...ofRules } : undefined;
  const object = serviceNamed(world, target);
  const endpoints = object ? endpointsOf(world, object) : [];
  const wires = rules ? wiresOf(rules) : endpoints.map((to): Wire => ({ to, health: 'good' }));
  const fault = !object
    ? words.missing
    : endpoints.length === 0
      ? words.endpoints(0)
      : staleness && !proxy && words.on(staleness, node);
  return {
    proxy,
    service: { ...thingOf(target), ...(fault ? broken(fault) : good(words.endpoints(endpoints.length))), wires },
  };
}

function thingOf(target: string): Thing {
  return { key: target, id: target, name: partsOfTarget(target).name, isLit: true, ...unrevealed };
}

/** The Service that an entry names, or else the one that the visitor calls, or else the users' newest. */
function serviceTargetOf({ entries, world }: Subject, ways: readonly Way[]): string | undefined {
  const asked = entries.map(fullTarget).find((target) => target.startsWith('service/'));
  const called = new Set(ways.map(({ ip }) => ip));
  const born = ({ metadata }: ServiceObject) => metadata.creationTimestamp ?? '';
  const own = all(world, 'Service').filter(({ metadata, spec }) => spec.selector && !isOfSystem(metadata.namespace));
  const service =
    own.findLast(({ spec }) => called.has(spec.clusterIP ?? '')) ??
    own.sort((a, b) => born(a).localeCompare(born(b))).at(-1);
  return asked ?? (service && targetOf(service));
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
    return [{ to, health: state === 'current' ? 'good' : 'broken' }];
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
    .filter((way) => world.now - (way.endedAt ?? way.at) < shownUs && (way.answer !== undefined || hasFailed(way)))
    .slice(-mostTrips)
    .flatMap((way) => {
      const address = way.packet?.translation?.ip;
      const pod =
        way.server?.pod ?? all(world, 'Pod').find(({ status }) => address && status?.podIP === address)?.metadata;
      const to = pod ? `pod/${pod.namespace}/${pod.name}` : address && `gone/${address}`;
      return way.port === 0 ? [] : { key: String(way.id), to, isAnswered: !hasFailed(way) };
    });
}
