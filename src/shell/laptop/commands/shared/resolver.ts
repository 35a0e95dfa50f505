/** Name resolution for asynchronous commands: /etc/hosts first, then the name server in /etc/resolv.conf, over the network. */

import { type DnsAnswer, type DnsQuestion, isDnsAnswer } from '../../../../sim/lib/network/dns.ts';
import {
  hostsEntry,
  isAddress,
  type Resolver,
  readResolver,
  searchNames,
} from '../../../../sim/lib/network/resolver.ts';
import { networkOf } from '../../../../sim/linux/network/connection-routing.ts';
import { recordsOf } from '../../../../sim/sh/tools/network/http-client.ts';
import type { CommandIo } from '../../context/command.ts';

/** IP addresses are returned as they are. @returns undefined if the name is unknown */
export async function addressFor(io: CommandIo, name: string): Promise<string | undefined> {
  const { state } = io.gateway.world.kernel;
  const read = (path: string) => state.hosts.get(io.host)?.files.get(path)?.content;
  const known = isAddress(name) ? name : hostsEntry(read, name);
  const resolver = readResolver(read);
  if (known !== undefined || resolver.nameserver === '') return known;
  const types = networkOf(state, io.host).ipv6Interfaces.size > 0 ? (['A', 'AAAA'] as const) : (['A'] as const);
  for (const candidate of searchNames(name, resolver))
    for (const type of types) {
      const answer = await queryDns(io, resolver, { name: candidate, type });
      const [address] = answer === undefined ? [] : recordsOf(answer, type);
      if (answer === undefined || address !== undefined) return address;
    }
  return undefined;
}

/** Asks the name servers in turn, each `attempts` times, like glibc. */
async function queryDns(
  { gateway, host, signal }: CommandIo,
  { nameserver, spares, attempts, timeoutMs }: Resolver,
  question: DnsQuestion,
): Promise<DnsAnswer | undefined> {
  for (let attempt = 0; attempt < attempts; attempt++)
    for (const server of [nameserver, ...spares]) {
      if (signal.aborted) return undefined;
      const answer = await gateway.call(`${server}:53`, question, {
        host,
        timeoutMs,
        signal,
        protocol: 'udp',
        connection: 'new',
      });
      if (answer.ok && isDnsAnswer(answer.body)) return answer.body;
    }
  return undefined;
}
