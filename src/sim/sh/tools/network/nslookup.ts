/**
 * The `nslookup` of busybox since 1.29. It has a resolver of its own, which differs from that of the C library in two ways:
 * a name with a dot gets no search domain, and a name without one gets them all, so the command fails if any of them lacks the name.
 * @source busybox networking/nslookup.c
 */

import { reverseName } from '../../../lib/address.ts';
import type { DnsAnswer, DnsType } from '../../../lib/network/dns.ts';
import { isAddress, readResolver } from '../../../lib/network/resolver.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { busyboxRelease } from '../busybox-version.ts';
import { fail, notSimulated, usage } from '../options.ts';
import { lookupLine } from './dig.ts';
import { beginFetch, outcomeOf } from './fetching.ts';
import type { DnsSettings, Fetch, FetchOutcome } from './http-client.ts';

/** The releases of busybox that brought the search domains, and an exit status that tells of errors. */
const SEARCHES_SINCE = 30;
const FAILS_SINCE = 31;
/** These releases report an answer without records. */
const REPORTS_EMPTY = [32, 33];

/** The request is that of the first query without an answer. */
interface Nslookup extends Fetch {
  /** In the order in which they are sent, one after the other. The real command sends them all at once. */
  queries?: readonly Query[];
}

interface Query {
  readonly name: string;
  readonly type: DnsType;
  answer?: DnsAnswer;
}

export const busyboxNslookup: Tool<Nslookup> = {
  start(run, args) {
    const firstOperand = args.findIndex((arg) => !arg.startsWith('-'));
    const [host = '', server = '', extra] = args.slice(firstOperand);
    if (firstOperand < 0 || extra !== undefined) return usage(run, 'nslookup');
    const options = readLookupOptions(run, args.slice(0, firstOperand));
    if (typeof options === 'number') return options;
    // With a server of the user's choice, it does not read /etc/resolv.conf at all.
    const domains = server === '' && busyboxRelease(run) >= SEARCHES_SINCE ? readResolver(run.io.readFile).search : [];
    const queries = queriesFor(host, options.types, domains);
    return { ...send(run, host, queries, server, options.settings), queries };
  },
  go(run, state) {
    state.queries ??= [{ name: state.host, type: state.question }];
    const { queries } = state;
    for (const query of queries.filter(isOpen)) {
      const outcome = outcomeOf(run, state);
      if (outcome === undefined) return { k: 'fetch', fetch: state };
      if (outcome.k !== 'lookedUp') return queries.every(isOpen) ? giveUp(run, state, outcome) : show(run, state);
      query.answer = outcome.answer;
      if (queries.some(isOpen)) Object.assign(state, send(run, state.written, queries, state.nameserver, state.dns));
    }
    return show(run, state);
  },
};

const isOpen = ({ answer }: Query) => answer === undefined;
const isRefused = ({ answer }: Query) => answer !== undefined && answer.code !== 'NOERROR';

/** The pod's own namespace comes last, because `why` explains the last query of a look-up that has found nothing. */
function queriesFor(host: string, types: readonly DnsType[], domains: readonly string[]): Query[] {
  if (types.length === 0 && isAddress(host)) return [{ name: reverseName(host), type: 'PTR' }];
  const longer = host.includes('.') ? [] : domains.map((domain) => `${host}.${domain}`).reverse();
  return (types.length === 0 ? USUAL_TYPES : types).flatMap((type) =>
    (longer.length === 0 || type === 'PTR' ? [host] : longer).map((name) => ({ name, type })),
  );
}

/** Sends the first query without an answer. */
function send(run: ShellRun, given: string, queries: readonly Query[], nameserver: string, dns?: DnsSettings): Fetch {
  const { name = '', type = 'A' } = queries.find(isOpen) ?? {};
  const isSurplus = queries.some((query) => query.answer?.answers.length || (query.name === name && isRefused(query)));
  const hasFailed = busyboxRelease(run) >= FAILS_SINCE && queries.some(isRefused);
  const nslookup = { given: given.replace(/\.$/, ''), isSurplus, hasFailed };
  const target = { host: name.replace(/\.?$/, '.'), written: given };
  return beginFetch(run, 'nslookup', target, {
    question: type,
    nameserver,
    dns: { tries: 1, ...dns, isExact: true, nslookup },
  });
}

function giveUp(run: ShellRun, { nameserver }: Fetch, outcome: FetchOutcome): number {
  const why = outcome.k === 'unanswered' ? outcome.why : 'timed out';
  if (why === 'unknown server') return fail(run, `nslookup: bad address '${nameserver}'`);
  if (why === 'connection refused') fail(run, `nslookup: write to '${nameserver}': Connection refused`);
  write(run, ';; connection timed out; no servers could be reached\n\n');
  return 1;
}

/** The real command prints the answers in the order of their arrival. @returns the exit status */
function show(run: ShellRun, { nameserver, dns, queries = [] }: Nslookup): number {
  const release = busyboxRelease(run);
  const answers = queries.map(({ name, answer }) => (answer ? `${answerText(name, answer, release)}\n` : ''));
  const lost = queries.filter(isOpen).map(({ name }) => noAnswer(name));
  write(run, `Server:\t\t${nameserver}\nAddress:\t${nameserver}:${dns?.port ?? 53}\n\n`);
  write(run, [...answers, ...lost, lost.length > 0 ? '\n' : ''].join(''));
  return Number(release >= FAILS_SINCE && queries.some(isRefused));
}

const noAnswer = (name: string) => `*** Can't find ${name}: No answer\n`;

function answerText(name: string, { code, authoritative, answers }: DnsAnswer, release: number): string {
  if (code !== 'NOERROR') return `** server can't find ${name}: ${code}\n`;
  const lines = answers.map(({ type, name: owner, data }) =>
    lookupLine(type, owner, type === 'TXT' ? `"${data}"` : data.replace(/\.$/, '')),
  );
  const empty = REPORTS_EMPTY.includes(release) ? noAnswer(name) : '';
  return `${authoritative ? '' : 'Non-authoritative answer:\n'}${lines.join('') || empty}`;
}

const USUAL_TYPES: readonly DnsType[] = ['A', 'AAAA'];
const TYPES: readonly DnsType[] = [...USUAL_TYPES, 'CNAME', 'TXT', 'SRV', 'PTR'];
const OTHER_TYPES = /^(SOA|NS|MX|ANY)$/i;
/** Each may be abbreviated. */
const OPTIONS = ['type', 'querytype', 'port', 'retry', 'debug', 'timeout'];
const MAXIMUMS: Readonly<Record<string, number>> = { port: 65_535, retry: 2_147_483_647, timeout: 2_147_483 };

/** @returns the exit status, after a message, if an option is invalid */
function readLookupOptions(
  run: ShellRun,
  options: readonly string[],
): { readonly types: readonly DnsType[]; readonly settings: DnsSettings } | number {
  const numbers = new Map<string, number>();
  const types = new Set<DnsType>();
  for (const option of options) {
    const [name = '', value = ''] = option.slice(1).split('=');
    const key = name === 't' ? 'timeout' : OPTIONS.find((each) => name !== '' && each.startsWith(name));
    if (key === undefined) return usage(run, 'nslookup');
    const maximum = MAXIMUMS[key];
    const type = TYPES.find((each) => each === value.toUpperCase());
    if (key === 'debug' || OTHER_TYPES.test(value)) return notSimulated(run, `nslookup ${option}`);
    if (maximum === undefined) {
      if (type === undefined) return fail(run, `nslookup: invalid query type "${value}"`);
      types.add(type);
    } else if (!/^\d+$/.test(value)) return fail(run, `nslookup: invalid number '${value}'`);
    else if (Number(value) < 1 || Number(value) > maximum)
      return fail(run, `nslookup: number ${value} is not in 1..${maximum} range`);
    else numbers.set(key, Number(value));
  }
  // Unlike BIND's, its timeout is for all tries together.
  const tries = Math.min(numbers.get('retry') ?? 2, 100);
  const timeoutMs = Math.ceil(((numbers.get('timeout') ?? 5) * 1_000) / tries);
  return { types: [...types], settings: { tries, timeoutMs, port: numbers.get('port') ?? 53 } };
}
