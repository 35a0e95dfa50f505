/** Faults for etcd members, each with its inverse, and operations of administrators. */
import type { EtcdRequest } from '../../../../sim/k8s/api/protocols/etcd.ts';
import type { EtcdDisk } from '../../../../sim/k8s/etcd/server-memory.ts';
import { nextFloat, nextInt, type RandomStream } from '../../../../sim/kernel/random.ts';
import { askMember } from './clients.ts';
import { diskOf, ipOf, killMember, losePower, type Members, processOf, startMember, stopSyncing } from './members.ts';

export const ETCD_FAULTS = [
  'kill',
  'power',
  'pause',
  'cut',
  'one-way cut',
  'partition',
  'loss',
  'slow link',
  'slow disk',
  'disk full',
  'clock skew',
  'lost fsync',
  'compact',
  'defragment',
  'move leader',
  'add member',
  'promote member',
  'remove member',
] as const;
export type EtcdFault = (typeof ETCD_FAULTS)[number];

/** Heals a fault. */
export type Heal = () => void;

/**
 * @param target  the machine to hit; by default a random one whose member runs
 * @returns the function that heals it; undefined if the fault was not possible
 */
export function injectFault(
  members: Members,
  random: RandomStream,
  kind: EtcdFault,
  target?: string,
): Heal | undefined {
  const { kernel, hosts } = members;
  const { processes, state } = kernel;
  const pick = <T>(items: readonly T[]): T | undefined => items[nextInt(random, 0, Math.max(1, items.length))];
  const host = target ?? pick(hosts.filter((name) => processOf(members, name) !== undefined));
  const store = newestDisk(members)?.store;
  if (host === undefined || store === undefined) return undefined;
  const other = pick(hosts.filter((name) => name !== host))!;
  const machine = state.hosts.get(host)!;
  const ask = (body: EtcdRequest): Heal => {
    askMember(members, host, body);
    return nothing;
  };
  const both = [
    [host, other],
    [other, host],
  ] as const;
  switch (kind) {
    case 'kill':
      killMember(members, host, random);
      return () => restart(members, host);
    case 'power':
      losePower(members, host);
      return () => {
        processes.powerOn(host);
        restart(members, host);
      };
    case 'pause':
      processes.pause(`${host}/etcd`);
      return () => processes.resume(`${host}/etcd`);
    case 'cut':
      return link(members, both, { cut: true }, { cut: false });
    case 'one-way cut':
      return link(members, [both[0]], { cut: true }, { cut: false });
    case 'partition':
      return cutOff(
        members,
        hosts.filter((name) => name === host || nextFloat(random) < 0.3),
      );
    case 'loss':
      return link(members, both, { loss: nextFloat(random) * 0.7 }, { loss: 0 });
    case 'slow link':
      return link(members, both, { extraUs: nextInt(random, 1_000, 400_000) }, { extraUs: 0 });
    case 'slow disk':
      machine.fsyncUs = nextInt(random, 5_000, 1_500_000);
      return () => {
        machine.fsyncUs = 800;
      };
    case 'disk full':
      machine.diskFull = true;
      return () => {
        machine.diskFull = false;
        restart(members, host);
      };
    case 'clock skew':
      machine.clockSkewMs = nextInt(random, -100_000, 100_000);
      return nothing;
    case 'lost fsync':
      stopSyncing(members, host);
      return () => {
        members.unsynced.delete(host);
      };
    case 'compact':
      return ask({ method: 'Compact', revision: Math.max(1, store.mvcc.revision - nextInt(random, 0, 30)) });
    case 'defragment':
      return ask({ method: 'Defragment' });
    case 'move leader':
      return ask({ method: 'MoveLeader', targetId: pick(store.voters) ?? '' });
    case 'add member': {
      // Never reuse a former member's machine: a member that lags behind would mistake the new one for the removed one.
      const spare = hosts.find((name) => !members.used.has(name));
      if (spare === undefined) return undefined;
      members.used.add(spare);
      const peerUrls = [`http://${ipOf(members, spare)}:2380`];
      return ask({ method: 'MemberAdd', peerUrls, isLearner: nextFloat(random) < 0.7 });
    }
    case 'promote member':
      return store.learners.length === 0 ? undefined : ask({ method: 'MemberPromote', id: store.learners[0]! });
    case 'remove member':
      return ask({ method: 'MemberRemove', id: pick([...store.members.keys()]) ?? '' });
  }
}

const nothing: Heal = () => undefined;

/** Separates some machines from those of the other members. Clients still reach both sides. */
export function cutOff(members: Members, inside: readonly string[]): Heal {
  const outside = members.hosts.filter((name) => !inside.includes(name));
  const pairs = inside.flatMap((from) => outside.flatMap((to) => [[from, to] as const, [to, from] as const]));
  return link(members, pairs, { cut: true }, { cut: false });
}

function link({ kernel }: Members, pairs: readonly (readonly [string, string])[], broken: object, whole: object): Heal {
  for (const [from, to] of pairs) kernel.calls.setLink(from, to, broken);
  return () => {
    for (const [from, to] of pairs) kernel.calls.setLink(from, to, whole);
  };
}

export function newestDisk(members: Members): EtcdDisk | undefined {
  let newest: EtcdDisk | undefined;
  for (const host of members.hosts) {
    const disk = diskOf(members, host);
    if (disk !== undefined && disk.store.appliedIndex >= (newest?.store.appliedIndex ?? 0)) newest = disk;
  }
  return newest;
}

function restart(members: Members, host: string): void {
  if (members.kernel.state.hosts.get(host)!.powered && diskOf(members, host)?.initialized === true)
    startMember(members, host, [host]);
}

/** Starts added members and cleans up removed ones, as administrators do. */
export function manageMembers(members: Members): void {
  const store = newestDisk(members)?.store;
  if (store === undefined) return;
  for (const host of members.hosts) {
    const { powered, disks } = members.kernel.state.hosts.get(host)!;
    if (!powered || members.retired.has(host) || processOf(members, host) !== undefined) continue;
    const disk = diskOf(members, host);
    if (disk?.initialized === true && store.removed.has(disk.memberId)) {
      disks.clear();
      members.retired.add(host);
      continue;
    }
    const url = `http://${ipOf(members, host)}:2380`;
    const hostOf = new Map(members.hosts.map((name) => [`http://${ipOf(members, name)}:2380`, name]));
    const urls = [...store.members.values()].map(({ peerUrls }) => peerUrls[0] ?? '');
    if (diskOf(members, host)?.initialized !== true && urls.includes(url) && store.members.size > 1)
      startMember(
        members,
        host,
        urls.map((each) => hostOf.get(each)!),
        false,
      );
  }
}
