/** Tells whether and when a pod on a lost node is replaced. */

import { isTrue, objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { tolerates } from '../../../../sim/k8s/api/pods/tolerations.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { type Finding, type Investigation, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { topOwnerOf } from '../../readers/owners.ts';
import { shownBy } from '../../readers/places.ts';
import { claimsOf } from '../storage/claims.ts';
import { whyVolumeElsewhere } from './placement.ts';

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** @returns nothing until the control plane has noticed the loss, and for a pod that belongs to its node */
export function aboutReplacement(context: Investigation, pod: Pod): readonly Finding[] {
  const node = context.objects<Node>('nodes').find(({ metadata }) => metadata.name === pod.spec.nodeName);
  const owner = topOwnerOf(context, pod);
  const isOfNode = pod.metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node') === true;
  if (node === undefined || isTrue(node, 'Ready') || isOfNode) return [];
  if (owner === pod) return pod.metadata.ownerReferences === undefined ? [remark({ kind: 'nobodyReplaces' })] : [];
  const [subject, name] = [refTo(context, owner), node.metadata.name];
  if (!waitsForEnd(context, pod)) return aboutEviction(pod, node);
  const ties = claimsOf(context, pod).flatMap((claim) => whyVolumeElsewhere(context, claim) ?? []);
  const isTied = ties.some(({ isRemark }) => isRemark !== true);
  return [
    remark({ kind: 'waitsForEnd', subject, node: name }),
    !isTied
      ? shownBy(
          `kubectl taint node ${name} ${OUT_OF_SERVICE}=nodeshutdown:NoExecute`,
          remark({ kind: 'outOfService', node: name }),
        )
      : remark({ kind: 'needsItsNode', node: name }),
  ];
}

/** Whether its controller never runs a pod beside its successor. */
function waitsForEnd({ state }: Investigation, { metadata }: Pod): boolean {
  const { kind, name } = metadata.ownerReferences?.find(({ controller }) => controller === true) ?? {};
  const job = kind === 'Job' ? objectNamed(state, `job/${metadata.namespace}/${name}`) : undefined;
  return kind === 'StatefulSet' || text(job, 'spec', 'podReplacementPolicy') === 'Failed';
}

/** Other controllers replace a pod as soon as it is evicted. The first toleration that matches the node's taint says when that is. */
function aboutEviction({ metadata, spec }: Pod, node: Node): readonly Finding[] {
  if (metadata.deletionTimestamp !== undefined) return [remark({ kind: 'staysTerminating', node: node.metadata.name })];
  const taint = node.spec?.taints?.find(
    ({ key, effect }) => effect === 'NoExecute' && /\/(unreachable|not-ready)$/.test(key),
  );
  const toleration = taint && spec.tolerations?.find((each) => tolerates(each, taint));
  if (taint === undefined || toleration === undefined) return [];
  return [remark({ kind: 'toleratesLoss', taint: taint.key, seconds: toleration.tolerationSeconds ?? undefined })];
}
