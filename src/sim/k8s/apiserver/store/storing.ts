/**
 * Stores a change in one transaction that fails if the object has changed since it was read; then the request starts again from the current object.
 * @source staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go GuaranteedUpdate
 */

import type { Kind } from '../../api/kind.ts';
import { generateName } from '../../api/names.ts';
import { createTxn, type TxnRequest, type TxnResponse } from '../../api/protocols/etcd.ts';
import { alreadyExists, generateNameConflict } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { convertTo } from '../convert/conversion.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { noteDeletion } from '../monitor/deletions.ts';
import { scaleOf } from '../read/reads.ts';
import { answer, isDryRun, kindOfChange, refuse, storageKey } from '../request.ts';
import { mustKind } from '../resources.ts';
import { cached, decodeStored, withRevision } from '../watch/watch-cache.ts';
import { isSameAsBefore, valueToStore } from '../write/managed-fields.ts';
import { releaseService } from '../write/service-allocation.ts';
import { askEtcd, type EtcdAnswer, etcdFailure, requestTimedOut } from './etcd-connection.ts';
import { eventLease } from './event-leases.ts';

const MAX_NAME_ATTEMPTS = 8;

/** Entry of `storing`: sends the transaction. */
export function store(server: Server, request: ApiRequest): undefined {
  let { change } = request;
  if (change === undefined) return;
  request.gate = 'storage';
  const { old } = change;
  const form = storedForm(server, request, change);
  if (form === undefined) {
    request.wait = { state: 'convertingForStorage' };
    return;
  }
  if (isDryRun(request)) {
    const existing = old === undefined ? cached(server.me, change.prefix, change.key) : undefined;
    return existing === undefined
      ? answerStored(server, request, change, old?.metadata.resourceVersion)
      : refuse(request, nameTaken(kindOfChange(server, request, change), existing));
  }
  if (change.wrongVersion !== undefined) return refuse(request, change.wrongVersion);
  const key = `${change.prefix}/${change.key}`;
  const isStale = server.me.cache.stale?.has(key) === true;
  if (change.operation === 'UPDATE' && !change.remove) {
    if (canBeRemoved(change.object)) {
      change = { ...change, remove: true };
      request.change = change;
    } else if (
      old !== undefined &&
      !isStale &&
      isSameAsBefore(withObject(change, form), request.existing?.stored ?? old)
    )
      return answer(request, change.status, change.reply ?? shown(kindOfChange(server, request, change), change, old));
  }
  const revision = Number(old?.metadata.resourceVersion ?? 0);
  let txn: TxnRequest;
  if (change.remove) {
    txn = guarded(key, revision, { method: 'DeleteRange', key });
    if (change.prefix === '/registry/services/specs')
      change = { ...change, also: releaseService(server, old ?? change.object) };
  } else {
    const value = valueToStore(withObject(change, form));
    if (change.prefix === '/registry/events') {
      const lease = eventLease(server, request.call);
      if (lease === undefined) {
        request.wait = { state: 'grantingLease' };
        return;
      }
      txn =
        revision === 0 ? createTxn(key, value, lease) : guarded(key, revision, { method: 'Put', key, value, lease });
    } else txn = guarded(key, revision, { method: 'Put', key, value });
  }
  if (change.also !== undefined) {
    const failure = [
      ...txn.failure,
      ...change.also.compare.map(({ key: other }) => ({ method: 'Range', key: other }) as const),
    ];
    txn = {
      ...txn,
      compare: [...txn.compare, ...change.also.compare],
      success: [...txn.success, ...change.also.success],
      failure,
    };
  }
  request.wait = { state: 'writing' };
  askEtcd(server, txn, { kind: 'request', request: request.call, call: txn, tries: 0 });
}

/** Handles the transaction's result: answers the request, or retries it from the current object. */
export function stored(server: Server, request: ApiRequest, reply: EtcdAnswer): undefined {
  const { change } = request;
  request.wait = undefined;
  if (change === undefined) return;
  if (!reply.ok) {
    request.answer = etcdFailure(reply);
    return;
  }
  const body = reply.body as TxnResponse;
  if (body.succeeded) {
    request.revision = body.header.revision;
    noteDeletion(server, request, change);
    return answerStored(server, request, change, String(body.header.revision));
  }
  const kind = kindOfChange(server, request, change);
  const first = body.responses[0];
  const kv = first?.method === 'Range' ? first.kvs[0] : undefined;
  const resource = { group: kind.group, resource: kind.plural };
  // An allocation is made again from the watch cache, which may never catch up.
  if (change.also !== undefined && server.io.now - request.receivedAt >= server.me.options.requestTimeoutMs * 1_000)
    return refuse(request, requestTimedOut());
  // An apply or a PUT that has lost the race to create the object starts again, as an update.
  if (change.operation === 'CREATE' && request.http.method === 'POST') {
    // The name is free; the conflict was in an allocation made in the same transaction.
    if (kv === undefined) return;
    const { generateName: prefix, name } = change.object.metadata;
    const generated =
      (prefix ?? '') !== '' && (request.http.body as KubeObject | undefined)?.metadata?.name === undefined;
    if (!generated)
      return refuse(request, nameTaken(kind, cached(server.me, change.prefix, change.key) ?? change.object));
    if (++request.attempts >= MAX_NAME_ATTEMPTS) return refuse(request, generateNameConflict(resource, name, 1));
    const next = generateName(prefix ?? '', (n) => Math.floor(server.io.random() * n));
    const object = { ...change.object, metadata: { ...change.object.metadata, name: next } };
    request.change = { ...change, object, key: storageKey(kind, change.object.metadata.namespace ?? '', next) };
    store(server, request);
    return;
  }
  request.existing = { object: kv === undefined ? undefined : decodeStored(kv), fresh: true };
}

function nameTaken({ group, plural }: Kind, { metadata }: KubeObject): Status {
  const status = alreadyExists({ group, resource: plural }, metadata.name);
  return metadata.deletionTimestamp ? { ...status, message: `object is being deleted: ${status.message}` } : status;
}

/** Continues after the stored object has been converted for the client. */
export function answerConverted(server: Server, request: ApiRequest): undefined {
  const { change, wait } = request;
  if (request.answer === undefined && change !== undefined && wait?.state === 'convertingAnswer')
    answerObject(server, request, change, wait.stored);
}

function answerStored(server: Server, request: ApiRequest, change: Change, revision: string | undefined): undefined {
  if (change.reply !== undefined) return answer(request, change.status, change.reply);
  const written = withObject(change, storedForm(server, request, change) ?? change.object);
  const stored = request.http.trimmed === true ? written.object : valueToStore(written);
  const object = revision === undefined ? withoutRevision(stored) : withRevision(stored, Number(revision));
  answerObject(server, request, change, object);
}

/** Answers with the stored object in the client's version. */
function answerObject(server: Server, request: ApiRequest, change: Change, stored: KubeObject): undefined {
  const kind = kindOfChange(server, request, change);
  const [object] = convertTo(server, request, kind, [stored]) ?? [];
  if (object === undefined) {
    request.wait = { state: 'convertingAnswer', stored };
  } else answer(request, change.status, shown(kind, change, object));
}

/** A write to the `scale` subresource is answered with the Scale. */
const shown = (kind: Kind, { subresource }: Change, object: KubeObject): unknown =>
  subresource === 'scale' ? scaleOf(kind, object) : object;

/** The object in its storage version; undefined while it is being converted. */
function storedForm(server: Server, request: ApiRequest, change: Change): KubeObject | undefined {
  const { custom, version, storageVersion } = kindOfChange(server, request, change);
  if (custom === undefined || version === storageVersion.version || change.remove) return change.object;
  return convertTo(server, request, mustKind(server.me, change.prefix), [change.object])?.[0];
}

function withObject(change: Change, object: KubeObject): Change {
  return object === change.object ? change : { ...change, object };
}

/** Whether an object marked for deletion can be removed now: no finalizers, no grace period left. */
function canBeRemoved({ metadata, spec, kind }: KubeObject): boolean {
  if (metadata.deletionTimestamp === undefined || (metadata.finalizers?.length ?? 0) > 0) return false;
  if ((metadata.deletionGracePeriodSeconds ?? 0) !== 0) return false;
  const finalizers = (spec as { readonly finalizers?: readonly string[] } | undefined)?.finalizers;
  return kind !== 'Namespace' || (finalizers?.length ?? 0) === 0;
}

function guarded(key: string, modRevision: number, op: TxnRequest['success'][number]): TxnRequest {
  return {
    method: 'Txn',
    compare: [{ key, target: 'MOD', result: 'EQUAL', operand: modRevision }],
    success: [op],
    failure: [{ method: 'Range', key }],
  };
}

/** Objects are stored without resourceVersion, because etcd assigns the revision only when storing. */
export function withoutRevision(object: KubeObject): KubeObject {
  const { resourceVersion: _revision, ...metadata } = object.metadata;
  return Object.freeze({ ...object, metadata });
}
