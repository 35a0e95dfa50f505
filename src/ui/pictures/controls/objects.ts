/** The controls of workloads and pods. */

import type { Pod } from '../../../sim/k8s/api/types.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { endOfName, podSuffixOf } from '../subject/pods.ts';
import type { WorkloadObject } from '../subject/workloads.ts';
import type { Press, Replicas } from './control.ts';
import { controlWords } from './words.ts';

/** @returns no control or one, because only some kinds of workload have replicas */
export function replicasOf(workload: WorkloadObject, language: Language): Replicas[] {
  if (workload.kind !== 'Deployment' && workload.kind !== 'StatefulSet') return [];
  const { name, namespace } = workload.metadata;
  const [kind, count, words] = [workload.kind.toLowerCase(), workload.spec.replicas ?? 1, controlWords[language]];
  const scale = (replicas: number) => `kubectl scale ${kind} ${name}${namespaceFlag(namespace)} --replicas=${replicas}`;
  const fewer = count > 0 ? { label: words.fewer(name), verb: words.removePod, line: scale(count - 1) } : undefined;
  const more = { label: words.more(name), verb: words.addPod, line: scale(count + 1) };
  return [{ kind: 'replicas', at: `${kind}/${namespace}/${name}`, name, count, fewer, more }];
}

/** @returns no control or one, because a pod that is being deleted needs none. Its place is the id of the pod's tile */
export function deletionOf({ metadata, spec }: Pod, language: Language): Press[] {
  const { deletionTimestamp, name, namespace } = metadata;
  if (deletionTimestamp !== undefined) return [];
  // Without a kubelet or an API server, kubectl would wait for the pod for ever.
  const line = `kubectl delete pod ${name}${namespaceFlag(namespace)} --wait=false`;
  const words = controlWords[language];
  const [label, verb] = [words.deletePod(name), `${words.delete} ${podSuffixOf(name)}`];
  return [{ kind: 'delete', at: `pod/${namespace}/${name}`, name: endOfName(name, spec.nodeName), label, verb, line }];
}

function namespaceFlag(namespace = 'default'): string {
  return namespace === 'default' ? '' : ` -n ${namespace}`;
}
