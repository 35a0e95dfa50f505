/** Explains a load balancer's address at which nobody answers. */

import { isAdvertised, type Speaker } from '../../addons/metallb/speaker.machine.ts';
import { objectsOf } from '../../cluster/observe/objects.ts';
import { CLOUD_FILE, readCloud } from '../../k8s/api/protocols/cloud.ts';
import type { Node, Service } from '../../k8s/api/types.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';
import { DEFAULT_ROUTE } from '../../linux/network/host.ts';
import { findRoute } from '../../linux/network/routes.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
import { inputOnCloud, inputOnObject, latest } from '../past-inputs.ts';
import { inputOnOwner } from '../workloads/owners.ts';

export function whyAddressUnanswered(context: Investigation, service: Service): Finding | undefined {
  const ip = service.spec.type === 'LoadBalancer' ? service.status?.loadBalancer?.ingress?.[0]?.ip : undefined;
  if (ip === undefined || ip === null) return undefined;
  const subject = `service/${service.metadata.name}`;
  const file = context.state.hosts.get('cloud')?.files.get(CLOUD_FILE)?.content;
  const speakers = processesOf(context, 'metallb-speaker');
  if (file !== undefined && speakers.length === 0) {
    if (readCloud(file)['load-balancers'].some((balancer) => balancer.ip === ip)) return undefined;
    return finding((words) => words.balancerGone(subject, ip), inputOnCloud(context, 'load-balancers'));
  }
  const isAnnounced = context.state.network.arp.get(ip)?.some(({ hasEnded }) => !hasEnded) === true;
  if (isAnnounced && findRoute(networkOf(context.state, 'laptop').routes, ip)?.to === DEFAULT_ROUTE) {
    const input = inputOnObject(context, { resource: 'ipaddresspools', namespace: 'metallb-system' });
    return finding(
      (words) => words.notAnnounced(subject, ip),
      finding((words) => words.otherSubnet(ip), input),
    );
  }
  if (isAnnounced || speakers.length + processesOf(context, 'metallb-controller').length === 0) return undefined;
  const cause = whySilent(context, speakers[0]?.memory as Speaker | undefined, ip);
  return finding((words) => words.notAnnounced(subject, ip), cause);
}

/** All speakers know the same pools and advertisements, so one of them is asked. */
function whySilent(context: Investigation, speaker: Speaker | undefined, ip: string): Finding {
  const namespace = 'metallb-system';
  const inputOn = (resource: string) => inputOnObject(context, { resource, namespace });
  if (speaker === undefined) return finding((words) => words.partGone('metallb/speaker'), inputOn('daemonsets'));
  const nodes = (objectsOf(context.state, 'nodes') as Node[]).filter((node) => isAdvertised(speaker, node, ip));
  return nodes.length === 0
    ? finding((words) => words.notAdvertised, latest(inputOn('l2advertisements'), inputOn('ipaddresspools')))
    : finding((words) => words.noAnnouncer, latest(...nodes.map((node) => inputOnOwner(context, node))));
}
