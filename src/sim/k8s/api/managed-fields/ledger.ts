/**
 * Computes `metadata.managedFields` only on demand. Kubelets and controllers write constantly, but managedFields are rarely read,
 * so each object carries a ledger of its recent writes instead, from which the field sets are computed on demand.
 * The ledger is stored under a symbol: copies of the object keep it, and loops over its fields skip it.
 */

import { formatTime } from '../../../lib/time/time.ts';
import { emptyObject } from '../encoding/decode.ts';
import type { Kind } from '../kind.ts';
import { mustTypeSchema } from '../schema.ts';
import type { KubeObject, ManagedFieldsEntry, ObjectMeta } from '../types.ts';
import { type Managers, managersAfterUpdate, readManagers, type Writer, writeManagers } from './managers.ts';
import { type Written, writingOf, writtenOf } from './reset-fields.ts';

export const LEDGER: unique symbol = Symbol('managed fields');

export interface Ledger {
  readonly about: Written;
  /** Managers before `writes`. */
  readonly managers: Managers;
  readonly writes: readonly Write[];
}

/** One update: the top-level fields it changed, before and after. */
export interface Write {
  readonly writer: Writer;
  readonly atMs: number;
  /** Undefined for the creation. */
  readonly before: Parts | undefined;
  readonly after: Parts;
}

type Parts = Readonly<Record<string, unknown>>;

/** An object as stored, with its ledger. */
export interface Recorded {
  readonly [LEDGER]?: Ledger | undefined;
}

const NOBODY: Managers = new Map();
/** When there are more writes, the managers are computed for the older half. */
const MAX_WRITES = 16;
/**
 * Number of consecutive writes by one manager that are kept separately; further ones are merged into the last. Merging loses fields that
 * were changed and changed back, which the manager should own. So the writes of kubectl, which are few, are never merged.
 */
const MAX_RUN = 3;

export function ledgerOf(object: KubeObject | undefined): Ledger | undefined {
  return (object as Recorded | undefined)?.[LEDGER];
}

/** A ledger with explicit managers; undefined when there are none, which ends the tracking. */
export function ledgerWith(about: Written, managers: Managers): Ledger | undefined {
  return managers.size === 0 ? undefined : { about, managers, writes: [] };
}

/** Whether managedFields were set explicitly (by an apply or a reset). Then they are stored even if the object is unchanged. */
export function hasExplicitManagers(ledger: Ledger | undefined): boolean {
  return ledger === undefined || ledger.writes.length === 0;
}

/** Whether the value is an object with a ledger. */
export function isRecorded(value: unknown): value is KubeObject {
  return typeof value === 'object' && value !== null && (value as Recorded)[LEDGER] !== undefined;
}

/** The kind of a custom resource that was read as text is unknown until its next write. */
const UNKNOWN_KIND: Written = Object.freeze({ schema: '', plural: '', subresources: [] });

/** Converts the `managedFields` of an object that was read as text, for example from a snapshot, to a ledger. */
export function withReadLedger(object: KubeObject, kind: Kind | undefined): KubeObject {
  const about = kind === undefined ? UNKNOWN_KIND : writtenOf(kind);
  const { managedFields, ...metadata } = object.metadata;
  return { ...object, metadata, [LEDGER]: ledgerWith(about, readManagers(managedFields ?? []) ?? NOBODY) };
}

/**
 * The ledger of an object after an update; undefined when a client has reset managedFields, so nothing is tracked.
 * @param old     the object before the update; undefined for a new one
 * @param wanted  the object sent by the client, with defaults; changes by admission have no manager
 */
export function recordWrite(
  kind: Kind,
  old: KubeObject | undefined,
  wanted: KubeObject,
  writer: Writer,
  atMs: number,
): Ledger | undefined {
  const ledger = ledgerOf(old);
  if (old === undefined) {
    const write = { writer, atMs, before: undefined, after: changedParts(NOTHING, wanted) };
    return { about: writtenOf(kind), managers: NOBODY, writes: [write] };
  }
  if (ledger === undefined) return undefined;
  const write = { writer, atMs, before: changedParts(wanted, old), after: changedParts(old, wanted) };
  const { managers, writes } = ledger;
  const about = ledger.about.plural === '' ? writtenOf(kind) : ledger.about;
  const maxRun = writer.subresource === 'status' ? 1 : MAX_RUN;
  if (isRun(writes, writer, maxRun) && !writer.manager.startsWith('kubectl')) {
    const last = writes[writes.length - 1]!;
    return { about, managers, writes: [...writes.slice(0, -1), joined(last, write)] };
  }
  if (writes.length < MAX_WRITES) return { about, managers, writes: [...writes, write] };
  const older = MAX_WRITES / 2;
  return {
    about,
    managers: computeManagers({ about, managers, writes: writes.slice(0, older) }),
    writes: [...writes.slice(older), write],
  };
}

const NOTHING: Parts = {};

/** The top-level fields of `to` that differ from those of `from`. */
function changedParts(from: Parts, to: Parts): Parts {
  const parts: Record<string, unknown> = {};
  for (const name in to) if (to[name] !== from[name]) parts[name] = to[name];
  return parts;
}

function isRun(writes: readonly Write[], writer: Writer, length: number): boolean {
  for (let i = 1; i <= length; i++) {
    const write = writes[writes.length - i];
    if (write?.before === undefined) return false;
    const { manager, subresource, apiVersion } = write.writer;
    if (manager !== writer.manager || subresource !== writer.subresource || apiVersion !== writer.apiVersion)
      return false;
  }
  return true;
}

function joined(first: Write, second: Write): Write {
  const before: Record<string, unknown> = { ...first.before };
  for (const name in second.before) if (!(name in first.after) && !(name in before)) before[name] = second.before[name];
  return { writer: second.writer, atMs: second.atMs, before, after: { ...first.after, ...second.after } };
}

/** The managers of an object. */
export function managersOf(object: KubeObject): Managers {
  const ledger = ledgerOf(object);
  return ledger === undefined ? NOBODY : computeManagers(ledger);
}

const computedManagers = new WeakMap<Ledger, Managers>();

function computeManagers(ledger: Ledger): Managers {
  let managers = computedManagers.get(ledger);
  if (managers !== undefined) return managers;
  managers = ledger.managers;
  for (const { writer, atMs, before, after } of ledger.writes) {
    // Once an object has no managers, only an apply starts tracking again.
    if (managers.size === 0 && before !== undefined) continue;
    const writing = writingOf(ledger.about, writer.subresource);
    const old = before ?? emptyObject(ledger.about.schema);
    managers = managersAfterUpdate(writing, managers, old, after, writer, formatTime(atMs));
  }
  computedManagers.set(ledger, managers);
  return managers;
}

const entries = new WeakMap<Ledger, readonly ManagedFieldsEntry[]>();

/** `metadata.managedFields` for clients; undefined when there are none. */
export function managedFieldsOf(object: KubeObject): readonly ManagedFieldsEntry[] | undefined {
  const ledger = ledgerOf(object);
  if (ledger === undefined) return undefined;
  let written = entries.get(ledger);
  if (written === undefined) {
    written = writeManagers(computeManagers(ledger));
    entries.set(ledger, written);
  }
  return written.length === 0 ? undefined : written;
}

const shown = new WeakMap<KubeObject, KubeObject>();

/** The object for clients outside the simulation: `managedFields` is a getter that computes them. Cached per object. */
export function withManagedFields(object: KubeObject): KubeObject {
  if (ledgerOf(object) === undefined) return object;
  let whole = shown.get(object);
  if (whole === undefined) {
    const { [LEDGER]: _ledger, kind, apiVersion, metadata, ...rest } = object as KubeObject & Recorded;
    whole = Object.freeze({ kind, apiVersion, metadata: inOrder(object, metadata), ...rest });
    shown.set(object, whole);
  }
  return whole;
}

/** Orders the metadata fields as Go does. */
function inOrder(object: KubeObject, metadata: ObjectMeta): ObjectMeta {
  const ordered: Record<string, unknown> = {};
  for (const { name } of mustTypeSchema('meta.ObjectMeta').fields) {
    const value = metadata[name as keyof ObjectMeta];
    if (value !== undefined) ordered[name] = value;
  }
  const get = () => managedFieldsOf(object);
  return Object.defineProperty(ordered, 'managedFields', { enumerable: true, get }) as unknown as ObjectMeta;
}
