/**
 * Random NetworkPolicies, and the invariant K19: a packet between two pods arrives exactly if the policies allow it. The policies are read here as
 * their documentation defines them, not as the network plugins translate them into rules.
 */

import { isOver, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { selectsLabels } from '../../../sim/cluster/observe/selectors.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import type { LabelSelector, Namespace, NetworkPolicy, Pod } from '../../../sim/k8s/api/types.ts';
import { nextFloat, nextInt, type RandomStream } from '../../../sim/kernel/random.ts';
import { contains, parseCidr, parseIp } from '../../../sim/lib/address.ts';

export const POLICY_KINDS = ['create policy', 'delete policy'] as const;
export type PolicyKind = (typeof POLICY_KINDS)[number];

type Direction = 'ingress' | 'egress';
type Peers = readonly NonNullable<NonNullable<NetworkPolicy['spec']['ingress']>[number]['from']>[number][];
interface Rule {
  readonly peers: Peers;
  readonly ports: readonly number[];
}

const PORTS = [80, 81] as const;
/** Every pair of these many pods is tried. */
const MAX_PODS = 8;

export function policyRequest(
  random: RandomStream,
  kind: PolicyKind,
  name: string,
  namespace: string,
  pods: string,
): HttpRequest {
  const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
  if (kind === 'delete policy') return { method: 'DELETE', path: `${path}/${name}` };
  const spec = randomSpec(random, pods);
  return {
    method: 'POST',
    path,
    body: { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec },
  };
}

/** @param pods  the network of all pods */
function randomSpec(random: RandomStream, pods: string): NetworkPolicy['spec'] {
  const pick = <T>(items: readonly T[]): T => items[nextInt(random, 0, items.length)]!;
  const app = () => ({ matchLabels: { app: pick(['web', 'api', 'db']) } });
  const peer = () =>
    pick<Peers[number]>([
      { podSelector: app() },
      { namespaceSelector: {} },
      { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } }, podSelector: app() },
      { ipBlock: { cidr: pods, except: [pods.replace(/\.\d+\.\d+\/.*$/, '.1.0/24')] } },
    ]);
  const peers = () => Array.from({ length: nextInt(random, 0, 3) }, peer);
  const ports = () => (nextFloat(random) < 0.5 ? [] : [{ port: pick(PORTS) }]);
  const policyTypes = pick([['Ingress'], ['Egress'], ['Ingress', 'Egress']]);
  return {
    podSelector: pick([{}, app(), app()]),
    policyTypes,
    ...(policyTypes.includes('Ingress') && { ingress: pick([[], [{ from: peers(), ports: ports() }]]) }),
    ...(policyTypes.includes('Egress') && { egress: pick([[], [{ to: peers(), ports: ports() }]]) }),
  };
}

/** K19: sends packets between pods, and from each node to its own pods, which no policy may forbid. */
export function wronglyRouted(world: World): string[] {
  const { state } = world.kernel;
  const policies = objectsOf(state, 'networkpolicies') as NetworkPolicy[];
  const namespaces = new Map(objectsOf(state, 'namespaces').map((each) => [each.metadata.name, each as Namespace]));
  const pods = (objectsOf(state, 'pods') as Pod[])
    .filter(
      (pod) =>
        !isOver(pod) &&
        (pod.status?.podIP ?? '') !== '' &&
        pod.spec.hostNetwork !== true &&
        /^(default|other)$/.test(pod.metadata.namespace ?? ''),
    )
    .slice(0, MAX_PODS);
  const arrives = (host: string, ip: string | undefined, to: Pod, port: number): boolean => {
    const sent = world.inject({ type: 'packet', host, ip, to: to.status?.podIP ?? '', port, protocol: 'tcp' });
    // A port without a listener refuses the connection; rules drop or reject it.
    return sent.ok && /^(delivered|refused)$/.test(sent.route?.outcome ?? '');
  };
  const wrong: string[] = [];
  for (const to of pods) {
    const node = to.spec.nodeName ?? '';
    if (!arrives(node, undefined, to, 80)) wrong.push(`K19: ${node} does not reach its pod ${to.metadata.name}`);
    for (const from of pods) {
      if (from === to) continue;
      for (const port of PORTS) {
        const isAllowed =
          permits(policies, namespaces, 'egress', from, to, port) &&
          permits(policies, namespaces, 'ingress', to, from, port);
        if (arrives(from.spec.nodeName ?? '', from.status?.podIP, to, port) === isAllowed) continue;
        const way = `from ${from.metadata.name} to ${to.metadata.name}:${port}`;
        wrong.push(
          `K19: a packet ${way} ${isAllowed ? 'is dropped, although it is allowed' : 'arrives, although it is forbidden'}`,
        );
      }
    }
  }
  return wrong;
}

/** Whether the pod may exchange packets with the peer, as far as policies for the pod decide. */
function permits(
  policies: readonly NetworkPolicy[],
  namespaces: ReadonlyMap<string, Namespace>,
  direction: Direction,
  pod: Pod,
  peer: Pod,
  port: number,
): boolean {
  const selecting = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === pod.metadata.namespace &&
      (spec.policyTypes ?? []).some((type) => type.toLowerCase() === direction) &&
      selects(spec.podSelector, pod.metadata.labels),
  );
  const isPeer = (each: Peers[number], home: string | undefined): boolean => {
    if (each.ipBlock) {
      const address = parseIp(peer.status?.podIP ?? '');
      const isIn = (cidr: string) => address !== undefined && contains(parseCidr(cidr)!, address);
      return isIn(each.ipBlock.cidr) && !(each.ipBlock.except ?? []).some(isIn);
    }
    const { namespace = '', labels } = peer.metadata;
    const isThere = each.namespaceSelector
      ? selects(each.namespaceSelector, namespaces.get(namespace)?.metadata.labels)
      : namespace === home;
    return isThere && selects(each.podSelector, labels);
  };
  return (
    selecting.length === 0 ||
    selecting.some((policy) =>
      rulesOf(policy, direction).some(
        ({ peers, ports }) =>
          (ports.length === 0 || ports.includes(port)) &&
          (peers.length === 0 || peers.some((each) => isPeer(each, policy.metadata.namespace))),
      ),
    )
  );
}

function rulesOf({ spec }: NetworkPolicy, direction: Direction): Rule[] {
  const rules =
    direction === 'ingress'
      ? (spec.ingress ?? []).map(({ from, ports }) => ({ peers: from ?? [], ports }))
      : (spec.egress ?? []).map(({ to, ports }) => ({ peers: to ?? [], ports }));
  return rules.map(({ peers, ports }) => ({ peers, ports: (ports ?? []).map(({ port }) => Number(port)) }));
}

function selects(
  selector: LabelSelector | null | undefined,
  labels: Readonly<Record<string, string>> | undefined,
): boolean {
  return !selector || selectsLabels(selector, labels);
}
