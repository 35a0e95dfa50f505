/** BIND's `dig`, `nslookup` and `host`. Unlike the other two, `dig` tries the search domains only with `+search`. */

import { reverseName } from '../../../lib/address.ts';
import type { DnsAnswer, DnsQuestion, DnsRecord, DnsType } from '../../../lib/network/dns.ts';
import { hostsEntry, isAddress } from '../../../lib/network/resolver.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { fail, notSimulated, reportIgnored } from '../options.ts';
import { beginFetch, outcomeOf } from './fetching.ts';
import type { DnsSettings, Fetch, FetchOutcome } from './http-client.ts';

interface Query {
  readonly args: readonly string[];
  readonly fetch: Fetch;
}

type LookedUp = Extract<FetchOutcome, { k: 'lookedUp' }>;

const TYPES: readonly DnsType[] = ['A', 'AAAA', 'CNAME', 'PTR', 'SRV', 'TXT'];
const OTHER_TYPES = /^(ANY|AXFR|CAA|MX|NS|SOA)$/i;
const DIG_OPTIONS =
  /^(-4|\+(short|(no)?search|(no)?tcp|time(out)?=\d+|tries=\d+|retry=\d+|noall|answer|nocmd|nostats))$/;
const TRIES = 3;

const typeOf = (word = '') => TYPES.find((type) => type === word.toUpperCase());

/** An IP address causes a reverse lookup. @param server  empty for that of /etc/resolv.conf */
function startQuery(run: ShellRun, name: string, type: DnsType, server: string, dns: Partial<DnsSettings> = {}): Fetch {
  const [host, question] = isAddress(name) ? [`${reverseName(name)}.`, 'PTR' as const] : [name, type];
  const nameserver = hostsEntry(run.io.readFile, server) ?? server;
  return beginFetch(
    run,
    'nslookup',
    { host, written: name },
    { question, nameserver, dns: { tries: TRIES, ...dns, isExact: true } },
  );
}

/** A tool that sends one DNS query. `show` prints the answer and returns the exit status. */
function querying(
  tool: string,
  start: (run: ShellRun, args: readonly string[]) => Fetch | number,
  show: (run: ShellRun, query: Query, found: LookedUp) => number,
): Tool<Query> {
  return {
    start(run, args) {
      const fetch = start(run, args);
      return typeof fetch === 'number' ? fetch : { args, fetch };
    },
    go(run, query) {
      const { fetch, args } = query;
      const outcome = outcomeOf(run, fetch);
      if (outcome === undefined) return { k: 'fetch', fetch };
      const why = outcome.k === 'unanswered' ? outcome.why : 'timed out';
      const isDig = tool === 'dig';
      if (why === 'unknown server')
        return fail(run, `${tool}: couldn't get address for '${fetch.nameserver}': not found`, isDig ? 10 : 1);
      if (isDig && !args.some((arg) => /^\+(short|noall|nocmd)$/.test(arg)))
        write(run, `\n; <<>> DiG 9.20.11-4-Debian <<>> ${args.join(' ')}\n`);
      if (outcome.k === 'lookedUp') return show(run, query, outcome);
      const { tries = TRIES, port = 53 } = fetch.dns ?? {};
      write(run, `;; communications error to ${fetch.nameserver}#${port}: ${why}\n`.repeat(tries));
      write(run, `${isDig ? '\n' : ''};; no servers could be reached\n${tool === 'nslookup' ? '\n' : ''}`);
      return isDig ? 9 : 1;
    },
  };
}

/** They ask for more detail, or for extensions that the simulated servers lack. */
const IGNORED_BY_DIG =
  /^(-[mru]|\+(no)?(adflag|all|bufsize|cdflag|class|cookie|dnssec|edns|identify|multi(line)?|nsid|qr|rec(urse)?|rrcomments|ttl(id|units)?)(=\d+)?)$/;

function startDig(run: ShellRun, args: readonly string[]): Fetch | number {
  let [name, server, port] = ['.', '', 53];
  let type: DnsType = 'A';
  for (let at = 0; at < args.length; at++) {
    const word = args[at] ?? '';
    const given = word === '-t' ? (args[++at] ?? '') : word;
    if (word.startsWith('@')) server = word.slice(1);
    else if (word === '-p') port = Number(args[++at]);
    else if (word === '-x' && isAddress(args[at + 1] ?? '')) name = args[++at] ?? '';
    else if (typeOf(given) !== undefined) type = typeOf(given) ?? type;
    else if (IGNORED_BY_DIG.test(word) && !DIG_OPTIONS.test(word))
      reportIgnored(run, 'dig', [word.replace(/=.*/s, '')]);
    else if (OTHER_TYPES.test(given) || (/^[-+]/.test(word) && !DIG_OPTIONS.test(word)))
      return notSimulated(run, `dig ${given}`);
    else if (!/^[-+]|^IN$/.test(word))
      name = args.includes('+search') && !isAddress(word) ? word : word.replace(/\.?$/, '.');
  }
  if (!(Number.isInteger(port) && port > 0 && port < 65_536)) return fail(run, "Couldn't parse port number");
  const number = (option: RegExp) => Number(args.findLast((arg) => option.test(arg))?.split('=')[1]);
  const tries = Math.min(number(/^\+tries=/) || number(/^\+retry=/) + 1 || TRIES, 100);
  return startQuery(run, name, type, server, {
    port,
    tries,
    isOverTcp: args.findLast((arg) => /^\+(no)?tcp$/.test(arg)) === '+tcp',
    timeoutMs: Math.min(number(/^\+time/) || 5, 65_535) * 1_000,
  });
}

export const dig = querying('dig', startDig, (run, { args, fetch }, { name, answer }) => {
  const { nameserver, question, startedAt, dns } = fetch;
  const statistics = `
;; Query time: ${Math.round((run.io.now - startedAt) / 1_000)} msec
;; SERVER: ${nameserver}#${dns?.port ?? 53}(${nameserver}) (${dns?.isOverTcp ? 'TCP' : 'UDP'})
;; WHEN: ${formatDate(run.io.wallMs(), '%a %b %d %H:%M:%S UTC %Y')}
;; MSG SIZE  rcvd: ${64 + answer.answers.length * 32}

`;
  if (args.includes('+short')) write(run, answer.answers.map((record) => `${dataText(record)}\n`).join(''));
  else if (args.includes('+noall')) write(run, args.includes('+answer') ? recordLines(answer) : '');
  else {
    write(run, sections({ name, type: question }, answer, 1_000 + (startedAt % 60_000)));
    write(run, args.includes('+nostats') ? '\n' : statistics);
  }
  return 0;
});

/** Names end with a dot. */
function dataText({ type, data }: DnsRecord): string {
  return ['A', 'AAAA', 'TXT'].includes(type) || data.endsWith('.') ? data : `${data}.`;
}

function recordLines({ answers }: DnsAnswer): string {
  return answers.map((one) => `${one.name}.\t${one.ttlSeconds}\tIN\t${one.type}\t${dataText(one)}\n`).join('');
}

/** The header, the question and the answers. */
function sections({ name, type }: DnsQuestion, answer: DnsAnswer, id: number): string {
  const { code, authoritative, answers } = answer;
  return `;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${id}
;; flags: qr${authoritative ? ' aa' : ''} rd ra; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: 0, ADDITIONAL: 1

;; OPT PSEUDOSECTION:
; EDNS: version: 0, flags:; udp: 1232
;; QUESTION SECTION:
;${name}.\t\tIN\t${type}
${answers.length > 0 ? `\n;; ANSWER SECTION:\n${recordLines(answer)}` : ''}`;
}

function startNslookup(run: ShellRun, args: readonly string[]): Fetch | number {
  const [name, server = ''] = args.filter((word) => !word.startsWith('-'));
  const settings: { port?: number; timeoutMs?: number; tries?: number } = {};
  let type: DnsType = 'A';
  for (const option of args.filter((word) => word.startsWith('-'))) {
    const [key = '', value] = option.toLowerCase().split('=');
    const number = Math.floor(Number(value));
    if (/^-(type|ty|query|querytype|q)$/.test(key) && typeOf(value) !== undefined) type = typeOf(value) ?? type;
    else if (key === '-timeout' && number > 0 && number < 65_536) settings.timeoutMs = number * 1_000;
    else if (key === '-retry' && number > 0 && number <= 100) settings.tries = number;
    else if (key === '-port' && number > 0 && number < 65_536) settings.port = number;
    else if (/^-(no)?(debug|d2|recurse|fail)$/.test(key)) reportIgnored(run, 'nslookup', [key]);
    else return notSimulated(run, `nslookup ${option}`);
  }
  return name === undefined
    ? notSimulated(run, 'nslookup without a name')
    : startQuery(run, name, type, server, settings);
}

const LOOKUP_WORDS: Readonly<Record<string, string>> = {
  PTR: 'name',
  CNAME: 'canonical name',
  SRV: 'service',
  TXT: 'text',
};

/** A record as both kinds of `nslookup` print it. */
export function lookupLine(type: DnsType, name: string, data: string): string {
  if (type === 'A' || type === 'AAAA') return `Name:\t${name}\nAddress: ${data}\n`;
  return `${name}\t${LOOKUP_WORDS[type] ?? type.toLowerCase()} = ${data}\n`;
}

export const bindNslookup = querying('nslookup', startNslookup, (run, { fetch }, { name, answer }) => {
  const { nameserver, written, question, dns } = fetch;
  const { code, authoritative, answers } = answer;
  write(run, `Server:\t\t${nameserver}\nAddress:\t${nameserver}#${dns?.port ?? 53}\n\n`);
  if (answers.length === 0) {
    const unknown = `** server can't find ${isAddress(written) ? name : written}: ${code}`;
    write(run, `${code === 'NOERROR' ? `*** Can't find ${written}: No answer` : unknown}\n\n`);
    return 1;
  }
  if (!authoritative && question !== 'PTR') write(run, 'Non-authoritative answer:\n');
  write(run, `${answers.map((record) => lookupLine(record.type, record.name, dataText(record))).join('')}\n`);
  return 0;
});

function startHost(run: ShellRun, args: readonly string[]): Fetch | number {
  const [type, words] = args[0] === '-t' ? [typeOf(args[1]), args.slice(2)] : (['A', args] as const);
  const [name, server = ''] = words;
  if (type === undefined || name === undefined || words.some((word) => word.startsWith('-')))
    return notSimulated(run, `host ${args.join(' ')}`);
  return startQuery(run, name, type, server);
}

const HOST_WORDS: Readonly<Record<string, string>> = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  CNAME: 'is an alias for',
  PTR: 'domain name pointer',
};
const CODE_NUMBERS = { NOERROR: 0, SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 };

export const host = querying('host', startHost, (run, { fetch }, { answer: { code, answers } }) => {
  for (const record of answers)
    write(run, `${record.name} ${HOST_WORDS[record.type] ?? `has ${record.type} record`} ${dataText(record)}\n`);
  if (answers.length > 0 || code === 'NOERROR') return 0;
  write(run, `Host ${fetch.written} not found: ${CODE_NUMBERS[code]}(${code})\n`);
  return 1;
});
