/** Checks the goals about etcd's members and their data. */
import {
  clusterStore,
  encryptionPrefixOf,
  entryAt,
  etcdDiskOf,
  etcdServersOf,
} from '../../sim/cluster/observe/etcd.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { PredicateOf } from '../format/task/goal.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import { excerpt, lack, nothing } from './lack.ts';

export function unmetEncryption({ kernel: { state } }: World, { keys, prefix }: PredicateOf<'encrypted'>) {
  const store = clusterStore(state);
  if (store === undefined) return lack((words) => words.noStore);
  const values = [...store.keys.keys()].flatMap((key) => (key.startsWith(keys) ? (entryAt(store, key) ?? []) : []));
  const done = values.filter((entry) => encryptionPrefixOf(entry)?.startsWith(prefix)).length;
  return done > 0 && done === values.length ? undefined : lack((words) => words.encrypted(done, values.length));
}

export function unmetEtcd(world: World, members: number): Lack | undefined {
  const servers = etcdServersOf(world.kernel.state).filter(
    ({ isPaused, isInPod, leader }) => !isPaused && !isInPod && leader !== undefined,
  );
  const [leader, rival] = servers.filter(({ state }) => state === 'leader');
  if (!leader || rival) return lack((words) => words.noLeader);
  const { size } = leader.disk.store.members;
  if (servers.length < members)
    return lack((words) =>
      size > servers.length ? words.members(servers.length, size) : words.memberCount(size, members),
    );
  const applied = servers.map(({ disk }) => disk.store.appliedIndex);
  // Followers apply entries slightly later than the leader.
  const isClose = Math.max(...applied) - Math.min(...applied) < 100;
  return isClose ? undefined : lack((words) => words.catchingUp);
}

export function unmetEtcdUnit(
  { kernel: { state } }: World,
  { unit, members }: PredicateOf<'etcdUnit'>,
): Lack | undefined {
  const clusters = new Map<string, { running: number; leaders: number; size: number }>();
  for (const server of etcdServersOf(state)) {
    if (server.name !== unit || server.isPaused) continue;
    const { clusterId, store } = server.disk;
    const cluster = clusters.get(clusterId) ?? { running: 0, leaders: 0, size: store.members.size };
    cluster.running++;
    if (server.state === 'leader') cluster.leaders++;
    clusters.set(clusterId, cluster);
  }
  const [biggest = { running: 0, leaders: 0, size: 0 }] = [...clusters.values()].sort((a, b) => b.running - a.running);
  if (biggest.running === members && biggest.size === members)
    return biggest.leaders === 1 ? undefined : lack((words) => words.unitNoLeader(unit));
  if (clusters.size > 1) return lack((words) => words.unitAlone(unit, clusters.size));
  if (biggest.size !== members) return lack((words) => words.memberCount(biggest.size, members, unit));
  return lack((words) => words.unit(unit, biggest.running, members));
}

export function unmetLeader({ kernel: { state } }: World, { machine, leads }: PredicateOf<'etcdLeader'>) {
  const leaders = [...state.processes.values()].filter((one) => one.program === 'etcd' && one.state === 'leader');
  if (leaders.length === 0) return lack((words) => words.noLeader);
  if (leaders.some(({ host }) => host === machine) === leads) return undefined;
  return lack((words) => words.leads(leaders.map(({ host }) => host).join(', ')));
}

export function unmetKey({ kernel: { state } }: World, { machine, key, equals, sameAs }: PredicateOf<'etcdKey'>) {
  const host = state.hosts.get(machine);
  const store = machine === '' ? clusterStore(state) : host && etcdDiskOf(state, host)?.store.mvcc;
  if (sameAs !== undefined) return store ? unmetCopy(store, key, sameAs) : lack((words) => words.noStore);
  const seen = (store && textAt(store, key)) ?? '';
  if (seen === equals) return undefined;
  if (equals === '') return lack((words) => words.keyPresent);
  if (seen === '') return lack((words) => words.keyMissing);
  return lack(nothing, (words) => words.keyIs(key, excerpt(seen)));
}

type Store = Parameters<typeof entryAt>[0];

/** Compares two keys, or all keys below two prefixes that end with a slash. */
function unmetCopy(store: Store, copy: string, original: string): Lack | undefined {
  const below = (prefix: string) =>
    [...store.keys.keys()].flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
  for (const rest of copy.endsWith('/') ? [...below(copy), ...below(original)] : ['']) {
    const [key, other] = [copy + rest, original + rest];
    const [seen, wanted] = [textAt(store, key), textAt(store, other)];
    if (seen === wanted) continue;
    if (seen === undefined) return lack(nothing, (words) => words.keyAlone(other, key));
    return lack(nothing, (words) => words[wanted === undefined ? 'keyAlone' : 'keyDiffers'](key, other));
  }
  return undefined;
}

function textAt(store: Store, key: string): string | undefined {
  const value = entryAt(store, key)?.value;
  return value === undefined || typeof value === 'string' ? value : JSON.stringify(value);
}
