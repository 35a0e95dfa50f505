/** The links that a request would take now, and the requests that have just taken them. */

import { isCut } from '../../../../sim/cluster/observe/network.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import { portsOfPod, processOf } from '../../../../sim/cluster/observe/processes.ts';
import { hasFailed } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { isBefore } from '../../watched.ts';
import { isPod } from '../ages.ts';
import { remark } from '../remark.ts';
import { broken, good, type Link, type Pod, type State, type Thing, type Trip, unrevealed, warning } from '../thing.ts';
import { calleesOf } from './callees.ts';
import type { Caller } from './callers.ts';
import { type End, endsOf } from './ends.ts';
import { faultOfRule, whyUnserved } from './entrances.ts';
import { refusersOf } from './gateways.ts';
import { answersNames, namesIn, publicAddressesOf } from './names.ts';
import { destinationOf, isLost, lastLegOf, wasFiltered } from './requests.ts';
import { isName, isRoute, isService, rulesOf, serviceAt } from './routes.ts';
import { type Wire, type Wiring, wiringOf } from './wires.ts';
import { trafficWords } from './words.ts';

export interface Traffic {
  readonly links: readonly Link[];
  readonly trips: readonly Trip[];
  /** The pods that have ended and to which rules still lead, each with its Service. The scene may have a place for one already. */
  readonly gone: readonly { readonly service: string; readonly pod: Pod }[];
  /** The kube-proxy on the first caller's node, with the state of its rules. */
  readonly proxy?: Thing | undefined;
}

type LinkState = State & Pick<Link, 'isFiltered'>;

/** A request is drawn for this long after it ended, or after it began if it is still waiting. */
const tripUs = 1_500_000;
const mostTrips = 8;
/** Finding the open ports of a pod looks at all processes. */
const mostExamined = 12;
/** A wire is broken for this long after the latest request over it was lost. */
const blamedUs = 10_000_000;

/** @param targets  the Services, routes and workloads that are drawn. The scene drops links with an end that it does not draw */
export function trafficOf(subject: Subject, callers: readonly Caller[], targets: readonly string[]): Traffic {
  const { world } = subject;
  const drawn = [...new Set([...callers.flatMap(({ way }) => way), ...targets])];
  const services = drawn.filter(isService).map((key) => {
    const wiring = wiringOf(world, key, callers);
    return { key, wiring, ends: endsOf(subject, key, wiring.wires) };
  });
  const wires = services.flatMap(({ ends, key, wiring }) =>
    wiring.wires.flatMap((wire) => {
      const end = ends.get(wire.ip);
      return end ? link(key, end.key, stateOfWire(subject, key, wiring, wire, end)) : [];
    }),
  );
  const others = [
    ...drawn.flatMap((from) => linksFrom(subject, from, callers)),
    ...callers.flatMap(linksOfCaller(world)),
  ];
  const links = new Map([...others, ...wires].map((each) => [`${each.from} ${each.to}`, each]));
  const gone = services.flatMap(({ ends, key }) =>
    [...ends.values()].flatMap(({ place }) => (place ? { service: key, pod: place } : [])),
  );
  const addresses = new Map(services.flatMap(({ ends }) => [...ends]));
  const [first] = callers;
  return {
    links: [...links.values()],
    trips: callers.flatMap((caller) => tripsOf(subject, caller, addresses)).slice(-mostTrips),
    gone: [...new Map(gone.map((each) => [each.pod.key, each])).values()],
    proxy: first?.node
      ? proxyOn(subject, first.node, services.find(({ wiring }) => wiring.caller === first)?.wiring)
      : undefined,
  };
}

function link(from: string, to: string, state: LinkState = good('')): Link {
  return { kind: 'traffic', from, to, ...state };
}

/** From the visitor to what it calls first, and the link on which its last request was lost. */
function linksOfCaller(world: World): (caller: Caller) => Link[] {
  return ({ loss, otherEntrances = [], requests, visitor, way }) => {
    const isThere = (first: string) => isName(first) || objectNamed(world.kernel.state, first);
    const firsts = visitor.isMissing ? [] : [...way.slice(0, 1), ...otherEntrances].filter(isThere);
    const sent = firsts.map((first) => link(visitor.key, first));
    const from = loss?.from ?? way[way.indexOf(loss?.to ?? '') - 1] ?? visitor.key;
    const isFiltered = wasFiltered(requests.at(-1));
    return loss ? [...sent, link(from, loss.to, { ...broken(visitor.word), isFiltered })] : sent;
  };
}

/** Without the wires of a Service. */
function linksFrom(subject: Subject, from: string, callers: readonly Caller[]): Link[] {
  const { language, world } = subject;
  const words = trafficWords[language];
  const find = (target: string) => objectNamed(world.kernel.state, target);
  const linksTo = (targets: readonly string[]) => targets.filter(find).map((to) => link(from, to));
  if (isService(from)) return [];
  if (isName(from)) return linksTo(reachedByName(subject, from, callers));
  const isServed = (target: string) => {
    const route = find(target);
    return route !== undefined && whyUnserved(world, route, words) === undefined;
  };
  const attached = (target: string) => {
    const route = find(target);
    if (route && refusersOf(route).includes(from)) return link(from, target, broken(words.notAllowed));
    return isServed(target) ? link(from, target) : [];
  };
  if (from.startsWith('gateway/')) return find(from) ? calleesOf(world, from).flatMap(attached) : [];
  const route = isRoute(from) ? find(from) : undefined;
  if (!route) return linksTo(calleesOf(world, from));
  const rules = isServed(from)
    ? rulesOf(route).filter((rule) => rule.share > 0 && !faultOfRule(world, rule, words))
    : [];
  return linksTo(rules.map(({ service }) => service));
}

/** A name leads on only if it is answered with the address of what follows it. */
function reachedByName(subject: Subject, name: string, callers: readonly Caller[]): string[] {
  const { world } = subject;
  const following = callers.flatMap(({ way }) => (way.includes(name) ? (way[way.indexOf(name) + 1] ?? []) : []));
  if (name === 'dns') return answersNames(world) ? [...following, ...namesIn(subject, callers).keys()] : [];
  const addresses = publicAddressesOf(world, name.slice(name.lastIndexOf('/') + 1)) ?? [];
  const services = addresses.flatMap((ip) => serviceAt(world, ip, '') ?? []).map(targetOf);
  return [...services, ...(services.length > 0 ? following.filter((target) => !isService(target)) : [])];
}

/** A rule that is up to date may still lead to a machine without power, over a cut link, or to a pod that does not answer. */
function stateOfWire({ language, world }: Subject, service: string, wiring: Wiring, wire: Wire, end: End): LinkState {
  const [{ caller }, { isGone, node }] = [wiring, end];
  const { hosts, network } = world.kernel.state;
  const words = trafficWords[language];
  if (isGone) return broken(words.gone);
  if (hosts.get(node)?.powered === false) return broken(words.noPower);
  const last = caller?.requests.findLast((way) => destinationOf(way) === wire.ip);
  // Only the filters on the caller's node are known in advance.
  const isStopped = caller?.visitor.health === 'broken' && last === caller.requests.at(-1) && wasFiltered(last);
  if (wire.isBlocked || isStopped) return { ...broken(words.blocked), isFiltered: true };
  const isSuspect = caller?.visitor.health === 'broken' && wiring.wires.length <= mostExamined;
  if (isSuspect && isClosed(world, service, end.key)) return broken(words.refused);
  const hasLost = last && isLost(lastLegOf(last)) && isBefore(world, (last.endedAt ?? world.now) + blamedUs);
  if (hasLost || (caller?.node && isCut(network, caller.node, node))) return broken(words.noAnswer);
  return wire.isStale ? warning(words.oldRules) : good('');
}

/** Whether the pod listens on none of the ports to which the Service sends. */
function isClosed(world: World, service: string, target: string): boolean {
  const { state } = world.kernel;
  const pod = objectNamed(state, target);
  if (!isPod(pod) || pod.spec.hostNetwork) return false;
  const ports = (serviceIndexOf(state).ports.get(service.slice('service/'.length)) ?? []).flatMap(({ endpoints }) =>
    endpoints.filter(({ ip }) => ip === pod.status?.podIP),
  );
  const open = portsOfPod(state, pod);
  return ports.length > 0 && !ports.some(({ port }) => open.includes(port));
}

function tripsOf(subject: Subject, caller: Caller, ends: ReadonlyMap<string, End>): Trip[] {
  const [{ world }, { requests, visitor, way: stops }] = [subject, caller];
  // A public name may lead out of this cluster.
  const [name = '', next = ''] = stops;
  const leadsAway =
    name.startsWith('dns/') && isService(next) && !reachedByName(subject, name, [caller]).includes(next);
  return requests
    .filter((way) => way.port !== 0 && isBefore(world, (way.endedAt ?? way.at) + tripUs))
    .map((way) => {
      const { pod } = lastLegOf(way).server ?? {};
      const isAtProxy = way.route !== undefined && lastLegOf(way) === way;
      const end = pod && !isAtProxy ? `pod/${pod.namespace}/${pod.name}` : ends.get(destinationOf(way))?.key;
      const inside = end === undefined ? stops.slice(0, stops.findIndex((stop) => !isName(stop)) + 1) : [...stops, end];
      const passed = leadsAway ? [name] : inside;
      return { key: String(way.id), way: [...new Set([visitor.key, ...passed])], isAnswered: !hasFailed(way) };
    });
}

function proxyOn({ language, world }: Subject, node: string, wiring: Wiring | undefined): Thing {
  const words = trafficWords[language];
  const id = `${node}/kube-proxy`;
  const process = processOf(world.kernel.state, id);
  const word = !process ? words.down : process.paused ? words.frozen : undefined;
  const fault = wiring?.rules === 'missing' ? words.noRule : wiring?.rules === 'stale' ? words.oldRules : undefined;
  return {
    key: `rules/${node}`,
    id,
    shape: 'component',
    kind: 'kube-proxy',
    name: node,
    details: word === undefined ? [] : [remark(word, 'broken')],
    ...(fault ? broken(fault) : wiring?.rules ? good(words.upToDate) : unrevealed),
  };
}
