/** The `nslookup` of busybox before 1.29, for which scripts and tutorials use `busybox:1.28`. */

import { reverseName } from '../../../lib/address.ts';
import type { DnsType } from '../../../lib/network/dns.ts';
import { isIpv4 } from '../../../lib/network/resolver.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { alpineRelease, busyboxRelease } from '../busybox-version.ts';
import { fail, usage } from '../options.ts';
import { beginFetch, outcomeOf } from './fetching.ts';
import { type Fetch, type FetchOutcome, recordsOf } from './http-client.ts';

/** Alpine kept it for two more releases of busybox. */
export function hasOldNslookup(run: ShellRun): boolean {
  return busyboxRelease(run) < (alpineRelease(run) === undefined ? 29 : 31);
}

const startQuery = (run: ShellRun, host: string, question: DnsType, nameserver: string) =>
  beginFetch(run, 'nslookup', { host }, { question, nameserver });

const recordsIn = (outcome: FetchOutcome, { question }: Fetch) =>
  outcome.k === 'lookedUp' ? recordsOf(outcome.answer, question) : [];

interface Lookup {
  readonly host: string;
  readonly server: string;
  fetch: Fetch;
  /** Undefined until the host is resolved. */
  addresses: readonly string[] | undefined;
  /** Names of the server, then of each address. */
  readonly names: string[];
}

/**
 * It resolves as the C library does, with the search domains, and also looks up the names of the addresses.
 * @source busybox 1.28 networking/nslookup.c
 */
export const oldNslookup: Tool<Lookup> = {
  start(run, [host, server = '']) {
    if (host === undefined) return usage(run, 'nslookup');
    const fetch = startQuery(run, host, 'A', server);
    return { host, server, fetch, addresses: isIpv4(host) ? [host] : undefined, names: [] };
  },
  go(run, lookup) {
    for (;;) {
      const { host, fetch, names } = lookup;
      const outcome = outcomeOf(run, fetch);
      if (outcome === undefined) return { k: 'fetch', fetch };
      const answers = recordsIn(outcome, fetch);
      if (lookup.addresses === undefined) lookup.addresses = answers;
      else names.push((answers[0] ?? '').replace(/\.$/, ''));
      const next = [fetch.nameserver, ...lookup.addresses][names.length];
      if (next !== undefined) {
        lookup.fetch = startQuery(run, `${reverseName(next)}.`, 'PTR', lookup.server);
        continue;
      }
      write(run, `${hostText('Server:', fetch.nameserver, [fetch.nameserver], names)}\n`);
      if (lookup.addresses.length === 0) return fail(run, `nslookup: can't resolve '${host}'`);
      write(run, hostText('Name:', host, lookup.addresses, names.slice(1)));
      return 0;
    }
  },
};

function hostText(title: string, host: string, addresses: readonly string[], names: readonly string[]): string {
  const lines = addresses.map((address, i) => `Address ${i + 1}: ${address}${names[i] ? ` ${names[i]}` : ''}\n`);
  return `${title.padEnd(10)} ${host}\n${lines.join('')}`;
}
