/** `nc`, `telnet` and bash's `/dev/tcp` as clients: they test a port, or send their input to a server and print its answers. */

import { TCP_CONNECT_TIMEOUT_MS } from '../../../kernel/network/network.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { statusText } from '../../../lib/network/http.ts';
import { isRawText, type RawText } from '../../../lib/network/raw-text.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import { stat } from '../../files.ts';
import { read, write } from '../../streams.ts';
import type { ShellRun, Wait } from '../../task.ts';
import { INPUT, type Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { notSimulated, readOptions, reportIgnored, usage } from '../options.ts';
import { beginFetch, millisecondsOf, outcomeOf } from './fetching.ts';
import type { Fetch, FetchOutcome } from './http-client.ts';

/** The program whose messages are printed. Debian has OpenBSD's nc. */
type Dialect = 'busybox' | 'openbsd' | 'bash' | 'telnet';

interface Target {
  readonly host: string;
  readonly port: number;
  readonly timeoutMs: number;
  /** Number of `-v` options. */
  readonly verbosity: number;
}

type Probe = Fetch & Target;

interface Conversation extends Target {
  readonly isTelnet: boolean;
  readonly connection: number;
  /** Input that has not been sent yet. */
  input: string;
  hasEnded: boolean;
  isOpen: boolean;
  /** Of the open connection. */
  sourcePort?: number | undefined;
  /** When the connection was opened, or the server last answered. */
  usedAt?: number;
  fetch: Fetch | undefined;
}

/** `nc -u`. Each piece of input is a datagram. */
interface Datagrams extends Target {
  /** How long it waits for more after its input has ended; undefined: without end. */
  readonly lingerMs: number | undefined;
  /** Only tests whether the port is refused. */
  readonly isScan: boolean;
  readonly sourcePort?: number | undefined;
  fetch: Fetch | undefined;
  endsAt: number | undefined;
}

/** `-t` answers the negotiations of telnet, which no simulated server begins. */
const OPTIONS = {
  busybox: { letters: 'w:znvuq:i:p:ke:s:N4', others: 'lofb6CdUx' },
  openbsd: { letters: 'w:znvuq:i:p:ke:s:N4td', others: 'lb6CUxXDFhIMmOPrSTVWZ' },
};

/** With input, it exchanges data with a server; otherwise it only tests the port. */
function netcat(dialectOf: (run: ShellRun) => Dialect): Tool<Probe | Conversation | Datagrams> {
  return {
    start(run, args) {
      const isBusybox = dialectOf(run) === 'busybox';
      const options = readOptions(run, 'nc', args, isBusybox ? OPTIONS.busybox : OPTIONS.openbsd);
      if (typeof options === 'number') return options;
      if (options.has('e')) return notSimulated(run, 'nc -e without -l');
      const timeoutMs = options.has('w') ? millisecondsOf(run, 'nc', options.get('w')) : 0;
      if (timeoutMs === undefined) return 1;
      const [host, port] = options.rest;
      if (/^\d+-\d+$/.test(port ?? '') && !isBusybox) return notSimulated(run, 'nc with a range of ports');
      if (host === undefined || port === undefined || !isPort(port))
        return usage(run, 'nc', port === undefined ? '' : `bad port '${port}'`);
      const [source, sourcePort] = [options.get('s'), options.get('p')];
      if (source !== undefined && source !== run.io.ip) return notSimulated(run, `nc -s ${source}`);
      if (sourcePort !== undefined && !isPort(sourcePort)) return usage(run, 'nc', `bad port '${sourcePort}'`);
      const target = {
        host,
        port: Number(port),
        timeoutMs: timeoutMs || TCP_CONNECT_TIMEOUT_MS,
        verbosity: options.all('v').length,
      };
      if (options.has('u')) {
        const quitMs = Number(options.get('q')) * 1_000;
        const lingerMs = quitMs >= 0 ? quitMs : timeoutMs || undefined;
        const isScan = options.has('z');
        return {
          ...target,
          timeoutMs: timeoutMs || ANSWER_MS,
          lingerMs,
          isScan,
          sourcePort: Number(sourcePort) || undefined,
          fetch: undefined,
          endsAt: undefined,
        };
      }
      // bash has connected already; see connection-file.ts.
      if (dialectOf(run) === 'bash' && !options.has('z'))
        return { ...startConversation(run, target, false), isOpen: true, sourcePort: Number(sourcePort) || undefined };
      if (sourcePort !== undefined) reportIgnored(run, 'nc', ['-p']);
      const [input] = run.task.files;
      if (input !== undefined && input.k !== 'device' && !options.has('z') && !options.has('d'))
        return startConversation(run, target, false);
      return beginFetch(run, 'nc', target, { ...target, opensFor: 'nc' as const });
    },
    go(run, state) {
      if ('isScan' in state) return exchangeDatagrams(run, state, dialectOf(run));
      if ('isTelnet' in state) return converse(run, state, dialectOf(run));
      const outcome = outcomeOf(run, state);
      return outcome === undefined
        ? { k: 'fetch', fetch: state }
        : reportOpening(run, dialectOf(run), state, state.ip, outcome);
    },
  };
}

/** Alpine's package netcat-openbsd replaces busybox's command. */
export const ncClient = netcat((run) =>
  hasCoreutils(run) || stat(run, '/usr/bin/nc') !== undefined ? 'openbsd' : 'busybox',
);
export const bashConnection = netcat(() => 'bash');

export const telnet: Tool<Conversation> = {
  start(run, [host, port = '23']) {
    if (host?.startsWith('-') === true) return notSimulated(run, `telnet ${host}`);
    if (host === undefined || !isPort(port)) return usage(run, 'telnet');
    return startConversation(run, { host, port: Number(port), timeoutMs: TCP_CONNECT_TIMEOUT_MS, verbosity: 0 }, true);
  },
  go: (run, conversation) => converse(run, conversation, 'telnet'),
};

const isPort = (text: string) => /^\d{1,5}$/.test(text) && Number(text) < 65_536;

function startConversation(run: ShellRun, to: Target, isTelnet: boolean): Conversation {
  return { ...to, isTelnet, connection: run.io.now, input: '', hasEnded: false, isOpen: false, fetch: undefined };
}

/** A reset connection shows that the port is open. */
function isAccepted(outcome: FetchOutcome): boolean {
  if (outcome.k === 'failed') return ['reset', 'closed', 'malformed', 'tls'].includes(outcome.kind);
  return outcome.k === 'connected' || outcome.k === 'heard';
}

/** Says whether the connection was opened. @returns the exit status */
function reportOpening(
  run: ShellRun,
  dialect: Dialect,
  { host, port, verbosity }: Target,
  ip: string,
  outcome: FetchOutcome,
): number {
  const say = (level: number, text: string, status: number) => {
    if (verbosity >= level) write(run, `${text}\n`, 2);
    return status;
  };
  const failure = outcome.k === 'failed' ? outcome : undefined;
  const isTimeout = failure?.kind === 'timeout' || failure?.kind === 'unconnected';
  const unknown = hasCoreutils(run) ? 'Name or service not known' : 'Name does not resolve';
  if (dialect === 'bash' && outcome.k === 'connected') return say(1, String(outcome.sourcePort ?? 0), 0);
  if (dialect === 'bash') return isAccepted(outcome) ? 0 : say(0, `connect: ${failure?.text ?? unknown}`, 1);
  if (dialect === 'openbsd') {
    const where = host === ip ? host : `${host} (${ip})`;
    if (isAccepted(outcome)) return say(1, `Connection to ${where} ${port} port [tcp/*] succeeded!`, 0);
    if (failure === undefined) return say(0, `nc: getaddrinfo for host "${host}" port ${port}: ${unknown}`, 1);
    const end = isTimeout ? 'timed out: Operation now in progress' : `failed: ${failure.text}`;
    return say(1, `nc: connect to ${where} port ${port} (tcp) ${end}`, 1);
  }
  if (isAccepted(outcome)) return say(1, `${host} (${ip}:${port}) open`, 0);
  if (failure === undefined) return say(0, `${dialect === 'telnet' ? dialect : 'nc'}: bad address '${host}'`, 1);
  const why = isTimeout ? 'Operation timed out' : failure.text;
  if (dialect === 'telnet') return say(0, `telnet: can't connect to remote host (${ip}): ${why}`, 1);
  return say(failure.kind === 'refused' ? 2 : 1, `nc: ${host} (${ip}:${port}): ${why}`, 1);
}

/** How long `nc -u` without `-w` waits for an answer before it sends more, or calls a port open. */
const ANSWER_MS = 3_000;

/** UDP has no connection: only a refusal shows that a port is closed, and only a timeout ends the wait for answers. */
function exchangeDatagrams(run: ShellRun, state: Datagrams, dialect: Dialect): number | Wait {
  const { host, port, fetch, isScan, lingerMs, timeoutMs, verbosity } = state;
  if (fetch !== undefined) {
    const outcome = outcomeOf(run, fetch);
    if (outcome === undefined) return { k: 'fetch', fetch };
    state.fetch = undefined;
    if (fetch.ip === '') return reportOpening(run, dialect, state, '', outcome);
    if (outcome.k === 'failed' && outcome.kind === 'refused') return isScan ? 1 : 0;
    if (isScan) {
      const where = host === fetch.ip ? host : `${host} (${fetch.ip})`;
      const open = `Connection to ${where} ${port} port [udp/*] succeeded!`;
      if (verbosity > 0) write(run, `${dialect === 'busybox' ? `${host} (${fetch.ip}:${port}) open` : open}\n`, 2);
      return 0;
    }
    if (outcome.k === 'heard' && isRawText(outcome.reply)) write(run, outcome.reply.text);
    state.endsAt = (outcome.k === 'heard' ? run.io.now : fetch.sentAt) + (lingerMs ?? 0) * MILLISECOND;
  }
  const text = isScan ? 'X' : read(run);
  if (text === null) return INPUT;
  if (text !== undefined) {
    state.fetch = beginFetch(run, 'nc', state, {
      timeoutMs,
      sourcePort: state.sourcePort,
      request: { text, isDatagram: true },
    });
    return exchangeDatagrams(run, state, dialect);
  }
  if (lingerMs === undefined) return { k: 'forever' };
  state.endsAt ??= run.io.now + lingerMs * MILLISECOND;
  return state.endsAt > run.io.now ? { k: 'sleep', until: state.endsAt } : 0;
}

/** nginx waits this long for a request. */
const LONG_IDLE_US = 60_000 * MILLISECOND;

/** Connects, sends the available input, prints the answer, and continues until the input or the server ends. */
function converse(run: ShellRun, conversation: Conversation, dialect: Dialect): number | Wait {
  const { timeoutMs } = conversation;
  if (!conversation.isOpen)
    conversation.fetch ??= beginFetch(run, 'nc', conversation, {
      timeoutMs,
      opensFor: conversation.isTelnet ? 'telnet' : 'nc',
    });
  const { fetch } = conversation;
  if (fetch !== undefined) {
    const outcome = outcomeOf(run, fetch);
    if (outcome === undefined) return { k: 'fetch', fetch };
    conversation.fetch = undefined;
    conversation.usedAt = run.io.now;
    // A server that says nothing in time is no error.
    if (conversation.isOpen && outcome.k === 'failed' && outcome.kind === 'timeout') return 0;
    if (!conversation.isOpen || !isAccepted(outcome)) {
      if (reportOpening(run, dialect, conversation, fetch.ip, outcome) !== 0) return 1;
      if (conversation.isTelnet) write(run, `Connected to ${conversation.host}\n`);
      conversation.isOpen = true;
      if (outcome.k === 'connected') conversation.sourcePort = outcome.sourcePort;
    } else {
      if (outcome.k !== 'heard') return 0;
      const closes = closesAfter(fetch, outcome.reply);
      write(run, answerText(outcome.reply, closes));
      if (closes) return 0;
    }
  }
  for (let text = conversation.hasEnded ? undefined : read(run); text !== null; text = read(run)) {
    if (text === undefined) {
      conversation.hasEnded = true;
      break;
    }
    conversation.input += conversation.isTelnet ? text.replace(/\r?\n/g, '\r\n') : text;
  }
  const request = nextRequest(conversation);
  if (request === undefined) return conversation.hasEnded ? 0 : INPUT;
  const { sourcePort, hasEnded, input, usedAt = run.io.now } = conversation;
  if (!isRawText(request) && run.io.now - usedAt > LONG_IDLE_US)
    run.io.meetLimit("not simulated: a web server's timeout for idle connections, so this one has stayed open");
  const keepsOpen = (!hasEnded || input !== '') && (isRawText(request) || asksToKeepAlive(request));
  conversation.fetch = beginFetch(run, 'nc', conversation, { timeoutMs, request, sourcePort, keepsOpen });
  return { k: 'fetch', fetch: conversation.fetch };
}

/** @source RFC 9112, section 9.3 */
function asksToKeepAlive({ written = '', headers }: AppRequest): boolean {
  return /^\S+ \S+ HTTP\/1\.1/.test(written) && !saysClose(headers);
}

function saysClose(headers: AppRequest['headers'] = {}): boolean {
  return Object.entries(headers).some(([name, value]) => /^connection: *close$/i.test(`${name}:${value}`));
}

/** A web server keeps the connection if the client does, unless it says otherwise. Other servers close it only if told to. */
function closesAfter({ keepsOpen }: Fetch, reply: AppResponse | RawText): boolean {
  if (isRawText(reply)) return reply.closes === true;
  return keepsOpen !== true || reply.written !== undefined || saysClose(reply.headers);
}

/** HTTP requests are sent once they are complete; any other input is sent at once as raw text. */
function nextRequest(conversation: Conversation): AppRequest | RawText | undefined {
  const { input, hasEnded, connection } = conversation;
  if (input === '') return undefined;
  if (!/^[A-Z]+ \S+ HTTP\/\d/.test(input)) {
    conversation.input = '';
    return { text: input, connection: hasEnded ? undefined : connection };
  }
  const [head = ''] = /^[\s\S]*?\r?\n\r?\n/.exec(input) ?? [];
  if (head === '') {
    if (hasEnded) conversation.input = '';
    return undefined;
  }
  const [, method = '', path = ''] = /^(\S+) (\S+)/.exec(head) ?? [];
  const headers = Object.fromEntries(
    Array.from(head.matchAll(/^([\w-]+):[ \t]*(.*?)\r?$/gm), ([, name, value]) => [name, value]),
  );
  const length = Number(Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-length')?.[1] ?? 0);
  if (input.length < head.length + length && !hasEnded) return undefined;
  conversation.input = input.slice(head.length + length);
  const written = input.slice(0, head.length + length);
  return {
    method,
    path,
    headers,
    ...(length > 0 && { body: input.slice(head.length, head.length + length) }),
    written,
  };
}

/** The answer as it is sent over the network. */
function answerText(answer: AppResponse | RawText, closes: boolean): string {
  if (isRawText(answer)) return answer.text;
  if (answer.written !== undefined) return answer.written;
  const body = typeof answer.body === 'string' ? answer.body : JSON.stringify(answer.body ?? '');
  const connection = closes ? 'close' : 'keep-alive';
  const headers = Object.entries({ ...answer.headers, 'Content-Length': String(body.length), Connection: connection });
  return `HTTP/1.1 ${answer.status} ${statusText(answer.status)}\r\n${headers.map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n${body}`;
}
