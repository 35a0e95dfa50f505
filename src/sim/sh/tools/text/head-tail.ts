/** Tools that print files or parts of them: cat, head, tail. */

import { byteLength, bytesOf, sliceBytes } from '../../../lib/bytes.ts';
import { LimitError } from '../../../lib/limit.ts';
import { SECOND } from '../../../lib/units.ts';
import { absolute, readText } from '../../files.ts';
import { MAX_BUFFERED, write } from '../../streams.ts';
import type { ShellRun, Wait } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { countOf, withCountOption } from '../counts.ts';
import { endlessDevice, filter, textOfLines } from '../filter.ts';
import { fail, type OptionTable, readOptions } from '../options.ts';

const CHUNK = 16_384;

interface CatState {
  files: readonly string[];
  /** Letters of the options that are on. */
  shows: string;
  at: number;
  /** Number of consecutive empty lines. */
  empty: number;
}

/** Shows control characters as `^A` and high bytes as `M-a`. Newlines stay unchanged, and tabs unless `hasTabs`. */
function visible(text: string, hasTabs: boolean): string {
  let out = '';
  for (const byte of bytesOf(text)) {
    const low = byte & 127;
    const isPlain = byte === 10 || (byte === 9 && !hasTabs);
    if (byte > 127) out += 'M-';
    if (isPlain) out += String.fromCharCode(byte);
    else out += low < 32 ? `^${String.fromCharCode(low + 64)}` : low === 127 ? '^?' : String.fromCharCode(low);
  }
  return out;
}

const GNU_CAT = {
  letters: 'nbsuvteAET',
  long: { 'show-all': 'A', 'number-nonblank': 'b', 'show-ends': 'E', number: 'n', 'squeeze-blank': 's', 'show-tabs': 'T', 'show-nonprinting': 'v' },
}; // biome-ignore format: a table reads best as running text

export const cat = filter<CatState>({
  begin(run, args) {
    const options = readOptions(run, 'cat', args, hasCoreutils(run) ? GNU_CAT : { letters: 'nbuvteA' });
    if (typeof options === 'number') return options;
    const has = (letters: string) => [...letters].some((letter) => options.has(letter));
    // `-e` and `-t` include `-v`.
    const shows = [
      options.has('b') ? 'b' : options.has('n') ? 'n' : '',
      options.has('s') ? 's' : '',
      has('veAt') ? 'v' : '',
      has('AeE') ? 'e' : '',
      has('AtT') ? 't' : '',
    ].join('');
    return { files: options.rest, shows, at: 0, empty: 0 };
  },
  copies: true,
  piece(run, { shows }, text) {
    if (shows === '') write(run, text);
    return undefined;
  },
  wantsLines: ({ shows }) => shows !== '',
  lines(run, state, lines, _file, isOpen) {
    const { shows } = state;
    const out: string[] = [];
    for (const line of lines) {
      state.empty = line === '' ? state.empty + 1 : 0;
      if (shows.includes('s') && state.empty > 1) continue;
      const isNumbered = shows.includes('n') || (shows.includes('b') && line !== '');
      const text = shows.includes('v')
        ? visible(line, shows.includes('t'))
        : shows.includes('t')
          ? line.replaceAll('\t', '^I')
          : line;
      out.push((isNumbered ? `${String(++state.at).padStart(6)}\t` : '') + text);
    }
    const end = shows.includes('e') ? '$\n' : '\n';
    if (out.length > 0) write(run, `${out.join(end)}${isOpen ? '' : end}`);
    return undefined;
  },
});

/** The part of each file that `head` or `tail` prints. */
interface Part {
  readonly files: readonly string[];
  readonly count: number;
  readonly inBytes: boolean;
  /** The line terminator, if it is not a newline. */
  readonly end?: string;
  readonly isNamed: boolean;
  isFirst: boolean;
}

/** The options that GNU's `head` and `tail` share. */
export const PART_OPTIONS = {
  letters: 'n:c:qvz',
  long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v', 'zero-terminated': 'z' },
};

function readPart(run: ShellRun, tool: string, args: readonly string[], { letters, long }: OptionTable) {
  const gnu = { letters: PART_OPTIONS.letters + letters, long: { ...PART_OPTIONS.long, ...long } };
  const known = hasCoreutils(run) ? gnu : { letters: `n:c:qv${letters}` };
  const options = readOptions(run, tool, withCountOption(args, 'n', tool === 'tail' ? '-+' : '-'), known);
  if (typeof options === 'number') return options;
  const [unit, value] = options.inOrder.findLast(([letter]) => letter === 'n' || letter === 'c') ?? ['n', '10'];
  const count = countOf(run, tool, value, `number of ${unit === 'c' ? 'bytes' : 'lines'}`);
  if (count === undefined) return 1;
  const isNamed = (options.rest.length > 1 && !options.has('q')) || options.has('v');
  const end = options.has('z') ? '\0' : '\n';
  const part: Part = { files: options.rest, count, inBytes: unit === 'c', end, isNamed, isFirst: true };
  return { part, options, sign: value[0] };
}

function heading(run: ShellRun, state: Part, file: string): void {
  if (state.isNamed) write(run, `${state.isFirst ? '' : '\n'}==> ${file === '-' ? 'standard input' : file} <==\n`);
  state.isFirst = false;
}

/** Splits a text after `count` lines or bytes. `left` is how many it lacked. */
function afterFirst(text: string, count: number, { inBytes, end = '\n' }: Part) {
  if (inBytes)
    return {
      first: sliceBytes(text, 0, count),
      rest: sliceBytes(text, count),
      left: Math.max(0, count - byteLength(text)),
    };
  let [at, left] = [0, count];
  for (; left > 0; left--) {
    at = text.indexOf(end, at) + 1;
    if (at === 0) return { first: text, rest: '', left };
  }
  return { first: text.slice(0, at), rest: text.slice(at), left };
}

/** Splits a text before its last `count` lines or bytes. */
function beforeLast(text: string, count: number, { inBytes, end = '\n' }: Part): readonly [string, string] {
  if (inBytes) {
    const at = Math.max(0, byteLength(text) - count);
    return [sliceBytes(text, 0, at), sliceBytes(text, at)];
  }
  let at = text.length;
  for (let left = count; left > 0 && at > 0; left--) at = at < 2 ? 0 : text.lastIndexOf(end, at - 2) + 1;
  return [text.slice(0, at), text.slice(at)];
}

interface Head extends Part {
  left: number;
  /** With a negative count: the lines that may be the last ones, and newer text. */
  kept: string[];
  text?: string;
}

export const head = filter<Head>({
  begin(run, args) {
    const given = readPart(run, 'head', args, { letters: '' });
    if (typeof given === 'number') return given;
    const count = given.sign === '-' && given.part.count === 0 ? Number.MAX_SAFE_INTEGER : given.part.count;
    return { ...given.part, count, left: count, kept: [] };
  },
  fileBegins(run, state, file) {
    state.left = state.count;
    state.text = '';
    // Refused at once, so that the reader does not get a part of the bytes.
    if (
      state.inBytes &&
      state.count > MAX_BUFFERED &&
      isOnMachine(run) &&
      endlessDevice(run, file === '-', file) !== undefined
    )
      throw new LimitError('head with more than 128 MB at once');
    heading(run, state, file);
  },
  piece(run, state, text, file) {
    if (state.count < 0) {
      const [first, last] = beforeLast((state.text ?? textOfLines(state.kept)) + text, -state.count, state);
      write(run, first);
      state.text = last;
      return false;
    }
    const { first, rest, left } = afterFirst(text, state.left, state);
    write(run, first);
    state.left = left;
    // The next command can read on where `head` has stopped, unless the input is a pipe.
    const [input] = run.task.files;
    if (file === '-' && input?.k === 'file' && hasCoreutils(run)) input.at -= rest.length;
    return left <= 0;
  },
});

interface Tail extends Part {
  readonly fromStart: boolean;
  readonly follows: boolean;
  text: string;
  /** With `+N`: how many lines or bytes are still to be skipped. */
  left?: number;
  /** The length of the line that has not ended yet. */
  lastLineBytes?: number;
  /** How much of each followed file has been read. */
  readonly seen: Record<string, number>;
  /** `-F`: a missing file may appear later. */
  readonly isPatient: boolean;
  /** The file that was printed last. */
  last?: string;
  /** `--pid`: it follows only while this process runs. */
  readonly pid?: number;
}

const tailOnce = filter<Tail>({
  gathers: true,
  keeps: ({ inBytes, count, text, lastLineBytes = 0 }) => Math.min(text.length, inBytes ? count : lastLineBytes),
  begin(run, args) {
    const long = { follow: 'f', retry: '', 'sleep-interval': 's', pid: '=' };
    const given = readPart(run, 'tail', args, { letters: 'fFs:', long });
    if (typeof given === 'number') return given;
    const { part, options, sign } = given;
    return {
      ...part,
      count: Math.abs(part.count),
      fromStart: sign === '+',
      follows: options.has('f') || options.has('F'),
      text: '',
      seen: {},
      isPatient: options.has('F') || options.has('retry'),
      pid: Number(options.get('pid')) || 0,
    };
  },
  fileBegins(run, state, file) {
    state.left = Math.max(0, state.count - 1);
    state.seen[file] = 0;
    state.last = file;
    heading(run, state, file);
  },
  piece(run, state, text, file) {
    state.seen[file] = (state.seen[file] ?? 0) + text.length;
    const lineStart = text.lastIndexOf(state.end ?? '\n') + 1;
    state.lastLineBytes = (lineStart === 0 ? (state.lastLineBytes ?? 0) : 0) + text.length - lineStart;
    if (!state.fromStart) state.text += text;
    else {
      const { rest, left } = afterFirst(state.text + text, state.left ?? Math.max(0, state.count - 1), state);
      write(run, rest);
      state.text = '';
      state.left = left;
    }
    if (state.inBytes && state.text.length > 2 * state.count + CHUNK) state.text = state.text.slice(-state.count - 2);
    return undefined;
  },
  fileEnds(run, state) {
    write(run, beforeLast(state.text, state.count, state)[1]);
    state.text = '';
  },
});

/** With `-f`, `tail` continues to print what is appended. */
export const tail: Tool<{ state: Tail; reading: object; isFollowing?: boolean }> = {
  start(run, args, name) {
    return tailOnce.start(run, args, name) as number | { state: Tail; reading: object };
  },
  go(run, kept) {
    const { state } = kept;
    const files = state.files.filter((file) => file !== '-');
    if (kept.isFollowing === true) for (const file of files) printAppended(run, state, file);
    else {
      const status = tailOnce.go!(run, kept);
      if (typeof status !== 'number' || files.length === 0) return status;
      if (Object.keys(state.seen).length === 0 && !state.isPatient) {
        if (!hasCoreutils(run)) return fail(run, 'tail: no files');
        return state.follows ? fail(run, 'tail: no files remaining') : status;
      }
      if (!state.follows) return status;
      kept.isFollowing = true;
      for (const file of files) run.io.watchFiles(absolute(run, file));
    }
    return nextPoll(run, state);
  },
};

function nextPoll({ me, io }: ShellRun, { pid = 0 }: Tail): Wait | number {
  if (pid === 0) return { k: 'file' };
  return me.tasks.has(pid) ? { k: 'children', pids: [pid], until: io.now + SECOND } : 0;
}

function printAppended(run: ShellRun, state: Tail, file: string): void {
  const text = readText(run, file);
  const seen = state.seen[file];
  if (text === undefined || text.length === seen || (seen === undefined && !state.isPatient)) return;
  const isGnu = hasCoreutils(run);
  const isRewritten = seen !== undefined && text.length < seen;
  if (seen === undefined)
    fail(
      run,
      `tail: ${isGnu ? `'${file}' has appeared;  following` : `${file} has appeared; following end of`} new file`,
    );
  if (isRewritten && isGnu) fail(run, `tail: ${file}: file truncated`);
  if (state.last !== file) heading(run, state, file);
  write(run, isRewritten ? text : text.slice(seen));
  state.seen[file] = text.length;
  state.last = file;
}
