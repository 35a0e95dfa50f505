/**
 * DELETE: immediate, with a grace period, or delayed by finalizers; for one object or a collection.
 * @source staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go, pkg/registry/generic/registry/store.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { decodeObject } from '../../api/encoding/decode.ts';
import { type FieldError, invalid, notSupported } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import {
  badRequest,
  conflict,
  forbidden,
  invalidObject,
  isFailure,
  notFound,
  notSimulated,
  success,
} from '../../api/status.ts';
import type { KubeObject, ObjectMeta, Status } from '../../api/types.ts';
import { admissionOf, refuseRepeatedDeletion } from '../admit/admission.ts';
import { convertTo } from '../convert/conversion.ts';
import { selectConverted, splitFields } from '../convert/custom-fields.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { listOptions } from '../read/list-options.ts';
import { answer, type DeleteOptions, deleteOptions, kindOf, refuse, refuseAt, storageKey, warn } from '../request.ts';
import { listFailure } from '../store/unreadable.ts';
import { selectObjects } from '../watch/watchers.ts';
import { existingOf } from './proposal.ts';
import { isUncollected } from './uncollected.ts';

/** Kinds for which a deletion returns the object instead of a Status. */
export const ANSWER_OBJECT: ReadonlySet<string> = new Set([
  'Namespace',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Pod',
  'PodTemplate',
  'ResourceQuota',
  'Service',
  'ServiceAccount',
  'VolumeAttributesClass',
  'CSIDriver',
  'CSINode',
  'StorageClass',
  'VolumeAttachment',
]);

/** Kinds that keep their pods unless the client names a policy, as they did before there was a garbage collector. */
const ORPHANING: ReadonlySet<string> = new Set(['/registry/jobs', '/registry/controllers']);
const PODS_ARE_KEPT =
  'child pods are preserved by default when jobs are deleted; set propagationPolicy=Background to remove them or set propagationPolicy=Orphan to suppress this warning';

export function proposeDelete(server: Server, request: ApiRequest, kind: Kind): undefined {
  const { attributes } = request;
  const options = deleteOptions(request);
  const wrong = unreadableOptions(request) ?? wrongOptions(options);
  if (wrong !== undefined) return refuse(request, wrong);
  if (options.ignoreStoreReadErrorWithClusterBreakingPotential === true)
    return refuse(request, notSimulated('the forced deletion of an object that cannot be read'));
  const key = storageKey(kind, attributes.namespace, attributes.name);
  const old = existingOf(server, request, kind, key);
  const resource = { group: kind.group, resource: kind.plural };
  if (old === undefined) return refuseAt(request, 'storage', notFound(resource, attributes.name));
  if (kind.plural === 'priorityclasses' && /^system-(cluster|node)-critical$/.test(attributes.name)) {
    const detail = 'this is a system priority class and cannot be deleted';
    return refuseAt(request, 'storage', forbidden(resource, attributes.name, detail));
  }
  const broken = preconditionConflict(kind, old, options);
  if (broken !== undefined) return refuseAt(request, 'storage', broken);
  const policy = policyIn(options);
  if ((policy === 'Orphan' || policy === 'Foreground') && isUncollected(kind))
    return refuse(request, notSimulated(`propagationPolicy ${policy} for ${kind.plural}`));
  if (kind.storagePrefix === '/registry/jobs' && policy === undefined) warn(request, PODS_ARE_KEPT);
  const change = deletionOf(kind, key, old, options, server.io.wallMs());
  // Only the deprecated option gets 202 Accepted for an object that stays.
  const status = change?.remove !== true && options.orphanDependents === false ? 202 : 200;
  if (change !== undefined) {
    request.change = { ...change, status };
    return;
  }
  const repeated: Change = {
    operation: 'DELETE',
    prefix: kind.storagePrefix,
    subresource: '',
    key,
    old,
    object: old,
    status,
    remove: false,
  };
  const refused = refuseRepeatedDeletion(admissionOf(server, request, repeated));
  request.gate = 'storage';
  if (refused === undefined) answer(request, status, old);
  else refuseAt(request, 'admission', refused);
}

/** The conflict when the object does not match the client's preconditions (uid, resourceVersion). */
export function preconditionConflict(kind: Kind, { metadata }: KubeObject, options: DeleteOptions): Status | undefined {
  const { uid, resourceVersion } = options.preconditions ?? {};
  const resource = { group: kind.group, resource: kind.kind };
  if (uid !== undefined && uid !== metadata.uid) {
    const detail = `the UID in the precondition (${uid}) does not match the UID in record (${metadata.uid}). The object might have been deleted and then recreated`;
    return conflict(resource, metadata.name, detail);
  }
  if (resourceVersion !== undefined && resourceVersion !== metadata.resourceVersion) {
    const detail = `the ResourceVersion in the precondition (${resourceVersion}) does not match the ResourceVersion in record (${metadata.resourceVersion}). The object might have been modified`;
    return conflict(resource, metadata.name, detail);
  }
  return undefined;
}

/** The change a deletion makes: remove the object, or mark it as terminating. Undefined when it is already marked. */
export function deletionOf(
  kind: Kind,
  key: string,
  old: KubeObject,
  options: DeleteOptions,
  nowMs: number,
): Change | undefined {
  const base = { operation: 'DELETE', prefix: kind.storagePrefix, subresource: '', key, old, status: 200 } as const;
  const grace = graceOf(kind, old, options);
  const marked = old.metadata.deletionTimestamp !== undefined;
  const { cleanupFinalizer: cleanup } = kind;
  const kept = finalizersAfter(kind, old.metadata, options);
  const finalizers = cleanup === undefined || marked || kept.includes(cleanup) ? kept : [...kept, cleanup];
  const held = finalizers.length > 0 || namespaceHeld(old);
  if (!held && grace === 0) {
    const { name, uid } = old.metadata;
    const details = {
      name,
      ...(kind.group !== '' && { group: kind.group }),
      kind: kind.plural,
      ...(uid !== undefined && { uid }),
    };
    const reply = ANSWER_OBJECT.has(kind.kind) ? undefined : { ...success(), code: undefined, details };
    return {
      ...base,
      // Only pods are marked as terminating before they are removed.
      object: kind.kind === 'Pod' ? terminating(old, finalizers, 0, nowMs) : old,
      remove: true,
      ...(reply !== undefined && { reply }),
    };
  }
  const sooner = marked && grace < (old.metadata.deletionGracePeriodSeconds ?? 0);
  if (marked && !sooner && sameList(finalizers, old.metadata.finalizers ?? [])) return undefined;
  return { ...base, object: terminating(old, finalizers, grace, nowMs, marked && !sooner), remove: false };
}

/** DELETE of a collection: the server sends itself one deletion for each selected object. */
export function proposeDeleteCollection(server: Server, request: ApiRequest, kind: Kind): undefined {
  const options = listOptions(request, kind);
  if (options === undefined) return;
  const { labels, fields, limit } = options;
  const wrong = unreadableOptions(request) ?? wrongOptions(deleteOptions(request));
  if (wrong !== undefined) return refuse(request, wrong);
  if (limit > 0 || options.continue !== '' || options.match === 'Exact')
    return refuse(request, notSimulated('deleting one page or an earlier state of a collection'));
  const { namespace } = request.attributes;
  const failure = listFailure(server.me, kind, namespace);
  if (failure !== undefined) return refuse(request, failure);
  const candidates = selectObjects(server, {
    prefix: kind.storagePrefix,
    namespace,
    labels,
    fields: splitFields(kind, fields).fields,
  });
  const selected = selectConverted(server, request, kind, candidates, fields);
  const objects = selected && convertTo(server, request, kind, selected);
  if (objects === undefined) {
    request.wait = { state: 'convertingExisting' };
    return;
  }
  if (objects.length === 0) return answerCollection(server, request, kind, []);
  request.wait = { state: 'deletingCollection', objects, left: objects.length, failure: undefined };
  server.io.raise({ type: 'CHILDREN', request: request.call });
}

/** One object of the collection was deleted, or failed. The first failure becomes the answer. */
export function childDeleted(server: Server, request: ApiRequest, reply: unknown): undefined {
  const { wait } = request;
  const kind = kindOf(server, request);
  if (kind === undefined || wait?.state !== 'deletingCollection') return;
  const left = wait.left - 1;
  const failure = wait.failure ?? (isFailure(reply) && reply.code !== 404 ? reply : undefined);
  request.wait = { ...wait, left, failure };
  if (left > 0) return;
  if (failure === undefined) answerCollection(server, request, kind, wait.objects);
  else refuseAt(request, 'handler', failure);
}

function answerCollection(server: Server, request: ApiRequest, kind: Kind, objects: readonly KubeObject[]): undefined {
  answer(request, 200, {
    kind: kind.listKind,
    apiVersion: kind.apiVersion,
    metadata: { resourceVersion: String(server.me.cache.revision) },
    items: objects,
  });
}

function unreadableOptions({ http }: ApiRequest): Status | undefined {
  const grace = http.query?.['gracePeriodSeconds'] ?? '0';
  if (!/^[+-]?\d+$/.test(grace)) return badRequest(`strconv.ParseInt: parsing ${goQuote(grace)}: invalid syntax`);
  if (http.body === undefined || http.body === null) return undefined;
  const decoded = decodeObject('meta.DeleteOptions', http.body);
  return decoded.ok ? undefined : badRequest(decoded.error);
}

export function wrongOptions({ propagationPolicy: policy, orphanDependents, dryRun = [] }: DeleteOptions) {
  const errors: FieldError[] = [];
  if (policy !== undefined && orphanDependents !== undefined) {
    const detail = 'orphanDependents and deletionPropagation cannot be both set';
    errors.push(invalid('propagationPolicy', policy, detail));
  }
  if (policy !== undefined && !['Orphan', 'Background', 'Foreground'].includes(policy))
    errors.push(notSupported('propagationPolicy', policy, ['Foreground', 'Background', 'Orphan', 'nil']));
  if (dryRun.some((value) => value !== 'All')) errors.push(notSupported('dryRun', dryRun, ['All']));
  return errors.length === 0 ? undefined : invalidObject({ group: 'meta.k8s.io', kind: 'DeleteOptions' }, '', errors);
}

function graceOf(kind: Kind, old: KubeObject, options: DeleteOptions): number {
  if (old.metadata.deletionTimestamp !== undefined) {
    const left = old.metadata.deletionGracePeriodSeconds ?? 0;
    return Math.min(left, options.gracePeriodSeconds === undefined ? left : Math.max(0, options.gracePeriodSeconds));
  }
  return kind.deletionGraceSeconds(old, options.gracePeriodSeconds) ?? 0;
}

/** Orphan and foreground deletion add a finalizer, which the garbage collector removes when it is done. */
function finalizersAfter(kind: Kind, metadata: ObjectMeta, options: DeleteOptions): readonly string[] {
  const finalizers = metadata.finalizers ?? [];
  // The garbage collector does not watch Events.
  if (kind.storagePrefix === '/registry/events') return finalizers;
  const kept = finalizers.filter((name) => name !== 'orphan' && name !== 'foregroundDeletion');
  const isNew = kept.length === finalizers.length && metadata.deletionTimestamp === undefined;
  const policy = policyIn(options) ?? (isNew && ORPHANING.has(kind.storagePrefix) ? 'Orphan' : undefined);
  if (policy === undefined) return finalizers;
  if (policy === 'Orphan') return [...kept, 'orphan'];
  return policy === 'Foreground' ? [...kept, 'foregroundDeletion'] : kept;
}

function policyIn({ propagationPolicy, orphanDependents }: DeleteOptions): string | undefined {
  if (typeof orphanDependents === 'boolean') return orphanDependents ? 'Orphan' : 'Background';
  return propagationPolicy ?? undefined;
}

function terminating(
  old: KubeObject,
  finalizers: readonly string[],
  graceSeconds: number,
  nowMs: number,
  keepTime = false,
): KubeObject {
  const { finalizers: _old, ...metadata } = old.metadata;
  const before = parseTime(metadata.deletionTimestamp);
  const marked = before !== undefined;
  const raised = metadata.generation === undefined || marked ? {} : { generation: metadata.generation + 1 };
  const startMs = marked ? before - (metadata.deletionGracePeriodSeconds ?? 0) * 1_000 : nowMs;
  const time = keepTime
    ? {}
    : { deletionTimestamp: formatTime(startMs + graceSeconds * 1_000), deletionGracePeriodSeconds: graceSeconds };
  const object = {
    ...old,
    metadata: { ...metadata, ...raised, ...time, ...(finalizers.length > 0 && { finalizers }) },
  };
  if (old.kind !== 'Namespace') return object;
  const { deletionGracePeriodSeconds: _grace, ...own } = object.metadata;
  return { ...object, metadata: own, status: { ...(old['status'] as object | undefined), phase: 'Terminating' } };
}

function namespaceHeld(object: KubeObject): boolean {
  if (object.kind !== 'Namespace') return false;
  const spec = object['spec'] as { readonly finalizers?: readonly string[] } | undefined;
  return (spec?.finalizers?.length ?? 0) > 0;
}

function sameList(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((item, i) => item === right[i]);
}
