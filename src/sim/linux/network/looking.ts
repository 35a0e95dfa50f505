/** Follows packets without sending them: no conntrack entry, count, port, random number or log line remains. */

import { clonePlain } from '../../kernel/clone.ts';
import type { Endpoint } from '../../kernel/network/round-trip.ts';
import { nextFloat, type RandomStream } from '../../kernel/random.ts';
import type { KernelState } from '../../kernel/state.ts';
import { type Conntrack, connections } from '../netfilter/conntrack.ts';
import type { Netfilter } from '../netfilter/iptables.ts';
import type { Table } from '../netfilter/nft/ruleset.ts';
import { viewOf } from './connection-routing.ts';
import { type HostNetwork, newHostNetwork } from './host.ts';
import { route } from './network.ts';
import type { NetView } from './packet-path.ts';

/**
 * The network for packets of new connections, which change only this view. It shares the rules and routes of the hosts.
 * @param random  by default the world's next numbers, so that a call sent right afterwards takes the same way
 */
export function lookingView(state: KernelState, random: RandomStream = [...state.random]): NetView {
  const real = viewOf(state);
  const copies = new Map<string, HostNetwork | undefined>();

  function copyOf(name: string): HostNetwork | undefined {
    const machine = state.hosts.get(name);
    // Asking for the network of a machine without power would create it.
    if (machine?.powered === false) return newHostNetwork(name, machine.ip);
    const host = real.host(name);
    return host && lookingCopy(host, state.now);
  }

  return {
    ...real,
    host(name) {
      if (!copies.has(name)) copies.set(name, copyOf(name));
      return copies.get(name);
    },
    random: () => nextFloat(random),
    kernelLog: () => {},
  };
}

/** Whether the routes and packet filters of a machine let a connection to another network out. */
export function letsOut(machine: HostNetwork, destination: Endpoint, nowUs: number): boolean {
  const copy = lookingCopy(machine, nowUs);
  const alone: NetView = { host: () => copy, hostByIp: new Map(), nowUs, random: () => 0, pod: () => undefined };
  const end = route(alone, { host: machine.name, destination });
  // The view has no other machine, so a packet that gets out finds no gateway.
  return end.outcome === 'noRoute' && end.loss.kind === 'noNeighbour';
}

function lookingCopy(host: HostNetwork, nowUs: number): HostNetwork {
  return {
    ...host,
    netfilter: withOwnRecords(host.netfilter),
    ipv6Netfilter: withOwnRecords(host.ipv6Netfilter),
    conntrack: withoutEntries(host.conntrack, nowUs),
  };
}

/** A new connection meets no entry of another, only a full table. */
function withoutEntries(conntrack: Conntrack, nowUs: number): Conntrack {
  const isFull = conntrack.count >= conntrack.max;
  const count = isFull ? connections(conntrack).filter(({ expiresUs }) => expiresUs > nowUs).length : conntrack.count;
  return { ...conntrack, byTuple: new Map(), count };
}

/** Replaces what rules write to: counters, and the clients that session affinity remembers. */
function withOwnRecords(netfilter: Netfilter): Netfilter {
  const { recent, nftables, turns } = netfilter;
  return {
    ...netfilter,
    recent: clonePlain(recent),
    counters: new Map(),
    turns: clonePlain(turns),
    accounted: new Map(),
    nftables: nftables && { tables: new Map([...nftables.tables].map(([key, table]) => [key, withOwnSets(table)])) },
  };
}

function withOwnSets(table: Table): Table {
  const sets = new Map(table.sets);
  for (const [name, set] of sets)
    if (set.timeoutSeconds > 0 || set.flags.includes('dynamic'))
      sets.set(name, { ...set, elements: new Map(set.elements) });
  return { ...table, sets, counters: new Map() };
}
