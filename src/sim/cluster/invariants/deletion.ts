/**
 * Invariants K9 and K10, checked when an object is removed: its finalizers were removed first (K9), and the dependents that block its
 * deletion are gone (K10).
 */

import type { HttpRequest } from '../../k8s/api/http.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { DeleteOptions } from '../../k8s/apiserver/request.ts';
import { type Mvcc, type StoredKeyValue, valueAt, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { endOfPrefix } from '../observe/etcd.ts';
import { oldestSeenRevision, type SeenInformers } from './informers.ts';
import type { OpenRequest, OpenRequests } from './requests.ts';
import type { Violation } from './violation.ts';

export function checkRemoval(
  seen: SeenInformers,
  requests: OpenRequests,
  store: Mvcc,
  { key }: StoredKeyValue,
  before: KubeObject,
): Violation | undefined {
  const { finalizers = [], deletionTimestamp, namespace = '', name } = before.metadata;
  if (finalizers === null || finalizers.length === 0) return undefined;
  const wrong = (invariant: string, what: string): Violation => ({ invariant, detail: `${key} ${what}` });
  if (deletionTimestamp === undefined) return wrong('K9', 'was removed at once, although it had finalizers');
  const hasOnlyCollectorFinalizers = finalizers.every(
    (finalizer) => finalizer === 'foregroundDeletion' || finalizer === 'orphan',
  );
  if (hasOnlyCollectorFinalizers && [...requests.values()].some((request) => isOverridden(request, namespace, name)))
    return undefined;
  // Removing the last finalizer also removes the object.
  const isReleased = [...requests.values()].some(
    ({ http, path }) =>
      path.name === name && path.namespace === namespace && mayRemoveFinalizer(http, path.subresource),
  );
  if (!isReleased) return wrong('K9', `was removed, although it still had the finalizers ${finalizers.join(' ')}`);
  if (!finalizers.includes('foregroundDeletion')) return undefined;
  const dependent = blockingDependent(seen, store, before);
  return dependent === undefined
    ? undefined
    : wrong('K10', `was removed before ${dependent}, which blocks its deletion`);
}

/** A background deletion overrides a foreground deletion in progress, which then no longer waits for dependents. */
function isOverridden({ http, path }: OpenRequest, namespace: string, name: string): boolean {
  const { orphanDependents, propagationPolicy = http.query?.['propagationPolicy'] } = (http.body ??
    {}) as DeleteOptions;
  const isMeant = path.namespace === namespace && (path.name === name || path.name === '');
  return http.method === 'DELETE' && isMeant && (propagationPolicy === 'Background' || orphanDependents === false);
}

function mayRemoveFinalizer({ method, body }: HttpRequest, subresource: string): boolean {
  if (subresource !== '' && subresource !== 'finalize') return false;
  return method === 'PATCH' || (method === 'PUT' && ((body as KubeObject).metadata.finalizers ?? []).length === 0);
}

const DEPENDENTS = { replicasets: '/registry/replicasets/', pods: '/registry/pods/', jobs: '/registry/jobs/' } as const;

/** A dependent with blockOwnerDeletion that still exists and that every garbage collector had time to see. */
function blockingDependent(seen: SeenInformers, store: Mvcc, { metadata: owner }: KubeObject): string | undefined {
  const managers = new Set([...seen.keys()].map((id) => id.slice(0, id.indexOf(' '))));
  let found: string | undefined;
  for (const [resource, range] of Object.entries(DEPENDENTS)) {
    const prefix = `${range}${owner.namespace}/`;
    const seenBy = [...managers]
      .filter((id) => id.includes('controller-manager'))
      .map((id) => oldestSeenRevision(seen, id, resource));
    const since = Math.min(...seenBy);
    visitKeys(store, prefix, endOfPrefix(prefix), (history) => {
      const [then, now] = [since, store.revision].map((revision) => valueAt(history, revision)?.value);
      const blocks = [then, now].every((value) =>
        (value as unknown as KubeObject | undefined)?.metadata.ownerReferences?.some(
          ({ uid, blockOwnerDeletion }) => uid === owner.uid && blockOwnerDeletion === true,
        ),
      );
      if (blocks) found = history.key;
      return !blocks;
    });
  }
  return found;
}
