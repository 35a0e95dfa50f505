/**
 * Resolves the host name of a call: from /etc/hosts, or by DNS queries. As in glibc and Go, a query without an answer goes to the next name
 * server of /etc/resolv.conf, and each is asked `attempts` times.
 */

import { addressRecords, type DnsAnswer, type DnsRecord, isDnsAnswer } from '../../lib/network/dns.ts';
import { internetLimit } from '../../lib/network/internet.ts';
import { hostsEntry, isIpv4, type Resolver, readResolver, searchNames } from '../../lib/network/resolver.ts';
import { MILLISECOND, SECOND } from '../../lib/units.ts';
import type { Address, RequestOptions } from '../io.ts';
import type { Kernel } from '../kernel.ts';
import { meetLimit } from '../limits.ts';
import type { Call, Lookup, Process } from '../state.ts';

/** Linux's ephemeral port range: 32768–60999. */
const FIRST_LOCAL_PORT = 32_768;
const LOCAL_PORTS = 28_232;

interface Wire {
  newCall(from: Process, address: Address, body: unknown, options: RequestOptions, lookup: Lookup | undefined): Call;
  open(call: Call): void;
  /** Continues a call whose address is now in the cache. */
  connect(call: Call): void;
  succeed(call: Call, body: unknown, delayUs: number): void;
  fail(call: Call, error: string, delayUs: number): void;
}

export interface Lookups {
  /** Opens the call once its address is known, or fails it. */
  lookUp(call: Call, name: string): void;
  /** Handles the reply to a DNS query, or its failure. */
  lookedUp(
    caller: Process,
    lookup: Lookup,
    reply: { readonly body?: unknown; readonly error?: string | undefined },
  ): void;
}

export function createLookups(kernel: Kernel, { newCall, open, connect, succeed, fail }: Wire): Lookups {
  const { state } = kernel;
  const resolverOf = (process: Process) => readResolver((path) => kernel.files.read(process, path));

  function found(call: Call, name: string, answers: readonly DnsRecord[], { data: ip, ttlSeconds }: DnsRecord): void {
    call.resolving = undefined;
    if (call.options.stopsAfter === 'lookup') {
      succeed(call, { code: 'NOERROR', authoritative: false, answers } satisfies DnsAnswer, 0);
      return;
    }
    call.caller.names ??= new Map();
    call.caller.names.set(name, { ip, until: state.now + Math.max(1, ttlSeconds) * SECOND });
    connect(call);
  }

  function query(from: Process, lookup: Lookup, { timeoutMs }: Resolver): void {
    const question = { name: lookup.names[0], type: lookup.isIpv6 === true ? 'AAAA' : 'A' };
    open(newCall(from, `${lookup.server}:53`, question, { timeoutMs, protocol: 'udp' }, lookup));
  }

  return {
    lookUp(call, name) {
      const { caller } = call;
      const known = isIpv4(name) ? name : hostsEntry((path) => kernel.files.read(caller, path), name);
      if (known !== undefined) {
        const record = { name, type: 'A', ttlSeconds: 1, data: known } as const;
        found(call, name, [record], record);
        return;
      }
      const resolver = resolverOf(caller);
      const server = resolver.nameserver;
      const names = searchNames(name, resolver, kernel.hooks.hasMusl?.(caller));
      call.resolving = name;
      if (server === '') fail(call, `dial tcp: lookup ${name}: no such host`, MILLISECOND);
      else query(caller, { call: call.id, name, server, names, unanswered: 0 }, resolver);
    },

    lookedUp(caller, lookup, { body, error = '' }) {
      const waiting = state.calls.get(lookup.call);
      if (waiting === undefined || caller.hasEnded) return;
      const { name, server, names } = lookup;
      const answer = isDnsAnswer(body) ? body : undefined;
      const records = lookup.isIpv6
        ? (answer?.answers ?? []).filter(({ type }) => type === 'AAAA')
        : addressRecords(body);
      if (records[0] !== undefined) {
        found(waiting, name, records, records[0]);
        return;
      }
      const resolver = resolverOf(caller);
      const servers = [...new Set([resolver.nameserver, ...resolver.spares])];
      const isAnswered = answer !== undefined;
      const unanswered = lookup.unanswered + 1;
      // A name may have only an IPv6 address.
      if (answer?.code === 'NOERROR' && !lookup.isIpv6)
        query(caller, { ...lookup, isIpv6: true, unanswered: 0 }, resolver);
      else if (isAnswered && names.length > 1)
        query(caller, { ...lookup, names: names.slice(1), isIpv6: false, unanswered: 0 }, resolver);
      else if (!isAnswered && unanswered < servers.length * resolver.attempts) {
        const next = servers[servers.indexOf(server) + 1] ?? resolver.nameserver;
        query(caller, { ...lookup, server: next, unanswered }, resolver);
      } else {
        const why = /refused/.test(error) ? 'read: connection refused' : 'i/o timeout';
        const socket = `${caller.ip}:${FIRST_LOCAL_PORT + (lookup.call % LOCAL_PORTS)}->${server}:53`;
        const problem = isAnswered ? 'no such host' : `read udp ${socket}: ${why}`;
        const absent = answer?.code === 'NXDOMAIN' && caller.ownNetwork ? internetLimit(name) : undefined;
        if (absent !== undefined) meetLimit(state, caller, `not simulated: ${absent}`);
        fail(waiting, `dial tcp: lookup ${name} on ${server}:53: ${problem}`, 0);
      }
    },
  };
}
