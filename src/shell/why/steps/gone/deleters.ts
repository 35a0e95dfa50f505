/** Tells who has deleted an object, and follows that to the deletion or the change that led to it. */

import { deletionsOf, type ObjectName } from '../../../../sim/cluster/observe/deletions.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { DeletedObject, Deletion, DeletionStep } from '../../../../sim/kernel/deletions.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { apiRequestOf } from '../../changes/changes.ts';
import { inputFinding } from '../../changes/input-finding.ts';
import { lastChangeToFile, lastChangeToObject, lastMachineFault, lastUnitStop } from '../../changes/past-inputs.ts';
import { notProven } from '../../changes/remarks.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  proven,
  remark,
  type Statement,
} from '../../core/finding.ts';
import { MAX_OWNERS, objectOf } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { MANIFESTS } from '../../rules/control-plane/static-pods.ts';
import type { Sender } from './kinds.ts';

/** Longer than a pod tolerates a lost node by default, and than a rollout may stand still. */
const RELATED_US = 600 * SECOND;

function refToDeleted({ type, namespace, name }: DeletedObject): Ref {
  return objectRef(type.kind, namespace, name);
}

/** @returns undefined if the deletion began before the record did */
export function whoDeleted(context: Investigation, { object, begin }: Deletion, depth = 0): Finding | undefined {
  if (begin === undefined || depth > MAX_OWNERS) return undefined;
  const subject = refToDeleted(object);
  const isEviction = begin.path.endsWith('/eviction');
  const plain: Statement = { kind: 'deletedBy', subject, sender: senderOf(begin), isEviction };
  const index = inputOf(context, begin);
  if (index === undefined) {
    const explained = begin.isExternal ? undefined : byController(context, object, begin, depth);
    return { ...(explained ?? finding(plain)), atUs: begin.at };
  }
  const typed = { subject, resource: object.type.plural, name: object.name };
  const wasTyped = context.inputs[index]?.command !== undefined;
  return proven(
    inputFinding(context, index, wasTyped ? { kind: isEviction ? 'evicted' : 'deleted', ...typed } : plain),
  );
}

/** The kubelet, or the client that removed the last finalizer, only completes a deletion that another client began. */
export function whoCompleted(context: Investigation, { begin, end }: Deletion): Finding | undefined {
  if (end === undefined || end.at === begin?.at) return undefined;
  const ended = remark({ kind: 'deletionEnded', sender: senderOf(end), finalizers: end.finalizers.join(', ') });
  const command = context.inputs[inputOf(context, end) ?? -1]?.command;
  const because = command ? [remark({ kind: 'ran', host: command.host, commandLine: command.line })] : [];
  return { ...ended, atUs: end.at, because };
}

function inputOf({ inputs }: Investigation, { at, isExternal, method, path }: DeletionStep): number | undefined {
  const index = inputs.findLastIndex((logged) => {
    const request = isExternal && logged.at <= at ? apiRequestOf(logged.input)?.request : undefined;
    return request?.method === method && request.path === path;
  });
  return index < 0 ? undefined : index;
}

function senderOf({ user, userAgent, pod, isExternal }: DeletionStep): Sender {
  const [, node] = /^system:node:(.+)$/.exec(user) ?? [];
  const [, controller] = /^system:(?:serviceaccount:kube-system:)?([^:]+)$/.exec(user) ?? [];
  if (!isExternal && node !== undefined) return { is: 'kubelet', node };
  if (!isExternal && pod === undefined && controller !== undefined) return { is: 'controller', controller };
  return { is: 'user', user, client: pod === undefined ? (userAgent.split(/[ /]/)[0] ?? '') : `pod/${pod}` };
}

/** @returns undefined if there is no more to say than who it was */
function byController(
  context: Investigation,
  object: DeletedObject,
  step: DeletionStep,
  depth: number,
): Finding | undefined {
  const subject = refToDeleted(object);
  const sender = senderOf(step);
  const controller = sender.is === 'controller' ? sender.controller : '';
  const whole = wholeOf(context, object, controller, step.at);
  if (whole !== undefined)
    return finding(
      { kind: 'deletedWith', subject, sender, whole: refToDeleted(whole.object) },
      whoDeleted(context, whole, depth + 1),
    );
  const before = { ...context, inputs: context.inputs.filter(({ at }) => at <= step.at) };
  const found = byDisruption(before, object, sender) ?? byLifecycle(before, object, controller);
  const change = latest(...(found?.because.filter(({ kind }) => kind !== 'created') ?? []));
  const isRelated = change?.atUs !== undefined && change.atUs > step.at - RELATED_US;
  return found && { ...found, because: isRelated ? [notProven(change)] : [] };
}

/** The earlier deletion because of which this controller cleans up: that of an owner, a namespace, a definition or a node. */
function wholeOf(
  { state }: Investigation,
  object: DeletedObject,
  controller: string,
  atUs: number,
): Deletion | undefined {
  const { type, namespace, name, node, owners, disruption } = object;
  const wholes = new Map<string, readonly (ObjectName & { readonly uid?: string })[]>([
    [GARBAGE_COLLECTOR, owners.map((owner) => ({ ...owner, namespace }))],
    ['namespace-controller', [{ kind: 'namespaces', namespace, name: namespace ?? '' }]],
    ['apiserver', [{ kind: 'crd', namespace, name: `${type.plural}.${type.group}` }]],
    ['endpoint-controller', [{ kind: 'services', namespace, name }]],
    ['pod-garbage-collector', disruption === 'DeletionByPodGC' ? [{ kind: 'nodes', namespace, name: node }] : []],
  ]);
  const timeOf = ({ begin }: Deletion) => begin?.at ?? 0;
  return (wholes.get(controller) ?? [])
    .flatMap((whole) => deletionsOf(state, whole).filter((each) => (whole.uid ?? each.object.uid) === each.object.uid))
    .filter((each) => timeOf(each) <= atUs)
    .sort((a, b) => timeOf(b) - timeOf(a))[0];
}

/** A pod has had to leave its node. The causes of the finding are suspects. */
function byDisruption(context: Investigation, object: DeletedObject, sender: Sender): Finding | undefined {
  const { namespace = '', name, uid, node, disruption } = object;
  const subject = refToDeleted(object);
  const host = machineOfNode(context, node);
  if (sender.is === 'kubelet')
    return finding(
      { kind: 'deletedBy', subject, sender, isEviction: false },
      lastChangeToFile(context, host, (path) => path.startsWith(MANIFESTS)),
    );
  if (disruption === 'PreemptionByScheduler') {
    const error = context.lastEvent({ apiVersion: 'v1', kind: 'Pod', metadata: { namespace, name, uid } }, 'Preempted');
    return finding({ kind: 'preempted', subject, error });
  }
  if (disruption !== 'DeletionByTaintManager') return undefined;
  return finding(
    { kind: 'taintEvicted', subject, node },
    lastChangeToObject(context, { resource: 'nodes', namespace: '', name: node, field: 'taints' }),
    lastMachineFault(context, host),
    lastUnitStop(context, host, 'kubelet'),
  );
}

/** An object has expired, has no owner, or its owner has no more use for it. The causes of the finding are suspects. */
function byLifecycle(context: Investigation, object: DeletedObject, controller: string): Finding | undefined {
  const { namespace = '', owners } = object;
  const subject = refToDeleted(object);
  if (controller === 'ttl-after-finished-controller') return finding({ kind: 'ttlExpired', subject });
  const first = owners.find(({ isController }) => isController) ?? owners[0];
  if (first === undefined) return undefined;
  const owner = objectRef(first.kind, namespace, first.name);
  if (controller === GARBAGE_COLLECTOR) return finding({ kind: 'ownerless', subject, owner, namespace });
  const kind = BY_OWNER.get(`${controller} ${first.kind}`);
  const existing = objectOf(context.state, owner);
  return kind && finding({ kind, subject, owner }, existing && lastChangeToOwner(context, existing));
}

const GARBAGE_COLLECTOR = 'generic-garbage-collector';

/** By the ServiceAccount of a controller and the kind for which it acts. A ReplicaSet deletes pods only if it has too many. */
const BY_OWNER = new Map<string, 'scaledAway' | 'deletedByOwner'>([
  ['replicaset-controller ReplicaSet', 'scaledAway'],
  ['replication-controller ReplicationController', 'scaledAway'],
  ['statefulset-controller StatefulSet', 'deletedByOwner'],
  ['daemon-set-controller DaemonSet', 'deletedByOwner'],
  ['deployment-controller Deployment', 'deletedByOwner'],
  ['cronjob-controller CronJob', 'deletedByOwner'],
  ['job-controller Job', 'deletedByOwner'],
]);
