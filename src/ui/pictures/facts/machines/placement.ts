/** What decides where a pod may run: the taints and labels of a node, and the tolerations and `nodeSelector` of a workload. */

import type { Node, Taint, Toleration } from '../../../../sim/k8s/api/types.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { hasEntry } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { templateOf, type WorkloadObject, workloadsNamed } from '../../subject/workloads.ts';
import type { Detail, DetailKind } from '../thing.ts';
import { machineWordsIn } from './words.ts';

const mostOfSort = 3;

export function showsPlacement({ entries }: Subject): boolean {
  return hasEntry(entries, 'taints');
}

/** Of its many labels, a node shows those whose keys the subject's workloads select by. */
export function placementOfNode(subject: Subject, node: Node | undefined): Detail[] {
  if (!node || !showsPlacement(subject)) return [];
  const workloads = workloadsNamed(subject.world, subject.entries);
  const keys = workloads.flatMap((workload) => Object.keys(templateOf(workload).spec.nodeSelector ?? {}));
  const labels = Object.entries(node.metadata.labels ?? {}).filter(([key]) => keys.includes(key));
  return [
    (node.spec?.taints ?? []).map((taint) => detailOf('taint', 'taint', taint)),
    labels.map(([key, value]) => detailOf('nodeLabel', '', { key, value })),
  ].flatMap((details) => details.slice(0, mostOfSort));
}

export function placementOfWorkload(subject: Subject, workload: WorkloadObject): Detail[] {
  if (!showsPlacement(subject)) return [];
  const { nodeSelector = {}, tolerations = [] } = templateOf(workload).spec;
  const { everyTaint, tolerates } = machineWordsIn[subject.language];
  return [
    Object.entries(nodeSelector).map(([key, value]) => detailOf('nodeLabel', 'nodeSelector', { key, value })),
    tolerations.map((toleration) => detailOf('taint', tolerates, { ...toleration, key: toleration.key || everyTaint })),
  ].flatMap((details) => details.slice(0, mostOfSort));
}

function detailOf(kind: DetailKind, name: string, { effect, key = '', value }: Taint | Toleration): Detail {
  return { kind, name, value: neutraliseLine(value ? `${key}=${value}` : key), word: effect };
}
