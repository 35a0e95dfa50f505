/** Explains why a pod does not run or is not Ready. */

import { podStatusText } from '../../../../sim/cluster/observe/milestones.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { EndCause } from '../../../../sim/cluster/observe/unready/cause.ts';
import { surroundingsOf } from '../../../../sim/cluster/observe/unready/surroundings.ts';
import { unreadyCause } from '../../../../sim/cluster/observe/unready/unready.ts';
import { objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { lastMachineFault } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, machineOfNode, once } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { allStatuses } from '../../readers/containers.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyComponent, whyNode } from '../control-plane/components.ts';
import { whoTookMemory } from '../memory/memory.ts';
import { whyNoWorkers } from './confinement.ts';
import { whyEnded, whyInitRuns, whyUnready } from './failing.ts';
import { aboutReplacement } from './lost-nodes.ts';
import { whyNotStarted } from './not-started.ts';
import { withOddities } from './oddities.ts';
import { whyRejected } from './placement.ts';
import { asAtCreation, whyNotReplaced } from './stateful-sets.ts';
import { whyUnscheduled } from './unscheduled.ts';

/** @returns undefined if the pod is Ready or has succeeded */
export function whyPod(context: Investigation, pod: Pod): Finding | undefined {
  return once(context, `pod ${pod.metadata.namespace}/${pod.metadata.name}`, () => {
    const found = whyNotWorking(context, pod);
    if (found === undefined) return undefined;
    const stuck = whyNotReplaced(context, pod, found);
    if (stuck === undefined) return withOddities(context, pod, found);
    const original = (pod.spec.nodeName ? whyNotWorking(asAtCreation(context, pod), pod) : undefined) ?? found;
    return { ...original, because: [stuck, ...original.because] };
  });
}

/** Follows the life of a pod, up to the first stage that it has not passed. */
function whyNotWorking(context: Investigation, pod: Pod): Finding | undefined {
  const subject = refTo(context, pod);
  const node = pod.spec.nodeName ?? '';
  if (node === '') return whyUnscheduled(context, pod, subject);
  if (!context.state.hosts.has(node) && objectNamed(context.state, `node/${node}`) === undefined)
    return finding(
      { kind: 'routeToNowhere', subject, target: objectRef('Node', undefined, node), port: undefined },
      lastChangeToOwner(context, pod),
    );
  const lost = whyComponent(context, machineOfNode(context, node), 'kubelet');
  if (lost !== undefined)
    return finding(
      { kind: 'podOnLostNode', subject, node },
      whyNode(context, node) ?? lost,
      ...aboutReplacement(context, pod),
    );
  const finalizers = pod.metadata.finalizers ?? [];
  if (pod.metadata.deletionTimestamp !== undefined && finalizers.length > 0)
    return finding({ kind: 'podGoing', subject, finalizers: finalizers.join(', ') }, lastChangeToOwner(context, pod));
  const found = whyRejected(context, pod) ?? whyContainers(context, pod, subject);
  return found && (whyStillThere(context, pod) ?? found);
}

/** The containers of a deleted pod fail their probes and end, as they should. */
export function whyStillThere(context: Investigation, pod: Pod): Finding | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds = 0 } = pod.metadata;
  if (deletionTimestamp === undefined) return undefined;
  return finding({ kind: 'podStops', subject: refTo(context, pod), seconds: deletionGracePeriodSeconds });
}

function whyContainers(context: Investigation, pod: Pod, subject: Ref): Finding | undefined {
  const isKeptRunning = pod.spec.restartPolicy === 'Always' && pod.metadata.deletionTimestamp === undefined;
  if (pod.status?.phase === 'Succeeded' || (podStatusText(pod) === 'Completed' && !isKeptRunning)) return undefined;
  const cause = unreadyCause(surroundingsOf(context.state), pod);
  switch (cause?.kind) {
    case 'stopped':
      return whyStopped(context, pod, cause.reason, cause.message);
    case 'starting':
    case 'noImage':
    case 'notCreated':
      return whyNotStarted(context, pod, cause);
    case 'completed':
      return whyStillRuns(context, pod, cause) ?? whyEnded(context, pod, cause);
    case 'ended':
    case 'killed':
      return whyEnded(context, pod, cause);
    case 'initRuns':
      return whyInitRuns(context, pod, cause.container.spec.name);
    case 'probeFails':
      return whyUnready(context, pod, cause.message);
    case 'gated':
      return finding({ kind: 'gated', subject, condition: cause.condition }, lastChangeToOwner(context, pod));
    default:
      return whyNoWorkers(context, pod);
  }
}

function whyStopped(context: Investigation, pod: Pod, reason: string, error: string): Finding {
  const node = pod.spec.nodeName ?? '';
  const takers = whoTookMemory(context, pod);
  const ofNode = reason === 'Evicted' ? (whyNode(context, node) ?? lastMachineFault(context, node)) : undefined;
  return finding(
    { kind: 'podWaits', subject: refTo(context, pod), reason, error },
    ...(takers.length > 0 ? takers : [ofNode ?? lastChangeToOwner(context, pod)]),
  );
}

/** One container has done its work, and another one keeps the pod from ending. */
function whyStillRuns(context: Investigation, pod: Pod, { container }: EndCause): Finding | undefined {
  const running = allStatuses(pod).find(({ state }) => state?.running !== undefined);
  return (
    running &&
    finding(
      { kind: 'stillRuns', subject: refTo(context, pod), done: container.spec.name, running: running.name },
      lastChangeToOwner(context, pod),
    )
  );
}
