/** Among the rules of NetworkPolicies that do not allow a connection, finds the one that comes nearest, and what is wrong with it. */

import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { Direction } from '../../../../sim/k8s/api/kinds/network/networkpolicies.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, Pod } from '../../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp } from '../../../../sim/lib/address.ts';
import { type Finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import type { Destination } from '../../readers/ports.ts';

type Cluster = Pick<Investigation, 'state'>;

/** One peer of one rule, held against a connection. */
export interface Comparison {
  readonly policy: NetworkPolicy;
  /** None if it allows the connection. */
  readonly mismatches: readonly Statement[];
  /** Its labels fit the other pod, so it was probably written for that pod. */
  readonly namesPod: boolean;
}

export function rulesOf({ spec }: NetworkPolicy, direction: Direction) {
  return direction === 'ingress'
    ? (spec.ingress ?? []).map(({ from, ports }) => ({ peers: from ?? [], ports: ports ?? [] }))
    : (spec.egress ?? []).map(({ to, ports }) => ({ peers: to ?? [], ports: ports ?? [] }));
}

/** @param other  the pod that the peers must select */
export function compare(
  context: Cluster,
  policy: NetworkPolicy,
  direction: Direction,
  other: Pod,
  to: Destination,
): readonly Comparison[] {
  return rulesOf(policy, direction).flatMap(({ peers, ports }) => {
    const ofPort = hasPort(ports, to) ? [] : [portMismatch(ports, to)];
    if (peers.length === 0) return { policy, mismatches: ofPort, namesPod: false };
    return peers.map((peer) => {
      const pods = selectorOf(peer.podSelector ?? {});
      const namesPod = formatSelector(pods) !== '' && matchesSelector(pods, other.metadata.labels);
      return { policy, mismatches: [...ofPort, ...peerMismatches(context, peer, policy, other)], namesPod };
    });
  });
}

export function hasPort(ports: readonly NetworkPolicyPort[], to: Destination): boolean {
  return ports.length === 0 || ports.some((port) => isPort(port, to));
}

function isPort({ port, endPort, protocol }: NetworkPolicyPort, to: Destination): boolean {
  if ((protocol ?? 'TCP') !== to.protocol) return false;
  if (typeof port === 'number') return port <= to.port && to.port <= (endPort ?? port);
  const declared = to.pod.spec.containers.flatMap(({ ports }) => ports ?? []);
  return !port || declared.some(({ name, containerPort }) => name === port && containerPort === to.port);
}

function portMismatch(ports: readonly NetworkPolicyPort[], to: Destination): Statement {
  const isAllTcp = to.protocol === 'TCP' && ports.every(({ protocol }) => (protocol ?? 'TCP') === 'TCP');
  const suffix = (protocol: string | null | undefined) => (isAllTcp ? '' : `/${protocol ?? 'TCP'}`);
  const allowed = ports.map(
    ({ port, endPort, protocol }) => `${port ?? '*'}${endPort ? `-${endPort}` : ''}${suffix(protocol)}`,
  );
  return { kind: 'rulePort', allowed: allowed.join(', '), port: `${to.port}${suffix(to.protocol)}` };
}

export function isInBlock(address: string, { cidr, except }: NonNullable<NetworkPolicyPeer['ipBlock']>): boolean {
  const ip = parseIp(address);
  const isIn = (text: string) => {
    const range = parseCidr(text);
    return ip !== undefined && range !== undefined && contains(range, ip);
  };
  return isIn(cidr) && except?.some(isIn) !== true;
}

function peerMismatches(
  context: Cluster,
  peer: NetworkPolicyPeer,
  policy: NetworkPolicy,
  pod: Pod,
): readonly Statement[] {
  const { namespace = '', labels = {} } = pod.metadata;
  const { ipBlock } = peer;
  if (ipBlock) {
    const address = pod.status?.podIP ?? '';
    const block = [ipBlock.cidr, ...(ipBlock.except ?? []).map((range) => `!${range}`)].join(' ');
    return isInBlock(address, ipBlock)
      ? []
      : [{ kind: 'ruleBlock', cidr: block, pod: refTo(context, pod), ip: address }];
  }
  const pods = selectorOf(peer.podSelector ?? {});
  const own = Object.entries(labels)
    .filter(([key]) => !/-hash$/.test(key))
    .map(([key, value]) => `${key}=${value}`);
  const ofLabels: Statement = {
    kind: 'rulePods',
    selector: formatSelector(pods),
    pod: refTo(context, pod),
    labels: own.join(','),
  };
  return [
    ...namespaceMismatch(context, peer, policy, pod, namespace),
    ...(matchesSelector(pods, labels) ? [] : [ofLabels]),
  ];
}

function namespaceMismatch(
  context: Cluster,
  { namespaceSelector }: NetworkPolicyPeer,
  { metadata }: NetworkPolicy,
  pod: Pod,
  namespace: string,
): readonly Statement[] {
  if (!namespaceSelector)
    return namespace === metadata.namespace
      ? []
      : [{ kind: 'ruleOwnNamespace', own: metadata.namespace ?? '', pod: refTo(context, pod), namespace }];
  const selector = selectorOf(namespaceSelector);
  if (matchesSelector(selector, objectNamed(context.state, `namespace/${namespace}`)?.metadata.labels)) return [];
  return [
    objectsOf(context.state, 'namespaces').some((each) => matchesSelector(selector, each.metadata.labels))
      ? { kind: 'ruleNamespace', selector: formatSelector(selector), namespace }
      : { kind: 'ruleNoNamespace', selector: formatSelector(selector) },
  ];
}

/** @param policy  one of those that were compared, to be named if none has a rule */
export function nearestRule(
  context: Cluster,
  comparisons: readonly Comparison[],
  policy: NetworkPolicy,
  direction: Direction,
): Finding {
  // A selector that matches no namespace at all is more likely a mistake than one that is meant for others.
  const isVoid = ({ mismatches }: Comparison) => mismatches.some(({ kind }) => kind === 'ruleNoNamespace');
  const [nearest] = comparisons.toSorted(
    (a, b) =>
      a.mismatches.length - b.mismatches.length ||
      Number(b.namesPod) - Number(a.namesPod) ||
      Number(isVoid(b)) - Number(isVoid(a)),
  );
  if (nearest === undefined) return remark({ kind: 'noRule', subject: refTo(context, policy), direction });
  return remark({
    kind: 'nearestRule',
    subject: refTo(context, nearest.policy),
    mismatches: nearest.mismatches,
  });
}
