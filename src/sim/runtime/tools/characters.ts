/** `tr`, which works on bytes, not characters. */

import { bytesOf, textOf } from '../../api/bytes.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { CLASSES } from '../shell/pattern.ts';
import { write } from '../shell/streams.ts';
import { unescaped } from './escapes.ts';
import { filter } from './filter.ts';
import { fail, readOptions, usage } from './options.ts';

/** Bytes of a character class in busybox's order, so that upper and lower case letters correspond. */
function classBytes(name: string): number[] {
  const regex = steadyRegex(`[${CLASSES[name]}]`);
  const all = Array.from({ length: 128 }, (_, code) => code).filter((code) => regex.test(String.fromCharCode(code)));
  return name === 'space' || name === 'blank' ? all.sort((a, b) => a - b) : all;
}

/** The first character of a set. A backslash before a letter without a special meaning is a character itself. */
function oneByte(text: string): { readonly bytes: Uint8Array; readonly rest: string } {
  const [one = ''] = /^\\(?:[0-7]{1,3}|[abefnrtv\\])|^[\ud800-\udbff]?[\s\S]/.exec(text)!;
  return { bytes: bytesOf(unescaped(one)), rest: text.slice(one.length) };
}

/** Bytes of a set such as `a-z`, `[:digit:]` or `\n`. */
function bytesOfSet(text: string): number[] {
  const bytes: number[] = [];
  for (let rest = text; rest !== ''; ) {
    const named = /^\[:([a-z]+):\]/.exec(rest);
    if (named !== null && CLASSES[named[1]!] !== undefined) {
      bytes.push(...classBytes(named[1]!));
      rest = rest.slice(named[0].length);
      continue;
    }
    const same = /^\[=(.)=\]/s.exec(rest);
    if (same !== null) {
      bytes.push(...bytesOf(same[1]!));
      rest = rest.slice(same[0].length);
      continue;
    }
    const first = oneByte(rest);
    rest = first.rest;
    if (!rest.startsWith('-') || rest.length === 1) {
      bytes.push(...first.bytes);
      continue;
    }
    const last = oneByte(rest.slice(1));
    rest = last.rest;
    for (let byte = first.bytes.at(-1)!; byte <= last.bytes[0]!; byte++) bytes.push(byte);
  }
  return bytes;
}

export const tr = filter<{
  files: readonly string[];
  /** Replacement of each byte; -1 deletes it. */
  to: readonly number[];
  /** Bytes that are dropped if their replacement has just been written (`-s`). */
  squeezed: readonly boolean[];
  last: number;
}>({
  begin(run, args) {
    const options = readOptions(run, 'tr', args, { letters: 'cCds', stops: true });
    if (typeof options === 'number') return options;
    const [first, second] = options.rest;
    if (first === undefined) return usage(run, 'tr');
    if (second === '') return fail(run, 'tr: STRING2 cannot be empty');
    const given = bytesOfSet(first);
    const isNot = options.has('c') || options.has('C');
    const all = Array.from({ length: 256 }, (_, byte) => byte);
    const from = isNot ? all.filter((byte) => !given.includes(byte)) : given;
    const others = second === undefined ? [] : bytesOfSet(second);
    const to = [...all];
    if (others.length > 0) for (const [index, byte] of from.entries()) to[byte] = others[index] ?? others.at(-1)!;
    if (options.has('d')) for (const byte of from) to[byte] = -1;
    const squeezed = all.map((byte) => options.has('s') && (from.includes(byte) || others.includes(to[byte]!)));
    return { files: [], to, squeezed, last: -1 };
  },
  piece(run, state, text) {
    const { to, squeezed } = state;
    const bytes = bytesOf(text);
    let count = 0;
    for (const byte of bytes) {
      const next = to[byte]!;
      if (next < 0 || (squeezed[byte] === true && next === state.last)) continue;
      bytes[count++] = next;
      state.last = next;
    }
    write(run, textOf(bytes.subarray(0, count)));
    return undefined;
  },
});
