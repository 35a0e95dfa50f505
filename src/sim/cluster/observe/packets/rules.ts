/**
 * Finds every way that a machine's rules have for a connection. The kernel's own code forwards packets through a copy of the machine's network, once for
 * each outcome of chance, so the result also holds for rules that were written by hand.
 */
import type { KernelState } from '../../../kernel/state.ts';
import { isIpv6, joinHostPort } from '../../../lib/address.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { newConntrack } from '../../../linux/netfilter/conntrack.ts';
import type { Netfilter } from '../../../linux/netfilter/iptables.ts';
import { chainOf, commentOf } from '../../../linux/netfilter/iptables-rule.ts';
import { copyRuleset } from '../../../linux/netfilter/nft/ruleset.ts';
import type { MatchedRule } from '../../../linux/netfilter/rule-evaluation.ts';
import { networkOf, viewOf } from '../../../linux/network/connection-routing.ts';
import { BRIDGE, type HostNetwork, newHostNetwork, UPLINK } from '../../../linux/network/host.ts';
import { newPacket, type Protocol } from '../../../linux/network/packet.ts';
import { receive, travel } from '../../../linux/network/packet-forwarding.ts';
import { type NetView, newJourney } from '../../../linux/network/packet-path.ts';
import { allRulesOf } from '../../../linux/network/path-settings.ts';
import { chainsTo, knowsCaller } from '../../../linux/network/recorded-packet.ts';

/** A new connection, as it meets the rules of one machine. */
export interface Attempt {
  readonly host: string;
  readonly fromHost: string;
  /** Undefined for a process on the machine's own network. */
  readonly fromPodIp: string | undefined;
  readonly ip: string;
  readonly port: number;
  readonly protocol: Protocol;
}

export interface RuleTree {
  /** The chains that all packets pass. */
  readonly chains: readonly string[];
  readonly choices: readonly RuleChoice[];
  /** The filter that stops a packet that no rule translates. */
  readonly verdict: FilterVerdict | undefined;
  /** `default/web`, as the rules name it. */
  readonly service: string | undefined;
  /** The packet comes neither from a pod's address nor from this machine. */
  readonly isFromOutside: boolean;
}

export interface RuleChoice {
  /** The probability in its rule; undefined if it takes all that is left. */
  readonly chance: number | undefined;
  /** Of all connections, 0…1. */
  readonly share: number;
  readonly chains: readonly string[];
  /** `10.244.1.2:80` */
  readonly target: string;
  /** A filter of this machine stops the translated packet. */
  readonly verdict: FilterVerdict | undefined;
}

type FilterVerdict = 'DROP' | 'REJECT';
type Chance = Pick<NetView, 'happens' | 'random'>;

const noLuck: Chance = { happens: () => false, random: () => 0 };
const SOURCE_PORT = 32_768;
const MAX_TREES = 200;
const trees = new WeakMap<HostNetwork, ReturnType<typeof memoizeLast<Map<string, RuleTree>>>>();

export function keyOfAttempt({ host, fromHost, fromPodIp, ip, port, protocol }: Attempt): string {
  return `${host} ${fromHost} ${fromPodIp} ${ip} ${port} ${protocol}`;
}

/** @returns the same object until a rule or a route of the machine changes */
export function ruleTreeOf(state: KernelState, attempt: Attempt): RuleTree {
  const network = networkOf(state, attempt.host);
  const remember = trees.get(network) ?? memoizeLast<Map<string, RuleTree>>();
  trees.set(network, remember);
  const known = remember([network.routes, ...allRulesOf(network)], () => new Map());
  if (known.size > MAX_TREES) known.clear();
  const tree = known.get(keyOfAttempt(attempt)) ?? readTree(state, attempt);
  known.set(keyOfAttempt(attempt), tree);
  return tree;
}

/** @returns the target to which session affinity ties this caller now */
export function stickyTargetOf(state: KernelState, attempt: Attempt): string | undefined {
  const { nat, target } = send(state, attempt, noLuck, true);
  return nat.some(knowsCaller) ? target : undefined;
}

function readTree(state: KernelState, attempt: Attempt): RuleTree {
  const chances: number[] = [];
  const happens = (probability: number) => {
    chances.push(probability);
    return false;
  };
  const last = send(state, attempt, { ...noLuck, happens });
  const sides = Number(/numgen random mod (\d+)/.exec(last.nat.map(({ text }) => text).join())?.[1] ?? 0);
  const choices = sides > 1 ? choicesOfMap(state, attempt, sides) : choicesInTurn(state, attempt, chances, last);
  const shared = choices[0]?.chains.filter(
    (chain, at) => !/^(KUBE-SEP|endpoint)-/.test(chain) && choices.every(({ chains }) => chains[at] === chain),
  );
  // The tables nat and filter each have a chain KUBE-SERVICES.
  const untranslated = [
    ...new Set([...last.nat.flatMap(enteredBy), ...last.filter.slice(-1).map(({ chain }) => chain)]),
  ];
  return {
    chains: shared ?? untranslated,
    choices,
    verdict: last.target === undefined ? last.verdict : undefined,
    service: [...last.nat, ...last.filter].map(serviceNamedBy).find(Boolean),
    isFromOutside: attempt.fromHost !== attempt.host && last.source !== attempt.fromPodIp,
  };
}

/** nftables draws one number. */
function choicesOfMap(state: KernelState, attempt: Attempt, sides: number): RuleChoice[] {
  return Array.from({ length: sides }, (_, side) =>
    choiceOf(send(state, attempt, { ...noLuck, random: () => (side + 0.5) / sides }), 1 / sides, 1 / sides),
  ).flat();
}

/** iptables tries one rule after the other. @param last  the packet that matched none by chance */
function choicesInTurn(state: KernelState, attempt: Attempt, chances: readonly number[], last: Sent): RuleChoice[] {
  const choices: RuleChoice[] = [];
  let rest = 1;
  for (const [lucky, chance] of chances.entries()) {
    let draws = 0;
    const sent = send(state, attempt, { ...noLuck, happens: () => draws++ === lucky });
    const drawn = sent.nat.findLast(({ rule }) => rule?.matches.some(({ match }) => match === 'statistic'));
    // The packet returns from an empty chain, and goes on to the next rule.
    if (!sent.target || !drawn || sent.nat.findLast(({ chain }) => chain === drawn.chain) !== drawn) continue;
    choices.push(...choiceOf(sent, chance, rest * chance));
    rest *= 1 - chance;
  }
  return [...choices, ...choiceOf(last, undefined, rest)];
}

function choiceOf({ nat, target, verdict }: Sent, chance: number | undefined, share: number): RuleChoice[] {
  return target === undefined ? [] : [{ chance, share, chains: chainsTo(nat), target, verdict }];
}

function enteredBy({ rule, text = '' }: MatchedRule): string[] {
  const chain = rule ? chainOf(rule) : /.*(?:jump|goto) (\S+)/.exec(text)?.[1];
  return chain === undefined || /^(KUBE-MARK|CNI)-/.test(chain) ? [] : [chain];
}

function serviceNamedBy({ rule, text = '' }: MatchedRule): string | undefined {
  return (rule ? /^([\w-]+\/[\w-]+)/.exec(commentOf(rule)) : /goto [a-z]+-\w+-([\w-]+\/[\w-]+)/.exec(text))?.[1];
}

interface Sent {
  /** The address from which it has arrived. */
  readonly source: string;
  /** The rules that it has matched before routing. */
  readonly nat: readonly MatchedRule[];
  readonly target: string | undefined;
  /** The rules that it has matched in the filter that has stopped it. */
  readonly filter: readonly MatchedRule[];
  readonly verdict: FilterVerdict | undefined;
}

function send(state: KernelState, attempt: Attempt, chance: Chance, knowsCallers = false): Sent {
  const { host, fromHost, fromPodIp, ip, port, protocol } = attempt;
  const pod = fromPodIp === undefined ? undefined : viewOf(state).pod(fromHost, fromPodIp);
  const { interfaces, ipv6Interfaces } = networkOrBlank(state, fromHost);
  const ownIp = isIpv6(ip)
    ? (pod?.addresses?.find(isIpv6) ?? ipv6Interfaces.get(UPLINK))
    : (fromPodIp ?? interfaces.get(UPLINK));
  // Without pods and neighbours, the packet ends where it leaves the machine.
  const view: NetView = {
    ...chance,
    nowUs: state.now,
    hostByIp: new Map(),
    host: () => undefined,
    pod: () => undefined,
  };
  const pass = (machine: string, source: string, device: string | undefined) => {
    const journey = newJourney(view, true);
    const packet = {
      ...newPacket(protocol, { ip: source, port: SOURCE_PORT }, { ip, port }),
      inInterface: device ?? '',
    };
    const network = copyOf(networkOrBlank(state, machine), knowsCallers);
    if (device === undefined) travel(journey, network, undefined, packet);
    else receive(journey, network, packet, 0);
    return { hops: journey.hops ?? [], source, leavesFrom: packet.source };
  };
  const first = pass(fromHost, ownIp ?? ip, fromPodIp && (pod?.bridge ?? pod?.device ?? BRIDGE));
  const { hops, source } = fromHost === host ? first : pass(host, first.leavesFrom, UPLINK);
  const nat = hops.find(
    (hop) => hop.kind === 'dnat' || (hop.kind === 'passed' && hop.table === 'nat' && hop.hook !== 'POSTROUTING'),
  );
  const last = hops.at(-1);
  const verdict = last?.kind === 'lost' && last.loss.kind === 'filtered' ? last.loss.verdict : undefined;
  return {
    source,
    nat: nat?.rules ?? [],
    target: nat?.kind === 'dnat' ? joinHostPort(nat.to.ip, nat.to.port) : undefined,
    filter: last?.kind === 'lost' ? last.rules : [],
    verdict,
  };
}

/** The caller's machine may have lost its power since, and looking must not give it a network. */
function networkOrBlank(state: KernelState, name: string): HostNetwork {
  const host = state.hosts.get(name);
  return host?.powered === false ? newHostNetwork(name, host.ip) : networkOf(state, name);
}

/** Shares the rules, and nothing that a packet changes. */
function copyOf(network: HostNetwork, knowsCallers: boolean): HostNetwork {
  const copy = (netfilter: Netfilter): Netfilter => {
    const nftables = netfilter.nftables && copyRuleset(netfilter.nftables);
    for (const { sets } of nftables?.tables.values() ?? [])
      for (const [name, { elements }] of sets) if (!knowsCallers && name.startsWith('affinity-')) elements.clear();
    const recent: Netfilter['recent'] = new Map();
    for (const [name, list] of knowsCallers ? netfilter.recent : [])
      recent.set(name, new Map([...list].map(([ip, times]) => [ip, [...times]])));
    return { ...netfilter, nftables, recent, counters: new Map(), accounted: new Map() };
  };
  const [netfilter, ipv6Netfilter] = [copy(network.netfilter), copy(network.ipv6Netfilter)];
  return { ...network, netfilter, ipv6Netfilter, conntrack: newConntrack(), tunnels: new Map() };
}
