/**
 * Builds the object a write would store: decodes the body, sets system metadata, applies patches, and limits a subresource to
 * its part of the object.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch}.go, pkg/registry/rest/{create,update}.go
 */

import { text } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { decodeAs } from '../../api/custom/custom-kind.ts';
import { cannotBeHandled, type DecodeResult, strictDecodingError } from '../../api/encoding/decode.ts';
import { groupVersionKindText, listInsteadOf, wrongCustomType, wrongType } from '../../api/encoding/wrong-type.ts';
import { invalid } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import { withManagedFields } from '../../api/managed-fields/ledger.ts';
import { generateName } from '../../api/names.ts';
import { patchTypeOf } from '../../api/patch/patch.ts';
import { patchedText, unconvertible } from '../../api/patch/patch-errors.ts';
import { badRequest, conflict, invalidObject, notFound, unknownError, unsupportedMediaType } from '../../api/status.ts';
import type { KubeObject, ObjectMeta, Status } from '../../api/types.ts';
import { shown } from '../convert/served-version.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { isDryRun, newUid, refuse, refuseAt, storageKey, warn } from '../request.ts';
import { cached } from '../watch/watch-cache.ts';
import { withDistinctOwners } from './duplicate-owners.ts';
import { asWarnings, fieldComplaints } from './field-complaints.ts';
import { type Application, applied, ledgerAfterWrite } from './managed-fields.ts';
import { patchObject } from './patching.ts';
import { SUBRESOURCE_STRATEGIES } from './subresource-strategies.ts';
import { isApply } from './write-options.ts';

export type Decoded =
  | { readonly ok: true; readonly object: KubeObject }
  | { readonly ok: false; readonly status: Status };

/** POST to a collection. */
export function proposeCreate(server: Server, request: ApiRequest, kind: Kind): undefined {
  const decoded = decodeBody(request, kind, request.http.body, kind.schema);
  if (!decoded.ok) return refuse(request, decoded.status);
  const { namespace } = request.attributes;
  const given = decoded.object.metadata;
  if (kind.namespaced && (given.namespace ?? '') !== '' && given.namespace !== namespace)
    return refuse(request, wrongNamespace());
  request.change = creation(
    server,
    request,
    kind,
    withDistinctOwners(decoded.object, 'sent', (text) => warn(request, text)),
  );
}

/** PUT and PATCH of an object, or of a subresource with the same type. */
export function proposeUpdate(server: Server, request: ApiRequest, kind: Kind): undefined {
  const { attributes, http } = request;
  const { subresource, name } = attributes;
  const sent =
    http.method === 'PUT' ? atPath(request, kind, decodeBody(request, kind, http.body, kind.schema)) : undefined;
  if (sent?.ok === false) return refuse(request, sent.status);
  const key = storageKey(kind, attributes.namespace, name);
  const old = existingOf(server, request, kind, key);
  const resource = { group: kind.group, resource: kind.plural };
  const mayCreate = subresource === '' && (sent === undefined ? isApply(http) : kind.createOnUpdate);
  if (old === undefined && !mayCreate) return refuseAt(request, 'storage', notFound(resource, name));
  const application = isApply(http) ? applied(server, request, kind, old) : undefined;
  if (application?.ok === false)
    return refuseAt(request, application.status.reason === 'Conflict' ? 'storage' : 'validation', application.status);
  const wanted = sent ?? atPath(request, kind, patchedObject(request, kind, old, application));
  if (!wanted.ok) return refuse(request, wanted.status);
  const given =
    sent === undefined ? wanted.object : withDistinctOwners(wanted.object, 'sent', (text) => warn(request, text));
  const other = wrongUid(request, kind, given.metadata, old?.metadata ?? { name, namespace: attributes.namespace });
  if (other !== undefined) return refuseAt(request, 'storage', other);
  if (old === undefined) {
    const { uid } = given.metadata;
    const detail = `uid mismatch: the provided object specified uid ${uid}, and no existing object was found`;
    if (uid) return refuseAt(request, 'storage', conflict(resource, name, detail));
    request.change = creation(server, request, kind, given, application);
    return;
  }
  const whole = kind.defaults({ ...given, metadata: keptMetadata(given.metadata, old.metadata) });
  const object = SUBRESOURCE_STRATEGIES.get(subresource)?.prepare(whole, old, server.io.wallMs()) ?? whole;
  request.change = {
    operation: 'UPDATE',
    prefix: kind.storagePrefix,
    subresource,
    key,
    old,
    object,
    ledger: application
      ? application.ledger
      : ledgerAfterWrite(server, request, kind, old, object, given.metadata.managedFields ?? undefined),
    remove: false,
    status: 200,
    wrongVersion: wrongVersion(request, kind, given.metadata, old),
  };
}

function creation(server: Server, request: ApiRequest, kind: Kind, given: KubeObject, application?: Applied): Change {
  const { namespace } = request.attributes;
  const metadata = newMetadata(server, kind, namespace, given.metadata);
  const object = kind.defaults({ ...given, metadata });
  const hasVersion = request.http.method === 'POST' && /^0*[1-9]\d*$/.test(given.metadata.resourceVersion ?? '');
  return {
    operation: 'CREATE',
    prefix: kind.storagePrefix,
    subresource: '',
    key: storageKey(kind, namespace, metadata.name),
    old: undefined,
    object,
    ledger: application
      ? application.ledger
      : ledgerAfterWrite(server, request, kind, undefined, object, given.metadata.managedFields ?? undefined),
    remove: false,
    status: 201,
    wrongVersion: hasVersion ? unknownError('resourceVersion should not be set on objects to be created') : undefined,
  };
}

/** Why the `resourceVersion` that the client has sent does not allow an update of this object. */
export function wrongVersion(
  { attributes: { name, subresource }, http }: ApiRequest,
  { group, plural, unconditionalUpdate }: Kind,
  { resourceVersion: version = '' }: ObjectMeta,
  old: KubeObject,
): Status | undefined {
  if (version === old.metadata.resourceVersion) return undefined;
  if (!/^\d*$/.test(version)) return unknownError(`strconv.ParseUint: parsing ${goQuote(version)}: invalid syntax`);
  if (version !== '' && version !== '0') return conflict({ group, resource: plural }, name);
  if (unconditionalUpdate || http.method === 'PATCH' || subresource === 'scale') return undefined;
  const error = invalid('metadata.resourceVersion', 0, 'must be specified for an update');
  return invalidObject({ group, kind: plural }, name, [error]);
}

/** Refuses an object whose namespace or name differs from the one in the path. */
export function atPath({ attributes }: ApiRequest, { namespaced }: Kind, decoded: Decoded): Decoded {
  if (!decoded.ok) return decoded;
  const { name = '', namespace } = decoded.object.metadata;
  if (namespaced && namespace && namespace !== attributes.namespace) return { ok: false, status: wrongNamespace() };
  if (name === attributes.name) return decoded;
  const text =
    name === ''
      ? `the name of the object (${attributes.name} based on URL) was undeterminable: name must be provided`
      : `the name of the object (${name}) does not match the name on the URL (${attributes.name})`;
  return { ok: false, status: badRequest(text) };
}

/** The existing object: from the watch cache, or from etcd if an attempt with the cached one failed. */
export function existingOf(server: Server, request: ApiRequest, kind: Kind, key: string): KubeObject | undefined {
  request.existing ??= { object: cached(server.me, kind.storagePrefix, key), fresh: false };
  return request.existing.object;
}

/** Decodes a body as an object of a schema; `fieldValidation` decides whether unknown fields are refused, warned about or ignored. */
export function decodeBody(
  request: ApiRequest,
  kind: Pick<Kind, 'kind' | 'version' | 'apiVersion' | 'custom' | 'conversion' | 'undecodable'>,
  body: unknown,
  schema: string,
): Decoded {
  const { contentType, method } = request.http;
  if (contentType !== undefined && method !== 'PATCH' && !BODY_TYPES.has(contentType)) {
    const text =
      'the body of the request was in an unknown format - accepted media types include: application/json, application/yaml, application/vnd.kubernetes.protobuf';
    return { ok: false, status: unsupportedMediaType(text) };
  }
  if (typeof body !== 'object' || body === null) {
    const text = `the object provided is unrecognized (must be of type ${kind.kind}): couldn't get version/kind; json parse error: unexpected end of JSON input (<empty>)`;
    return { ok: false, status: badRequest(text) };
  }
  if (Array.isArray(body)) return { ok: false, status: listInsteadOf(kind.kind, body) };
  const given = body as Readonly<Record<string, unknown>>;
  const other = wrongCustomType(kind, given);
  if (other !== undefined) return { ok: false, status: other };
  const apiVersion = String(given['apiVersion'] || '').replace(/^\//, '') || kind.apiVersion;
  if (apiVersion.split('/').length > 2) {
    const start = JSON.stringify(given).replace(/(?<=^.{30}).+/, ' ...');
    const text = `the object provided is unrecognized (must be of type ${kind.kind}): unexpected GroupVersion string: ${apiVersion} (${start})`;
    return { ok: false, status: badRequest(text) };
  }
  const name = String(given['kind'] || kind.kind);
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1);
  const refused = (error: string): Status => badRequest(cannotBeHandled(name, version, error, kind.kind));
  const wrong = wrongType(kind, apiVersion, name);
  if (wrong !== undefined) return { ok: false, status: refused(wrong) };
  if (apiVersion !== kind.apiVersion) {
    const text = `the API version in the data (${apiVersion}) does not match the expected API version (${kind.apiVersion})`;
    return { ok: false, status: badRequest(text) };
  }
  const decoded = decodeAs(kind, schema, given, isApply(request.http));
  if (!decoded.ok && isApply(request.http) && kind.custom === undefined)
    return { ok: false, status: unconvertibleApply(request, kind, decoded.error) };
  return accepted(request, kind, decoded, refused);
}

/** An applied value that has the right type but not the right format, such as a quantity or a time. */
function unconvertibleApply(
  { http }: ApiRequest,
  { apiVersion, kind }: Pick<Kind, 'apiVersion' | 'kind'>,
  error: string,
): Status {
  const [namespace, name] = ['namespace', 'name'].map((field) => text(http.body, 'metadata', field));
  const type = groupVersionKindText({ apiVersion, kind });
  return unknownError(
    `failed to convert new object (${namespace}/${name}; ${type}) to proper version: unable to convert unstructured object to ${type}: ${error}`,
  );
}

/** The decoded object, or its refusal. Unknown and duplicate fields: Strict refuses, Warn (default) warns, Ignore ignores them. */
function accepted(
  request: ApiRequest,
  kind: Pick<Kind, 'apiVersion' | 'conversion' | 'kind' | 'undecodable'>,
  decoded: DecodeResult,
  refused: (error: string) => Status,
): Decoded {
  if (!decoded.ok) return { ok: false, status: refused(decoded.error) };
  const { unknownFields, value } = decoded;
  const problem = kind.undecodable?.(value);
  if (problem !== undefined) return { ok: false, status: refused(problem) };
  const mode = request.http.query?.['fieldValidation'] ?? 'Warn';
  if (mode !== 'Ignore' && (unknownFields.length > 0 || request.http.complaints !== undefined)) {
    const complaints = fieldComplaints(request.http, unknownFields);
    if (mode === 'Strict') return { ok: false, status: refused(strictDecodingError(complaints)) };
    for (const text of asWarnings(complaints)) warn(request, text);
  }
  const isNamed = value.kind === kind.kind && value.apiVersion === kind.apiVersion;
  const object = isNamed ? value : named(kind, value);
  return { ok: true, object: kind.conversion?.toStored(object) ?? object };
}

function named({ kind, apiVersion }: Pick<Kind, 'kind' | 'apiVersion'>, object: KubeObject): KubeObject {
  const { kind: _kind, apiVersion: _version, ...rest } = object;
  return { kind, apiVersion, ...rest };
}

const BODY_TYPES: ReadonlySet<string> = new Set([
  'application/json',
  'application/yaml',
  'application/vnd.kubernetes.protobuf',
]);

type Applied = Extract<Application, { ok: true }>;
type Type = Pick<Kind, 'kind' | 'version' | 'apiVersion' | 'schema' | 'custom' | 'conversion' | 'undecodable'>;

/** The object after the request's patch. Only server-side apply works without an old object. */
export function patchedObject(
  request: ApiRequest,
  kind: Type,
  old: KubeObject | undefined,
  application?: Applied,
): Decoded {
  if (application !== undefined && application.object === old) return application;
  if (application !== undefined || old === undefined)
    return decodeBody(request, kind, application?.object, kind.schema);
  const { body, contentType = '' } = request.http;
  const before = shown(kind, old);
  const patched = patchObject(contentType, body, before, kind);
  if (!patched.ok || patched.object === old) return patched;
  const type = patchTypeOf(contentType);
  if (type === undefined) return decodeBody(request, kind, patched.object, kind.schema);
  const refused = (error: string): Status => {
    const text = patchedText(type, withManagedFields(before), body, kind.schema);
    return invalidObject({ group: '', kind: '' }, '', [invalid('patch', text, error)]);
  };
  const other = wrongCustomType(kind, patched.object);
  if (other !== undefined) return { ok: false, status: other };
  // A strategic merge patch is converted to the typed struct without checking apiVersion and kind.
  const { apiVersion, kind: name } = type === 'strategic' ? kind : patched.object;
  const wrong = wrongType(kind, String(apiVersion || kind.apiVersion), String(name || kind.kind));
  if (wrong !== undefined) return { ok: false, status: refused(wrong) };
  const decoded = decodeAs(kind, kind.schema, { ...patched.object, apiVersion: kind.apiVersion, kind: kind.kind });
  const problem = type === 'strategic' && !decoded.ok ? unconvertible(kind.schema, patched.object) : undefined;
  return accepted(request, kind, problem === undefined ? decoded : { ok: false, error: problem }, refused);
}

/** The metadata of a request to create, without the fields that only the server sets. */
export function clientMetadata(given: ObjectMeta): ObjectMeta {
  const {
    uid: _uid,
    creationTimestamp: _created,
    deletionTimestamp: _at,
    deletionGracePeriodSeconds: _grace,
    managedFields: _managed,
    selfLink: _link,
    ...rest
  } = given ?? {};
  return rest;
}

/** Metadata of a new object: the server sets namespace, name, uid and creation time. */
function newMetadata(server: Server, kind: Kind, namespace: string, given: ObjectMeta): ObjectMeta {
  const { resourceVersion: _version, ...rest } = clientMetadata(given);
  let name = rest.name ?? '';
  const prefix = rest.generateName ?? '';
  if (name === '' && prefix !== '') name = generateName(prefix, (n) => Math.floor(server.io.random() * n));
  const { namespace: _given, ...own } = rest;
  return {
    ...own,
    name,
    ...(kind.namespaced && { namespace }),
    uid: newUid(server),
    creationTimestamp: formatTime(server.io.wallMs()),
  };
}

/** Metadata of an updated object: immutable fields keep their values. */
function keptMetadata(given: ObjectMeta, old: ObjectMeta): ObjectMeta {
  if (given === old) return old;
  if (given.managedFields !== undefined || given.selfLink !== undefined) {
    const { managedFields: _managed, selfLink: _link, ...rest } = given;
    return keptMetadata(rest, old);
  }
  const kept: { -readonly [Field in keyof ObjectMeta]: ObjectMeta[Field] } = {
    ...given,
    name: old.name,
    resourceVersion: old.resourceVersion,
    uid: given.uid || old.uid,
    creationTimestamp: old.creationTimestamp,
  };
  if (old.namespace !== undefined) kept.namespace = old.namespace;
  else if (kept.namespace !== undefined) delete kept.namespace;
  if (old.generation !== given.generation) kept.generation = old.generation;
  if (old.deletionTimestamp !== undefined) kept.deletionTimestamp = old.deletionTimestamp;
  if (old.deletionGracePeriodSeconds !== undefined) kept.deletionGracePeriodSeconds = old.deletionGracePeriodSeconds;
  return kept;
}

/** Decodes the body of a request to a subresource, which may name no other namespace than the path. */
export function decodeInNamespace(request: ApiRequest, type: Type): Decoded {
  const decoded = decodeBody(request, type, request.http.body, type.schema);
  const given = decoded.ok ? decoded.object.metadata.namespace : undefined;
  return given && given !== request.attributes.namespace ? { ok: false, status: wrongNamespace() } : decoded;
}

function wrongNamespace(): Status {
  return badRequest('the namespace of the provided object does not match the namespace sent on the request');
}

/** In a PUT, the uid is a precondition; in a patch, it is an attempt to change an immutable field. */
export function wrongUid(
  request: ApiRequest,
  kind: Kind,
  { uid }: ObjectMeta,
  metadata: ObjectMeta,
): Status | undefined {
  if (request.http.method === 'PATCH' || !uid || uid === metadata.uid) return undefined;
  // A dry run does not reach the storage, which adds the prefix.
  const prefix = isDryRun(request) ? kind.storagePrefix.replace('/registry', '') : kind.storagePrefix;
  const key = storageKey(kind, metadata.namespace ?? '', metadata.name);
  const detail = `StorageError: invalid object, Code: 4, Key: ${prefix}/${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${uid}, UID in object meta: ${metadata.uid ?? ''}`;
  return conflict({ group: kind.group, resource: kind.plural }, metadata.name, detail);
}
