/** Reads the output of `kubectl get … -o yaml` or `-o json`: Lists, single objects, or several of them in one file. */
import { loadAll } from 'js-yaml';
import { decodeObject } from '../api/decode.ts';
import { fieldErrorText } from '../api/field-error.ts';
import { kindOf } from '../api/kinds.ts';
import { parseTime } from '../api/time.ts';
import type { KubeObject } from '../api/types.ts';
import { EPOCH_MS } from '../kernel/units.ts';
import { at, has, isObject, list, objects, text } from '../kubectl/fields.ts';
import { asStored, type Dump, nameOf, note, put } from './dump.ts';

/** CustomResourceDefinitions nest deeply. */
const MAX_DEPTH = 200;
/** kubectl writes no aliases. The limit keeps a small file from expanding to a huge one. */
const MAX_ALIASES = 100;

/** Whether a text contains API objects. A cluster file has no `apiVersion`. */
export function isDump(content: string): boolean {
  return /^(?:- )?apiVersion:|^items:|"apiVersion"\s*:|^\{.*\bapiVersion:/m.test(content);
}

/** @returns the objects, or an error message */
export function readObjects(content: string): readonly KubeObject[] | string {
  let documents: readonly unknown[];
  try {
    documents = documentsIn(content);
  } catch (error) {
    // The parsers go on to quote the file, which may contain Secrets.
    const [reason] = String(error instanceof Error ? error.message : error).split(/\n|, (?:\.\.\.)?"/);
    return `not YAML or JSON: ${reason}`;
  }
  const items = documents.filter((document) => document !== null && document !== undefined).flatMap(itemsOf);
  const isWhole = (item: unknown) => ['apiVersion', 'kind'].every((field) => typeof at(item, field) === 'string');
  const wrong = items.findIndex((item) => !isWhole(item) || typeof at(item, 'metadata', 'name') !== 'string');
  if (wrong >= 0)
    return `object ${wrong + 1} has no apiVersion, kind or metadata.name; is this the whole output of kubectl get … -A -o yaml?`;
  return items.length === 0
    ? 'the list has no objects; make it with kubectl get all,nodes -A -o yaml'
    : (items as KubeObject[]);
}

function documentsIn(content: string): readonly unknown[] {
  // `kubectl get … >> dump.yaml` appends a List without a separator.
  if (!/^\s*[{[]\s*["{]/.test(content)) {
    const separated = content.replace(/^(?=apiVersion: v1\r?\nitems:)/gm, '---\n');
    return loadAll(separated, { maxDepth: MAX_DEPTH, maxAliases: MAX_ALIASES });
  }
  return content.split(/(?<=^\}|^\{.*\})\s*^(?=\{)/m).map((part): unknown => JSON.parse(part));
}

/** Items of a typed list, such as the PodList of `kubectl get --raw`, have no kind of their own. */
function itemsOf(document: unknown): readonly unknown[] {
  if (Array.isArray(document)) return document.flatMap(itemsOf);
  if (!isObject(document) || !('items' in document) || has(document, 'metadata', 'name')) return [document];
  const kind = text(document, 'kind').replace(/List$/, '');
  const type = kind === '' ? {} : { apiVersion: document['apiVersion'], kind };
  return list(document, 'items').flatMap((item) => itemsOf(isObject(item) ? { ...type, ...item } : item));
}

/** Decodes the objects as the API server does. Those that it could not have stored are left out, with a note. */
export function createDump(given: readonly KubeObject[]): Dump {
  const takenMs = given.reduce((latest, object) => Math.max(latest, latestTime(object)), 0) || EPOCH_MS;
  const dump: Dump = { objects: new Map(), notes: new Map(), takenMs };
  for (const object of given) {
    const stored = decoded(object, takenMs);
    if (typeof stored === 'string') note(dump, 'invalid', `${object.kind} ${nameOf(object)} (${stored})`);
    else put(dump, stored);
  }
  return dump;
}

function latestTime(object: KubeObject): number {
  const times = [
    text(object, 'metadata', 'creationTimestamp'),
    text(object, 'spec', 'renewTime').replace(/\.\d+/, ''),
    text(object, 'status', 'lastScheduleTime'),
    ...objects(object, 'status', 'conditions').flatMap((condition) => [
      text(condition, 'lastHeartbeatTime'),
      text(condition, 'lastTransitionTime'),
    ]),
  ];
  return Math.max(...times.map((time) => parseTime(time) ?? 0));
}

/** @returns the object as etcd stores it, or what is wrong with it */
function decoded(given: KubeObject, nowMs: number): KubeObject | string {
  const { resourceVersion: _version, managedFields: _managers, ...metadata } = given.metadata;
  const kind = kindOf(given.apiVersion, given.kind);
  if (kind === undefined) {
    const custom = decodeObject('meta.ObjectMeta', metadata);
    return custom.ok ? asStored({ ...given, metadata: { ...metadata, ...custom.value } }, nowMs) : custom.error;
  }
  const namespace = kind.namespaced ? (metadata.namespace ?? 'default') : undefined;
  const result = decodeObject(kind.schema, { ...given, metadata: { ...metadata, namespace } });
  if (!result.ok) return result.error;
  const hasStatus = has(given, 'status');
  const object = asStored({ ...result.value, ...(!hasStatus && { status: undefined }) }, nowMs);
  // Another release of Kubernetes may have accepted values that ours refuses. Only missing fields would break the controllers.
  const errors = kind.stored && kind.kind !== 'Secret' ? kind.validate(object) : [];
  const error = errors.find(({ type }) => metadata.uid === undefined || type === 'FieldValueRequired');
  return error === undefined ? (kind.conversion?.toStored(object) ?? object) : fieldErrorText(error);
}
