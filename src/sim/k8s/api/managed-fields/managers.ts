/**
 * The managers of an object's fields, and how updates and applies change them.
 * @source staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal, sigs.k8s.io/structured-merge-diff/v6/merge/update.go
 */
import { parseTime } from '../../../lib/time/time.ts';
import type { ManagedFieldsEntry } from '../types.ts';
import { compare } from './compare.ts';
import { difference, type FieldSet, fromFieldsV1, isEmptySet, setOf, toFieldsV1, union } from './field-set.ts';
import type { Shape } from './shape.ts';
import { toServedFields, toStoredFields } from './versions.ts';

/** Identity of a manager: an entry of `metadata.managedFields` without its fields. */
export interface Writer {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  /** Empty for the main resource. */
  readonly subresource: string;
}

export interface Managed {
  readonly writer: Writer;
  readonly set: FieldSet;
  readonly time: string | undefined;
}

/** By `identityOf`. */
export type Managers = ReadonlyMap<string, Managed>;

/** How a resource or subresource is written. */
export interface WriteContext {
  readonly shape: Shape;
  /** Drops fields that a write to this (sub)resource cannot change. */
  readonly filter: (set: FieldSet) => FieldSet;
}

/** Key of a manager. An applier keeps its entry when it changes the API version; an updater does not. */
export function identityOf({ manager, operation, apiVersion, subresource }: Writer): string {
  return JSON.stringify({
    manager,
    operation,
    ...(operation === 'Update' && { apiVersion }),
    ...(subresource !== '' && { subresource }),
  });
}

export function readManagers(entries: readonly ManagedFieldsEntry[]): Managers | undefined {
  const managers = new Map<string, Managed>();
  for (const { manager, operation, apiVersion, subresource = '', time, fieldsType, fieldsV1 } of entries) {
    if ((operation !== 'Apply' && operation !== 'Update') || !apiVersion || fieldsType !== 'FieldsV1') return undefined;
    const writer = { manager: manager ?? '', operation, apiVersion, subresource };
    managers.set(identityOf(writer), { writer, set: toStoredFields(fromFieldsV1(fieldsV1), apiVersion), time });
  }
  return managers;
}

/** Converts managers to `metadata.managedFields`: appliers first, then by time and name. */
export function writeManagers(managers: Managers): readonly ManagedFieldsEntry[] {
  return [...managers.values()].sort(compareManaged).map(({ writer, set, time }) => ({
    ...(writer.manager !== '' && { manager: writer.manager }),
    operation: writer.operation,
    apiVersion: writer.apiVersion,
    ...(time !== undefined && { time }),
    fieldsType: 'FieldsV1',
    fieldsV1: toFieldsV1(toServedFields(set, writer.apiVersion)),
    ...(writer.subresource !== '' && { subresource: writer.subresource }),
  })) as readonly ManagedFieldsEntry[];
}

function compareManaged(left: Managed, right: Managed): number {
  const seconds = ({ time }: Managed) => parseTime(time) ?? 0;
  const key = ({ writer }: Managed) => [writer.manager, writer.apiVersion, writer.subresource].join('\0');
  if (left.writer.operation !== right.writer.operation) return left.writer.operation === 'Apply' ? -1 : 1;
  return seconds(left) - seconds(right) || (key(left) < key(right) ? -1 : 1);
}

/**
 * Managers after an update: the writer becomes the only manager of the fields it changed.
 * @param before  the object before the update; for a new one, an empty object
 * @param after   the object sent by the writer
 */
export function managersAfterUpdate(
  writing: WriteContext,
  managers: Managers,
  before: unknown,
  after: unknown,
  writer: Writer,
  time: string,
): Managers {
  const { added, modified, removed } = compare(writing.shape, before, after);
  const changed = writing.filter(union(added, modified));
  const lost = union(changed, writing.filter(removed));
  const next = new Map<string, Managed>();
  for (const [id, managed] of managers) {
    const set = difference(managed.set, lost);
    if (!isEmptySet(set)) next.set(id, set === managed.set ? managed : { ...managed, set });
  }
  const own = difference(changed, NEVER_MANAGED);
  if (isEmptySet(own)) return capped(next);
  const id = identityOf(writer);
  const last = next.get(id);
  // Like in the real server, a write through the scale subresource loses the time.
  const at = writer.subresource === 'scale' ? last?.time : time;
  next.set(id, { writer, set: union(own, last?.set ?? own), time: at });
  return capped(next);
}

/** Fields set by the server, which have no manager. */
export const NEVER_MANAGED: FieldSet = setOf(
  ['f:apiVersion'],
  ['f:kind'],
  ['f:metadata'],
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    // Only deletions set these two, and they are not recorded as managers.
    'deletionGracePeriodSeconds',
    'deletionTimestamp',
    'selfLink',
    'uid',
    'clusterName',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map((name) => ['f:metadata', `f:${name}`]),
);

const MAX_UPDATERS = 10;

/** Merges the oldest of more than ten updaters into one entry, `ancient-changes`. */
function capped(managers: Map<string, Managed>): Managers {
  const updaters = [...managers.values()].filter(({ writer }) => writer.operation === 'Update').sort(compareManaged);
  const oldest = new Map<string, Managed>();
  let count = updaters.length;
  for (const managed of updaters) {
    if (count <= MAX_UPDATERS) break;
    const { apiVersion } = managed.writer;
    const first = oldest.get(apiVersion);
    if (first === undefined) {
      oldest.set(apiVersion, managed);
      continue;
    }
    const writer: Writer = { manager: 'ancient-changes', operation: 'Update', apiVersion, subresource: '' };
    const merged = managers.get(identityOf(writer));
    if (merged === undefined) managers.delete(identityOf(first.writer));
    managers.set(identityOf(writer), { writer, set: union((merged ?? first).set, managed.set), time: managed.time });
    managers.delete(identityOf(managed.writer));
    count--;
  }
  return managers;
}
