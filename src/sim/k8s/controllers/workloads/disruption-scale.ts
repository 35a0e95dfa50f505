import type { KubeObject, OwnerReference, Pod, PodDisruptionBudget } from '../../api/types.ts';
import type { View } from '../controller.ts';
import { kindWithCache } from '../custom-resources.ts';
import { share } from './deployment-status.ts';
import { controllerOf } from './pods.ts';

export type Expected =
  | { readonly ok: true; readonly expectedPods: number; readonly desiredHealthy: number; readonly unmanaged: boolean }
  | { readonly ok: false; readonly error: string };

export function expectedOf(budget: PodDisruptionBudget, pods: readonly Pod[], view: View): Expected {
  const { minAvailable, maxUnavailable } = budget.spec;
  if (maxUnavailable === undefined && typeof minAvailable !== 'string')
    return {
      ok: true,
      expectedPods: minAvailable === undefined ? 0 : pods.length,
      desiredHealthy: minAvailable ?? 0,
      unmanaged: false,
    };
  const scales = new Map<string, number>();
  let unmanaged = false;
  for (const pod of pods) {
    const owner = controllerOf(pod);
    if (owner === undefined) unmanaged = true;
    else if (!scales.has(owner.uid)) {
      const scale = scaleOf(owner, pod, view);
      if (typeof scale === 'string') return { ok: false, error: scale };
      scales.set(scale.uid, scale.replicas);
    }
  }
  const expectedPods = [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
  const desiredHealthy =
    maxUnavailable === undefined
      ? share(minAvailable ?? 0, expectedPods, Math.ceil)
      : Math.max(0, expectedPods - share(maxUnavailable, expectedPods, Math.ceil));
  return { ok: true, expectedPods, desiredHealthy, unmanaged };
}

interface Scale {
  readonly uid: string;
  readonly replicas: number;
}

/** The scale of the pod's controller (the Deployment's rather than its ReplicaSet's), or the error message. */
function scaleOf(owner: OwnerReference, pod: Pod, view: View): Scale | string {
  const { namespace, name } = pod.metadata;
  const { apiVersion, kind: kindName } = owner;
  const found = kindWithCache(apiVersion, kindName, view);
  if (found === undefined) return `no matches for kind "${kindName}" in version "${apiVersion}"`;
  const { kind, cache } = found;
  if (kind.scale === undefined || cache === undefined)
    return `${kind.plural}${kind.group === '' ? '' : `.${kind.group}`} does not implement the scale subresource`;
  const object = view.get(cache, `${namespace}/${owner.name}`);
  if (object === undefined || object.metadata.uid !== owner.uid)
    return `found no controllers for pod ${JSON.stringify(name)}`;
  const above = cache === 'replicasets' ? deploymentScale(object, view) : undefined;
  return above ?? { uid: owner.uid, replicas: kind.scale.replicas(object) };
}

function deploymentScale(set: KubeObject, view: View): Scale | undefined {
  const owner = controllerOf(set);
  if (owner?.kind !== 'Deployment') return undefined;
  const deployment = view.get('deployments', `${set.metadata.namespace}/${owner.name}`);
  return deployment?.metadata.uid === owner.uid
    ? { uid: owner.uid, replicas: deployment.spec.replicas ?? 1 }
    : undefined;
}
