/** The components of the control plane, each with its copies. */
import { hasUnsyncedCache, hasWatch } from '../../../../sim/cluster/observe/components.ts';
import { etcdDiskOf, etcdServersOf } from '../../../../sim/cluster/observe/etcd.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import type { Process } from '../../../../sim/cluster/world.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import { hostsOf } from '../../subject/hosts.ts';
import {
  broken,
  type Component,
  type Copy,
  emptyPlace,
  good,
  isFault,
  unrevealed,
  warning,
  working,
} from '../thing.ts';
import { type Machines, partsOf } from './context.ts';
import { componentThing, type PlacedState, partThingOf, programThingOf, stateOfPart } from './parts.ts';

export function apiServerOf(machines: Machines): Component {
  const server = componentOf(machines, 'kube-apiserver', 'API server');
  const isUnready = processesRunning(machines.world.kernel.state, 'kube-apiserver')
    .filter(isAlive)
    .some(hasUnsyncedCache);
  return isUnready && !isFault(server) ? { ...server, ...warning(machines.words.notReady) } : server;
}

function isAlive({ exitCode, ownNetwork, paused }: Process): boolean {
  return exitCode === undefined && !paused && !ownNetwork;
}

/** The scheduler or the controller manager. For the entry `watches`, one that runs without a watch is in trouble. */
export function watcherOf(machines: Machines, program: string, name: string): Component {
  const { entries, language, words, world } = machines;
  const standIn = partsOf(machines, program).find((part) => part.standIn)?.standIn;
  if (standIn) {
    const thing = programThingOf(standIn, language);
    return { ...thing, key: program, copies: [{ ...thing, name: standIn.host, isLeader: false }] };
  }
  const component = componentOf(machines, program, name);
  const runs = component.health === 'good' || component.health === 'working';
  const lacksWatch = runs && hasEntry(entries, 'watches') && !hasWatch(world.kernel.state, program);
  return lacksWatch ? { ...component, ...warning(words.noWatch) } : component;
}

/** The cluster's etcd, or that of the systemd unit in the entry `etcd/UNIT`. */
export function etcdOf(machines: Machines): Component {
  const { words } = machines;
  const [unit] = namesOfEntries(machines.entries, 'etcdUnit');
  const { alarm, hasLeader, isRunning, members } = membersOf(machines, unit);
  if (unit && members.length === 0)
    return { ...componentThing('etcd', 'etcd', emptyPlace(words.notStarted)), copies: [] };
  const etcd = componentOf(machines, 'etcd', 'etcd', unit || members.length > 1 ? members : undefined);
  const { copies } = etcd;
  const alive = copies.filter(({ health }) => health === 'good' || health === 'working').length;
  const isOneFault = copies.every(({ word }) => word === etcd.word);
  if (!isRunning && isOneFault) return etcd;
  if (copies.length > 1 && 2 * alive <= copies.length) return { ...etcd, ...broken(words.noMajority) };
  if (!hasLeader) return { ...etcd, ...broken(words.noLeader) };
  if (alarm !== undefined) return { ...etcd, ...broken(`alarm ${alarm}`) };
  const votes = copies.filter(({ health }) => health === 'good').length;
  return copies.length > 1 ? { ...etcd, ...good(words.votesOf(votes, copies.length)) } : etcd;
}

/** The members of an etcd by its own list, sorted by their machines. @param unit  without it, the cluster's etcd */
function membersOf(machines: Machines, unit: string | undefined) {
  const { words, world } = machines;
  const { state } = world.kernel;
  const hosts = hostsOf(world, 'controlPlane');
  const servers = etcdServersOf(state).filter(
    ({ host, name, isPaused, isInPod }) => !isPaused && !isInPod && (unit ? name === unit : hosts.includes(host)),
  );
  const leader = servers.find(({ role }) => role === 'leader');
  const firstHost = unit ? undefined : state.hosts.get(hosts[0] ?? '');
  const store = (leader ?? servers[0])?.disk.store ?? (firstHost && etcdDiskOf(state, firstHost)?.store);
  const members = [...(store?.members.values() ?? [])].map(({ id, name }): Copy => {
    const server = servers.find(({ disk }) => disk.memberId === id);
    // A member has no name until it has started.
    const host = server?.host ?? (name || words.newMember);
    const part = partsOf(machines, 'etcd').find((each) => each.host === host && !unit);
    const ofStopped = part && part.health !== 'good' ? stateOfPart(machines, part) : broken(words.down);
    const own = !server ? ofStopped : server.leader === undefined ? working(words.noLeader) : good(words.running);
    const key = `${server || name ? host : id}/etcd`;
    return { ...componentThing(key, host, own, part?.id), isLeader: server !== undefined && server === leader };
  });
  return {
    members: members.sort((a, b) => a.name.localeCompare(b.name)),
    hasLeader: leader !== undefined,
    isRunning: servers.length > 0,
    alarm: store?.alarms[0]?.alarm,
  };
}

export function componentOf(machines: Machines, program: string, name: string, members?: readonly Copy[]): Component {
  const copies =
    members ??
    partsOf(machines, program).map((part): Copy => {
      const thing = partThingOf(machines, part);
      return { ...thing, name: part.host, isLeader: part.isLeader === true && thing.health === 'good' };
    });
  const first = copies.find(({ isLeader }) => isLeader) ?? copies.find(({ health }) => health === 'good') ?? copies[0];
  return { ...componentThing(program, name, stateOfCopies(machines, copies), first?.id), copies };
}

/** The other copies take over, so a component is well while one of them is. */
function stateOfCopies({ words }: Machines, copies: readonly Copy[]): PlacedState {
  const [first] = copies;
  if (!first) return unrevealed;
  const down = copies.filter(({ health }) => health !== 'good');
  const { health, word } = down.find(({ isMissing }) => !isMissing) ?? down[0] ?? first;
  if (down.length === copies.length) return { health, word, isMissing: copies.every(({ isMissing }) => isMissing) };
  if (down.length === 1) return good(words.on(word, down.map(({ name }) => name).join()));
  return good(copies.length > 1 ? words.runningOf(copies.length - down.length, copies.length) : word);
}
