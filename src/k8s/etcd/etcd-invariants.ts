/**
 * The invariants of an etcd cluster, checked after every step: those of raft, and that the members' stores agree (E2 … E5, L2). Looks only
 * at what is new since the last check, and changes nothing.
 */
import type { EtcdId } from '../api/protocols/etcd.ts';
import { checkRaft, createRaftLaws, type RaftLaws, type RaftMemberView } from './raft/invariants.ts';
import type { EtcdDisk, EtcdMemory } from './server-memory.ts';
import { logPosition, type Mvcc, type StoredKeyValue } from './store/mvcc.ts';
import type { Store } from './store/store.ts';

/** One member: its data directory, and its process's memory while it runs. */
export interface EtcdMemberState {
  readonly disk: EtcdDisk;
  readonly memory: EtcdMemory | undefined;
  readonly life: number;
}

interface SeenStore {
  applied: number;
  revision: number;
  compactRevision: number;
}

export interface EtcdLaws {
  readonly raft: RaftLaws;
  readonly stores: Map<EtcdId, SeenStore>;
  /** Hash, revision and voters by applied index, as on the first member that reached it. */
  readonly states: Map<number, Pick<Mvcc, 'hash' | 'revision' | 'compactRevision'> & { readonly voters: string }>;
  newestState: number;
}

export function createEtcdLaws(): EtcdLaws {
  return { raft: createRaftLaws(), stores: new Map(), states: new Map(), newestState: 0 };
}

/** @returns one sentence per violation, starting with the number of the invariant; usually none */
export function checkEtcd(laws: EtcdLaws, members: readonly EtcdMemberState[]): string[] {
  const views: RaftMemberView[] = [];
  const broken: string[] = [];
  for (const { disk, memory, life } of members) {
    if (!disk.initialized) continue;
    const { appliedIndex: applied, voters } = disk.store;
    views.push({ id: disk.memberId, raft: memory?.server?.raft, disk: disk.wal, applied, voters, incarnation: life });
    checkStore(laws, disk, broken);
    // R12: raft panics only after a disk has lost data, so without such a loss a panic is a bug of ours.
    if (disk.raftPanic !== undefined) broken.push(`R12: ${disk.memberId} panicked: ${disk.raftPanic}`);
  }
  broken.push(...checkRaft(laws.raft, views));
  return broken;
}

const STATES_SPAN = 10_000;

function checkStore(laws: EtcdLaws, { memberId: id, store }: EtcdDisk, broken: string[]): void {
  const { mvcc, appliedIndex } = store;
  let seen = laws.stores.get(id);
  if (seen === undefined) {
    // First check of this member. Its data directory may have been restored from a snapshot, so start from the current values.
    seen = { applied: appliedIndex, revision: mvcc.revision, compactRevision: mvcc.compactRevision };
    laws.stores.set(id, seen);
  }
  if (seen.applied === appliedIndex && seen.revision === mvcc.revision) return;
  const entries = appliedIndex - seen.applied;
  if (entries < 0) broken.push(`E2: the store of ${id} went back from entry ${seen.applied} to ${appliedIndex}`);
  if (mvcc.revision < seen.revision) broken.push(`E2: the store of ${id} went back to revision ${mvcc.revision}`);
  if (mvcc.revision - seen.revision > entries) {
    broken.push(`E3: ${entries} entries made ${mvcc.revision - seen.revision} revisions on ${id}`);
  }
  if (mvcc.compactRevision < seen.compactRevision) {
    broken.push(`E4: ${id} went back to compaction ${mvcc.compactRevision}`);
  }
  const known = laws.states.get(appliedIndex);
  // The hash covers all stored revisions, so as in etcd it is only comparable between stores with the same compact revision.
  const hasSameHash = known?.compactRevision !== mvcc.compactRevision || known.hash === mvcc.hash;
  if (known === undefined) {
    const { hash, revision, compactRevision } = mvcc;
    laws.states.set(appliedIndex, { hash, revision, compactRevision, voters: store.voters.join() });
    if (appliedIndex > laws.newestState) laws.newestState = appliedIndex;
    laws.states.delete(laws.newestState - STATES_SPAN);
  } else if (!hasSameHash || known.revision !== mvcc.revision) {
    broken.push(`E5: ${id} has hash ${mvcc.hash} after entry ${appliedIndex}, another member ${known.hash}`);
  } else if (known.voters !== store.voters.join()) {
    broken.push(`E5: to ${id} others vote after entry ${appliedIndex} than to another member`);
  }
  for (let at = logPosition(mvcc, seen.revision + 1); at < mvcc.log.length; at++) {
    checkChange(store, mvcc.log[at]!, id, broken);
  }
  seen.applied = appliedIndex;
  seen.revision = mvcc.revision;
  seen.compactRevision = mvcc.compactRevision;
}

/** E4: the version counts the changes since the key's creation. L2: a key is attached to the lease of its newest value only. */
function checkChange(store: Store, change: StoredKeyValue, id: EtcdId, broken: string[]): void {
  const { key, version, createRevision, modRevision } = change;
  const revisions = store.mvcc.keys.get(key)?.revisions ?? [];
  const at = revisions.indexOf(change);
  const before = at > 0 ? revisions[at - 1] : undefined;
  if (version > 0) {
    const isNew = before === undefined ? version === 1 : before.version === 0;
    const expected = isNew ? 1 : (before?.version ?? version - 1) + 1;
    const created = isNew ? modRevision : (before?.createRevision ?? createRevision);
    if (version !== expected || createRevision !== created) {
      broken.push(`E4: ${key} has version ${version} created at ${createRevision} in revision ${modRevision} on ${id}`);
    }
  }
  if (revisions.at(-1) !== change) return;
  for (const lease of [before?.lease ?? '0', change.lease]) {
    const hangs = lease !== '0' && store.leases.leases.get(lease)?.keys.has(key) === true;
    const should = lease !== '0' && version > 0 && lease === change.lease && store.leases.leases.has(lease);
    if (hangs !== should)
      broken.push(`L2: ${key} ${hangs ? 'still hangs' : 'does not hang'} on lease ${lease} on ${id}`);
  }
}
