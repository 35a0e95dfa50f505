/** Explains what keeps a pod from the nodes that would suit it: a port that is taken there, or a volume that lies elsewhere. */

import { isOver, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { matchesNodeSelectorTerms } from '../../../../sim/k8s/api/pods/node-selector.ts';
import type {
  Node,
  NodeSelectorTerm,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import { whyNode } from '../control-plane/components.ts';

function hostPortsOf({ spec }: Pod): readonly string[] {
  const ports = spec.containers.flatMap((container) => container.ports ?? []);
  return ports.flatMap(({ hostPort, protocol = 'TCP' }) => (hostPort ? `${hostPort}/${protocol}` : []));
}

/** @param message  of the scheduler */
export function whyPortTaken(context: Investigation, pod: Pod, message: string): Finding | undefined {
  if (!message.includes('free ports')) return undefined;
  const wanted = hostPortsOf(pod);
  const portOf = (other: Pod) => hostPortsOf(other).find((port) => wanted.includes(port));
  const holder = context.objects<Pod>('pods').find((other) => other.spec.nodeName && !isOver(other) && portOf(other));
  if (holder === undefined) return undefined;
  const owner = topOwnerOf(context, pod);
  const isPredecessor =
    owner.kind === 'Deployment' &&
    topOwnerOf(context, holder).metadata.uid === owner.metadata.uid &&
    holder.metadata.labels?.['pod-template-hash'] !== pod.metadata.labels?.['pod-template-hash'];
  const says = finding({
    kind: 'portTaken',
    subject: refTo(context, holder),
    port: portOf(holder) ?? '',
    node: holder.spec.nodeName ?? '',
  });
  if (!isPredecessor) return { ...says, isRemark: true };
  return finding(
    { kind: 'waitsForSuccessor', subject: refTo(context, holder), port: portOf(holder) ?? '' },
    lastChangeToOwner(context, pod),
  );
}

/** A local volume ties its pod to one node. @returns undefined if a node that has the volume is Ready and takes pods */
export function whyVolumeElsewhere(context: Investigation, claim: PersistentVolumeClaim): Finding | undefined {
  const volume = objectNamed(context.state, `persistentvolume/${claim.spec.volumeName}`) as
    | PersistentVolume
    | undefined;
  const terms: readonly NodeSelectorTerm[] | undefined = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms;
  if (volume === undefined || terms === undefined) return undefined;
  const places = terms.flatMap(({ matchExpressions = [] }) => matchExpressions.flatMap(({ values }) => values ?? []));
  const nodes = (objectsOf(context.state, 'nodes') as Node[]).filter((node) => matchesNodeSelectorTerms(terms, node));
  if (nodes.length === 0)
    return finding(
      { kind: 'volumeWithoutNode', subject: refTo(context, volume), places: places.join(', ') },
      places
        .map((name) => lastChangeToObject(context, { resource: 'nodes', namespace: '', name, isDeletion: true }))
        .find(Boolean) ?? lastChangeToOwner(context, volume),
    );
  const problems = nodes.map(({ metadata }) => whyNode(context, metadata.name));
  const tie = finding({ kind: 'volumeTies', subject: refTo(context, volume), places: places.join(', ') }, problems[0]);
  return problems.every(Boolean) ? tie : { ...tie, isRemark: true, because: [] };
}

/** Reasons for which a kubelet rejects a pod that the scheduler would not have sent to it. */
const DOES_NOT_FIT = /^(OutOf.+|NodeAffinity|NodePorts|TaintToleration)$/;

/** A pod that its kubelet has rejected. Its status keeps the reason longer than its Event. */
export function whyRejected(context: Investigation, pod: Pod): Finding | undefined {
  const reason = text(pod, 'status', 'reason');
  if (!DOES_NOT_FIT.test(reason)) return undefined;
  const owner = topOwnerOf(context, pod);
  const node = text(pod, 'spec', 'nodeName');
  const isPinned =
    owner === pod
      ? wasNeverScheduled(context, pod, reason)
      : text(owner, 'spec', 'template', 'spec', 'nodeName') === node;
  const change = lastChangeToOwner(context, pod);
  return finding(
    { kind: 'podWaits', subject: refTo(context, pod), reason, error: text(pod, 'status', 'message') },
    isPinned ? finding({ kind: 'namesNode', subject: refTo(context, owner), node }, change) : change,
  );
}

/** Events expire, so a missing one counts only beside that of the rejection, and if the pod has never run. */
function wasNeverScheduled(context: Investigation, pod: Pod, rejection: string): boolean {
  const isBare = pod.metadata.ownerReferences === undefined;
  if (pod.status?.containerStatuses?.length) return false;
  return isBare && context.lastEvent(pod, rejection) !== '' && context.lastEvent(pod, 'Scheduled') === '';
}
