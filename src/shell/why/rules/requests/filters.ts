/** Explains a call that a NetworkPolicy or a firewall has stopped. */

import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Service } from '../../../../sim/k8s/api/types.ts';
import { lastChangeToNetwork, lastChangeToObject } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { tunnelOf } from '../../readers/failed-hop.ts';
import { destinationOf, placeRef, podOf } from '../../readers/places.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { admitsAddress, whyForbidden } from '../network/policies.ts';
import { whyMasqueraded } from '../network/services.ts';
import { isPolicyChain } from '../network/test-packets.ts';

/** kube-proxy's own rules only carry out what a Service says. */
export function whyStopped(context: Investigation, way: Way, service: Service | undefined): Finding | undefined {
  const stop = way.packet?.filters.find(({ passes }) => !passes);
  if (
    stop === undefined ||
    /^(KUBE-|nft: \S+ kube-proxy|nft: kube-proxy)/.test(stop.chain) ||
    stop.text.includes('kube-proxy')
  )
    return undefined;
  const { pod, port } = destinationOf(context, way);
  const target = service ?? pod;
  const subject: Ref = target === undefined ? { type: 'address', name: way.ip } : refTo(context, target);
  const caller = placeRef(context, way.from);
  const tunnel = way.packet && tunnelOf(way.packet.trip);
  if (!isPolicyChain(stop.chain))
    return finding(
      { kind: 'firewall', subject: machineRef(stop.host), from: caller, to: subject, port, tunnel, rule: stop.text },
      lastChangeToNetwork(context, stop.host),
    );
  const from = podOf(context, way.from);
  const protocol = way.sent.protocol.toUpperCase();
  const forbidden = from && pod && whyForbidden(context, from, subject, [{ pod, port, protocol }]);
  const change = lastChangeToObject(context, {
    resource: 'networkpolicies',
    namespace: (pod ?? from)?.metadata.namespace ?? '',
  });
  if (forbidden !== undefined) return forbidden;
  const isAllowed =
    pod !== undefined && (from !== undefined || admitsAddress(context, way.from.ip, { pod, port, protocol }));
  if (isAllowed) return whyOtherSource(context, way, service, change);
  const broken = service && context.examine(context, service);
  // If a Service does not pass the packet on to one of its pods, no rule for pods can allow it.
  const hasOwnPods = service && destinationsOf(context, service).some((to) => to.pod.spec.hostNetwork !== true);
  if (pod === undefined && (broken !== undefined || hasOwnPods)) return broken;
  return deepest(broken, finding({ kind: 'policyDrops', subject: caller, target: subject, port }, change));
}

/** The policies allow the caller, but its packet has arrived with another address. */
function whyOtherSource(
  context: Investigation,
  { from, ip, packet }: Way,
  service: Service | undefined,
  change: Finding | undefined,
): Finding | undefined {
  const client = placeRef(context, from);
  if (from.pod !== undefined && !from.ownNetwork)
    return finding({ kind: 'sourceIsNode', subject: client, node: machineRef(from.host) }, change);
  const entry = packet?.translation?.host;
  // A node replaces the source only after its own filters.
  if (service === undefined || entry === undefined || entry === packet?.host) return undefined;
  if (service.spec.clusterIPs?.includes(ip) === true) return whyMasqueraded(context);
  if (service.spec.externalTrafficPolicy !== 'Cluster') return undefined;
  return finding({ kind: 'sourceReplaced', subject: refTo(context, service), client, node: machineRef(entry) }, change);
}
