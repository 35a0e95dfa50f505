/**
 * Garbage collector: deletes objects whose owners are all gone, and performs foreground and orphan deletion. Before deleting, it asks the
 * API server whether the owner is really gone. Models pkg/controller/garbagecollector.
 */
import type { Kind } from '../api/kind.ts';
import { kindOf } from '../api/kinds.ts';
import { parseApiVersion } from '../api/path.ts';
import type { KubeObject, OwnerReference } from '../api/types.ts';
import { referenceTo } from '../client/event-recorder.ts';
import type { Delta } from '../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from './controller.ts';
import { cacheOf, customKinds } from './custom-resources.ts';
import {
  builtInOwnerCache,
  collectionPath,
  isResource,
  objectPath,
  ownedResources,
  RARE_RESOURCES,
  type ResourceName,
  resourceNames,
} from './resources.ts';

const FOREGROUND = 'foregroundDeletion';
const ORPHAN = 'orphan';
/** Maximum number of remembered uids of deleted owners. */
const ABSENT_LIMIT = 500;

/** Uids of owners known to be gone, oldest first. */
type Own = Set<string>;

export const garbageCollector = defineController({
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  watches: resourceNames,
  watchesCustom: true,
  workers: 20,
  workersFlag: 'concurrent-gc-syncs',
  throughput: { qps: 2, burst: 1 },
  createOwn: (): Own => new Set(),
  keysOf(change, view) {
    const { object, type } = change;
    if (type === 'deleted') {
      remember(view.own, object.metadata.uid);
      return [...names(dependentsOf(object, view)), ...waitingOwners(object, view)];
    }
    const keys: string[] = [];
    const { deletionTimestamp, finalizers, ownerReferences } = object.metadata;
    if (deletionTimestamp !== undefined && finalizers !== undefined) {
      const orphaning = finalizers.includes(ORPHAN);
      const waiting = finalizers.includes(FOREGROUND);
      if (orphaning || waiting) keys.push(name(change.resource, object));
      // Foreground deletion has started: enqueue its dependents.
      if (waiting && !wasWaiting(change)) keys.push(...names(dependentsOf(object, view)));
    }
    if (ownerReferences !== undefined && change.old?.metadata.ownerReferences !== ownerReferences) {
      if (ownerReferences.some((owner) => isMissing(object, owner, view) || isWaiting(object, owner, view)))
        keys.push(name(change.resource, object));
      // An owner in foreground deletion may have waited for this reference to be removed.
      if (change.old !== undefined) keys.push(...waitingOwners(change.old, view));
    }
    return keys;
  },
  reconcile,
});

interface Found {
  readonly resource: ResourceName;
  readonly object: KubeObject;
}

function name(resource: ResourceName, object: KubeObject): string {
  return `${resource}|${object.metadata.namespace ?? ''}|${object.metadata.name}`;
}

function names(found: readonly Found[]): string[] {
  return found.map(({ resource, object }) => name(resource, object));
}

function remember(absent: Own, uid: string | undefined): void {
  if (uid === undefined) return;
  absent.add(uid);
  if (absent.size > ABSENT_LIMIT) absent.delete(absent.values().next().value!);
}

function wasWaiting({ old }: Delta): boolean {
  const before = old?.metadata;
  return before?.deletionTimestamp !== undefined && before.finalizers?.includes(FOREGROUND) === true;
}

function reconcile(key: string, view: View<Own>): ReconcileResult {
  if (view.flag('enable-garbage-collector') === 'false') return NOTHING_TO_DO;
  const [resource, namespace, objectName] = key.split('|');
  if (resource === undefined || !isCached(resource) || objectName === undefined) return NOTHING_TO_DO;
  const object = view.get(resource, namespace === '' ? objectName : `${namespace}/${objectName}`);
  if (object === undefined) return NOTHING_TO_DO;
  const finalizers = object.metadata.finalizers ?? [];
  if (object.metadata.deletionTimestamp !== undefined) {
    if (finalizers.includes(ORPHAN)) return orphan(resource, object, view);
    if (finalizers.includes(FOREGROUND)) return foreground(resource, object, view);
    return NOTHING_TO_DO;
  }
  const owners = object.metadata.ownerReferences ?? [];
  const events = owners.flatMap((owner) => (isMissing(object, owner, view) ? misplacedOwner(object, owner, view) : []));
  // An owner of a kind that is not served, or a namespaced owner of a cluster-scoped object, cannot be looked up, so the object stays.
  const isUnknowable = (owner: OwnerReference) =>
    resourceOf(owner, view) === undefined || (object.metadata.namespace === undefined && isNamespaced(owner, view));
  return { ...(owners.some(isUnknowable) ? NOTHING_TO_DO : collect(resource, object, view)), events };
}

/** Deletes the object if it has no owner left; otherwise removes only the references to missing owners. @source attemptToDeleteItem */
function collect(resource: ResourceName, object: KubeObject, view: View<Own>): ReconcileResult {
  const owners = object.metadata.ownerReferences ?? [];
  const missing = owners.filter((owner) => isMissing(object, owner, view));
  const waiting = owners.filter((owner) => isWaiting(object, owner, view));
  if (missing.length + waiting.length === 0) return NOTHING_TO_DO;
  // Ask the API server first: the cache may not show a new owner yet.
  const asks = missing.filter(({ uid }) => !view.own.has(uid)).flatMap((owner) => checkOwner(object, owner, view));
  if (missing.length + waiting.length < owners.length)
    return { writes: [...asks, removeOwners(resource, object, [...missing, ...waiting])] };
  const dependents = waiting.length === 0 ? [] : dependentsOf(object, view);
  if (dependents.length > 0) {
    // Break a cycle of objects in foreground deletion that block each other.
    const circular = dependents.some((dependent) => isDeletingDependents(dependent.object));
    const unblocked = circular ? [unblock(resource, object)] : [];
    return { writes: [...asks, ...unblocked, remove(resource, object, 'Foreground')] };
  }
  const { finalizers } = object.metadata;
  const policy = finalizers?.includes(ORPHAN)
    ? 'Orphan'
    : finalizers?.includes(FOREGROUND)
      ? 'Foreground'
      : 'Background';
  return { writes: [...asks, remove(resource, object, policy)] };
}

/** Foreground deletion: the owner is deleted once its blocking dependents are gone. */
function foreground(resource: ResourceName, object: KubeObject, view: View): ReconcileResult {
  const blocking = dependentsOf(object, view).filter((dependent) => blocks(dependent.object, object));
  if (blocking.length === 0) return { writes: [dropFinalizer(resource, object, FOREGROUND)] };
  const idle = blocking.filter((dependent) => !isDeletingDependents(dependent.object));
  return { writes: [], alsoKeys: names(idle) };
}

/** Orphan deletion: removes the owner reference from the dependents, then deletes the owner. */
function orphan(resource: ResourceName, object: KubeObject, view: View): ReconcileResult {
  const { uid } = object.metadata;
  const writes = dependentsOf(object, view).map((dependent) => {
    const owners = (dependent.object.metadata.ownerReferences ?? []).filter((owner) => owner.uid === uid);
    return removeOwners(dependent.resource, dependent.object, owners);
  });
  return { writes: [...writes, dropFinalizer(resource, object, ORPHAN)] };
}

function dependentsOf(owner: KubeObject, view: View): Found[] {
  const found: Found[] = [];
  const { uid } = owner.metadata;
  if (uid === undefined) return found;
  for (const resource of [...ownedResources, ...RARE_RESOURCES, ...customKinds(view).map(cacheOf)])
    for (const object of view.byIndex(resource, 'byOwner', uid)) found.push({ resource, object });
  return found;
}

function blocks(dependent: KubeObject, owner: KubeObject): boolean {
  return (
    dependent.metadata.ownerReferences?.some(
      ({ uid, blockOwnerDeletion }) => uid === owner.metadata.uid && blockOwnerDeletion === true,
    ) === true
  );
}

function isDeletingDependents({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(FOREGROUND) === true;
}

/** The cache of the owner's kind; undefined if the API server does not serve its kind in that version. */
function resourceOf(owner: OwnerReference, view: View): ResourceName | undefined {
  const builtIn = builtInOwnerCache(owner);
  if (builtIn !== undefined) return builtIn;
  const kind = definedAs(owner, view);
  return kind === undefined ? undefined : cacheOf(kind);
}

function definedAs(owner: OwnerReference, view: View): Kind | undefined {
  const { group } = parseApiVersion(owner.apiVersion);
  return customKinds(view).find((kind) => kind.group === group && kind.kind === owner.kind);
}

function isNamespaced(owner: OwnerReference, view: View): boolean {
  return (kindOf(owner.apiVersion, owner.kind) ?? definedAs(owner, view))?.namespaced === true;
}

/** Warns if the owner exists, but in another namespace than the object. @source graph_builder.go reportInvalidNamespaceOwnerRef */
function misplacedOwner(object: KubeObject, owner: OwnerReference, view: View<Own>): EventSpec[] {
  const resource = resourceOf(owner, view);
  if (resource === undefined || view.own.has(owner.uid)) return [];
  const isIn = ({ metadata }: KubeObject) =>
    view.get(resource, `${metadata.name}/${owner.name}`)?.metadata.uid === owner.uid;
  if (![...view.list('namespaces')].some(isIn)) return [];
  const { namespace = '' } = object.metadata;
  const reference = `[${owner.apiVersion}/${owner.kind}, namespace: ${namespace}, name: ${owner.name}, uid: ${owner.uid}]`;
  const message = `ownerRef ${reference} does not exist in namespace "${namespace}"`;
  return [{ about: referenceTo(object), type: 'Warning', reason: 'OwnerRefInvalidNamespace', message }];
}

function isCached(name: string): name is ResourceName {
  return isResource(name) || name.startsWith('/apis/');
}

function find(object: KubeObject, owner: OwnerReference, view: View): Found | undefined {
  const resource = resourceOf(owner, view);
  if (resource === undefined) return undefined;
  const found = view.get(resource, `${object.metadata.namespace}/${owner.name}`) ?? view.get(resource, owner.name);
  return found?.metadata.uid === owner.uid ? { resource, object: found } : undefined;
}

/** An owner whose kind is not served counts as present. */
function isMissing(object: KubeObject, owner: OwnerReference, view: View): boolean {
  return resourceOf(owner, view) !== undefined && find(object, owner, view) === undefined;
}

/** The owner is in foreground deletion and waits for its dependents. */
function isWaiting(object: KubeObject, owner: OwnerReference, view: View): boolean {
  const found = find(object, owner, view)?.object;
  return found !== undefined && isDeletingDependents(found);
}

function waitingOwners(object: KubeObject, view: View): string[] {
  return (object.metadata.ownerReferences ?? []).flatMap((owner) => {
    const found = find(object, owner, view);
    return found !== undefined && isDeletingDependents(found.object) ? [name(found.resource, found.object)] : [];
  });
}

function checkOwner(object: KubeObject, owner: OwnerReference, view: View): Write[] {
  const resource = resourceOf(owner, view);
  if (resource === undefined) return [];
  const namespace = isNamespaced(owner, view) ? object.metadata.namespace : undefined;
  const path = `${collectionPath(resource, namespace)}/${owner.name}`;
  return [{ request: { method: 'GET', path }, continueIf: { gone: owner.uid } }];
}

function remove(resource: ResourceName, object: KubeObject, propagationPolicy: string): Write {
  const body = { propagationPolicy, preconditions: { uid: object.metadata.uid } };
  return { request: { method: 'DELETE', path: objectPath(resource, object), body }, tolerate: [404, 409] };
}

function removeOwners(resource: ResourceName, object: KubeObject, owners: readonly OwnerReference[]): Write {
  if (!isResource(resource)) {
    // Custom resources do not support strategic merge patches: replace the whole list, guarded by the resourceVersion.
    const ownerReferences = object.metadata.ownerReferences?.filter((owner) => !owners.includes(owner));
    const { resourceVersion } = object.metadata;
    return patch(resource, object, { resourceVersion, ownerReferences }, 'application/merge-patch+json');
  }
  const ownerReferences = owners.map(({ uid }) => ({ $patch: 'delete', uid }));
  return patch(resource, object, { ownerReferences }, 'application/strategic-merge-patch+json');
}

function unblock(resource: ResourceName, object: KubeObject): Write {
  const ownerReferences = object.metadata.ownerReferences?.map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  const { resourceVersion } = object.metadata;
  return patch(resource, object, { resourceVersion, ownerReferences }, 'application/merge-patch+json');
}

function dropFinalizer(resource: ResourceName, object: KubeObject, finalizer: string): Write {
  const finalizers = (object.metadata.finalizers ?? []).filter((other) => other !== finalizer);
  const { resourceVersion } = object.metadata;
  return patch(resource, object, { resourceVersion, finalizers }, 'application/merge-patch+json');
}

function patch(resource: ResourceName, object: KubeObject, metadata: object, contentType: string): Write {
  const body = { metadata: { uid: object.metadata.uid, ...metadata } };
  return { request: { method: 'PATCH', path: objectPath(resource, object), body, contentType }, tolerate: [404] };
}
