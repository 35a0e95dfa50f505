/**
 * A data directory as files. etcd keeps its data as an `EtcdDisk`, and each read computes the files from it. They hold all of
 * the data as JSON, so a copy made with any tool is a data directory too: etcd reads it when it starts there.
 * @source etcd:server/storage/datadir/datadir.go, etcd:server/storage/wal/wal.go, etcd:server/storage/wal/file_pipeline.go
 */

import { deepFreeze, listOfFrozen } from '../../kernel/clone.ts';
import type { Io } from '../../kernel/io.ts';
import type { EtcdId } from '../api/protocols/etcd.ts';
import type { EtcdMember } from '../api/protocols/etcd-maintenance.ts';
import { fromCiphertext } from '../client/encrypted-value.ts';
import { storedJson } from '../client/stored-json.ts';
import type { RaftDisk } from './raft/disk.ts';
import type { EtcdDisk } from './server-memory.ts';
import { restoredAuth } from './store/auth.ts';
import { grant } from './store/lease.ts';
import { loadHistory } from './store/mvcc.ts';
import { type Snapshot, snapshotOf } from './store/snapshot.ts';
import { attachKeysToLeases, createStore, type Store } from './store/store.ts';
import { hashText } from './store/value-size.ts';

/** Paths here are relative to the data directory. */
export const DATA_FOLDERS = ['member', 'member/snap', 'member/wal'];
const DATABASE = 'member/snap/db';
const WAL = 'member/wal/0000000000000000-0000000000000000.wal';
/** The next segment of the log, which a running etcd allocates ahead. */
const NEXT_WAL = 'member/wal/0.tmp';
const SEGMENT_BYTES = 64_000_000;

export interface DataFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly mode: number;
  /** etcd needs it in order to start. */
  readonly holdsData: boolean;
  content(): string;
}

/** A snapshot, with what only the member's own database has. */
interface DatabaseFile extends Snapshot {
  readonly member: Omit<Store, 'mvcc' | 'leases' | 'auth' | 'members' | 'removed'> & {
    readonly members: readonly EtcdMember[];
    readonly removed: readonly EtcdId[];
  };
}

interface WalFile extends Pick<EtcdDisk, 'initialized' | 'memberId' | 'clusterId'> {
  /** Begins after the database's applied index. */
  readonly wal: RaftDisk;
}

/** False for the directory of an etcd that has not found its cluster yet. */
export function hasData({ initialized, store }: EtcdDisk): boolean {
  return initialized || store.mvcc.revision > 1;
}

export function dataFiles(disk: EtcdDisk, isInUse: boolean): DataFile[] {
  if (!hasData(disk)) return [];
  const { store, wal } = disk;
  const log = { sizeBytes: SEGMENT_BYTES, mode: 0o600 };
  const files: DataFile[] = [
    {
      path: DATABASE,
      sizeBytes: store.mvcc.fileBytes,
      mode: 0o600,
      holdsData: true,
      content: () => databaseText(store),
    },
    { ...log, path: WAL, holdsData: true, content: () => walText(disk) },
  ];
  if (isInUse) files.push({ ...log, path: NEXT_WAL, holdsData: false, content: () => '' });
  if (wal.offset > 0) {
    const name = [wal.offsetTerm, wal.offset].map((number) => number.toString(16).padStart(16, '0')).join('-');
    const text = JSON.stringify({ term: wal.offsetTerm, index: wal.offset, voters: store.voters });
    files.push({
      path: `member/snap/${name}.snap`,
      sizeBytes: text.length,
      mode: 0o644,
      holdsData: false,
      content: () => text,
    });
  }
  return files;
}

/** One command reads a file many times, for example to learn that it exists. */
const lastTexts = new WeakMap<Store, { readonly version: string; readonly text: string }>();

function databaseText(store: Store): string {
  const { mvcc, leases: _leases, auth: _auth, members, removed, ...rest } = store;
  const version = `${store.appliedIndex} ${mvcc.fileBytes} ${[...members.keys()]}`;
  const last = lastTexts.get(store);
  if (last?.version === version) return last.text;
  const member = { ...rest, members: [...members.values()], removed: [...removed] };
  const text = storedJson({ ...snapshotOf(store), member } satisfies DatabaseFile);
  lastTexts.set(store, { version, text });
  return text;
}

/** A checksum of both files, then the log. */
function walText({ initialized, memberId, clusterId, wal, store }: EtcdDisk): string {
  const entries = wal.entries.filter(({ index }) => index > store.appliedIndex);
  const rest = { ...wal, entries, offset: store.appliedIndex, offsetTerm: store.appliedTerm };
  const json = storedJson({ initialized, memberId, clusterId, wal: rest } satisfies WalFile);
  return `${checksum(databaseText(store), json)}\n${json}`;
}

function checksum(database: string, wal: string): string {
  return String(hashText(wal, hashText(database, 0)));
}

/**
 * Fills a disk without data from the stored files of its directory, if it has any. The disk then replaces them, so they are removed.
 * @returns why etcd cannot start on these files
 */
export function readDataFiles(io: Io, directory: string, disk: EtcdDisk): string | undefined {
  if (hasData(disk)) return undefined;
  const [database, log] = [DATABASE, WAL].map((path) => io.readFile(`${directory}/${path}`));
  if (database === undefined && log === undefined) return undefined;
  if (database === undefined || log === undefined)
    return `not simulated: a data directory without ${log === undefined ? 'its .wal file' : DATABASE}`;
  // A tool that copies blocks fills the segment up with zeros.
  const [sum, json = ''] = log.split(/[\n\0]/, 2);
  if (sum !== checksum(database, json))
    return `not simulated: a data directory whose ${DATABASE} and .wal file were edited or were not copied together`;
  const { wal, ...identity }: WalFile = JSON.parse(json, deciphered);
  Object.assign(disk, identity);
  disk.wal = { ...wal, entries: listOfFrozen(wal.entries.map(deepFreeze)) };
  disk.store = storeOf(JSON.parse(database, deciphered));
  for (const path of io.listFiles(`${directory}/member`))
    if (/\/(db|[^/]+\.(wal|tmp|snap))$/.test(path)) io.removeFile(path);
  return undefined;
}

function deciphered(key: string, part: unknown): unknown {
  return key === 'value' && typeof part === 'string' ? fromCiphertext(part) : part;
}

function storeOf(file: DatabaseFile): Store {
  const { members, removed, alarms, ...rest } = deepFreeze(file).member;
  const store: Store = {
    ...createStore(),
    ...rest,
    members: new Map(members.map((member) => [member.id, member])),
    removed: new Set(removed),
    alarms: [...alarms],
    auth: restoredAuth(file.auth),
  };
  loadHistory(store.mvcc, file.kvs, file.revision, file.compactRevision);
  store.mvcc.fileBytes = file.sizeBytes;
  for (const { id, ttlSeconds } of file.leases) grant(store.leases, id, ttlSeconds, 0, 0);
  attachKeysToLeases(store);
  return store;
}
