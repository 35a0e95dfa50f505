/** Network plugins have policies of their own, which the cluster stores and nothing enforces. A request that one might refuse is a limit. */

import type { MetLimit } from '../../../kernel/met-limit.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { customObjects } from '../objects.ts';
import type { Way } from '../requests/ways.ts';

const KINDS = [
  'globalnetworkpolicies.crd.projectcalico.org',
  'networkpolicies.crd.projectcalico.org',
  'hostendpoints.crd.projectcalico.org',
  'ciliumclusterwidenetworkpolicies.cilium.io',
  'ciliumnetworkpolicies.cilium.io',
  'adminnetworkpolicies.policy.networking.k8s.io',
  'baselineadminnetworkpolicies.policy.networking.k8s.io',
  'clusternetworkpolicies.policy.networking.k8s.io',
];

/** One for each policy of the whole cluster, or of a namespace at either end of these requests. Its selectors are not read. */
export function unenforcedPolicies(state: KernelState, ways: readonly Way[]): MetLimit[] {
  const ends = ways.flatMap(endsOf);
  if (ends.length === 0) return [];
  return KINDS.flatMap((resource) => customObjects(state, resource)).flatMap(({ apiVersion, kind = '', metadata }) => {
    const { name, namespace = '', uid = '' } = metadata;
    if (namespace !== '' && !ends.includes(namespace)) return [];
    const text = `not simulated: ${kind} of ${apiVersion}, so a request has passed that ${name} might refuse`;
    return { text, host: '', process: '', log: '', at: state.now, object: { kind, namespace, name, uid } };
  });
}

/** The namespaces of the pods in the calls that have reached a server. */
function endsOf({ from, server, calls }: Way): string[] {
  if (server === undefined) return [];
  return [...[from, server].flatMap(({ pod }) => pod?.namespace ?? []), ...calls.flatMap(endsOf)];
}
