/**
 * Controller references: adopts orphans that match the owner's selector, releases objects that no longer match it.
 * @source pkg/controller/controller_ref_manager.go
 */
import { matchesSelector, type Selector } from '../../api/selector.ts';
import type { KubeObject } from '../../api/types.ts';
import type { Delta } from '../../client/informer.ts';
import type { View, Write } from '../controller.ts';
import { type ObjectOf, objectPath, type ResourceName } from '../resources.ts';
import { controllerOf, ownerReference } from './pods.ts';

export interface Claimed<T> {
  /** Objects controlled by the owner that match its selector. */
  readonly objects: T[];
  /** Patches of ownerReferences, to be sent first. */
  readonly writes: Write[];
}

/**
 * An owner that is being deleted adopts and releases nothing.
 * @param mayAdopt filters the orphans that may be adopted
 * @param finalizer is added on adoption and removed on release
 */
export function claim<Name extends ResourceName>(
  owner: KubeObject,
  resource: Name,
  selector: Selector,
  view: View,
  mayAdopt: (object: ObjectOf<Name>) => boolean = () => true,
  finalizer?: string,
): Claimed<ObjectOf<Name>> {
  const objects: ObjectOf<Name>[] = [];
  const writes: Write[] = [];
  const leaving = owner.metadata.deletionTimestamp !== undefined;
  const { uid = '' } = owner.metadata;
  const finalizers = finalizer === undefined ? undefined : [finalizer];
  const release = { ownerReferences: [{ $patch: 'delete', uid }], '$deleteFromPrimitiveList/finalizers': finalizers };
  for (const object of view.byIndex(resource, 'byOwner', uid)) {
    if (controllerOf(object)?.uid !== uid) continue;
    if (matchesSelector(selector, object.metadata.labels)) objects.push(object);
    else if (!leaving) writes.push(patchMetadata(resource, object, release));
  }
  if (leaving) return { objects, writes };
  for (const object of view.byIndex(resource, 'orphans', owner.metadata.namespace ?? '')) {
    if (object.metadata.deletionTimestamp !== undefined || !mayAdopt(object)) continue;
    if (!matchesSelector(selector, object.metadata.labels)) continue;
    writes.push(patchMetadata(resource, object, { ownerReferences: [ownerReference(owner)], finalizers }));
  }
  return { objects, writes };
}

/** Keys of the object's controller of this kind, before and after the change. */
export function controllerKeys(delta: Delta, kind: string): string[] {
  const keys: string[] = [];
  const owner = controllerOf(delta.object);
  const before = delta.old === undefined ? undefined : controllerOf(delta.old);
  const namespace = delta.object.metadata.namespace ?? '';
  if (owner?.kind === kind) keys.push(`${namespace}/${owner.name}`);
  if (before?.kind === kind && before.uid !== owner?.uid) keys.push(`${namespace}/${before.name}`);
  return keys;
}

/** A strategic merge patch of the metadata; undefined values are left out. */
export function patchMetadata(resource: ResourceName, object: KubeObject, fields: object): Write {
  const given = Object.entries(fields).filter(([, value]) => value !== undefined);
  const body = { metadata: { uid: object.metadata.uid, ...Object.fromEntries(given) } };
  const contentType = 'application/strategic-merge-patch+json';
  const request = { method: 'PATCH', path: objectPath(resource, object), body, contentType } as const;
  return { request, tolerate: [404, 409, 422] };
}
