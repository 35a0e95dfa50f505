/** Explains what Prometheus lacks: new settings, or metrics from its targets. */

import type { Prometheus } from '../addons/prometheus/memory.ts';
import { urlOf } from '../addons/prometheus/targets.ts';
import { objectsOf } from '../cluster/observe/objects.ts';
import type { Node, Pod } from '../k8s/api/types.ts';
import { whyNode } from './control-plane/components.ts';
import { whyDenied } from './control-plane/denied.ts';
import {
  type Finding,
  finding,
  type Investigation,
  once,
  processesOf,
  processOfContainer,
  shorten,
} from './finding.ts';
import { inputOnObject, latest } from './past-inputs.ts';
import { accountOf, whyPod } from './workloads/pods.ts';
import { whyFirewallBefore } from './workloads/probes.ts';

/** @returns undefined if no Prometheus runs in the pod, or if it reads its files and reaches its targets */
export function whyPrometheus(context: Investigation, pod: Pod): Finding | undefined {
  const { namespace = '', name } = pod.metadata;
  return once(context, `monitoring ${namespace}/${name}`, () => {
    const memory = prometheusIn(context, pod);
    if (memory?.config === undefined) return undefined;
    const subject = `pod/${name}`;
    if (memory.reloadError !== '') {
      const inputs = (pod.spec.volumes ?? []).map(({ configMap }) =>
        configMap?.name === undefined
          ? undefined
          : inputOnObject(context, { resource: 'configmaps', namespace, name: configMap.name }),
      );
      return finding((words) => words.configIgnored(subject, shorten(memory.reloadError)), latest(...inputs));
    }
    const target = [...memory.targets.values()].find(({ health }) => health === 'down');
    if (target === undefined) return undefined;
    const cause = /HTTP status 40[13]/.test(target.lastError)
      ? whyDenied(context, accountOf(pod), namespace)
      : (whyUnreachable(context, target.address) ?? whyFirewallBefore(context, pod, target.address));
    return finding((words) => words.noMetrics(subject, urlOf(target), target.lastError), cause);
  });
}

/** What is wrong with the node or the pod that has this address. */
function whyUnreachable(context: Investigation, address: string): Finding | undefined {
  const ip = address.replace(/:\d+$/, '');
  const node = objectsOf(context.state, 'nodes').find((object) =>
    (object as Node).status?.addresses?.some((one) => one.address === ip),
  );
  if (node !== undefined) return whyNode(context, node.metadata.name);
  const pod = objectsOf(context.state, 'pods').find((object) => (object as Pod).status?.podIP === ip);
  return pod && whyPod(context, pod as Pod);
}

/** Every Prometheus of the cluster. */
export function whyMonitoring(context: Investigation): readonly (Finding | undefined)[] {
  if (processesOf(context, 'prometheus').length === 0) return [];
  return objectsOf(context.state, 'pods').map((pod) => whyPrometheus(context, pod as Pod));
}

function prometheusIn(context: Investigation, { status }: Pod): Prometheus | undefined {
  const found = status?.containerStatuses
    ?.map((each) => processOfContainer(context, each))
    .find((each) => each?.program === 'prometheus');
  return found?.memory as Prometheus | undefined;
}
