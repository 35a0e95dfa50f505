/** Reads an object's revisions with their writers, and the manager of each field. */

import type { FieldDifference } from '../../../sim/cluster/observe/compare.ts';
import type { EtcdEntry } from '../../../sim/cluster/observe/etcd.ts';
import type { StoredObject } from '../../../sim/cluster/observe/revisions.ts';
import { type Writer, writersOf } from '../../../sim/cluster/observe/revisions.ts';
import type { Trace } from '../../../sim/cluster/world.ts';
import { pathsOf } from '../../../sim/k8s/api/managed-fields/field-set.ts';
import { managersOf } from '../../../sim/k8s/api/managed-fields/ledger.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';

export interface HistoryTab {
  readonly kind: 'history';
  /** Newest first. */
  readonly steps: readonly HistoryStep[];
  /** Revisions before this one were compacted; 0 if none. */
  readonly compacted: number;
}

export interface HistoryStep {
  readonly revision: number;
  readonly what: 'changed' | 'created' | 'deleted' | 'kept';
  /** Undefined if it is no longer in the trace. */
  readonly writer: Writer | undefined;
  readonly fields: readonly FieldDifference[];
}

export interface FieldsTab {
  readonly kind: 'fields';
  /** Fields by manager, the most recent writer first. */
  readonly owners: readonly {
    /** As in `metadata.managedFields`; empty if no longer known. */
    readonly manager: string;
    readonly fields: readonly { readonly path: string; readonly revision: number }[];
  }[];
}

export function historyTabOf(found: StoredObject, trace: Trace): HistoryTab {
  const writers = writersOf(trace);
  const steps = found.revisions.map((stored, at): HistoryStep => {
    const before = found.revisions[at - 1];
    return {
      revision: stored.modRevision,
      what: whatOf(stored, before),
      writer: writers.get(stored.modRevision),
      fields: stored.version === 0 || !before || before.version === 0 ? [] : changesOf(before, stored),
    };
  });
  const isCut = steps[0]?.what === 'kept';
  return { kind: 'history', steps: steps.reverse(), compacted: isCut ? found.store.compactRevision : 0 };
}

function whatOf({ version }: EtcdEntry, before: EtcdEntry | undefined): HistoryStep['what'] {
  if (version === 0) return 'deleted';
  if (version === 1) return 'created';
  return before ? 'changed' : 'kept';
}

/** Groups fields by their manager in `metadata.managedFields`, or by their last writer if they have none. */
export function fieldsTabOf(found: StoredObject, trace: Trace): FieldsTab {
  const last = lastChanges(found);
  const owners = new Map<string, { path: string; revision: number }[]>();
  const add = (manager: string, path: string, revision: number) => {
    owners.set(manager, [...(owners.get(manager) ?? []), { path, revision }]);
  };
  const managed = new Set<string>();
  for (const { writer, set } of managersOf(found.object).values()) {
    for (const path of new Set(pathsOf(set).map((one) => headOf(plainPath(one))))) {
      managed.add(path);
      add(writer.manager, path, last.get(path) ?? oldestOf(found));
    }
  }
  const writers = writersOf(trace);
  for (const [path, revision] of last)
    if (!managed.has(path)) add(writers.get(revision)?.manager ?? '', path, revision);
  const tabs = [...owners].map(([manager, fields]) => ({
    manager,
    fields: fields.sort((a, b) => b.revision - a.revision),
  }));
  return { kind: 'fields', owners: tabs.sort((a, b) => newestOf(b.fields) - newestOf(a.fields)) };
}

/** @returns the revision of each field's last change */
function lastChanges(found: StoredObject): Map<string, number> {
  const last = new Map<string, number>();
  const alive = found.revisions.slice(found.revisions.findLastIndex(({ version }) => version === 0) + 1);
  for (const [at, stored] of alive.entries()) {
    const before = alive[at - 1];
    const paths = before
      ? changesOf(before, stored).map(({ path }) => path)
      : leavesOf(stored.value as unknown as KubeObject);
    for (const path of paths) last.set(headOf(path), stored.modRevision);
  }
  return last;
}

function oldestOf({ revisions }: StoredObject): number {
  return revisions.find(({ version }) => version > 0)?.modRevision ?? 0;
}

function newestOf(fields: readonly { readonly revision: number }[]): number {
  return Math.max(0, ...fields.map(({ revision }) => revision));
}

/** Converts `f:status`, `f:conditions`, `k:{"type":"Ready"}` to `status.conditions[Ready]`. */
function plainPath(path: readonly string[]): string {
  return path.reduce((text, element) => {
    const content = element.slice(2);
    if (element.startsWith('f:')) return joined(text, content);
    const value: unknown = JSON.parse(content);
    return `${text}[${String(typeof value === 'object' && value !== null ? Object.values(value)[0] : value)}]`;
  }, '');
}

/** Shortens `status.conditions[Ready].reason` to `status.conditions[Ready]`, because one writer sets all of its fields. */
function headOf(path: string): string {
  return /^[^.[]+(\.[^.[]+(\[[^\]]*\])?)?/.exec(path)?.[0] ?? path;
}

const changes = new WeakMap<EtcdEntry, readonly FieldDifference[]>();

/** Cached differences; revisions are immutable. */
function changesOf(before: EtcdEntry, after: EtcdEntry): readonly FieldDifference[] {
  let found = changes.get(after);
  if (!found) {
    found = differencesOf(before.value, after.value, '');
    changes.set(after, found);
  }
  return found;
}

/** Fields maintained by the server, which show no intended change. */
const bookkeeping =
  /^metadata\.(managedFields|resourceVersion|generation|uid|creationTimestamp)$|\.(last(Transition|Heartbeat|Probe|Update)Time|observedGeneration)$/;

function differencesOf(before: unknown, after: unknown, path: string): FieldDifference[] {
  if (before === after || bookkeeping.test(path)) return [];
  const [old, fresh] = [branchesOf(before), branchesOf(after)];
  if (old && fresh) {
    return [...new Set([...old.keys(), ...fresh.keys()])].flatMap((key) =>
      differencesOf(old.get(key), fresh.get(key), joined(path, key)),
    );
  }
  const [was, is] = [textOf(before), textOf(after)];
  return was === is ? [] : [{ path, before: was, after: is }];
}

function leavesOf(value: unknown, path = ''): string[] {
  if (bookkeeping.test(path)) return [];
  const branches = branchesOf(value);
  if (!branches || branches.size === 0) return path === '' ? [] : [path];
  return [...branches].flatMap(([key, child]) => leavesOf(child, joined(path, key)));
}

/** @returns an object's fields by name, or a list's items by their `name` or `type`, because indexes may shift */
function branchesOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (Array.isArray(value)) {
    return new Map(value.map((item: unknown, index) => [`[${nameOf(item) ?? index}]`, item]));
  }
  return typeof value === 'object' && value !== null ? new Map(Object.entries(value)) : undefined;
}

function nameOf(item: unknown): string | undefined {
  if (typeof item !== 'object' || item === null) return undefined;
  const { name, type, key, uid } = item as Readonly<Record<string, unknown>>;
  const found = name ?? type ?? key ?? uid;
  return typeof found === 'string' ? found : undefined;
}

function joined(path: string, key: string): string {
  return path === '' ? key : key.startsWith('[') ? `${path}${key}` : `${path}.${key}`;
}

function textOf(value: unknown): string {
  if (value === undefined) return '';
  return typeof value === 'string' ? value : JSON.stringify(value);
}
