/**
 * The multi-version key-value store: every change of a key gets a revision, and the state at any revision that is not compacted can
 * be read. A transaction is one revision, however many keys it changes.
 * Applying the same requests in the same order gives equal stores on every member.
 * @source etcd:server/storage/mvcc
 */

import { listOfFrozen } from '../../../kernel/clone.ts';
import {
  type EtcdError,
  type EtcdId,
  type EtcdKeyValue,
  type EtcdValue,
  etcdErrors,
} from '../../api/protocols/etcd.ts';
import { createKeyIndex, insertKey, type KeyHistory, type KeyIndex, removeKey, visitRange } from './key-index.ts';
import { hashText, measureValue } from './value-size.ts';

/** One change of a key, frozen: the key-value as returned to clients, with its size and hash. Version 0 is a tombstone. */
export interface StoredKeyValue extends EtcdKeyValue {
  readonly sizeBytes: number;
  readonly hash: number;
}

export interface Mvcc {
  /** Revision of the last change; 1 for an empty store. */
  revision: number;
  /** Older revisions cannot be read; 0 when never compacted. */
  compactRevision: number;
  keys: Map<string, KeyHistory>;
  index: KeyIndex;
  /** All changes since `compactRevision`, in order, for watches that start in the past. */
  log: StoredKeyValue[];
  /** Size of all stored revisions. */
  inUseBytes: number;
  /** Size of the database file, which only defragmentation reduces. */
  fileBytes: number;
  /** Sum of the hashes of all stored revisions: equal stores have equal hashes. */
  hash: number;
}

const PAGE_BYTES = 4096;
/** Buckets and free list of an empty database. */
const EMPTY_FILE_BYTES = 5 * PAGE_BYTES;
/** Size of the key, its revisions and its page slot, besides the value. */
const RECORD_OVERHEAD_BYTES = 64;
const NO_LEASE: EtcdId = '0';

export function createMvcc(): Mvcc {
  return {
    revision: 1,
    compactRevision: 0,
    keys: new Map(),
    index: createKeyIndex(),
    log: listOfFrozen([]),
    inUseBytes: 0,
    fileBytes: EMPTY_FILE_BYTES,
    hash: 0,
  };
}

/** A write transaction: its changes share one revision. */
export interface WriteTxn {
  readonly revision: number;
  readonly changes: StoredKeyValue[];
}

export function beginWrite(mvcc: Mvcc): WriteTxn {
  return { revision: mvcc.revision + 1, changes: [] };
}

/** Ends a transaction. The revision advances if anything changed. Returns the changes in order. */
export function endWrite(mvcc: Mvcc, txn: WriteTxn): readonly StoredKeyValue[] {
  if (txn.changes.length > 0) {
    mvcc.revision = txn.revision;
    const needed = EMPTY_FILE_BYTES + pages(mvcc.inUseBytes);
    if (needed > mvcc.fileBytes) mvcc.fileBytes = needed;
  }
  return txn.changes;
}

export function put(mvcc: Mvcc, txn: WriteTxn, key: string, value: EtcdValue, lease: EtcdId): StoredKeyValue {
  const history = mvcc.keys.get(key);
  const before = history?.revisions[history.revisions.length - 1];
  const exists = before !== undefined && before.version > 0;
  const createRevision = exists ? before.createRevision : txn.revision;
  const version = exists ? before.version + 1 : 1;
  const stored = record(key, createRevision, txn.revision, version, value, lease);
  append(mvcc, txn, history, stored);
  return stored;
}

/** Deletes the existing keys in a range. Returns their last values. */
export function deleteRange(mvcc: Mvcc, txn: WriteTxn, key: string, rangeEnd: string | undefined): StoredKeyValue[] {
  const deleted: StoredKeyValue[] = [];
  visitKeys(mvcc, key, rangeEnd, (history) => {
    const newest = history.revisions[history.revisions.length - 1]!;
    if (newest.version > 0) deleted.push(newest);
    return true;
  });
  for (const { key: name } of deleted) {
    append(mvcc, txn, mvcc.keys.get(name), record(name, 0, txn.revision, 0, '', NO_LEASE));
  }
  return deleted;
}

/** How many revisions a member may lag and still share records; a thousand kubelets write at the same moment. */
const SHARED_REVISIONS = 4_096;
/** The latest records by revision. All members apply the same changes, so they share the record that the first one created. */
const newest: (StoredKeyValue | undefined)[] = new Array<undefined>(SHARED_REVISIONS).fill(undefined);

function record(
  key: string,
  createRevision: number,
  modRevision: number,
  version: number,
  value: EtcdValue,
  lease: EtcdId,
): StoredKeyValue {
  const known = newest[modRevision % SHARED_REVISIONS];
  if (
    known !== undefined &&
    known.modRevision === modRevision &&
    known.value === value &&
    known.key === key &&
    known.version === version &&
    known.createRevision === createRevision &&
    known.lease === lease
  )
    return known;
  const measure = measureValue(value);
  let hash = hashText(key, measure.hash);
  hash = Math.imul(hash ^ modRevision, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13) ^ version ^ Math.imul(createRevision, 31), 0xc2b2ae35);
  const stored = Object.freeze({
    key,
    createRevision,
    modRevision,
    version,
    value,
    lease,
    sizeBytes: RECORD_OVERHEAD_BYTES + key.length + measure.sizeBytes,
    hash: (hash ^ (hash >>> 16)) >>> 0,
  });
  newest[modRevision % SHARED_REVISIONS] = stored;
  return stored;
}

/** Adds the size and the hash. */
export function measured({ key, createRevision, modRevision, version, value, lease }: EtcdKeyValue): StoredKeyValue {
  return record(key, createRevision, modRevision, version, value, lease);
}

function append(mvcc: Mvcc, txn: WriteTxn, history: KeyHistory | undefined, stored: StoredKeyValue): void {
  if (history === undefined) {
    const fresh: KeyHistory = { key: stored.key, revisions: [stored] };
    mvcc.keys.set(stored.key, fresh);
    insertKey(mvcc.index, fresh);
  } else {
    history.revisions.push(stored);
  }
  mvcc.log.push(stored);
  mvcc.inUseBytes += stored.sizeBytes;
  mvcc.hash = (mvcc.hash + stored.hash) >>> 0;
  txn.changes.push(stored);
}

/** Fills an empty store with the current values of all keys, as right after a compaction at `revision`. */
export function loadKeys(mvcc: Mvcc, keyValues: readonly EtcdKeyValue[], revision: number): void {
  loadHistory(mvcc, keyValues.map(measured), revision, revision);
}

/** Fills an empty store with the records of another. They keep their sizes and hashes, so that the two stores compare as equal. */
export function loadHistory(
  mvcc: Mvcc,
  records: readonly StoredKeyValue[],
  revision: number,
  compactRevision: number,
): void {
  const txn = beginWrite(mvcc);
  for (const stored of records.toSorted(byChange)) append(mvcc, txn, mvcc.keys.get(stored.key), stored);
  endWrite(mvcc, txn);
  mvcc.revision = revision;
  mvcc.compactRevision = compactRevision;
  mvcc.log = listOfFrozen(mvcc.log.slice(logPosition(mvcc, compactRevision)));
}

function byChange(left: EtcdKeyValue, right: EtcdKeyValue): number {
  return left.modRevision - right.modRevision;
}

/** Visits the histories in a range: one key without `rangeEnd`; all keys from `key` on when it is '\0'. */
export function visitKeys(
  mvcc: Mvcc,
  key: string,
  rangeEnd: string | undefined,
  visit: (history: KeyHistory) => boolean,
): void {
  if (rangeEnd === undefined || rangeEnd === '') {
    const history = mvcc.keys.get(key);
    if (history !== undefined) visit(history);
  } else {
    visitRange(mvcc.index, key, rangeEnd === '\0' ? '' : rangeEnd, visit);
  }
}

/** The value of a key at a revision; undefined when the key did not exist then. */
export function valueAt(history: KeyHistory, revision: number): StoredKeyValue | undefined {
  const { revisions } = history;
  for (let i = revisions.length - 1; i >= 0; i--) {
    const candidate = revisions[i]!;
    if (candidate.modRevision <= revision) return candidate.version > 0 ? candidate : undefined;
  }
  return undefined;
}

/** The current value of a key, including changes of the open transaction. */
export function currentValue(mvcc: Mvcc, key: string): StoredKeyValue | undefined {
  const history = mvcc.keys.get(key);
  if (history === undefined) return undefined;
  const newest = history.revisions[history.revisions.length - 1]!;
  return newest.version > 0 ? newest : undefined;
}

/** The value before a change, unless it is compacted. */
export function previousValue(mvcc: Mvcc, change: StoredKeyValue): StoredKeyValue | undefined {
  const history = mvcc.keys.get(change.key);
  return history === undefined ? undefined : valueAt(history, change.modRevision - 1);
}

/** Position in `log` of the first change at or after a revision. */
export function logPosition(mvcc: Mvcc, revision: number): number {
  let low = 0;
  let high = mvcc.log.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (mvcc.log[middle]!.modRevision < revision) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Removes all values superseded at or before `revision`, so that older revisions can no longer be read.
 * @returns an error when the revision is already compacted or in the future
 */
export function compact(mvcc: Mvcc, revision: number): EtcdError | undefined {
  if (revision <= mvcc.compactRevision) return etcdErrors.compacted;
  if (revision > mvcc.revision) return etcdErrors.futureRevision;
  mvcc.compactRevision = revision;
  const end = logPosition(mvcc, revision + 1);
  for (let i = 0; i < end; i++) forgetSuperseded(mvcc, mvcc.log[i]!.key, revision);
  mvcc.log = listOfFrozen(mvcc.log.slice(logPosition(mvcc, revision)));
  return undefined;
}

function forgetSuperseded(mvcc: Mvcc, key: string, revision: number): void {
  const history = mvcc.keys.get(key);
  if (history === undefined) return;
  const { revisions } = history;
  let keep = revisions.length - 1;
  while (keep >= 0 && revisions[keep]!.modRevision > revision) keep--;
  if (keep < 0) return;
  if (revisions[keep]!.version === 0) keep++;
  for (let i = 0; i < keep; i++) {
    mvcc.inUseBytes -= revisions[i]!.sizeBytes;
    mvcc.hash = (mvcc.hash - revisions[i]!.hash) >>> 0;
  }
  if (keep === revisions.length) {
    mvcc.keys.delete(key);
    removeKey(mvcc.index, key);
  } else if (keep > 0) {
    history.revisions = revisions.slice(keep);
  }
}

/** Hash of the stored revisions up to `revision`. */
export function hashAt(mvcc: Mvcc, revision: number): number {
  if (revision >= mvcc.revision) return mvcc.hash;
  let hash = 0;
  for (const history of mvcc.keys.values()) {
    for (const stored of history.revisions) {
      if (stored.modRevision <= revision) hash = (hash + stored.hash) >>> 0;
    }
  }
  return hash;
}

export function fileSizeInUseBytes(mvcc: Mvcc): number {
  return Math.min(mvcc.fileBytes, EMPTY_FILE_BYTES - PAGE_BYTES + pages(mvcc.inUseBytes));
}

/** Shrinks the file to the space in use after compaction. */
export function defragment(mvcc: Mvcc): void {
  mvcc.fileBytes = EMPTY_FILE_BYTES + pages(mvcc.inUseBytes);
}

function pages(bytes: number): number {
  return Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
}

/** A copy for a snapshot to a lagging member; shares the frozen changes. */
export function copyMvcc(mvcc: Mvcc): Mvcc {
  const copy = createMvcc();
  copy.revision = mvcc.revision;
  copy.compactRevision = mvcc.compactRevision;
  copy.log = listOfFrozen([...mvcc.log]);
  copy.inUseBytes = mvcc.inUseBytes;
  copy.fileBytes = mvcc.fileBytes;
  copy.hash = mvcc.hash;
  for (const chunk of mvcc.index.chunks) {
    const histories = chunk.map((history) => ({ key: history.key, revisions: [...history.revisions] }));
    copy.index.chunks.push(histories);
    for (const history of histories) copy.keys.set(history.key, history);
  }
  return copy;
}
