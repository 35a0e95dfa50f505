/** Commands of memcached's text protocol. @source github.com/memcached/memcached doc/protocol.txt */

interface Item {
  readonly flags: number;
  /** One character per byte. */
  readonly data: string;
  /** Expiry time in epoch milliseconds; 0: never. */
  readonly expiresMs: number;
  /** Version of the item, for `cas`: increases with each change. */
  readonly cas: number;
}

/** Plain data. */
export interface MemcachedStore {
  /** In order of their last use, oldest first. */
  readonly items: Map<string, Item>;
  readonly version: string;
  limitBytes: number;
  itemLimitBytes: number;
  evicts: boolean;
  /** Size of all items, including their headers. */
  bytes: number;
  lastCas: number;
  readonly counters: Record<string, number>;
}

export function newStore(version: string): MemcachedStore {
  const store = { version, limitBytes: 64 * MEGABYTE, itemLimitBytes: MEGABYTE, evicts: true, bytes: 0, lastCas: 0 };
  return { ...store, items: new Map(), counters: {} };
}

export const MEGABYTE = 1_048_576;
const MAX_KEY_LENGTH = 250;
/** A longer expiry time is a Unix timestamp. */
const MAX_RELATIVE_SECONDS = 60 * 60 * 24 * 30;
/** Size of an item's header. */
const HEADER_BYTES = 59;
const CRLF = '\r\n';

export interface CommandsResult {
  readonly answer: string;
  /** Start of an incomplete command. */
  readonly rest: string;
  readonly closes: boolean;
}

/** @param input  one character per byte */
export function runCommands(store: MemcachedStore, input: string, nowMs: number, upSeconds: number): CommandsResult {
  let answer = '';
  let at = 0;
  for (;;) {
    const end = input.indexOf('\n', at);
    if (end < 0) return { answer, rest: input.slice(at), closes: false };
    const line = input.slice(at, end).replace(/\r$/, '');
    const words = line.split(/ +/).filter((word) => word !== '');
    const [name = ''] = words;
    // Closes the connection on HTTP requests.
    if (name === 'quit' || /^(GET|POST) .*HTTP\//.test(line)) return { answer, rest: '', closes: true };
    const quiet = words.at(-1) === 'noreply' && words.pop() !== undefined;
    let output: string;
    if (Object.hasOwn(STORAGE_COMMANDS, name)) {
      const size = sizeIn(words);
      if (typeof size === 'string') output = size;
      else {
        const data = input.slice(end + 1, end + 1 + size + CRLF.length);
        if (data.length < size + CRLF.length) return { answer, rest: input.slice(at), closes: false };
        output = data.endsWith(CRLF)
          ? STORAGE_COMMANDS[name]!(store, words, data.slice(0, size), nowMs)
          : 'CLIENT_ERROR bad data chunk';
        at = end + 1 + size + CRLF.length;
        answer += quiet ? '' : `${output}${CRLF}`;
        continue;
      }
    } else if (/^m[adegns]$/.test(name)) output = `SERVER_ERROR not simulated: the meta command ${name}`;
    else output = Object.hasOwn(COMMANDS, name) ? COMMANDS[name]!({ store, words, nowMs, upSeconds }) : 'ERROR';
    at = end + 1;
    answer += quiet ? '' : `${output}${CRLF}`;
  }
}

const BAD_LINE = 'CLIENT_ERROR bad command line format';

/** Parses the length of the data in `set KEY FLAGS SECONDS BYTES`. @returns an error message if the line is invalid */
function sizeIn(words: readonly string[]): number | string {
  const [name, key = '', ...numbers] = words;
  if (numbers.length !== (name === 'cas' ? 4 : 3)) return 'ERROR';
  const [flags = '', seconds = '', size = ''] = numbers;
  const isGood = /^\d+$/.test(flags) && /^-?\d+$/.test(seconds) && /^\d+$/.test(size) && key.length <= MAX_KEY_LENGTH;
  return isGood ? Number(size) : BAD_LINE;
}

type StorageCommand = (store: MemcachedStore, words: readonly string[], data: string, nowMs: number) => string;

const STORAGE_COMMANDS: Readonly<Record<string, StorageCommand>> = {
  set: (store, [, key = '', flags, seconds], data, nowMs) =>
    put(store, key, Number(flags), data, expiry(seconds, nowMs)),
  add: (store, words, data, nowMs) =>
    find(store, words[1], nowMs) === undefined ? STORAGE_COMMANDS['set']!(store, words, data, nowMs) : 'NOT_STORED',
  replace: (store, words, data, nowMs) =>
    find(store, words[1], nowMs) === undefined ? 'NOT_STORED' : STORAGE_COMMANDS['set']!(store, words, data, nowMs),
  append: (store, [, key = ''], data, nowMs) => join(store, key, nowMs, (before) => before + data),
  prepend: (store, [, key = ''], data, nowMs) => join(store, key, nowMs, (before) => data + before),
  cas: (store, words, data, nowMs) => {
    const item = find(store, words[1], nowMs);
    count(store, item === undefined ? 'cas_misses' : item.cas === Number(words[5]) ? 'cas_hits' : 'cas_badval');
    if (item === undefined) return 'NOT_FOUND';
    return item.cas === Number(words[5]) ? STORAGE_COMMANDS['set']!(store, words, data, nowMs) : 'EXISTS';
  },
};

function join(store: MemcachedStore, key: string, nowMs: number, change: (before: string) => string): string {
  const item = find(store, key, nowMs);
  return item === undefined ? 'NOT_STORED' : put(store, key, item.flags, change(item.data), item.expiresMs);
}

function count({ counters }: MemcachedStore, name: string): void {
  counters[name] = (counters[name] ?? 0) + 1;
}

function expiry(seconds = '0', nowMs = 0): number {
  const given = Number(seconds);
  if (given === 0) return 0;
  if (given < 0) return 1;
  return given > MAX_RELATIVE_SECONDS ? given * 1_000 : nowMs + given * 1_000;
}

function sizeOfItem(key: string, { data }: Item): number {
  return HEADER_BYTES + key.length + data.length;
}

function remove(store: MemcachedStore, key: string): void {
  const item = store.items.get(key);
  if (item === undefined) return;
  store.bytes -= sizeOfItem(key, item);
  store.items.delete(key);
}

function put(store: MemcachedStore, key: string, flags: number, data: string, expiresMs: number): string {
  count(store, 'cmd_set');
  const item: Item = { flags, data, expiresMs, cas: store.lastCas + 1 };
  const size = sizeOfItem(key, item);
  if (size > store.itemLimitBytes) {
    count(store, 'store_too_large');
    return 'SERVER_ERROR object too large for cache';
  }
  const before = store.items.get(key);
  const needed = store.bytes - (before === undefined ? 0 : sizeOfItem(key, before)) + size;
  if (needed > store.limitBytes && !store.evicts) {
    count(store, 'store_no_memory');
    return 'SERVER_ERROR out of memory storing object';
  }
  remove(store, key);
  for (const [oldest] of store.items) {
    if (store.bytes + size <= store.limitBytes) break;
    remove(store, oldest);
    count(store, 'evictions');
  }
  store.lastCas = item.cas;
  store.items.set(key, item);
  store.bytes += size;
  count(store, 'total_items');
  return 'STORED';
}

/** Finds an item that has not expired. */
function find(store: MemcachedStore, key = '', nowMs = 0): Item | undefined {
  const item = store.items.get(key);
  if (item === undefined || item.expiresMs === 0 || item.expiresMs > nowMs) return item;
  remove(store, key);
  return undefined;
}

interface CommandInput {
  readonly store: MemcachedStore;
  readonly words: readonly string[];
  readonly nowMs: number;
  readonly upSeconds: number;
}

/** Returns items by key, and marks them as recently used. */
function get({ store, nowMs }: CommandInput, keys: readonly string[], showsCas: boolean, expires?: string): string {
  if (keys.length === 0) return 'ERROR';
  if (keys.some((key) => key.length > MAX_KEY_LENGTH)) return BAD_LINE;
  const found = keys.map((key) => {
    count(store, 'cmd_get');
    const item = find(store, key, nowMs);
    count(store, item === undefined ? 'get_misses' : 'get_hits');
    if (item === undefined) return '';
    store.items.delete(key);
    store.items.set(key, expires === undefined ? item : { ...item, expiresMs: expiry(expires, nowMs) });
    return `VALUE ${key} ${item.flags} ${item.data.length}${showsCas ? ` ${item.cas}` : ''}${CRLF}${item.data}${CRLF}`;
  });
  return `${found.join('')}END`;
}

/** Unsigned 64-bit arithmetic: `incr` wraps around, `decr` stops at 0. A shorter result is padded with spaces. */
function addTo({ store, words, nowMs }: CommandInput, kind: 'incr' | 'decr'): string {
  const [, key = '', delta] = words;
  if (delta === undefined) return 'ERROR';
  if (!/^\d{1,20}$/.test(delta)) return 'CLIENT_ERROR invalid numeric delta argument';
  const item = find(store, key, nowMs);
  count(store, `${kind}_${item === undefined ? 'misses' : 'hits'}`);
  if (item === undefined) return 'NOT_FOUND';
  if (!/^\d{1,20} *$/.test(item.data)) return 'CLIENT_ERROR cannot increment or decrement non-numeric value';
  const before = BigInt(item.data.trim());
  const after = kind === 'incr' ? BigInt.asUintN(64, before + BigInt(delta)) : before - BigInt(delta);
  const text = String(after < 0n ? 0n : after);
  put(store, key, item.flags, text.padEnd(item.data.length), item.expiresMs);
  return text;
}

const COMMANDS: Readonly<Record<string, (given: CommandInput) => string>> = {
  get: (given) => get(given, given.words.slice(1), false),
  gets: (given) => get(given, given.words.slice(1), true),
  gat: (given) => touching(given, false),
  gats: (given) => touching(given, true),
  delete: ({ store, words: [, key, time, ...more], nowMs }) => {
    if (key === undefined) return 'ERROR';
    if ((time !== undefined && time !== '0') || more.length > 0) return `${BAD_LINE}.  Usage: delete <key> [noreply]`;
    const isThere = find(store, key, nowMs) !== undefined;
    remove(store, key);
    count(store, isThere ? 'delete_hits' : 'delete_misses');
    return isThere ? 'DELETED' : 'NOT_FOUND';
  },
  incr: (given) => addTo(given, 'incr'),
  decr: (given) => addTo(given, 'decr'),
  touch: ({ store, words: [, key = '', seconds], nowMs }) => {
    if (seconds === undefined) return 'ERROR';
    if (!/^-?\d+$/.test(seconds)) return 'CLIENT_ERROR invalid exptime argument';
    const item = find(store, key, nowMs);
    count(store, 'cmd_touch');
    count(store, item === undefined ? 'touch_misses' : 'touch_hits');
    if (item === undefined) return 'NOT_FOUND';
    store.items.set(key, { ...item, expiresMs: expiry(seconds, nowMs) });
    return 'TOUCHED';
  },
  flush_all: ({ store, words: [, seconds], nowMs }) => {
    count(store, 'cmd_flush');
    const untilMs = Number(seconds ?? 0) > 0 ? expiry(seconds, nowMs) : 0;
    for (const [key, item] of [...store.items]) {
      if (untilMs === 0) remove(store, key);
      else store.items.set(key, { ...item, expiresMs: Math.min(item.expiresMs || untilMs, untilMs) });
    }
    return 'OK';
  },
  version: ({ store }) => `VERSION ${store.version}`,
  verbosity: ({ words }) => (words.length > 1 ? 'OK' : 'ERROR'),
  cache_memlimit: ({ store, words: [, megabytes = ''] }) => {
    if (!/^\d+$/.test(megabytes)) return 'ERROR';
    store.limitBytes = Number(megabytes) * MEGABYTE;
    return 'OK';
  },
  shutdown: () => 'ERROR: shutdown not enabled',
  mn: () => 'MN',
  stats,
};

function touching(given: CommandInput, showsCas: boolean): string {
  const [, seconds = '', ...keys] = given.words;
  if (!/^-?\d+$/.test(seconds)) return 'CLIENT_ERROR invalid exptime argument';
  return get(given, keys, showsCas, seconds);
}

/** Command counters in the order of `stats`. */
const COUNTERS =
  'cmd_get cmd_set cmd_flush cmd_touch get_hits get_misses delete_misses delete_hits incr_misses incr_hits decr_misses decr_hits cas_misses cas_hits cas_badval touch_hits touch_misses store_too_large store_no_memory'.split(
    ' ',
  );

function stats({ store, words: [, which], nowMs, upSeconds }: CommandInput): string {
  const { counters, items, bytes, limitBytes, version } = store;
  const list = (rows: readonly (readonly [string, string | number])[]) =>
    `${rows.map(([name, value]) => `STAT ${name} ${value}${CRLF}`).join('')}END`;
  if (which === 'reset') {
    for (const name of Object.keys(counters)) delete counters[name];
    return 'RESET';
  }
  if (which === 'settings')
    return list([
      ['maxbytes', limitBytes],
      ['maxconns', 1_024],
      ['tcpport', 11_211],
      ['evictions', store.evicts ? 'on' : 'off'],
      ['item_size_max', store.itemLimitBytes],
    ]);
  if (which === 'items' && items.size === 0) return 'END';
  if (which !== undefined)
    return /^(items|slabs|sizes|conns|cachedump)$/.test(which) ? `SERVER_ERROR not simulated: stats ${which}` : 'ERROR';
  const connections = counters['total_connections'] ?? 1;
  return list([
    ['pid', 1],
    ['uptime', upSeconds],
    ['time', Math.floor(nowMs / 1_000)],
    ['version', version],
    ['pointer_size', 64],
    ['max_connections', 1_024],
    ['curr_connections', 1],
    ['total_connections', connections],
    ...COUNTERS.map((name) => [name, counters[name] ?? 0] as const),
    ['limit_maxbytes', limitBytes],
    ['accepting_conns', 1],
    ['threads', 4],
    ['bytes', bytes],
    ['curr_items', items.size],
    ['total_items', counters['total_items'] ?? 0],
    ['evictions', counters['evictions'] ?? 0],
  ]);
}
