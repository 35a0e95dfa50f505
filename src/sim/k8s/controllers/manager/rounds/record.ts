/** Keeps the record that round.ts describes. */
import type { KubeObject } from '../../../api/types.ts';
import type { ResourceChange, Write } from '../../controller.ts';
import { garbageCollector } from '../../garbage-collector.ts';
import { isResource } from '../../resources.ts';
import { controllerOf } from '../../workloads/pods.ts';
import { WORKLOAD_RESOURCES } from '../../workloads/wanted-pods.ts';
import type { ControllerContext, ControllerManager, Reconcile } from '../memory.ts';
import { actionOf, effectOf, findingOf } from './decision.ts';
import type { Round, Rounds, Trigger } from './round.ts';
import { podsGainedBy, triggerType } from './trigger.ts';

const MOST_ROUNDS = 64;

const resourceOfController = new Map(
  Object.entries(WORKLOAD_RESOURCES).map(([kind, resource]) => [`${kind.toLowerCase()}-controller`, resource]),
);

export function recordTrigger(me: ControllerManager, controller: string, key: string, change: ResourceChange): void {
  if (!isRecorded(controller)) return;
  const { triggers } = roundsOf(me);
  const id = `${controller}|${key}`;
  const earlier = triggers.get(id);
  const type = me.caches[change.resource]?.synced ? triggerType(change) : 'listed';
  const gained =
    change.resource === 'pods' ? podsGainedBy(change, objectOf(me, controller, key)?.metadata.uid ?? '') : 0;
  const { kind, metadata } = change.object;
  // A new pod is mostly the controller's own write, so it says less than a change that already waits.
  const isMinor = type === 'status' || (type === 'added' && kind === 'Pod' && earlier?.type !== 'status');
  const named = earlier && (isMinor || earlier.type === 'listed') ? earlier : { type, kind, name: metadata.name };
  triggers.set(id, { ...named, podsGained: named.type === 'listed' ? 0 : (earlier?.podsGained ?? 0) + gained });
}

export function recordDecision({ me, io, running: { queue } }: ControllerContext, run: Reconcile): void {
  const { id, controller, key, writes } = run;
  if (!isRecorded(controller)) return;
  const rounds = roundsOf(me);
  const { triggers, latest } = rounds;
  const trigger = reasonOf(triggers.get(id), latest.get(id));
  triggers.delete(id);
  const failed = latest.get(id)?.failure && latest.get(id);
  const action = actionOf(me, writes);
  const object = action && objectOf(me, controller, key);
  if (!action || !object) {
    if (failed) latest.delete(id);
    return;
  }
  // What a failed round did write comes back through the watch, and is no new reason.
  const retried = !trigger || trigger.type === 'status' || trigger.type === 'added' ? failed : undefined;
  if (!retried) latest.delete(id);
  const garbage = { of: object.metadata.deletionTimestamp ? 'orphanPolicy' : 'deletedOwner' } as const;
  latest.set(id, {
    number: retried?.number ?? ++rounds.count,
    atUs: io.now,
    controller,
    key,
    kind: object.kind,
    name: object.metadata.name,
    lineage: lineageOf(object),
    trigger: retried ? retried.trigger && { ...retried.trigger, podsGained: 0 } : trigger,
    otherKeys: queue.ready.length + queue.processing.size - 1,
    finding: controller === garbageCollector.name ? garbage : findingOf(me, object, writes),
    action,
    written: 0,
    writtenName: '',
    isOver: false,
    failure: undefined,
  });
  if (latest.size > MOST_ROUNDS) latest.delete(latest.keys().next().value ?? '');
}

export function recordWritten(me: ControllerManager, run: Reconcile, write: Write, name: string | undefined): void {
  const round = me.rounds?.latest.get(run.id);
  if (!round || round.isOver || round.written === round.action.count || effectOf(write)?.verb !== round.action.verb)
    return;
  round.written++;
  round.writtenName = name ?? write.request.path.split('/').at(-1) ?? '';
}

export function recordEnd(me: ControllerManager, { id, failure }: Reconcile): void {
  const round = me.rounds?.latest.get(id);
  if (!round || round.isOver) return;
  round.isOver = true;
  if (failure && round.written < round.action.count)
    round.failure = { status: failure.status, message: failure.message };
}

function isRecorded(controller: string): boolean {
  return resourceOfController.has(controller) || controller === garbageCollector.name;
}

function roundsOf(me: ControllerManager): Rounds {
  me.rounds ??= { triggers: new Map(), latest: new Map(), count: 0 };
  return me.rounds;
}

function objectOf({ caches }: ControllerManager, controller: string, key: string): KubeObject | undefined {
  const own = resourceOfController.get(controller);
  if (own) return caches[own].objects.get(key);
  const [resource = '', namespace, name] = key.split('|');
  return isResource(resource) ? caches[resource]?.objects.get(`${namespace}/${name}`) : undefined;
}

function lineageOf(object: KubeObject): string[] {
  const { name, namespace, labels } = object.metadata;
  const owner = controllerOf(object);
  const lineage = [{ kind: object.kind, name }, ...(owner ? [owner] : [])];
  // A ReplicaSet may be gone or orphaned, but its name still holds that of its Deployment.
  const suffix = `-${labels?.['pod-template-hash']}`;
  const top = lineage.at(-1);
  if (top?.kind === 'ReplicaSet' && top.name.endsWith(suffix))
    lineage.push({ kind: 'Deployment', name: top.name.slice(0, -suffix.length) });
  return lineage.map((each) => `${each.kind.toLowerCase()}/${namespace}/${each.name}`);
}

/** If the controller itself has released a pod, the reason for its next round is still the change that made it do so. */
function reasonOf(trigger: Trigger | undefined, previous: Round | undefined): Trigger | undefined {
  const isOwn = trigger?.type === 'released' && previous?.action.verb === 'release';
  return isOwn && previous.trigger ? { ...previous.trigger, podsGained: trigger.podsGained } : trigger;
}
