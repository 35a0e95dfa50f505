/** Explains traffic that NetworkPolicies forbid: a Service that no pod may reach, and pods that may not ask the cluster's DNS. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { type Direction, directionsOf } from '../../../../sim/k8s/api/kinds/network/networkpolicies.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { NetworkPolicy, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Finding, finding, type Investigation, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import type { Destination } from '../../readers/ports.ts';
import { wasReached } from '../../readers/records.ts';
import { type Comparison, compare, hasPort, isInBlock, nearestRule, rulesOf } from './nearest-rule.ts';
import { enforcingNodes, whyNotEnforced } from './pod-network.ts';

const DNS_PORT = 53;

function hasOwnAddress({ spec, status }: Pod): boolean {
  return /^(Running|Pending)$/.test(status?.phase ?? '') && Boolean(status?.podIP) && spec.hostNetwork !== true;
}

function selects({ spec }: NetworkPolicy, pod: Pod): boolean {
  return matchesSelector(selectorOf(spec.podSelector ?? {}), pod.metadata.labels);
}

/** The policies that limit a pod's traffic in one direction; none if its node does not enforce them. */
function policiesOf(context: Investigation, pod: Pod, direction: Direction): readonly NetworkPolicy[] {
  const policies = (objectsOf(context.state, 'networkpolicies', pod.metadata.namespace) as NetworkPolicy[]).filter(
    (policy) => directionsOf(policy).includes(direction) && selects(policy, pod),
  );
  return policies.length > 0 && hasOwnAddress(pod) && enforcingNodes(context).has(pod.spec.nodeName ?? '')
    ? policies
    : [];
}

/** The policies of one end, held against a connection. */
interface Side {
  readonly direction: Direction;
  readonly policies: readonly NetworkPolicy[];
  readonly comparisons: readonly Comparison[];
}

function sidesOf(context: Investigation, from: Pod, to: Destination): readonly Side[] {
  const of = (own: Pod, direction: Direction, other: Pod) => {
    const policies = policiesOf(context, own, direction);
    return {
      direction,
      policies,
      comparisons: policies.flatMap((policy) => compare(context, policy, direction, other, to)),
    };
  };
  return [of(from, 'egress', to.pod), of(to.pod, 'ingress', from)];
}

/** The ends that have policies, none of which allows the connection. */
function refusingSides(context: Investigation, from: Pod, to: Destination): readonly Side[] {
  return sidesOf(context, from, to).filter(
    ({ policies, comparisons }) => policies.length > 0 && comparisons.every(({ mismatches }) => mismatches.length > 0),
  );
}

function refusingPolicies(context: Investigation, from: Pod, to: Destination): readonly NetworkPolicy[] {
  return refusingSides(context, from, to).flatMap(({ policies }) => policies);
}

/** The policies that refuse a connection, or those that allow it. An end that is no pod is undefined. */
export function policiesBetween(
  context: Investigation,
  from: Pod | undefined,
  to: Destination | undefined,
  isRefused: boolean,
): readonly NetworkPolicy[] {
  if (from === undefined || to === undefined)
    return isRefused
      ? [...(from ? policiesOf(context, from, 'egress') : []), ...(to ? policiesOf(context, to.pod, 'ingress') : [])]
      : [];
  if (isRefused) return refusingPolicies(context, from, to);
  const allowing = sidesOf(context, from, to).flatMap(({ comparisons }) =>
    comparisons.filter(({ mismatches }) => mismatches.length === 0),
  );
  return [...new Set(allowing.map(({ policy }) => policy))];
}

/** Whether the policies of a pod allow a client that is no pod. */
export function admitsAddress(context: Investigation, ip: string, to: Destination): boolean {
  return policiesOf(context, to.pod, 'ingress')
    .flatMap((policy) => rulesOf(policy, 'ingress'))
    .some(
      ({ peers, ports }) =>
        hasPort(ports, to) && (peers.length === 0 || peers.some(({ ipBlock }) => ipBlock && isInBlock(ip, ipBlock))),
    );
}

/** For each direction in which these sides refuse. */
function nearestRules(context: Investigation, sides: readonly Side[]): readonly Finding[] {
  return (['egress', 'ingress'] as const).flatMap((direction) => {
    const own = sides.filter((side) => side.direction === direction);
    const policy = own[0]?.policies[0];
    if (policy === undefined) return [];
    const found = nearestRule(
      context,
      own.flatMap(({ comparisons }) => comparisons),
      policy,
      direction,
    );
    return { ...found, command: `kubectl describe networkpolicies -n ${policy.metadata.namespace}` };
  });
}

function refsTo(context: Investigation, policies: readonly NetworkPolicy[]): readonly Ref[] {
  return [...new Map(policies.map((policy) => [policy.metadata.name, refTo(context, policy)])).values()];
}

function lastChangeToPolicies(context: Investigation, policies: readonly NetworkPolicy[]): Finding | undefined {
  return latest(...policies.map((policy) => lastChangeToOwner(context, policy)));
}

/** @returns undefined if the pod may reach at least one of the destinations */
export function whyForbidden(
  context: Investigation,
  from: Pod,
  subject: Ref,
  destinations: readonly Destination[],
): Finding | undefined {
  const refused = destinations.map((to) => refusingPolicies(context, from, to));
  const [[policies], [to]] = [refused, destinations];
  if (policies === undefined || to === undefined || refused.some(({ length }) => length === 0)) return undefined;
  const [pod, port] = [refTo(context, from), `${to.port}/${to.protocol}`];
  return finding(
    { kind: 'forbidden', subject: pod, service: subject, port, policies: refsTo(context, policies) },
    ...nearestRules(context, refusingSides(context, from, to)),
    lastChangeToPolicies(context, policies),
  );
}

/** A policy for egress also forbids DNS, unless it names it. */
export function whyNoLookups(context: Investigation, pod: Pod): Finding | undefined {
  if (policiesOf(context, pod, 'egress').length === 0 || pod.spec.dnsPolicy === 'Default') return undefined;
  const servers = (objectsOf(context.state, 'pods', 'kube-system') as Pod[])
    .filter((each) => each.metadata.labels?.['k8s-app'] === 'kube-dns' && hasOwnAddress(each))
    .map((each) => ({ pod: each, port: DNS_PORT, protocol: 'UDP' }));
  const cause = whyForbidden(context, pod, objectRef('Service', 'kube-system', 'kube-dns'), servers);
  return cause && finding({ kind: 'noLookups', subject: refTo(context, pod) }, cause);
}

/** A policy for egress also forbids the API server, unless it allows its address. @param error  that the pod has logged */
export function whyNoApi(context: Investigation, pod: Pod, error: string): Finding | undefined {
  const policies = policiesOf(context, pod, 'egress');
  if (policies.length === 0 || !/:443.*(timeout|refused)|deadline exceeded/.test(error)) return undefined;
  return finding({ kind: 'limitedBy', policies: refsTo(context, policies) }, lastChangeToPolicies(context, policies));
}

/** Pods other than the destinations. */
function clientsOf(context: Investigation, destinations: readonly Destination[]): readonly Pod[] {
  const own = new Set(destinations.map(({ pod }) => pod.metadata.uid));
  return (objectsOf(context.state, 'pods') as Pod[]).filter((pod) => hasOwnAddress(pod) && !own.has(pod.metadata.uid));
}

/** @param destinations  the ports of a Service's ready pods */
export function whyShutOut(
  context: Investigation,
  subject: Ref,
  destinations: readonly Destination[],
): Finding | undefined {
  const [first] = destinations;
  const policies = first === undefined ? [] : policiesOf(context, first.pod, 'ingress');
  if (first === undefined || policies.length === 0) return undefined;
  const isForOutside = (to: Destination) =>
    policies.some((policy) =>
      rulesOf(policy, 'ingress').some(
        ({ peers, ports }) => hasPort(ports, to) && (peers.length === 0 || peers.some(({ ipBlock }) => ipBlock)),
      ),
    );
  const isRefused = (client: Pod) => destinations.every((to) => refusingPolicies(context, client, to).length > 0);
  if (destinations.some(isForOutside) || !clientsOf(context, destinations).every(isRefused)) return undefined;
  // The allowed clients may be pods that run only for a moment.
  const pods = destinations.map(({ pod }) => pod);
  if (wasReached(context, pods)) return undefined;
  // Among equally near rules, the one for a client of the same namespace is the most likely.
  const isFar = ({ metadata }: Pod) => Number(metadata.namespace !== first.pod.metadata.namespace);
  const clients = clientsOf(context, destinations).toSorted((a, b) => isFar(a) - isFar(b));
  const sides = clients.flatMap((client) => refusingSides(context, client, first));
  return finding(
    { kind: 'shutOut', subject, policies: refsTo(context, policies) },
    ...nearestRules(
      context,
      sides.filter(({ direction }) => direction === 'ingress'),
    ),
    lastChangeToPolicies(context, policies),
  );
}

/** It is the job of a policy to refuse some pods, so these are remarks. */
export function refusedClients(
  context: Investigation,
  subject: Ref,
  destinations: readonly Destination[],
): readonly Finding[] {
  if (objectsOf(context.state, 'networkpolicies').length === 0) return [];
  const namespace = destinations[0]?.pod.metadata.namespace;
  return clientsOf(context, destinations)
    .filter(({ metadata }) => metadata.namespace === namespace)
    .flatMap((client) => whyForbidden(context, client, subject, destinations) ?? [])
    .slice(0, 3)
    .map((found) => ({ ...found, isRemark: true, because: [] }));
}

/** A remark on the policies that select a pod. */
export function limitsOf(context: Investigation, pod: Pod): readonly Finding[] {
  const policies = [...policiesOf(context, pod, 'ingress'), ...policiesOf(context, pod, 'egress')];
  return policies.length === 0 ? [] : [remark({ kind: 'limitedBy', policies: refsTo(context, policies) })];
}

export function whyPolicy(context: Investigation, policy: NetworkPolicy): Finding | undefined {
  const subject = refTo(context, policy);
  const idle = whyNotEnforced(context, subject);
  if (idle !== undefined) return idle;
  const pods = (objectsOf(context.state, 'pods', policy.metadata.namespace) as Pod[]).filter((pod) =>
    selects(policy, pod),
  );
  const selector = formatSelector(selectorOf(policy.spec.podSelector ?? {}));
  if (pods.length === 0 && selector !== '')
    return finding({ kind: 'selectsNobody', subject, selector }, lastChangeToOwner(context, policy));
  return pods.map((pod) => whyNoLookups(context, pod)).find(Boolean);
}

/** Policies that have no effect, and pods that cannot look up names. */
export function whyPolicies(context: Investigation): readonly (Finding | undefined)[] {
  const [first] = objectsOf(context.state, 'networkpolicies');
  if (first === undefined) return [];
  return [
    whyNotEnforced(context, refTo(context, first)),
    ...(objectsOf(context.state, 'pods') as Pod[]).map((pod) => whyNoLookups(context, pod)),
  ];
}
