/** Dumps of bytes: od, hexdump, xxd. */

import { bytesOf, textOf } from '../../api/bytes.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { unescaped } from './escapes.ts';
import { fail, readOptions } from './options.ts';
import { whole } from './whole-input.ts';

/** Rows of `width` bytes. Of several equal rows, the second is undefined (printed as `*`) and the others are omitted. */
function rowsOf(
  bytes: Uint8Array,
  width: number,
  showsAll: boolean,
): (readonly [at: number, row: readonly number[] | undefined])[] {
  const rows: (readonly [number, readonly number[] | undefined])[] = [];
  let last = '';
  let isRepeated = false;
  for (let at = 0; at < bytes.length; at += width) {
    const row = [...bytes.subarray(at, at + width)];
    const text = row.join();
    const isSame = !showsAll && text === last && row.length === width;
    last = text;
    if (!isSame || !isRepeated) rows.push([at, isSame ? undefined : row]);
    isRepeated = isSame;
  }
  return rows;
}

const NAMED: Readonly<Record<number, string>> = {
  0: '\\0', 7: '\\a', 8: '\\b', 9: '\\t', 10: '\\n', 11: '\\v', 12: '\\f', 13: '\\r',
}; // biome-ignore format: a table reads best as running text

const ASCII_NAMES = [
  'nul', 'soh', 'stx', 'etx', 'eot', 'enq', 'ack', 'bel', 'bs', 'ht', 'nl', 'vt', 'ff', 'cr', 'so', 'si', 'dle', 'dc1', 'dc2', 'dc3', 'dc4', 'nak',
  'syn', 'etb', 'can', 'em', 'sub', 'esc', 'fs', 'gs', 'rs', 'us', 'sp',
]; // biome-ignore format: a list of names reads best as running text

function characterOf(byte: number): string {
  return NAMED[byte] ?? (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : byte.toString(8).padStart(3, '0'));
}

/** Little-endian numbers of `size` bytes; missing bytes at the end are zero. */
function numbersOf(row: readonly number[], size: number): bigint[] {
  return Array.from({ length: Math.ceil(row.length / size) }, (_, index) => {
    let value = 0n;
    for (let at = size - 1; at >= 0; at--) value = (value << 8n) | BigInt(row[index * size + at] ?? 0);
    return value;
  });
}

interface Form {
  readonly kind: string;
  readonly size: number;
}

/** Column width of a number, by type and size in bytes. */
const WIDTHS: Readonly<Record<string, Readonly<Record<number, number>>>> = {
  d: { 1: 4, 2: 6, 4: 11, 8: 20 },
  u: { 1: 3, 2: 5, 4: 10, 8: 20 },
  o: { 1: 3, 2: 6, 4: 11, 8: 22 },
  x: { 1: 2, 2: 4, 4: 8, 8: 16 },
};

function cellsOf(row: readonly number[], { kind, size }: Form): string {
  if (kind === 'c') return row.map((byte) => characterOf(byte).padStart(4)).join('');
  if (kind === 'a') return row.map((byte) => nameOf(byte & 127).padStart(4)).join('');
  const width = WIDTHS[kind]![size]!;
  const shown = numbersOf(row, size).map((value) => {
    if (kind === 'd') return String(BigInt.asIntN(size * 8, value)).padStart(width);
    if (kind === 'u') return String(value).padStart(width);
    return value.toString(kind === 'o' ? 8 : 16).padStart(width, '0');
  });
  return shown.map((text) => ` ${text}`).join('');
}

function nameOf(byte: number): string {
  return ASCII_NAMES[byte] ?? (byte === 127 ? 'del' : String.fromCharCode(byte));
}

const SIZES: Readonly<Record<string, number>> = { C: 1, S: 2, I: 4, L: 8 };
/** Options that are short forms of `-t TYPE`. */
const SHORT: Readonly<Record<string, string>> = {
  a: 'a', b: 'o1', c: 'c', d: 'u2', D: 'u4', h: 'x2', H: 'x4', i: 'd2', I: 'd8', l: 'd8', L: 'd8', o: 'o2', O: 'o4', s: 'd2', x: 'x2', X: 'x4', B: 'o2',
}; // biome-ignore format: a table reads best as running text

function formsOf(type: string): Form[] | undefined {
  const forms: Form[] = [];
  for (const [all, kind = '', size = ''] of type.matchAll(/([acdoux])(\d+|[CSIL])?|./g)) {
    const bytes = kind === 'a' || kind === 'c' ? 1 : (SIZES[size] ?? (size === '' ? 4 : Number(size)));
    if (kind === '' || ![1, 2, 4, 8].includes(bytes) || all === '') return undefined;
    forms.push({ kind, size: bytes });
  }
  return forms;
}

const od = whole(
  (run, args) => {
    const options = readOptions(run, 'od', args, { letters: 'abcdDhHiIlLoOsxXBA:t:vN:j:w:', others: 'eFfS' });
    if (typeof options === 'number') return options;
    const types = [...Object.keys(SHORT)].filter((letter) => options.has(letter)).map((letter) => SHORT[letter]!);
    types.push(...options.all('t'));
    const forms: Form[] = [];
    for (const type of types.length === 0 ? ['o2'] : types) {
      const found = formsOf(type);
      if (found === undefined) return fail(run, `od: invalid type string '${type}'`);
      forms.push(...found);
    }
    return {
      files: options.rest,
      forms,
      base: options.get('A') ?? 'o',
      showsAll: options.has('v'),
      most: Number(options.get('N') ?? Number.MAX_SAFE_INTEGER),
      skips: Number(options.get('j') ?? 0),
      width: Number(options.get('w') ?? 16) || 16,
    };
  },
  (run, { forms, base, showsAll, most, skips, width }, text) => {
    const bytes = bytesOf(text).subarray(skips, skips + most);
    const radix = { o: 8, d: 10, x: 16 }[base];
    const offset = (at: number) =>
      radix === undefined ? '' : (at + skips).toString(radix).padStart(base === 'x' ? 6 : 7, '0');
    for (const [at, row] of rowsOf(bytes, width, showsAll)) {
      if (row === undefined) write(run, '*\n');
      else
        for (const [index, form] of forms.entries())
          write(run, `${index === 0 ? offset(at) : ' '.repeat(offset(at).length)}${cellsOf(row, form)}\n`);
    }
    if (radix !== undefined) write(run, `${offset(bytes.length)}\n`);
    return 0;
  },
  ({ most, skips }) => most + skips,
);

const DUMPS: Readonly<Record<string, readonly [form: Form, width: number]>> = {
  b: [{ kind: 'o', size: 1 }, 4],
  c: [{ kind: 'c', size: 1 }, 4],
  d: [{ kind: 'u', size: 2 }, 8],
  o: [{ kind: 'o', size: 2 }, 8],
  x: [{ kind: 'x', size: 2 }, 8],
  '': [{ kind: 'x', size: 2 }, 5],
};

const hexdump = whole(
  (run, args, name) => {
    const options = readOptions(run, name, args, { letters: 'bcCdoxve:n:s:R' });
    if (typeof options === 'number') return options;
    return {
      files: options.rest,
      kind: options.has('C') || name.endsWith('hd') ? 'C' : ([...'bcdox'].find((letter) => options.has(letter)) ?? ''),
      showsAll: options.has('v'),
      format: options.all('e').join(' '),
      most: Number(options.get('n') ?? Number.MAX_SAFE_INTEGER),
      skips: Number(options.get('s') ?? 0),
    };
  },
  (run, { kind, showsAll, format, most, skips }, text) => {
    const bytes = bytesOf(text).subarray(skips, skips + most);
    if (format !== '') return dumpBy(run, format, bytes);
    if (kind === 'C') {
      write(run, canonicalDump(bytes, showsAll, skips));
      return 0;
    }
    const offset = (at: number) => (at + skips).toString(16).padStart(7, '0');
    for (const [at, row] of rowsOf(bytes, 16, showsAll)) {
      if (row === undefined) write(run, '*\n');
      else {
        const [form, width] = DUMPS[kind]!;
        const cells = cellsOf(row, form).match(steadyRegex(` .{${WIDTHS[form.kind]?.[form.size] ?? 3}}`, 'gs')) ?? [];
        const line = cells.map((cell) => cell.padStart(width)).join('');
        write(run, `${offset(at)}${line.padEnd((16 / form.size) * width)}\n`);
      }
    }
    if (bytes.length > 0) write(run, `${offset(bytes.length)}\n`);
    return 0;
  },
  ({ most, skips }) => most + skips,
);

/** The output of `hexdump -C`. @param first  the offset of the first byte */
export function canonicalDump(bytes: Uint8Array, showsAll: boolean, first = 0): string {
  const offset = (at: number) => (first + at).toString(16).padStart(8, '0');
  const rows = rowsOf(bytes, 16, showsAll).map(([at, row]) => (row ? `${offset(at)}  ${canonical(row)}\n` : '*\n'));
  return bytes.length === 0 ? '' : `${rows.join('')}${offset(bytes.length)}\n`;
}

function canonical(row: readonly number[]): string {
  const cells = Array.from({ length: 16 }, (_, index) => row[index]?.toString(16).padStart(2, '0') ?? '  ');
  return `${cells.slice(0, 8).join(' ')}  ${cells.slice(8).join(' ')}  |${printable(row)}|`;
}

function printable(bytes: readonly number[]): string {
  return bytes.map((byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.')).join('');
}

/** `-e '2/1 "%02x" "\n"'`: number of repetitions, bytes per value, and format. */
function dumpBy(run: Run, format: string, bytes: Uint8Array): number {
  const units = [...format.matchAll(/(?:(\d*)\/(\d+)|(\d+))?\s*"((?:[^"\\]|\\.)*)"/g)].map(([, times, size, only, text = '']) => ({
    times: Number(times || only || 1),
    size: Number(size ?? 0),
    text: unescaped(text),
  })); // biome-ignore format: one expression
  if (units.length === 0) return fail(run, `hexdump: bad format {${format}}`);
  let out = '';
  for (let at = 0; at < bytes.length; ) {
    const from = at;
    for (const { times, size, text } of units)
      for (let count = 0; count < times && (at < bytes.length || !text.includes('%')); count++) {
        const directive = /%(-?)(0?)(\d*)([a-zA-Z_]+)/.exec(text);
        if (directive === null) {
          out += text;
          continue;
        }
        const [all, , zero, width = '', kind = ''] = directive;
        const length = size || (kind === 'c' ? 1 : 4);
        const [value = 0n] = numbersOf([...bytes.subarray(at, at + length)], length);
        at += length;
        const shown =
          kind === 'c' || kind === '_c'
            ? characterOf(Number(value))
            : kind === 'd'
              ? String(BigInt.asIntN(length * 8, value))
              : value.toString(kind === 'o' ? 8 : kind === 'u' ? 10 : 16);
        const cased = kind === 'X' ? shown.toUpperCase() : shown;
        out += text.replace(all, () => cased.padStart(Number(width || 0), zero === '' ? ' ' : '0'));
      }
    if (at === from) break;
  }
  write(run, out);
  return 0;
}

const xxd = whole(
  (run, args) => {
    const options = readOptions(run, 'xxd', args, { letters: 'prig:c:l:s:o:' });
    if (typeof options === 'number') return options;
    return {
      files: options.rest,
      kind: options.has('p') ? 'p' : options.has('i') ? 'i' : '',
      reverses: options.has('r'),
      group: Number(options.get('g') ?? 2) || 16,
      width: Number(options.get('c') ?? (options.has('p') ? 30 : options.has('i') ? 12 : 16)),
      most: Number(options.get('l') ?? Number.MAX_SAFE_INTEGER),
      skips: Number(options.get('s') ?? 0),
      more: Number(options.get('o') ?? 0),
    };
  },
  (run, { kind, reverses, group, width, most, skips, more }, text) => {
    const two = (byte: number) => byte.toString(16).padStart(2, '0');
    if (reverses) {
      const digits = kind === 'p' ? text : text.replace(/^[\da-fA-F]+: ((?:[\da-fA-F]+ )*).*$/gm, '$1');
      write(run, textOf(Uint8Array.from(digits.match(/[\da-fA-F]{2}/g) ?? [], (pair) => Number.parseInt(pair, 16))));
      return 0;
    }
    const bytes = bytesOf(text).subarray(skips, skips + most);
    for (const [at, row = []] of rowsOf(bytes, width, true)) {
      if (kind === 'p') write(run, `${row.map(two).join('')}\n`);
      else if (kind === 'i') write(run, `  ${row.map((byte) => `0x${two(byte)},`).join(' ')}\n`);
      else {
        const cells = Array.from({ length: Math.ceil(width / group) }, (_, index) =>
          row.slice(index * group, (index + 1) * group).map(two).join('').padEnd(group * 2),
        ); // biome-ignore format: one expression
        write(run, `${(at + skips + more).toString(16).padStart(8, '0')}: ${cells.join(' ')}  ${printable(row)}\n`);
      }
    }
    return 0;
  },
  ({ most, skips }) => most + skips,
);

export const DUMP_TOOLS: Readonly<Record<string, Tool>> = { hd: hexdump, hexdump, od, xxd };
