/** memcached, with its text protocol for `nc`, `telnet` and programs. */

import { textOfByte } from '../../lib/bytes.ts';
import { flagErrorText, scanFlags } from '../../lib/flags/scan.ts';
import { isRawText } from '../../lib/network/raw-text.ts';
import { SECOND } from '../../lib/units.ts';
import { textOfUtf8, utf8Bytes } from '../../lib/utf8.ts';
import { takeMemory } from '../../linux/container/container-process.ts';
import { end, type IncomingRequest, print, type Server, type ServerRun } from '../shared/server.ts';
import { MEGABYTE, type MemcachedStore, newStore, runCommands } from './commands.ts';

interface Memcached {
  readonly store: MemcachedStore;
  /** Connection → start of an incomplete command. */
  readonly unfinished: Map<string, string>;
  /** Memory pages of 1 MB, which it never frees. */
  pages: number;
  isChatty: boolean;
}

/** Long option → letter. The letters in `WITH_VALUE` take a value. */
const OPTIONS: Readonly<Record<string, string>> = {
  port: 'p', 'udp-port': 'U', listen: 'l', user: 'u', 'memory-limit': 'm', 'disable-evictions': 'M', 'conn-limit': 'c', threads: 't', verbose: 'v',
  'max-item-size': 'I', 'slab-growth-factor': 'f', 'slab-min-size': 'n', extended: 'o', version: 'V', 'lock-memory': 'k', 'enable-coredumps': 'r',
  'disable-cas': 'C', protocol: 'B', 'listen-backlog': 'b', 'max-reqs-per-event': 'R',
}; // biome-ignore format: a table reads best as running text
const WITH_VALUE = 'pUlumctIfnoBbR';

export const memcached: Server<Memcached> = {
  holdsData: true,
  init: ({ env }) => ({
    store: newStore(env['MEMCACHED_VERSION'] ?? '1.6.45'),
    unfinished: new Map(),
    pages: 0,
    isChatty: false,
  }),
  start,
  onRequest,
  stop(run) {
    print(run, 'Signal handled: Terminated.\n');
    run.io.exit(0);
  },
};

/** @returns the options by letter, or the first error */
function readOptions(args: readonly string[]): Map<string, string> | string {
  const options = new Map<string, string>();
  const letterOf = (name: string, isShort: boolean) =>
    Object.entries(OPTIONS).find(([long, letter]) => name === (isShort ? letter : long))?.[1];
  const tokens = scanFlags('getopt', args, (name, isShort) => {
    const letter = letterOf(name, isShort);
    return letter === undefined ? undefined : WITH_VALUE.includes(letter) ? 'required' : 'none';
  });
  for (const token of tokens) {
    if (token.kind === 'error') return flagErrorText('getopt', token);
    if (token.kind !== 'flag') continue;
    const letter = letterOf(token.name, token.isShort) ?? '';
    // A repeated switch counts: `-vv`.
    options.set(letter, WITH_VALUE.includes(letter) ? (token.value ?? '') : (options.get(letter) ?? '') + letter);
  }
  return options;
}

/** Parses a size: `512`, `5m`, `1g`. */
function bytesOf(text: string): number {
  const [, digits = '', unit = ''] = /^(\d+)([kmg]?)$/i.exec(text) ?? [];
  return Number(digits) * ({ k: 1_024, m: MEGABYTE, g: 1_024 * MEGABYTE }[unit.toLowerCase()] ?? 1);
}

function start(run: ServerRun<Memcached>): void {
  const { me, io, state } = run;
  const { store } = state;
  const options = readOptions(me.args);
  if (typeof options === 'string') {
    end(run, 1, `memcached: ${options}\nIllegal argument "?"`);
    return;
  }
  const { user } = me.config ?? {};
  if ((user?.uid ?? 0) === 0 && !options.has('u')) {
    end(run, 64, "can't run as root without the -u switch");
    return;
  }
  store.limitBytes = Number(options.get('m') ?? me.env['MEMCACHED_CACHE_SIZE'] ?? 64) * MEGABYTE;
  store.itemLimitBytes = options.has('I') ? bytesOf(options.get('I')!) : MEGABYTE;
  store.evicts = !options.has('M');
  state.isChatty = (options.get('v') ?? '').length > 1;
  const port = Number(options.get('p') ?? 11_211);
  if (options.has('V')) end(run, 0, `memcached ${store.version}`, 'stdout');
  else if (!(store.limitBytes > 0)) end(run, 1, 'Memory limit must be greater than 0');
  else if (store.itemLimitBytes > store.limitBytes / 2)
    end(run, 64, 'Cannot set item size limit higher than 1/2 of memory max.');
  // The image has its own user, so this happens only if the pod asks for root.
  else if (user?.uid === 0 && !options.has('u')) end(run, 64, "can't run as root without the -u switch");
  else if (
    !(
      port > 0 &&
      port < 65_536 &&
      io.listen(port, { ip: /^(127\.0\.0\.1|localhost)$/.test(options.get('l') ?? '') ? '127.0.0.1' : undefined })
    )
  )
    end(run, 71, `failed to listen on TCP port ${port}: Address already in use`);
}

const BINARY_REQUEST = textOfByte(0x80);

function onRequest(run: ServerRun<Memcached>, { call, fromIp, body }: IncomingRequest): void {
  const { io, me, state } = run;
  if (!isRawText(body)) {
    io.cancel(call, 'EOF');
    return;
  }
  if (body.text.startsWith(BINARY_REQUEST)) {
    io.reply(call, { text: 'SERVER_ERROR not simulated: the binary protocol\r\n', closes: true });
    return;
  }
  const { store, unfinished } = state;
  const connection = `${fromIp} ${body.connection}`;
  if (!unfinished.has(connection)) store.counters['total_connections'] = (store.counters['total_connections'] ?? 0) + 1;
  const input = (unfinished.get(connection) ?? '') + byteText(body.text);
  if (state.isChatty) for (const line of body.text.split(/\r?\n/)) if (line !== '') io.log(`<26 ${line}`);
  const upSeconds = Math.floor((io.now - me.startedAt) / SECOND);
  const { answer, rest, closes } = runCommands(store, input, io.wallMs(), upSeconds);
  if (body.connection === undefined || closes) unfinished.delete(connection);
  else unfinished.set(connection, rest);
  const pages = Math.ceil(store.bytes / MEGABYTE);
  if (pages > state.pages) {
    state.pages = pages;
    takeMemory(io, me.config, pages * MEGABYTE);
  }
  io.reply(call, { text: textOf(answer), ...(closes && { closes }) });
}

/** Converts text to one character per byte, because lengths in the protocol count bytes. */
function byteText(text: string): string {
  return /[^\x00-\x7f]/.test(text) ? Array.from(utf8Bytes(text), (byte) => String.fromCharCode(byte)).join('') : text;
}

function textOf(bytes: string): string {
  if (!/[^\x00-\x7f]/.test(bytes)) return bytes;
  return textOfUtf8(Uint8Array.from(bytes, (letter) => letter.charCodeAt(0))) ?? bytes;
}
