/**
 * iptables rules that enforce NetworkPolicies on one node, in the way of kube-router. Each pod of the node has a chain that jumps to the
 * chains of the policies selecting it; these mark allowed packets, and unmarked ones are refused.
 * kube-router and Calico use ipsets; here every address is its own rule.
 * @source pkg/controllers/netpol/{pod,policy,npc_iptables}.go of cloudnativelabs/kube-router v2
 */

import { type Direction, directionsOf } from '../../k8s/api/kinds/network/networkpolicies.ts';
import type { RuleLines } from '../../k8s/api/protocols/netfilter.ts';
import { EVERYTHING, matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type {
  KubeObject,
  LabelSelector,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
} from '../../k8s/api/types.ts';
import { isIpv6 } from '../../lib/address.ts';
import { chainHash } from '../../lib/chain-hash.ts';

type Family = 4 | 6;

export interface PolicyInput {
  readonly node: string;
  /** 6: rules for ip6tables. */
  readonly family: Family;
  readonly policies: Iterable<NetworkPolicy>;
  readonly pods: Iterable<Pod>;
  readonly namespaces: Iterable<KubeObject>;
}

/** Names of the chains, and what happens to packets that no policy allows. */
export interface PolicyStyle {
  readonly pod: string;
  readonly policy: string;
  /** Chains to which the built-in ones jump. */
  readonly hook: string;
  readonly refusal: string;
  /** Pings pass whatever the policies say. */
  readonly allowsPings?: true;
}

/** Chains of pods and policies, deleted when unused. */
export function ownChains({ pod, policy }: PolicyStyle): string {
  return `^(${pod}|${policy})`;
}

/** Built-in chains that jump to ours. */
export const HOOKS = ['INPUT', 'FORWARD', 'OUTPUT'] as const;

const ALLOWED = '0x10000/0x10000';
const PASSED = '0x20000/0x20000';
const ALLOW = `-j MARK --set-xmark ${ALLOWED}`;

/**
 * The last rule of each built-in chain. It comes after kube-proxy's rules, which reject connections to a Service without endpoints.
 * @source felix/rules/static.go (StaticFilterForwardAppendRules) of projectcalico/calico
 */
export const ACCEPT_PASSED = `-m comment --comment "rule to explicitly ACCEPT traffic that comply to network policies" -m mark --mark ${PASSED} -j ACCEPT`;

/** One direction of a policy, with the pods it selects. */
interface PolicyDirection {
  readonly policy: NetworkPolicy;
  readonly direction: Direction;
  readonly chain: string;
  readonly pods: ReadonlySet<Pod>;
}

export function policyChains(
  style: PolicyStyle,
  { node, family, policies, pods, namespaces }: PolicyInput,
): ReadonlyMap<string, RuleLines> {
  const known = [...pods].filter((pod) => hasOwnAddress(pod) && addressOf(pod, family) !== undefined);
  const labels = new Map([...namespaces].map(({ metadata }) => [metadata.name, metadata.labels]));
  const select = (peer: Pick<NetworkPolicyPeer, 'podSelector' | 'namespaceSelector'>, home: string | undefined) =>
    known.filter(({ metadata }) => {
      const matchesNamespace = peer.namespaceSelector
        ? matchesSelector(selectorOf(peer.namespaceSelector), labels.get(metadata.namespace ?? ''))
        : metadata.namespace === home;
      return matchesNamespace && matchesSelector(selectorOrAll(peer.podSelector), metadata.labels);
    });
  const selecting = [...policies].flatMap((policy): PolicyDirection[] => {
    const { name, namespace } = policy.metadata;
    const selected = new Set(select({ podSelector: policy.spec.podSelector ?? {} }, namespace));
    return directionsOf(policy).map((direction) => {
      const chain = `${style.policy}${chainHash(`${namespace}${name}${direction}`)}`;
      return { policy, direction, chain, pods: selected };
    });
  });
  const chains = new Map<string, RuleLines>([
    [`${style.policy}COMMON`, [...COMMON_RULES, ...(style.allowsPings ? [PING_RULES[family]] : [])]],
    [`${style.policy}DEFAULT`, [`-m comment --comment "rule to mark traffic matching a network policy" ${ALLOW}`]],
  ]);
  for (const one of selecting) addPolicy(style, family, chains, one, select);
  const local = known.filter(({ spec }) => spec.nodeName === node);
  for (const pod of local) chains.set(chainOfPod(style, pod), firewallOf(style, family, pod, selecting));
  for (const hook of HOOKS) chains.set(`${style.hook}${hook}`, hookRules(style, family, hook, local));
  return chains;
}

const COMMON_RULES: RuleLines = [
  '-m comment --comment "rule to drop invalid state for pod" -m conntrack --ctstate INVALID -j DROP',
  '-m comment --comment "rule for stateful firewall for pod" -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
];

const PING_RULES: Readonly<Record<Family, string>> = {
  4: '-p icmp -m comment --comment "allow icmp echo requests" -m icmp --icmp-type echo-request -j ACCEPT',
  6: '-p ipv6-icmp -m comment --comment "allow icmp echo requests" -j ACCEPT',
};

/** The pod's address of this family, as a network: `10.244.1.2/32`. */
function addressOf({ status }: Pod, family: Family): string | undefined {
  const ips = status?.podIPs?.map(({ ip }) => ip) ?? [status?.podIP];
  const ip = ips.find((each) => each !== undefined && isInFamily(each, family));
  return ip === undefined ? undefined : `${ip}/${family === 6 ? 128 : 32}`;
}

function isInFamily(address: string, family: Family): boolean {
  return isIpv6(address) === (family === 6);
}

/** False for host-network pods, which policies cannot distinguish from the node. */
function hasOwnAddress({ spec, status }: Pod): boolean {
  const hasEnded = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  return !hasEnded && spec.hostNetwork !== true && (status?.podIP ?? '') !== '';
}

function selectorOrAll(selector: LabelSelector | null | undefined) {
  return selector ? selectorOf(selector) : EVERYTHING;
}

function hookRules(style: PolicyStyle, family: Family, hook: (typeof HOOKS)[number], pods: readonly Pod[]): RuleLines {
  return pods.flatMap((pod) => {
    const [ip, chain] = [addressOf(pod, family), chainOfPod(style, pod)];
    const inwards = `-d ${ip} ${comment(pod, 'in')} -j ${chain}`;
    const outwards = `-s ${ip} ${comment(pod, 'out')} -j ${chain}`;
    return hook === 'INPUT' ? [outwards] : [inwards, outwards];
  });
}

function firewallOf(
  { policy: prefix, refusal }: PolicyStyle,
  family: Family,
  pod: Pod,
  selecting: readonly PolicyDirection[],
): RuleLines {
  const ip = addressOf(pod, family);
  const own = selecting.filter(({ pods }) => pods.has(pod));
  const endOf = (direction: Direction) => `${direction === 'ingress' ? '-d' : '-s'} ${ip}`;
  const unrestricted = (['egress', 'ingress'] as const).filter(
    (one) => !own.some(({ direction }) => direction === one),
  );
  return [
    `-m comment --comment "common netpol rules" -j ${prefix}COMMON`,
    `-d ${ip} -m comment --comment "from local node" -m addrtype --src-type LOCAL -j ACCEPT`,
    ...unrestricted.map(
      (direction) => `${endOf(direction)} -m comment --comment "default ${direction}" -j ${prefix}DEFAULT`,
    ),
    ...own.map(({ policy, direction, chain }) => `${endOf(direction)} ${comment(policy, 'policy')} -j ${chain}`),
    `${comment(pod, 'reject')} -m mark ! --mark ${ALLOWED} -j ${refusal}`,
    '-j MARK --set-xmark 0x0/0x10000',
    `-m comment --comment "set netpol-ok mark" -j MARK --set-xmark ${PASSED}`,
  ];
}

/** Adds the chain of a policy, and one for each ipBlock with exceptions. */
function addPolicy(
  style: PolicyStyle,
  family: Family,
  chains: Map<string, RuleLines>,
  { policy, direction, chain, pods }: PolicyDirection,
  select: (peer: NetworkPolicyPeer, home: string | undefined) => Pod[],
): void {
  const isIngress = direction === 'ingress';
  const flag = isIngress ? '-s' : '-d';
  const parts = isIngress
    ? (policy.spec.ingress ?? []).map(({ from, ports }) => ({ peers: from ?? [], ports: ports ?? [] }))
    : (policy.spec.egress ?? []).map(({ to, ports }) => ({ peers: to ?? [], ports: ports ?? [] }));
  const rules: string[] = [];
  for (const { peers, ports } of parts) {
    const allow = (end: string, kind: string, others: readonly Pod[] = []) =>
      (isIngress ? portsInto(ports, pods, family) : portsOf(ports, others)).map((port) =>
        [end, port, comment(policy, `${direction} ${kind}`), ALLOW].filter((part) => part !== '').join(' '),
      );
    if (peers.length === 0) rules.push(...allow('', 'any'));
    for (const peer of peers) {
      const { cidr = '', except } = peer.ipBlock ?? {};
      if (!peer.ipBlock)
        for (const pod of select(peer, policy.metadata.namespace))
          rules.push(...allow(`${flag} ${addressOf(pod, family)}`, 'pods', [pod]));
      else if (!isInFamily(cidr, family)) continue;
      else if (!except?.length) rules.push(...allow(`${flag} ${cidr}`, 'cidr'));
      else {
        const block = `${style.policy}${chainHash(`${chain}${cidr}${except.join()}`)}`;
        const leftOut = except.map((other) => `${flag} ${other} ${comment(policy, 'except')} -j RETURN`);
        chains.set(block, [...leftOut, ...allow('', 'cidr')]);
        rules.push(`${flag} ${cidr} ${comment(policy, 'ipblock')} -j ${block}`);
      }
    }
  }
  chains.set(chain, rules);
}

/** Matches for the ports, or for all traffic if there are none. Named ports are resolved per pod. */
function portsOf(ports: readonly NetworkPolicyPort[], targets: Iterable<Pod>, prefix = (_: Pod) => ''): string[] {
  if (ports.length === 0) return [''];
  return ports.flatMap(({ protocol, port, endPort }) => {
    const name = (protocol ?? 'TCP').toLowerCase();
    const match = (number: number | string) => `-p ${name} -m ${name} --dport ${number}`;
    if (port === undefined || port === null) return [`-p ${name}`];
    if (typeof port === 'number') return [match(endPort ? `${port}:${endPort}` : port)];
    return [...targets].flatMap((pod) =>
      pod.spec.containers
        .flatMap((container) => container.ports ?? [])
        .filter((own) => own.name === port && (own.protocol ?? 'TCP') === (protocol ?? 'TCP'))
        .map((own) => `${prefix(pod)}${match(own.containerPort)}`),
    );
  });
}

/** A named port may be a different number in each selected pod. */
function portsInto(ports: readonly NetworkPolicyPort[], pods: Iterable<Pod>, family: Family): string[] {
  return portsOf(ports, pods, (pod) => `-d ${addressOf(pod, family)} `);
}

function chainOfPod({ pod: prefix }: PolicyStyle, { metadata }: Pod): string {
  return `${prefix}${chainHash(`${metadata.namespace}${metadata.name}`)}`;
}

function comment({ metadata }: KubeObject, kind: string): string {
  return `-m comment --comment "${`${metadata.namespace}/${metadata.name} ${kind}`.slice(0, 120)}"`;
}
