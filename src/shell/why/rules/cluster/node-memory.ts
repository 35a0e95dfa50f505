/** Finds a node's lack of memory when the question is about the node, or about the pods that take its memory and run well. */

import { isOver, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { refersTo } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import {
  causesOf,
  defined,
  type Finding,
  type Investigation,
  machineOfNode,
  once,
  problemsOf,
} from '../../core/finding.ts';
import { allStatuses } from '../../readers/containers.ts';
import { topOwnerOf } from '../../readers/owners.ts';
import { whyNode } from '../control-plane/components.ts';
import { wasShort } from '../memory/memory.ts';
import { whyRestarted } from '../workloads/past-failures.ts';
import { whyPod } from '../workloads/pods.ts';

/** A node whose kernel keeps killing a container. One that runs again counts only if it is killed again. */
export function whyNodeKills(context: Investigation, node: string): Finding | undefined {
  const wasKilled = (pod: Pod) =>
    allStatuses(pod).some(
      ({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.reason === 'OOMKilled',
    );
  return once(context, `kills on ${node}`, () => {
    const victims = (objectsOf(context.state, 'pods') as Pod[]).filter(
      (pod) => pod.spec.nodeName === node && !isOver(pod) && wasKilled(pod),
    );
    const kills = defined(victims.map((pod) => whyPod(context, pod) ?? whyRestarted(context, pod))).flatMap((found) =>
      problemsOf(found).flatMap((each) =>
        each.kind === 'outOfMemory' ? { ...each, mustRecur: found.mustRecur === true } : [],
      ),
    );
    return kills.find(({ mustRecur }) => !mustRecur) ?? kills[0];
  });
}

/** What these pods do to their node by taking its memory. */
export function whyNodeSuffers(context: Investigation, pods: readonly Pod[]): Finding | undefined {
  const running = pods.filter((pod) => !isOver(pod));
  const isOwn = ({ kind, subject }: Finding) =>
    kind === 'takesMemory' &&
    running.some((pod) => refersTo(subject, pod) || refersTo(subject, topOwnerOf(context, pod)));
  const nodes = [...new Set(running.flatMap(({ spec }) => spec.nodeName ?? []))].filter((node) =>
    wasShort(context, machineOfNode(context, node)),
  );
  const found = defined(nodes.flatMap((node) => [whyNodeKills(context, node), whyNode(context, node)]));
  return found.find((each) => causesOf(each).some(isOwn));
}
