/** The NetworkPolicies that pick the pods of a workload, as one wall. Their rules are its doors. */

import { hasRulesOfPolicy } from '../../../../sim/cluster/observe/network.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { directionsOf } from '../../../../sim/k8s/api/kinds/network/networkpolicies.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort } from '../../../../sim/k8s/api/types.ts';
import { targetsOfEntries } from '../../subject/entries.ts';
import { all, idOf, targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { partsOfEntry, podsOfEntry, templateOf, workloadNamed } from '../../subject/workloads.ts';
import { type Detail, good, type Thing, warning } from '../thing.ts';
import { isNew } from './entrances.ts';
import { type TrafficWords, trafficWords } from './words.ts';

const mostDoors = 6;

/** @param target  a workload or a pod */
export function wallOf(
  { entries, language, world }: Subject,
  target: string,
  candidates = all(world, 'NetworkPolicy', partsOfEntry(target).namespace),
): Thing | undefined {
  const named = targetsOfEntries(entries);
  const isNamed = (policy: NetworkPolicy) => named.includes(targetOf(policy));
  if (candidates.length === 0) return undefined;
  const workload = workloadNamed(world, target);
  const pods = podsOfEntry(world, target);
  const sample = workload ? templateOf(workload) : pods[0];
  const policies = candidates
    .filter(({ spec }) => sample && matchesSelector(selectorOf(spec.podSelector ?? {}), sample.metadata?.labels))
    .sort((a, b) => Number(isNamed(b)) - Number(isNamed(a)));
  const [first] = policies;
  if (!first) return undefined;
  const name = policies.length > 1 ? `${first.metadata.name} +${policies.length - 1}` : first.metadata.name;
  const wall = { key: targetOf(first), id: idOf(first), shape: 'policy', kind: 'NetworkPolicy', name } as const;
  const words = trafficWords[language];
  const node = pods.find(({ status }) => status?.podIP && status.phase === 'Running')?.spec.nodeName;
  const isIgnored = node !== undefined && !isNew(world, first) && isIgnoredOn(world, node, first);
  return { ...wall, details: doorsOf(policies, words), ...(isIgnored ? warning(words.notEnforced) : good('')) };
}

/** A policy is only an object, unless a network plugin writes rules for it. */
function isIgnoredOn({ kernel: { state } }: World, node: string, { metadata }: NetworkPolicy): boolean {
  return (
    state.hosts.get(node)?.powered === true && !hasRulesOfPolicy(state, node, `${metadata.namespace}/${metadata.name}`)
  );
}

/** Policies add up: a request passes if any of them allows it. */
function doorsOf(policies: readonly NetworkPolicy[], words: TrafficWords): Detail[] {
  return (['ingress', 'egress'] as const).flatMap((direction): Detail[] => {
    const own = policies.filter((policy) => directionsOf(policy).includes(direction));
    const rules = own.flatMap(({ spec }) =>
      direction === 'ingress'
        ? (spec.ingress ?? []).map(({ from, ports }) => ({ peers: from, ports }))
        : (spec.egress ?? []).map(({ to, ports }) => ({ peers: to, ports })),
    );
    if (own.length > 0 && rules.length === 0)
      return [{ kind: 'rule', name: direction === 'ingress' ? words.nothingIn : words.nothingOut, value: '' }];
    const word = direction === 'egress' ? words.outgoing : words.incoming;
    const doors = rules.flatMap(({ peers = [], ports = [] }) => {
      const names = peers.length > 0 ? peers.map((peer) => nameOfPeer(peer, words)) : [words.anyone];
      return names.map((name): Detail => ({ kind: 'rule', name, value: ports.map(nameOfPort).join(', '), word }));
    });
    return doors.slice(0, mostDoors);
  });
}

function nameOfPeer({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer, words: TrafficWords): string {
  if (ipBlock) return [ipBlock.cidr, ...(ipBlock.except ?? [])].join(' − ');
  const pods = formatSelector(selectorOf(podSelector ?? {})) || words.allPods;
  if (!namespaceSelector) return pods;
  const namespaces = formatSelector(selectorOf(namespaceSelector)).replace('kubernetes.io/metadata.name=', '');
  return words.inNamespace(pods, namespaces || words.allNamespaces);
}

function nameOfPort({ endPort, port, protocol = 'TCP' }: NetworkPolicyPort): string {
  if (port === undefined) return protocol;
  return `${port}${endPort === undefined ? '' : `-${endPort}`}${protocol === 'TCP' ? '' : `/${protocol}`}`;
}
