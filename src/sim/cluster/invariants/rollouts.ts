/**
 * Checks controllers' decisions against every state their caches may have shown: from a while ago until now.
 * K8: a StatefulSet creates a pod only when all pods before it are Ready.
 * K12: a Deployment's rollout respects maxSurge and maxUnavailable.
 * K22: a terminating pod's endpoint is serving exactly if the pod is Ready.
 */

import { DESIRED } from '../../k8s/api/deployment-annotations.ts';
import type { Deployment, EndpointSlice, KubeObject, Pod, ReplicaSet, StatefulSet } from '../../k8s/api/types.ts';
import { currentValue, type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { endOfPrefix } from '../observe/etcd.ts';
import { isTrue } from '../observe/objects.ts';
import { oldestSeenRevision, type SeenInformers } from './informers.ts';
import type { OpenRequest } from './requests.ts';
import type { Violation } from './violation.ts';

const WRITES: ReadonlySet<string> = new Set(['POST', 'PUT']);

/** Call when a request of a controller arrives. */
export function checkDecision(
  seen: SeenInformers,
  store: Mvcc,
  controllers: string,
  { http, path }: OpenRequest,
): Violation | undefined {
  if (http.method === 'POST' && path.resource === 'pods' && path.subresource === '') {
    const detail = unreadyPredecessor(store, oldestSeenRevision(seen, controllers, 'pods'), http.body as Pod);
    return detail === undefined ? undefined : { invariant: 'K8', detail };
  }
  if (WRITES.has(http.method) && path.resource === 'endpointslices') {
    const detail = wronglyServing(store, oldestSeenRevision(seen, controllers, 'pods'), http.body as EndpointSlice);
    return detail === undefined ? undefined : { invariant: 'K22', detail };
  }
  if (!WRITES.has(http.method) || path.resource !== 'replicasets' || path.subresource !== '') return undefined;
  const since = Math.min(
    oldestSeenRevision(seen, controllers, 'replicasets'),
    oldestSeenRevision(seen, controllers, 'deployments'),
  );
  const detail = wrongSize(store, since, http.body as ReplicaSet);
  return detail === undefined ? undefined : { invariant: 'K12', detail };
}

/** K8: the earlier pod that was not Ready. */
function unreadyPredecessor(store: Mvcc, since: number, { metadata }: Pod): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner?.kind !== 'StatefulSet' || since === 0) return undefined;
  const sets = statesSince<StatefulSet>(store, `/registry/statefulsets/${metadata.namespace}/${owner.name}`, since);
  if (sets.length === 0 || sets.some(({ spec }) => spec.podManagementPolicy === 'Parallel')) return undefined;
  const ordinal = Number(/-(\d+)$/.exec(metadata.name)?.[1]);
  const first = Math.max(...sets.map(({ spec }) => spec.ordinals?.start ?? 0));
  for (let i = first; i < ordinal; i++) {
    const name = `${owner.name}-${i}`;
    const pods = statesSince<Pod>(store, `/registry/pods/${metadata.namespace}/${name}`, since);
    if (!pods.some((pod) => isTrue(pod, 'Ready'))) return `${metadata.name} was created before ${name} was Ready`;
  }
  return undefined;
}

/** K22: the terminating endpoint whose pod never had that readiness. */
function wronglyServing(store: Mvcc, since: number, { endpoints }: EndpointSlice): string | undefined {
  if (since === 0 || since < store.compactRevision) return undefined;
  for (const { conditions, targetRef } of endpoints ?? []) {
    if (conditions?.terminating !== true) continue;
    const name = `${targetRef?.namespace}/${targetRef?.name}`;
    const fits = (pod: Pod) =>
      pod.metadata.deletionTimestamp !== undefined && isTrue(pod, 'Ready') === conditions.serving;
    if (!statesSince<Pod>(store, `/registry/pods/${name}`, since).some(fits))
      return `the endpoint of ${name} has serving: ${conditions.serving}, unlike the readiness of the terminating pod`;
  }
  return undefined;
}

/** K12: why the new size of a ReplicaSet is wrong. */
function wrongSize(store: Mvcc, since: number, set: ReplicaSet): string | undefined {
  const owner = set.metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner?.kind !== 'Deployment' || since === 0) return undefined;
  const { namespace, name } = set.metadata;
  const now = currentValue(store, `/registry/replicasets/${namespace}/${name}`)?.value as unknown as
    | ReplicaSet
    | undefined;
  const [size, before] = [set.spec.replicas ?? 1, now === undefined ? 0 : (now.spec.replicas ?? 1)];
  const deployments = statesSince<Deployment>(store, `/registry/deployments/${namespace}/${owner.name}`, since);
  if (size === before || deployments.length === 0) return undefined;
  if (deployments.some(({ spec }) => spec.strategy?.type === 'Recreate')) return undefined;
  const limits = deployments.map(limitsOf);
  const isOwned = (state?: ReplicaSet) =>
    state?.metadata.ownerReferences?.some(({ uid }) => uid === owner.uid) === true;
  let others = 0;
  let available = 0;
  const prefix = `/registry/replicasets/${namespace}/`;
  visitKeys(store, prefix, endOfPrefix(prefix), ({ key }) => {
    const states = statesSince<ReplicaSet>(store, key, since);
    if (!states.some(isOwned)) return true;
    const isThis = key === `${prefix}${name}`;
    // The controller need not have counted a ReplicaSet that it has only just adopted.
    if (!isThis && isOwned(states[0])) others += Math.min(...states.map(({ spec }) => spec.replicas ?? 1));
    const most = Math.max(
      ...states.map(({ spec, status }) => Math.min(spec.replicas ?? 1, status?.availableReplicas ?? 0)),
    );
    // Like the real controller, ours trusts a status that still counts the pods of the last scale-down.
    const leaving = Math.max(
      0,
      ...states.map(({ spec, status }) => (status?.availableReplicas ?? 0) - (spec.replicas ?? 1)),
    );
    available += leaving + (isThis ? Math.min(size, most) : most);
    return true;
  });
  const most = Math.max(...limits.map((limit) => limit.most));
  if (size > before && others + size > most)
    return `${name} grows to ${size}, which makes ${others + size} pods of ${owner.name}; the maximum is ${most}`;
  // Scaling a Deployment resizes each ReplicaSet in proportion, regardless of availability.
  const wanted = now?.metadata.annotations?.[DESIRED];
  if (deployments.some(({ spec }) => String(spec.replicas ?? 1) !== wanted)) return undefined;
  const least = Math.min(...limits.map((limit) => limit.least));
  const own = statesSince<ReplicaSet>(store, `${prefix}${name}`, since);
  // Deleting unavailable pods does not reduce availability.
  const isHarm = own.every(({ status }) => (status?.availableReplicas ?? 0) > size);
  if (size < before && isHarm && available < least)
    return `${name} shrinks to ${size}, which leaves ${available} pods of ${owner.name}; the minimum is ${least}`;
  return undefined;
}

/** @source pkg/controller/deployment/util/deployment_util.go ResolveFenceposts */
function limitsOf({ spec }: Deployment): { readonly most: number; readonly least: number } {
  const { replicas = 1, strategy } = spec;
  const wanted = replicas ?? 1;
  const { maxSurge = '25%', maxUnavailable = '25%' } = strategy?.rollingUpdate ?? {};
  // Rounded here, not with the controller's function, whose mistakes would otherwise pass.
  const pods = (limit: number | string) =>
    typeof limit === 'number' ? limit : (Number.parseInt(limit, 10) * wanted) / 100;
  const surge = Math.ceil(pods(maxSurge ?? '25%'));
  const unavailable = Math.floor(pods(maxUnavailable ?? '25%'));
  const without = surge === 0 && unavailable === 0 ? 1 : unavailable;
  return { most: wanted + surge, least: wanted - without };
}

/** The state of an object at a revision, and all later ones. */
function statesSince<T extends KubeObject>(store: Mvcc, key: string, since: number): T[] {
  const revisions = store.keys.get(key)?.revisions ?? [];
  const first = revisions.findLastIndex(({ modRevision }) => modRevision <= since);
  return revisions
    .slice(Math.max(0, first))
    .filter(({ version }) => version > 0)
    .map(({ value }) => value as unknown as T);
}
