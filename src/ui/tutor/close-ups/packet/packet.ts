/** The close-up of kube-proxy: the rules of one node for one Service, and the way of the latest request through them. */
import { lastChangeOf } from '../../../../sim/cluster/observe/changes.ts';
import { nftablesOf } from '../../../../sim/cluster/observe/close-ups/nftables.ts';
import { type EndpointRules, iptablesOf, type ServiceRules } from '../../../../sim/cluster/observe/netfilter.ts';
import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { hasFailed, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { formatTime } from '../../format-time.ts';
import type { PodTile, Statement } from '../frame.ts';
import { missingTile, tileOf } from '../pieces.ts';
import type { CloseUpWords } from '../words.ts';
import type { Branch, PacketCloseUp, PacketStep } from './data.ts';

type Words = CloseUpWords['packet'];

const branchesShown = 5;
const recentUs = 60_000_000;
const lastAges = memoizeLast<readonly string[]>();
const lastWorker = memoizeLast<string | undefined>();

/** A Service is shown on the node from which it was last called. */
export function serviceCloseUp(state: KernelState, service: Service, words: CloseUpWords): PacketCloseUp {
  const { name, namespace } = service.metadata;
  const { clusterIP, type } = service.spec;
  if (!clusterIP || clusterIP === 'None') {
    const headline = (type === 'ExternalName' ? words.packet.external : words.packet.headless)(name);
    return withoutRules({ health: 'off', text: headline }, []);
  }
  const way = requestsIn(state).find(({ packet }) => packet?.ip === clusterIP);
  const worker = lastWorker([state, lastChangeOf(state)], () => {
    const nodes = objectsOf(state, 'nodes').map(({ metadata }) => metadata);
    const isWorker = ({ labels }: (typeof nodes)[number]) =>
      labels?.['node-role.kubernetes.io/control-plane'] === undefined;
    return (nodes.find(isWorker) ?? nodes[0])?.name;
  });
  const host = [way && hostOf(way), worker].find(
    (each) => each !== undefined && state.hosts.get(each)?.powered === true,
  );
  if (host === undefined) return withoutRules({ health: 'off', text: words.packet.noNode }, []);
  return packetCloseUp(state, host, words, `${namespace}/${name}`);
}

/** @param own  `namespace/name` of the Service; without one, a Service in trouble, else the one called last, else the newest */
export function packetCloseUp(state: KernelState, host: string, all: CloseUpWords, own?: string): PacketCloseUp {
  const words = all.packet;
  if (state.hosts.get(host)?.powered !== true) return withoutRules({ health: 'off', text: words.off(host) }, []);
  const nft = nftablesOf(state, host);
  const ports = (nft ?? iptablesOf(state, host).services).filter(
    (port) => own === undefined || serviceOf(port) === own,
  );
  const ways = requestsIn(state).filter((way) => hostOf(way) === host);
  const rules = subjectAmong(state, ports, ways);
  const notes = proxyNotes(state, host, words);
  if (!rules) return withoutRules({ health: 'off', text: words.noRules(host) }, notes);

  const hasSeveralPorts = ports.some((port) => port !== rules && serviceOf(port) === serviceOf(rules));
  const name = (hasSeveralPorts ? rules.port : serviceOf(rules)).replace(/^.*\//, '');
  const way = ways.find((each) => isFor(each, rules));
  const taken = rules.endpoints.find(({ state: kind, target }) => kind !== 'missing' && target === targetOf(way));
  const isLit = taken !== undefined || (rules.chain === '' && way !== undefined && targetOf(way) === undefined);
  const result = way && resultOf(way, words);
  if (way && result)
    notes.unshift({ health: result.health, text: words.latest(formatTime(way.at, false), callerOf(way), result.text) });
  else notes.push({ health: 'off', text: words.noRequest(host) });
  if (nft) notes.push({ health: 'off', text: words.nftables });
  const urgency = (each: EndpointRules) => (each === taken ? 2 : Number(each.state !== 'current'));
  const shown = new Set(rules.endpoints.toSorted((a, b) => urgency(b) - urgency(a)).slice(0, branchesShown));
  const branches: Branch[] = [];
  let rest = 1;
  for (const endpoint of rules.endpoints) {
    // iptables tries one rule after the other, while nftables draws one number.
    const chance = nft ? endpoint.share : endpoint.share / rest;
    rest -= endpoint.share;
    if (shown.has(endpoint)) branches.push({ ...branchOf(state, endpoint, chance, all), isLit: endpoint === taken });
  }
  const caller: PacketStep = {
    shape: 'caller',
    name: way?.from.pod?.name ?? words.aClient,
    about: words.sends(host, rules.address),
  };
  const proxy = { id: `${host}/kube-proxy`, label: words.of(host) };
  const service = { id: `service/${serviceOf(rules)}`, label: `Service ${name.split(':')[0]}` };
  return {
    of: 'packet',
    headline: headlineOf(rules, name, host, words),
    notes,
    links: own !== undefined ? [proxy] : rules.state === 'deleted' ? [] : [service],
    steps: [caller, ...stepsOf(rules, name, nft !== undefined, words)],
    branches: { items: branches, more: rules.endpoints.length - branches.length },
    request: isLit && way && result ? { ...result, id: way.id } : undefined,
  };
}

/** @returns the node whose rules the latest request has met, unless that was long ago */
export function hostOfRecentRequest(state: KernelState): string | undefined {
  const [way] = requestsIn(state);
  return way && state.now - way.at < recentUs ? hostOf(way) : undefined;
}

function withoutRules(headline: Statement, notes: readonly Statement[]): PacketCloseUp {
  return { of: 'packet', headline, notes, links: [], steps: [], branches: { items: [], more: 0 }, request: undefined };
}

/** Newest first, with the requests that servers made in turn. */
function requestsIn(state: KernelState): Way[] {
  const withCalls = (way: Way): Way[] => [way, ...way.calls.flatMap(withCalls)];
  return waysOf(state)
    .flatMap(withCalls)
    .filter(({ packet }) => packet)
    .sort((a, b) => b.at - a.at);
}

/** The node whose rules the request has met. */
function hostOf({ packet, from }: Way): string {
  return packet?.translation?.host ?? from.host;
}

function targetOf(way: Way | undefined): string | undefined {
  const translation = way?.packet?.translation;
  return translation && `${translation.ip}:${translation.port}`;
}

/** A request to a node port or a load balancer is known by the chain that has translated it. */
function isFor({ packet }: Way, { address, chain, endpoints }: ServiceRules): boolean {
  const translating = packet?.translation?.chain;
  return (
    address.startsWith(`${packet?.ip}:${packet?.port}/`) ||
    (!!translating && (chain === translating || endpoints.some((each) => each.chain === translating)))
  );
}

function serviceOf({ port }: ServiceRules): string {
  return port.split(':')[0] ?? '';
}

function subjectAmong(
  state: KernelState,
  ports: readonly ServiceRules[],
  ways: readonly Way[],
): ServiceRules | undefined {
  const troubled = ports.filter(
    ({ state: kind, endpoints }) => kind !== 'current' || endpoints.some((each) => each.state !== 'current'),
  );
  const among = troubled.length > 0 ? troubled : ports;
  for (const way of ways) {
    const called = among.find((port) => isFor(way, port));
    if (called) return called;
  }
  const oldestFirst = lastAges([state, lastChangeOf(state)], () =>
    objectsOf(state, 'services')
      .map(({ metadata }) => `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`)
      .sort()
      .map((line) => line.slice(line.indexOf(' ') + 1)),
  );
  const age = (port: ServiceRules) => oldestFirst.indexOf(serviceOf(port));
  return among.toSorted((a, b) => age(b) - age(a))[0];
}

function proxyNotes(state: KernelState, host: string, words: Words): Statement[] {
  const process = processOf(state, `${host}/kube-proxy`);
  if (process?.paused === false) return [];
  const settings = text(objectNamed(state, 'configmap/kube-system/kube-proxy'), 'data', 'config.conf');
  const isIpvs = !process && /^mode: *["']?ipvs/m.test(settings);
  return [{ health: 'broken', text: isIpvs ? words.ipvs : words.stopped(host) }];
}

function headlineOf({ state, endpoints }: ServiceRules, name: string, host: string, words: Words): Statement {
  const count = (kind: EndpointRules['state']) => endpoints.filter((each) => each.state === kind).length;
  const ruled = endpoints.length - count('missing');
  if (state === 'deleted') return { health: 'warning', text: words.deleted(name, host) };
  if (state === 'unknown') return { health: 'broken', text: words.unknown(name, host) };
  if (state === 'refused')
    return { health: 'broken', text: (endpoints.length > 0 ? words.stillRefused : words.refused)(name, host) };
  if (count('stale') > 0) return { health: 'broken', text: words.stale(name, host, count('stale'), ruled) };
  if (count('missing') > 0) return { health: 'warning', text: words.missing(name, host, count('missing')) };
  return { health: 'good', text: words.spreads(name, host, ruled) };
}

function stepsOf({ state, chain }: ServiceRules, name: string, isNft: boolean, words: Words): PacketStep[] {
  const first = isNft ? (state === 'refused' ? '@no-endpoint-services' : '@service-ips') : 'KUBE-SERVICES';
  const entry: PacketStep = { shape: 'chain', name: first, about: state === 'unknown' ? words.noMatch : words.matches };
  const service: PacketStep = { shape: 'service', name: `Service ${name}`, about: chain || words.noChain };
  if (state === 'unknown') return [entry, { shape: 'end', name: words.lost, about: words.lostAbout }];
  return state === 'refused'
    ? [entry, service, { shape: 'end', name: 'REJECT', about: words.rejects }]
    : [entry, service];
}

function branchOf(
  state: KernelState,
  endpoint: EndpointRules,
  chance: number,
  all: CloseUpWords,
): Omit<Branch, 'isLit'> {
  const { chain, target, share, pod: key, state: kind } = endpoint;
  const words = all.packet;
  const pod = key === '' ? undefined : (objectNamed(state, `pod/${key}`) as Pod | undefined);
  const machine = state.hostByIp.get(target.slice(0, target.lastIndexOf(':')));
  const other: PodTile = { id: '', label: machine ?? 'IP', health: 'unrevealed', state: '', isMissing: false };
  const isGone = !pod && kind === 'stale' && machine === undefined;
  return {
    chance: kind === 'missing' ? '' : chance > 0.999 ? words.rest : chance.toFixed(2),
    share: `${Math.round(share * 100)} %`,
    chain,
    target: kind === 'missing' ? target : `DNAT ${target}`,
    pod: pod ? tileOf(pod) : isGone ? missingTile(all.gone, 'broken') : other,
    state: kind,
    remark: kind === 'missing' ? words.noRule : isGone ? words.leadsNowhere : kind === 'stale' ? words.noEndpoint : '',
  };
}

function callerOf({ from }: Way): string {
  return from.pod?.name ?? from.host;
}

function resultOf(way: Way, words: Words): Statement {
  const { answer, packet } = way;
  const health = hasFailed(way) ? 'broken' : answer ? 'good' : 'working';
  if (packet && packet.outcome !== 'delivered') return { health: 'broken', text: words.outcomes[packet.outcome] };
  if (answer?.status !== undefined) return { health, text: `HTTP ${answer.status}` };
  return { health, text: answer?.error ?? words.outcomes.delivered };
}
