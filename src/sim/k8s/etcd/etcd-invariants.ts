/**
 * The invariants of an etcd cluster, checked after every step: those of raft, and that the members' stores agree (E2 … E5, L2). Looks only
 * at what is new since the last check, and changes nothing.
 */
import type { EtcdId } from '../api/protocols/etcd.ts';
import { checkRaft, createRaftChecker, type RaftChecker, type RaftMemberView } from './raft/invariants.ts';
import type { EtcdDisk, EtcdMemory } from './server-memory.ts';
import type { Mvcc, StoredKeyValue } from './store/mvcc.ts';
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

export interface EtcdChecker {
  readonly raft: RaftChecker;
  readonly stores: Map<EtcdId, SeenStore>;
  /** Hash, revision and voters by applied index, as on the first member that reached it. */
  readonly states: Map<number, Pick<Mvcc, 'hash' | 'revision' | 'compactRevision'> & { readonly voters: string }>;
  newestState: number;
}

export function createEtcdChecker(): EtcdChecker {
  return { raft: createRaftChecker(), stores: new Map(), states: new Map(), newestState: 0 };
}

/** @returns one sentence per violation, starting with the number of the invariant; usually none */
export function checkEtcd(checker: EtcdChecker, members: readonly EtcdMemberState[]): string[] {
  const views: RaftMemberView[] = [];
  const violations: string[] = [];
  for (const { disk, memory, life } of members) {
    if (!disk.initialized) continue;
    const { appliedIndex: applied, voters } = disk.store;
    views.push({ id: disk.memberId, raft: memory?.server?.raft, disk: disk.wal, applied, voters, incarnation: life });
    checkStore(checker, disk, violations);
    // R12: raft panics only after a disk has lost data, so without such a loss a panic is a bug of ours.
    if (disk.raftPanic !== undefined) violations.push(`R12: ${disk.memberId} panicked: ${disk.raftPanic}`);
  }
  violations.push(...checkRaft(checker.raft, views));
  return violations;
}

const STATES_SPAN = 10_000;

function checkStore(checker: EtcdChecker, { memberId: id, store }: EtcdDisk, violations: string[]): void {
  const { mvcc, appliedIndex } = store;
  let seen = checker.stores.get(id);
  if (seen === undefined) {
    // First check of this member. Its data directory may have been restored from a snapshot, so start from the current values.
    seen = { applied: appliedIndex, revision: mvcc.revision, compactRevision: mvcc.compactRevision };
    checker.stores.set(id, seen);
  }
  if (seen.applied === appliedIndex && seen.revision === mvcc.revision) return;
  const entries = appliedIndex - seen.applied;
  if (entries < 0) violations.push(`E2: the store of ${id} went back from entry ${seen.applied} to ${appliedIndex}`);
  if (mvcc.revision < seen.revision) violations.push(`E2: the store of ${id} went back to revision ${mvcc.revision}`);
  if (mvcc.revision - seen.revision > entries) {
    violations.push(`E3: ${entries} entries made ${mvcc.revision - seen.revision} revisions on ${id}`);
  }
  if (mvcc.compactRevision < seen.compactRevision) {
    violations.push(`E4: ${id} went back to compaction ${mvcc.compactRevision}`);
  }
  const known = checker.states.get(appliedIndex);
  // The hash covers all stored revisions, so as in etcd it is only comparable between stores with the same compact revision.
  const hasSameHash = known?.compactRevision !== mvcc.compactRevision || known.hash === mvcc.hash;
  if (known === undefined) {
    const { hash, revision, compactRevision } = mvcc;
    checker.states.set(appliedIndex, { hash, revision, compactRevision, voters: store.voters.join() });
    if (appliedIndex > checker.newestState) checker.newestState = appliedIndex;
    checker.states.delete(checker.newestState - STATES_SPAN);
  } else if (!hasSameHash || known.revision !== mvcc.revision) {
    violations.push(`E5: ${id} has hash ${mvcc.hash} after entry ${appliedIndex}, another member ${known.hash}`);
  } else if (known.voters !== store.voters.join()) {
    violations.push(`E5: after entry ${appliedIndex}, ${id} and another member disagree on the voters`);
  }
  for (const change of changesAfter(mvcc, seen.revision)) checkChange(store, change, id, violations);
  seen.applied = appliedIndex;
  seen.revision = mvcc.revision;
  seen.compactRevision = mvcc.compactRevision;
}

/** The changes after a revision, found without the search that the store's watches use. */
export function changesAfter({ log }: Mvcc, revision: number): readonly StoredKeyValue[] {
  return log.slice(log.findLastIndex(({ modRevision }) => modRevision <= revision) + 1);
}

/** E4: the version counts the changes since the key's creation. L2: a key is attached to the lease of its newest value only. */
function checkChange(store: Store, change: StoredKeyValue, id: EtcdId, violations: string[]): void {
  const { key, version, createRevision, modRevision } = change;
  const revisions = store.mvcc.keys.get(key)?.revisions ?? [];
  const at = revisions.indexOf(change);
  const before = at > 0 ? revisions[at - 1] : undefined;
  if (version > 0) {
    const isNew = before === undefined ? version === 1 : before.version === 0;
    const expected = isNew ? 1 : (before?.version ?? version - 1) + 1;
    const created = isNew ? modRevision : (before?.createRevision ?? createRevision);
    if (version !== expected || createRevision !== created) {
      violations.push(
        `E4: ${key} has version ${version} created at ${createRevision} in revision ${modRevision} on ${id}`,
      );
    }
  }
  if (revisions.at(-1) !== change) return;
  for (const lease of [before?.lease ?? '0', change.lease]) {
    const isAttached = lease !== '0' && store.leases.leases.get(lease)?.keys.has(key) === true;
    const shouldBeAttached = lease !== '0' && version > 0 && lease === change.lease && store.leases.leases.has(lease);
    if (isAttached !== shouldBeAttached)
      violations.push(`L2: ${key} is ${isAttached ? 'still' : 'not'} attached to lease ${lease} on ${id}`);
  }
}
