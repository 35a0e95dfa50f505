/** Explains load balancers that have no address, or one at which no node answers. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding, latest } from '../../diagnosis/finding.ts';
import { CLOUD_FILE } from '../../k8s/api/protocols/cloud.ts';
import type { Node, Service } from '../../k8s/api/types.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';
import { DEFAULT_ROUTE } from '../../linux/network/host.ts';
import { findRoute } from '../../linux/network/routes.ts';
import { isAdvertised, type Speaker } from './speaker.machine.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

const NAMESPACE = 'metallb-system';

export const metallbDiagnosis: Diagnosis = {
  words: { en: english, es: spanish },
  namespace: NAMESPACE,
  whyNoLoadBalancer,
  whyUnanswered,
};

function whyNoLoadBalancer(context: DiagnosisContext, service: Service): Finding {
  const { namespace = '', name } = service.metadata;
  const subject = context.refTo(service);
  const input = context.lastChangeToObject({ resource: 'services', namespace, name });
  if (!hasController(context)) return finding({ kind: 'nobodyBalances', subject }, input);
  const message = context.lastEvent(service, 'AllocationFailed');
  const hasPool = context.customObjects('ipaddresspools').length > 0;
  return finding(
    { kind: 'noPoolAddress', subject, error: message },
    hasPool ? input : finding({ kind: 'noPool' }, lastChangeToResource(context, 'ipaddresspools')),
  );
}

function whyUnanswered(context: DiagnosisContext, service: Service, ip: string): Finding | undefined {
  const { state } = context;
  const [speaker] = context.processes<Speaker>('metallb-speaker');
  const hasCloud = state.hosts.get('cloud')?.files.has(CLOUD_FILE) === true;
  if (speaker === undefined && (hasCloud || !hasController(context))) return undefined;
  const isAnnounced = state.network.arp.get(ip)?.some(({ hasEnded }) => !hasEnded) === true;
  const cause = isAnnounced ? whyOtherSubnet(context, ip) : whyNotAnnounced(context, speaker?.memory, ip);
  return cause && finding({ kind: 'notAnnounced', subject: context.refTo(service), ip }, cause);
}

function whyOtherSubnet(context: DiagnosisContext, ip: string): Finding | undefined {
  if (findRoute(networkOf(context.state, 'laptop').routes, ip)?.to !== DEFAULT_ROUTE) return undefined;
  return finding({ kind: 'otherSubnet', ip }, lastChangeToResource(context, 'ipaddresspools'));
}

/** All speakers know the same pools and advertisements, so one of them is asked. */
function whyNotAnnounced(context: DiagnosisContext, speaker: Speaker | undefined, ip: string): Finding {
  if (speaker === undefined) return finding({ kind: 'noSpeaker' }, lastChangeToResource(context, 'daemonsets'));
  const nodes = context.objects<Node>('nodes').filter((node) => isAdvertised(speaker, node, ip));
  if (nodes.length > 0)
    return finding({ kind: 'noAnnouncer' }, latest(...nodes.map((node) => context.lastChangeToOwner(node))));
  return finding(
    { kind: 'notAdvertised' },
    latest(lastChangeToResource(context, 'l2advertisements'), lastChangeToResource(context, 'ipaddresspools')),
  );
}

function hasController(context: DiagnosisContext): boolean {
  return context.processes('metallb-controller').length > 0;
}

function lastChangeToResource(context: DiagnosisContext, resource: string): Finding | undefined {
  return context.lastChangeToObject({ resource, namespace: NAMESPACE });
}
