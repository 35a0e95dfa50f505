/** Explains calls from the laptop to addresses that work only in the cluster, and names one that works from outside. */

import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { type Finding, finding, type Investigation, machineOfNode, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { kubectl, shownBy } from '../../readers/places.ts';
import { destinationsOf } from '../../readers/ports.ts';

const MAX_WAYS = 2;

/** Courses for kind and Docker Desktop use localhost, where those tools publish the ports of their node. */
export function whyNotOnLaptop(context: Investigation, port: number): Finding {
  const ways = waysTo(context, port).slice(0, MAX_WAYS);
  return finding(
    { kind: 'laptopIsNoNode', subject: machineRef('laptop'), port },
    ...(ways.length > 0 ? ways : [shownBy('kubectl get services -A', remark({ kind: 'anyWayIn' }))]),
  );
}

export function whyNoWayToPod(context: Investigation, pod: Pod, port: number): Finding {
  return finding(
    { kind: 'podIpOutside', subject: machineRef('laptop'), pod: refTo(context, pod) },
    wayIn(context, pod, undefined, port, port),
  );
}

/** Whatever has this port in the cluster; a node port is the best match. */
function waysTo(context: Investigation, called: number): readonly Finding[] {
  const ports = context
    .objects<Service>('services')
    .filter(({ spec }) => spec.selector !== undefined)
    .flatMap((service) => (service.spec.ports ?? []).map((each) => ({ ...each, service })));
  const toService = ({ service, port, nodePort }: (typeof ports)[number]) => {
    const balancer = nodePort === called ? undefined : service.status?.loadBalancer?.ingress?.[0]?.ip;
    const node = destinationsOf(context, service)[0]?.pod.spec.nodeName ?? readyNodeOf(context);
    const onNode = nodePort && node ? joinHostPort(machineOfNode(context, node), nodePort) : undefined;
    return wayIn(context, service, balancer ? joinHostPort(balancer, port) : onNode, called, port);
  };
  const toPods = context.objects<Pod>('pods').flatMap((pod) => {
    const own = pod.spec.containers.flatMap((each) => each.ports ?? []).find(({ hostPort }) => hostPort === called);
    if (own === undefined || !isTrue(pod, 'Ready')) return [];
    return wayIn(
      context,
      pod,
      joinHostPort(machineOfNode(context, pod.spec.nodeName), called),
      called,
      own.containerPort,
    );
  });
  const isInternal = ({ service }: (typeof ports)[number]) => Number(service.spec.type === 'ClusterIP');
  const byPort = ports.filter(({ port, nodePort }) => port === called && nodePort !== called);
  return [
    ...ports.filter(({ nodePort }) => nodePort === called).map(toService),
    ...toPods.slice(0, 1),
    ...byPort.toSorted((a, b) => isInternal(a) - isInternal(b)).map(toService),
  ];
}

function readyNodeOf(context: Investigation): string | undefined {
  return context.objects('nodes').findLast((node) => isTrue(node, 'Ready'))?.metadata.name;
}

function wayIn(
  context: Investigation,
  target: Pod | Service,
  address: string | undefined,
  localPort: number,
  port: number,
): Finding {
  const found = remark({ kind: 'wayIn', subject: refTo(context, target), address });
  return shownBy(kubectl('port-forward', target, `${localPort}:${port} &`), found);
}
