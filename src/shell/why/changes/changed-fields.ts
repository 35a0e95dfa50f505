/** Tells which fields of an object a request has changed. */

import { clusterStore } from '../../../sim/cluster/observe/etcd.ts';
import { deepEqual } from '../../../sim/k8s/api/equal.ts';
import { findKind, storageKey } from '../../../sim/k8s/api/kinds.ts';
import { withoutEncryption } from '../../../sim/k8s/client/encrypted-value.ts';
import type { Investigation, Stated } from '../core/finding.ts';
import { type ApiRequest, apiRequestOf, isRealChange, targetsOf } from './changes.ts';
import type { ChangedField } from './kinds.ts';
import { mentions } from './quotes.ts';

/**
 * Those whose value the effect mentions come first, and labels last.
 * @param effect  the problem that the request may have caused
 */
export function changedFields(
  context: Investigation,
  index: number,
  api: ApiRequest,
  effect?: Stated,
): readonly ChangedField[] {
  const all = fieldsChangedBy(context, index, api);
  const fields = all.map((field) =>
    api.resource === 'secrets' && field.value ? { ...field, value: undefined } : field,
  );
  const rank = ({ path, value }: ChangedField) => {
    if (/metadata.(labels|annotations)/.test(path)) return 2;
    const lastWord = /[^"= ]{2,}$/.exec(String(value ?? ''))?.[0];
    return lastWord !== undefined && mentions(effect, lastWord) ? 0 : 1;
  };
  const ranked = fields.toSorted((one, other) => rank(one) - rank(other));
  const isLabelsOnly = ranked.every((field) => rank(field) === 2);
  return ranked.filter(({ path }) => isLabelsOnly || !path.startsWith('metadata.labels'));
}

/** Whether the API server has refused the request, or has found the object as it asks. */
export function hasChangedNothing(context: Investigation, index: number, api: ApiRequest): boolean {
  const versions = storedVersions(context, index, api) ?? manifestsOf(context, index, api);
  return versions !== undefined && deepEqual(...versions);
}

type Versions = readonly [before: unknown, after: unknown];

/** A request is stored within this many revisions of the whole store; later ones are the work of controllers. */
const MAX_REVISIONS_UNDER_WAY = 40;

/** The stored object before and after a request. @returns undefined if etcd no longer tells */
export function storedVersions(context: Investigation, index: number, api: ApiRequest): Versions | undefined {
  const { revision, input } = context.inputs[index]!;
  if (revision === undefined) return undefined;
  const history = clusterStore(context.state)?.keys.get(keyOf(api))?.revisions ?? [];
  const before = history.findLast(({ modRevision }) => modRevision <= revision);
  const later = context.inputs.slice(index + 1);
  if (before === undefined || later.some((each) => each.input.type === 'restore-etcd')) return undefined;
  const [target = ''] = targetsOf(input);
  const next = later.find((each) => targetsOf(each.input).includes(target))?.revision ?? Number.POSITIVE_INFINITY;
  const end = Math.min(next, revision + MAX_REVISIONS_UNDER_WAY);
  const [old, ...newer] = history
    .filter(({ modRevision }) => modRevision >= before.modRevision && modRevision <= end)
    .map(({ value }) => writtenPart(api, typeof value === 'string' ? { value } : withoutEncryption(value)));
  return [old, newer.find((version) => !deepEqual(version, old)) ?? old];
}

function keyOf({ group, resource, namespace, name }: ApiRequest): string {
  const kind = findKind(resource);
  if (kind?.group === group) return storageKey(kind, namespace, name);
  return ['/registry', group, resource, namespace, name].filter((part) => part !== '').join('/');
}

/** The part of an object that such a request writes. */
function writtenPart({ subresource }: ApiRequest, object: unknown): unknown {
  const { status, metadata, ...rest } = fieldsOf(object);
  if (subresource === 'status' || subresource === 'approval') return status;
  const { managedFields: _fields, resourceVersion: _version, generation: _generation, ...own } = fieldsOf(metadata);
  return { ...rest, metadata: own };
}

/** The manifests of two server-side applies in a row. */
function manifestsOf(context: Investigation, index: number, api: ApiRequest): Versions | undefined {
  const earlier = isApply(api) ? earlierRequest(context, index) : undefined;
  if (earlier === undefined || !isApply(earlier)) return undefined;
  return [writtenPart(api, earlier.request.body), writtenPart(api, api.request.body)];
}

function isApply({ request: { contentType = '' } }: ApiRequest): boolean {
  return contentType.includes('apply-patch');
}

function fieldsChangedBy(context: Investigation, index: number, api: ApiRequest): readonly ChangedField[] {
  const { method, body } = api.request;
  const stored = storedVersions(context, index, api);
  // `kubectl replace` and server-side apply, which Helm uses, send the whole object. Manifests are shorter, since they have no defaults.
  if (method === 'PUT' || isApply(api)) {
    const versions = [manifestsOf(context, index, api), stored].find((each) => each && !deepEqual(...each));
    return versions === undefined ? [] : leaves(difference(...versions));
  }
  const written = Array.isArray(body) ? body.flatMap(leavesOfOperation) : leaves(body);
  const old = new Map(leaves(stored?.[0] ?? {}).map(({ path, value }) => [path, value]));
  const fresh = written.filter(({ path, value }) => old.get(path) !== value);
  return fresh.length > 0 ? fresh : written;
}

/** The change of the same object before this one. */
function earlierRequest({ inputs }: Investigation, index: number): ApiRequest | undefined {
  const [target = ''] = targetsOf(inputs[index]!.input);
  const found = inputs.slice(0, index).findLast((each) => isRealChange(each) && targetsOf(each.input).includes(target));
  return found && apiRequestOf(found.input);
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' ? { ...value } : {};
}

/** Removed fields are null. In a list of words, such as `args`, the others may only have moved. */
function difference(before: unknown, after: unknown): unknown {
  if (typeof after !== 'object' || after === null || typeof before !== 'object') return after ?? null;
  const [old, now] = [fieldsOf(before), fieldsOf(after)];
  const hasMoved = (value: unknown) => Array.isArray(before) && typeof value === 'string' && before.includes(value);
  const changed = Object.keys({ ...now, ...old }).filter(
    (key) => !deepEqual(old[key], now[key]) && !hasMoved(now[key]),
  );
  return Object.fromEntries(changed.map((key) => [key, difference(old[key], now[key])]));
}

/** Fields that say which object or list item is meant, or that the API server writes. */
const NO_CHANGE =
  /^(apiVersion|kind|status|metadata\.(name|annotations|managedFields|uid|resourceVersion|creationTimestamp|generation))|\$|\d\.name$|^conditions\.\d+\.(last|reason|message)/;

function leaves(patch: unknown, path = ''): readonly ChangedField[] {
  if (NO_CHANGE.test(path)) return [];
  if (typeof patch === 'object' && patch !== null)
    return Object.entries(patch).flatMap(([name, value]) => leaves(value, path === '' ? name : `${path}.${name}`));
  return [{ path: path.replace(/^spec\.(template\.spec\.)?/, ''), value: patch ?? null }];
}

/** What one operation of a JSON patch writes. `args[]` is a new last item. */
function leavesOfOperation(operation: unknown): readonly ChangedField[] {
  const { op, path, value } = fieldsOf(operation);
  if (op !== 'add' && op !== 'replace' && op !== 'remove') return [];
  const dotted = String(path).slice(1).replace(/\/-$/, '[]').replaceAll('/', '.').replaceAll('~1', '/');
  return leaves(value, dotted);
}
