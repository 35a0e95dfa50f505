/** Finds selectors that also match pods for which they were probably not meant. */

import { isOver, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { formatLabelSelector, formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, LabelSelector, Pod } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { type Finding, finding, type Investigation, remark, type Statement } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import { mentions } from '../requests/settings.ts';

/**
 * Autoscalers and PodDisruptionBudgets select pods by label, so they also count the pods of other workloads.
 * @param selecting  a workload or a budget
 * @param error  of the controller; if it names such a pod, that is the cause, and otherwise a remark
 */
export function whyAlsoSelects(context: Investigation, selecting: KubeObject, error: string): Finding | undefined {
  const { metadata, spec }: Selecting = selecting;
  if (spec?.selector === undefined) return undefined;
  const selector = selectorOf(spec.selector);
  const pods = objectsOf(context.state, 'pods', metadata.namespace).filter((pod) =>
    matchesSelector(selector, pod.metadata.labels),
  );
  const ownerOf = (pod: KubeObject) => topOwnerOf(context, pod).metadata.uid;
  const server =
    selecting.kind === 'PodDisruptionBudget'
      ? pods.find((pod) => text(pod, 'spec', 'restartPolicy') === 'Always')
      : selecting;
  const foreign = server === undefined ? [] : pods.filter((pod) => ownerOf(pod) !== ownerOf(server));
  const named = foreign.find((pod) => mentions(error, `Pod ${pod.metadata.name}`));
  const pod = named ?? foreign[0];
  if (pod === undefined) return undefined;
  const overlap: Statement = {
    kind: 'alsoSelects',
    subject: refTo(context, selecting),
    selector: formatSelector(selector),
    other: refTo(context, topOwnerOf(context, pod)),
  };
  return named === undefined ? remark(overlap) : finding(overlap, lastChangeToOwner(context, pod));
}

interface Selecting extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector };
}

/** The anti-affinity of a running pod also binds new pods that have none. @param message  of the scheduler */
export function whyRepelled(context: Investigation, pod: Pod, message: string): Finding | undefined {
  if (!message.includes('existing pods anti-affinity')) return undefined;
  const { namespace = '', labels } = pod.metadata;
  const namespaceLabels = objectNamed(context.state, `namespace/${namespace}`)?.metadata.labels;
  for (const other of context.objects<Pod>('pods').filter((each) => each.spec.nodeName && !isOver(each))) {
    const terms = other.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
    const term = terms.find(({ labelSelector, namespaces, namespaceSelector }) => {
      if (!labelSelector || !matchesSelector(selectorOf(labelSelector), labels)) return false;
      if (namespaceSelector && matchesSelector(selectorOf(namespaceSelector), namespaceLabels)) return true;
      return namespaces?.includes(namespace) ?? (!namespaceSelector && other.metadata.namespace === namespace);
    });
    if (term === undefined) continue;
    const selector = formatLabelSelector(term.labelSelector);
    return finding(
      { kind: 'repels', subject: refTo(context, other), selector, node: other.spec.nodeName ?? '' },
      latest(lastChangeToOwner(context, other), lastChangeToOwner(context, pod)),
    );
  }
  return undefined;
}
