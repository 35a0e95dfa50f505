/**
 * A key is reconciled again only after the cache shows its previous writes. Like the expectations of pkg/controller/controller_utils.go, but for
 * every resource.
 */

import type { Io } from '../../../kernel/io.ts';
import { SECOND } from '../../../lib/units.ts';
import type { KubeObject } from '../../api/types.ts';
import { keyOf } from '../../client/informer.ts';
import type { ResourceChange, Write } from '../controller.ts';
import { collectionPath, RARE_RESOURCES, type ResourceName, resourceNames } from '../resources.ts';
import type { ControllerManager } from './memory.ts';

/** Maximum wait for the cache to show a write, in case the watch is lost. */
export const EXPECTATION_TIMEOUT_US = 300 * SECOND;

const resourceOfPath = new Map<string, ResourceName>(
  [...resourceNames, ...RARE_RESOURCES].map((name) => [collectionPath(name), name]),
);

/** The key is reconciled again only after the cache shows this revision of the object. */
export function expectWrite(me: ControllerManager, io: Io, id: string, write: Write, object: KubeObject): void {
  if (object.metadata.resourceVersion === undefined) return;
  const resource = resourceOf(write.request.path, write.request.method);
  if (resource === undefined || me.caches[resource] === undefined) return;
  const key = keyOf(object);
  const revision = Number(object.metadata.resourceVersion);
  // The watch event may have arrived before the reply.
  if (Number(me.caches[resource]?.resourceVersion) >= revision) return;
  const name = `${resource}|${key}`;
  const entry = me.expectations.get(name);
  if (entry === undefined)
    me.expectations.set(name, { revision, until: io.now + EXPECTATION_TIMEOUT_US, waiting: new Set([id]) });
  else {
    entry.revision = Math.max(entry.revision, revision);
    entry.waiting.add(id);
  }
  me.waitingFor.set(id, (me.waitingFor.get(id) ?? new Set()).add(name));
}

/** Makes the key `otherId` wait for the same writes as `id`. */
export function shareExpectations(me: ControllerManager, id: string, otherId: string): void {
  for (const name of me.waitingFor.get(id) ?? []) {
    me.expectations.get(name)?.waiting.add(otherId);
    me.waitingFor.set(otherId, (me.waitingFor.get(otherId) ?? new Set()).add(name));
  }
}

/** Releases the keys that waited for the cache to show this object. */
export function releaseWaitingKeys(me: ControllerManager, change: ResourceChange): void {
  const name = `${change.resource}|${change.key}`;
  const entry = me.expectations.get(name);
  if (entry === undefined) return;
  if (change.type !== 'deleted' && Number(change.object.metadata.resourceVersion) < entry.revision) return;
  me.expectations.delete(name);
  for (const id of entry.waiting) release(me, id, name);
}

function release(me: ControllerManager, id: string, name: string): void {
  const names = me.waitingFor.get(id);
  names?.delete(name);
  if (names === undefined || names.size > 0) return;
  me.waitingFor.delete(id);
  if (!me.blocked.delete(id)) return;
  const bar = id.indexOf('|');
  const queue = me.controllers.get(id.slice(0, bar))?.queue;
  const key = id.slice(bar + 1);
  if (queue !== undefined && !queue.dirty.has(key)) {
    queue.dirty.add(key);
    queue.ready.push(key);
  }
}

/** Whether the cache has yet to show a write of this key. Drops expectations that have timed out. */
export function hasExpectations(me: ControllerManager, io: Io, id: string): boolean {
  const names = me.waitingFor.get(id);
  if (names === undefined) return false;
  for (const name of [...names]) {
    const entry = me.expectations.get(name);
    if (entry === undefined || entry.until <= io.now) {
      me.expectations.delete(name);
      names.delete(name);
    }
  }
  if (names.size > 0) return true;
  me.waitingFor.delete(id);
  return false;
}

function resourceOf(path: string, method: string): ResourceName | undefined {
  // `/apis/apps/v1/namespaces/default/replicasets/web/status` → `/apis/apps/v1/replicasets`
  const parts = path.split('/');
  const start = parts[1] === 'api' ? 3 : 4;
  const rest = parts.slice(start);
  const namespaced = rest[0] === 'namespaces' && rest.length > 2;
  const plural = namespaced ? rest[2] : rest[0];
  const subresource = namespaced ? rest[4] : rest[2];
  if (subresource !== undefined && subresource !== 'status' && subresource !== 'scale' && method !== 'PATCH')
    return undefined;
  return resourceOfPath.get(`${parts.slice(0, start).join('/')}/${plural}`);
}
