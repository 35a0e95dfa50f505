/** What is known around a pod: its containers' places, its Events, their logs and their open ports. */

import type { KubeObject, Pod } from '../../../k8s/api/types.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { compareText, text } from '../../../lib/fields.ts';
import { wasKilledForNode } from '../memory-shortages.ts';
import { objectsOf } from '../objects.ts';
import { portsOfPod } from '../processes.ts';
import type { PlacedContainer, Warning } from './cause.ts';

/** Only a simulated cluster offers logs and ports. */
export interface Surroundings {
  /** @param namespace  without it, all */
  all(kind: string, namespace?: string): readonly KubeObject[];
  /** @param run  how often the container had been restarted before */
  logOf?(pod: Pod, container: string, run: number): readonly string[];
  /** @param container  without it, of the whole pod */
  portsOf?(pod: Pod, container?: string): readonly number[];
  /** Whether a container was killed because its node had too little memory. */
  wasKilledForNode?(containerId: string | null | undefined): boolean;
}

export function surroundingsOf(state: KernelState): Surroundings {
  return {
    all: (kind, namespace) => objectsOf(state, kind, namespace),
    logOf: (pod, container, run) => logOf(state, pod, `/${container}/${run}.log`),
    portsOf: (pod, container) => portsOfPod(state, pod, container),
    wasKilledForNode: (containerId) => wasKilledForNode(state.hosts.values(), containerId),
  };
}

function logOf({ hosts }: KernelState, { metadata, spec }: Pod, ending: string): readonly string[] {
  const directory = `/var/log/pods/${metadata.namespace}_${metadata.name}_`;
  // A Node may have another name than its machine.
  const own = hosts.get(spec.nodeName ?? '');
  const logs = (own ? [own] : [...hosts.values()]).flatMap((host) => [...host.logs]);
  const [, lines = []] = logs.findLast(([path]) => path.startsWith(directory) && path.endsWith(ending)) ?? [];
  return lines.map((line) => line.text).filter((line) => line.trim() !== '');
}

/** In the order of their start. Statuses are matched by name, because the kubelet sorts them. */
export function containersOf({ spec, status }: Pod): readonly PlacedContainer[] {
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((each, index) => ({
      list,
      index,
      spec: each,
      status: statuses.find(({ name }) => name === each.name),
    })),
  );
}

export interface PodEvent extends Warning {
  readonly isWarning: boolean;
  /** Undefined if it is about the whole pod. */
  readonly container: string | undefined;
  /** When it last happened. */
  readonly time: string;
}

/** A pod under examination. */
export interface Examined {
  readonly pod: Pod;
  readonly cluster: Surroundings;
  /** The newest comes last. */
  readonly events: readonly PodEvent[];
}

export function examined(cluster: Surroundings, pod: Pod): Examined {
  const { annotations, name, namespace, uid } = pod.metadata;
  // The pod of a StatefulSet has the name of its predecessor; Events about a static pod have the kubelet's own uid.
  const isStatic = annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const isAbout = ({ involvedObject: about }: KubeObject) =>
    text(about, 'name') === name && text(about, 'kind') === 'Pod' && (isStatic || (text(about, 'uid') || uid) === uid);
  const events = cluster
    .all('events', namespace)
    .filter(isAbout)
    .map((event) => ({
      reason: text(event, 'reason'),
      message: text(event, 'message'),
      isWarning: text(event, 'type') === 'Warning',
      container: /\{(.+)\}$/.exec(text(event, 'involvedObject', 'fieldPath'))?.[1],
      time: text(event, 'lastTimestamp') || text(event, 'eventTime'),
    }));
  return { pod, cluster, events: events.sort((a, b) => compareText(a.time, b.time)) };
}

/** The newest warning about this container. `Error: ImagePullBackOff` and its like only repeat the status. */
export function lastWarningOf(
  { events }: Examined,
  { spec }: PlacedContainer,
  matches = (_event: PodEvent) => true,
): PodEvent | undefined {
  return events.findLast(
    (event) =>
      event.isWarning && event.container === spec.name && !/^Error: \w+$/.test(event.message) && matches(event),
  );
}
