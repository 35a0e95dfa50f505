/** Explains what Prometheus lacks: new settings, or metrics from its targets. */

import type { Prometheus } from '../addons/prometheus/memory.ts';
import { urlOf } from '../addons/prometheus/targets.ts';
import { objectsOf } from '../cluster/observe/objects.ts';
import type { Node, Pod } from '../k8s/api/types.ts';
import { whyNode } from './control-plane/components.ts';
import { whyDenied } from './control-plane/denied.ts';
import { type Case, type Finding, finding, once, processesOf, processOfContainer, shorten } from './finding.ts';
import { inputOnObject, latest } from './past-inputs.ts';
import { accountOf, whyPod } from './workloads/pods.ts';
import { whyFirewallBefore } from './workloads/probes.ts';

/** @returns undefined if no Prometheus runs in the pod, or if it reads its files and reaches its targets */
export function whyPrometheus(the: Case, pod: Pod): Finding | undefined {
  const { namespace = '', name } = pod.metadata;
  return once(the, `monitoring ${namespace}/${name}`, () => {
    const memory = prometheusIn(the, pod);
    if (memory?.config === undefined) return undefined;
    const subject = `pod/${name}`;
    if (memory.reloadError !== '') {
      const inputs = (pod.spec.volumes ?? []).map(({ configMap }) =>
        configMap?.name === undefined
          ? undefined
          : inputOnObject(the, { resource: 'configmaps', namespace, name: configMap.name }),
      );
      return finding((words) => words.configIgnored(subject, shorten(memory.reloadError)), latest(...inputs));
    }
    const target = [...memory.targets.values()].find(({ health }) => health === 'down');
    if (target === undefined) return undefined;
    const cause = /HTTP status 40[13]/.test(target.lastError)
      ? whyDenied(the, accountOf(pod), namespace)
      : (whyUnreachable(the, target.address) ?? whyFirewallBefore(the, pod, target.address));
    return finding((words) => words.noMetrics(subject, urlOf(target), target.lastError), cause);
  });
}

/** What is wrong with the node or the pod that has this address. */
function whyUnreachable(the: Case, address: string): Finding | undefined {
  const ip = address.replace(/:\d+$/, '');
  const node = objectsOf(the.state, 'nodes').find((object) =>
    (object as Node).status?.addresses?.some((one) => one.address === ip),
  );
  if (node !== undefined) return whyNode(the, node.metadata.name);
  const pod = objectsOf(the.state, 'pods').find((object) => (object as Pod).status?.podIP === ip);
  return pod && whyPod(the, pod as Pod);
}

/** Every Prometheus of the cluster. */
export function whyMonitoring(the: Case): readonly (Finding | undefined)[] {
  if (processesOf(the, 'prometheus').length === 0) return [];
  return objectsOf(the.state, 'pods').map((pod) => whyPrometheus(the, pod as Pod));
}

function prometheusIn(the: Case, { status }: Pod): Prometheus | undefined {
  const found = status?.containerStatuses
    ?.map((each) => processOfContainer(the, each))
    .find((each) => each?.program === 'prometheus');
  return found?.memory as Prometheus | undefined;
}
