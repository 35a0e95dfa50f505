/** Sums up what a reconcile has found in the caches, and what it writes. */
import { has, integer, objects, text } from '../../../../lib/fields.ts';
import type { Deployment, KubeObject } from '../../../api/types.ts';
import { indexed } from '../../../client/informer.ts';
import type { Write } from '../../controller.ts';
import { sameTemplate } from '../../workloads/deployment-revision.ts';
import { controllerOf, isActive } from '../../workloads/pods.ts';
import { wantedPods } from '../../workloads/wanted-pods.ts';
import type { ControllerManager } from '../memory.ts';
import type { Action, Finding } from './round.ts';

/** It does not match a subresource, such as `status`. */
const POD_OR_SET = /\/namespaces\/[^/]+\/(pods|replicasets)(?:\/[^/]+)?$/;

/** @returns undefined unless the write changes which pods or ReplicaSets there are, their owner, or a ReplicaSet's size */
export function effectOf({ request: { method, path, body }, event }: Write): Pick<Action, 'verb' | 'kind'> | undefined {
  const resource = POD_OR_SET.exec(path)?.[1];
  if (resource === undefined) return undefined;
  const kind = resource === 'pods' ? 'Pod' : 'ReplicaSet';
  if (method === 'POST') return { verb: 'create', kind };
  if (method === 'DELETE') return { verb: 'delete', kind };
  if (method === 'PUT') return event?.reason === 'ScalingReplicaSet' ? { verb: 'scale', kind } : undefined;
  const [owner] = objects(body, 'metadata', 'ownerReferences');
  // The garbage collector also replaces the whole list, guarded by a resourceVersion, to edit a reference.
  if (owner === undefined || has(body, 'metadata', 'resourceVersion')) return undefined;
  return { verb: has(owner, '$patch') ? 'release' : 'adopt', kind };
}

export function actionOf({ caches }: ControllerManager, writes: readonly Write[]): Action | undefined {
  const first = writes.find(effectOf);
  const effect = first && effectOf(first);
  if (!first || !effect) return undefined;
  if (effect.verb !== 'scale')
    return { ...effect, count: writes.filter((write) => effectOf(write)?.verb === effect.verb).length };
  const { body } = first.request;
  const set = caches.replicasets.objects.get(
    `${text(body, 'metadata', 'namespace')}/${text(body, 'metadata', 'name')}`,
  );
  return { ...effect, count: 1, replicas: { from: set?.spec.replicas ?? 0, to: integer(body, 'spec', 'replicas') } };
}

export function findingOf({ caches }: ControllerManager, workload: KubeObject, writes: readonly Write[]): Finding {
  const { uid = '' } = workload.metadata;
  const wanted = wantedPods(workload.kind, workload, caches.nodes.objects.values());
  if (workload.kind === 'Deployment') {
    const sets = indexed(caches.replicasets, 'byOwner', uid);
    const { template } = (workload as Deployment).spec;
    const found = sets.find(({ spec }) => sameTemplate(spec.template, template))?.spec.replicas ?? 0;
    return {
      of: 'replicas',
      wanted,
      found,
      old: sets.reduce((sum, { spec }) => sum + (spec.replicas ?? 0), 0) - found,
    };
  }
  const owned = indexed(caches.pods, 'byOwner', uid).filter((pod) => isActive(pod) && controllerOf(pod)?.uid === uid);
  const released = new Set(
    writes.flatMap((write) => (effectOf(write)?.verb === 'release' ? text(write.request.body, 'metadata', 'uid') : [])),
  );
  const found = owned.filter(({ metadata }) => !released.has(metadata.uid ?? '')).length;
  return { of: 'pods', wanted, found, owned: owned.length };
}
