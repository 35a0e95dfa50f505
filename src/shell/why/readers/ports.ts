/** Reads the ports on which a pod listens, and those to which a Service leads. */

import { isTrue, objectsOf } from '../../../sim/cluster/observe/objects.ts';
import { matchesSelector, selectorOfMap } from '../../../sim/k8s/api/selector.ts';
import type { Pod, Service } from '../../../sim/k8s/api/types.ts';
import { type Investigation, machineOfNode } from '../core/finding.ts';

type Port = NonNullable<Service['spec']['ports']>[number];

/** A port of a pod. */
export interface Destination {
  readonly pod: Pod;
  readonly port: number;
  readonly protocol: string;
}

/** The ports of the ready pods to which a Service leads. */
export function destinationsOf(context: Investigation, { metadata, spec }: Service): readonly Destination[] {
  if (Object.keys(spec.selector ?? {}).length === 0) return [];
  const selector = selectorOfMap(spec.selector);
  return (objectsOf(context.state, 'pods', metadata.namespace) as Pod[])
    .filter((pod) => matchesSelector(selector, pod.metadata.labels) && isTrue(pod, 'Ready'))
    .flatMap((pod) =>
      (spec.ports ?? []).flatMap((each) => {
        const port = targetOf(each, pod);
        return port === undefined ? [] : { pod, port, protocol: each.protocol ?? 'TCP' };
      }),
    );
}

/** Ports on which the pod's processes listen. */
export function portsOf(context: Investigation, pod: Pod): readonly number[] {
  const address = listenersOf(context, pod);
  return [...context.state.listeners.keys()]
    .filter((key) => key.startsWith(address))
    .map((key) => Number(key.slice(address.length)))
    .sort((a, b) => a - b);
}

export function listensOnLoopback(context: Investigation, pod: Pod, port: number): boolean {
  return context.state.listeners.has(`${listenersOf(context, pod).replace(/:$/, '')}@127.0.0.1:${port}`);
}

/** Resolves targetPort in this pod; undefined for an unknown port name. */
export function targetOf({ port, targetPort = port }: Port, pod: Pod): number | undefined {
  if (typeof targetPort === 'number') return targetPort;
  return pod.spec.containers.flatMap(({ ports }) => ports ?? []).find(({ name }) => name === targetPort)?.containerPort;
}

/** The beginning of the keys of a pod's listeners. */
export function listenersOf(context: Investigation, { spec, status }: Pod): string {
  return spec.hostNetwork === true ? `${status?.podIP}:` : `${machineOfNode(context, spec.nodeName)}/${status?.podIP}:`;
}
