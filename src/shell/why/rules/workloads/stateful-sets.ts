/** Explains what only StatefulSets suffer from: a rollout that waits for a broken pod, and a missing headless Service. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { refersTo } from '../../../../sim/diagnosis/refs.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service, StatefulSet } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { lastChangeToObject } from '../../changes/past-inputs.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  problemsOf,
  remark,
  type Statement,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { isOnlyStatus } from '../../core/topics.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';

/** The controller waits for a pod of an earlier revision to become Ready, even after the template has been corrected. */
export function whyNotReplaced(context: Investigation, pod: Pod, failure: Finding): Finding | undefined {
  const set = orderedSetOf(context, pod);
  if (set === undefined || isTrue(pod, 'Ready') || pod.metadata.deletionTimestamp) return undefined;
  const revision = pod.metadata.labels?.['controller-revision-hash'];
  if (revision === set.status?.updateRevision) return undefined;
  // A pod of the current revision may have worked once, so a new template helps only if the fault lies in the pod itself.
  const isOwnFault = problemsOf(failure).every((each) => isOnlyStatus(each) && refersTo(each.subject, pod));
  const isKeptBack = (set.spec.updateStrategy?.rollingUpdate?.partition ?? 0) > 0;
  if (revision === set.status?.currentRevision && (!isOwnFault || isKeptBack)) return undefined;
  return finding({ kind: 'notReplaced', subject: refTo(context, pod) });
}

/** The StatefulSet of a pod, if it waits for each pod before it goes on. */
export function orderedSetOf(context: Investigation, { metadata }: Pod): StatefulSet | undefined {
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === 'StatefulSet');
  const set = owner && context.objects<StatefulSet>('statefulsets').find((each) => each.metadata.uid === owner.uid);
  return set?.spec.podManagementPolicy === 'OrderedReady' ? set : undefined;
}

/** Later changes of the template have not reached a pod, so they are no suspects. */
export function asAtCreation(context: Investigation, { metadata, spec }: Pod): Investigation {
  const nowMs = wallMs(context.state, machineOfNode(context, spec.nodeName));
  const ageMs = nowMs - (parseTime(metadata.creationTimestamp) ?? Number.NaN);
  // Timestamps are cut to whole seconds.
  const createdUs = context.state.now - (ageMs - 1_000) * 1_000;
  const inProgress = [...context.known].filter(([, found]) => found === undefined);
  return { ...context, known: new Map(inProgress), inputs: context.inputs.filter(({ at }) => at <= createdUs) };
}

/** Many StatefulSets need no DNS names, so a missing Service is only a remark unless it was deleted or has another name. */
export function whyNoPodNames(context: Investigation, set: StatefulSet): Finding | undefined {
  const { namespace = '' } = set.metadata;
  const name = set.spec?.serviceName ?? '';
  const services = objectsOf(context.state, 'services', namespace) as Service[];
  if (name === '' || services.some(({ metadata }) => metadata.name === name)) return undefined;
  const isMisnamed = services.some(
    ({ spec }) =>
      spec.clusterIP === 'None' &&
      spec.selector !== undefined &&
      matchesSelector(selectorOfMap(spec.selector), set.spec?.template?.metadata?.labels),
  );
  const deletion = lastChangeToObject(context, { resource: 'services', namespace, name, isDeletion: true });
  const cause = deletion ?? (isMisnamed ? lastChangeToOwner(context, set) : undefined);
  const says: Statement = { kind: 'noPodNames', subject: refTo(context, set), service: name };
  return cause === undefined ? remark(says) : finding(says, cause);
}
