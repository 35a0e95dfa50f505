/** `sort` and `uniq` */

import { steadyRegex } from '../../api/regex/steady-regex.ts';
import { readText } from '../shell/files.ts';
import { write, writeText } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { hasCoreutils } from './coreutils.ts';
import { filter } from './filter.ts';
import { fail, readOptions } from './options.ts';

interface Key {
  readonly from: number;
  readonly fromChar: number;
  readonly to: number;
  readonly toChar: number;
  readonly flags: string;
}

interface Sorting {
  readonly files: readonly string[];
  readonly flags: string;
  readonly keys: readonly Key[];
  readonly delimiter: string | undefined;
  readonly output: string | undefined;
  readonly lines: string[];
}

export const sort = filter<Sorting>({
  gathers: true,
  missing: 2,
  begin(run, args) {
    const options = readOptions(run, 'sort', args, {
      letters: `nrughcszbdfik:t:o:VMmT:S:${hasCoreutils(run) ? 'R' : ''}`,
      status: 2,
    });
    if (typeof options === 'number') return options;
    const keys: Key[] = [];
    for (const text of options.all('k')) {
      const match = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text);
      if (match === null) return fail(run, `sort: bad field specification`, 2);
      const [, from, fromChar = '1', before = '', to = '0', toChar = '0', after = ''] = match;
      keys.push({
        from: Number(from),
        fromChar: Number(fromChar),
        to: Number(to),
        toChar: Number(toChar),
        flags: before + after,
      });
    }
    const flags = [...'nrughcszbdfiVMR'].filter((letter) => options.has(letter)).join('');
    return { files: options.rest, flags, keys, delimiter: options.get('t'), output: options.get('o'), lines: [] };
  },
  lines(_run, state, lines) {
    for (const line of lines) state.lines.push(line);
    return undefined;
  },
  end(run, { lines: given, flags, keys, delimiter, output }) {
    const end = flags.includes('z') ? '\0' : '\n';
    const lines =
      end === '\n'
        ? given
        : given
            .map((line) => `${line}\n`)
            .join('')
            .replace(/\0$/, '')
            .split('\0');
    const compare = comparison(flags, keys, delimiter);
    if (flags.includes('c')) {
      const wrong = lines.findIndex((line, index) => index > 0 && compare(lines[index - 1]!, line) > 0);
      return wrong < 0 ? 0 : fail(run, `Check line ${wrong}`);
    }
    // Lines with equal keys are sorted by their bytes.
    const last = flags.includes('s') ? () => 0 : (a: string, b: string) => order(a, b) * (flags.includes('r') ? -1 : 1);
    if (flags.includes('R')) shuffle(lines, run.io.random);
    else lines.sort((a, b) => compare(a, b) || last(a, b));
    const kept = flags.includes('u')
      ? lines.filter((line, index) => index === 0 || compare(lines[index - 1]!, line) !== 0)
      : lines;
    const text = kept.map((line) => line + end).join('');
    if (output === undefined) write(run, text);
    else {
      const problem = writeText(run, output, text);
      if (problem !== undefined) return fail(run, `sort: can't open '${output}': ${problem}`, 2);
    }
    return 0;
  },
});

function shuffle(lines: string[], random: () => number): void {
  for (let at = lines.length - 1; at > 0; at--) {
    const other = Math.floor(random() * (at + 1));
    [lines[at], lines[other]] = [lines[other]!, lines[at]!];
  }
}

const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];

function monthOf(text: string): number {
  return MONTHS.indexOf(text.trimStart().slice(0, 3).toUpperCase());
}

function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function comparison(
  flags: string,
  keys: readonly Key[],
  delimiter: string | undefined,
): (a: string, b: string) => number {
  const isReversed = flags.includes('r');
  if (keys.length === 0) return (a, b) => byFlags(flags, a, b) * (isReversed ? -1 : 1);
  return (a, b) => {
    for (const key of keys) {
      const own = key.flags.replace('b', '') === '' ? flags : key.flags;
      const result = byFlags(own, keyOf(a, key, delimiter), keyOf(b, key, delimiter));
      if (result !== 0) return own.includes('r') ? -result : result;
    }
    return 0;
  };
}

function keyOf(line: string, { from, fromChar, to, toChar }: Key, delimiter: string | undefined): string {
  const fields = delimiter === undefined ? (line.match(/\s*\S+/g) ?? []) : line.split(delimiter);
  const picked = fields.slice(from - 1, to === 0 ? undefined : to);
  if (toChar > 0 && picked.length > 0) picked[picked.length - 1] = picked.at(-1)!.slice(0, toChar);
  return picked.join(delimiter ?? '').slice(fromChar - 1);
}

const UNITS = ' KMGTPE';

function byFlags(flags: string, left: string, right: string): number {
  const blanks = /^\s+/;
  const isNumeric = /[ngh]/.test(flags);
  let [a, b] = flags.includes('b') || isNumeric ? [left.replace(blanks, ''), right.replace(blanks, '')] : [left, right];
  if (flags.includes('h')) {
    const value = (text: string) => {
      const [, number = '0', unit = ''] = /^(-?[\d.]+)([KMGTPE]?)/i.exec(text) ?? [];
      return Number(number) * 1_024 ** Math.max(0, UNITS.indexOf(unit.toUpperCase() || ' '));
    };
    return value(a) - value(b);
  }
  if (flags.includes('n') || flags.includes('g')) {
    const value = (text: string) => Number.parseFloat(text) || 0;
    return value(a) - value(b);
  }
  if (flags.includes('M')) return monthOf(a) - monthOf(b);
  if (flags.includes('V')) return byVersion(a, b);
  if (flags.includes('d')) [a, b] = [a.replace(/[^\w\s]|_/g, ''), b.replace(/[^\w\s]|_/g, '')];
  if (flags.includes('f')) [a, b] = [a.toUpperCase(), b.toUpperCase()];
  return order(a, b);
}

function byVersion(left: string, right: string): number {
  const [a, b] = [left.match(/\d+|\D+/g) ?? [], right.match(/\d+|\D+/g) ?? []];
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const areNumbers = /^\d/.test(a[at]!) && /^\d/.test(b[at]!);
    const result = areNumbers ? Number(a[at]) - Number(b[at]) : order(a[at]!, b[at]!);
    if (result !== 0) return result;
  }
  return a.length - b.length;
}

interface Unique {
  readonly files: readonly string[];
  readonly flags: string;
  readonly skipFields: number;
  readonly skipChars: number;
  readonly width: number;
  readonly output: string | undefined;
  line: string | undefined;
  count: number;
}

export const uniq = filter<Unique>({
  begin(run, args) {
    const options = readOptions(run, 'uniq', args, { letters: 'cduif:s:w:z' });
    if (typeof options === 'number') return options;
    const number = (letter: string, usual: number) => Number(options.get(letter) ?? usual);
    return {
      files: options.rest.slice(0, 1),
      output: options.rest[1],
      flags: [...'cdui'].filter((letter) => options.has(letter)).join(''),
      skipFields: number('f', 0),
      skipChars: number('s', 0),
      width: number('w', Number.MAX_SAFE_INTEGER),
      line: undefined,
      count: 0,
    };
  },
  lines(run, state, lines) {
    const keyOfLine = (line: string) => {
      const { skipFields, skipChars, width, flags } = state;
      const key = line
        .replace(steadyRegex(`^(\\s*\\S+){0,${skipFields}}`), skipFields > 0 ? '' : '$&')
        .slice(skipChars, skipChars + width);
      return flags.includes('i') ? key.toLowerCase() : key;
    };
    for (const line of lines) {
      if (state.line !== undefined && keyOfLine(line) === keyOfLine(state.line)) {
        state.count++;
        continue;
      }
      printUnique(run, state);
      state.line = line;
      state.count = 1;
    }
    return undefined;
  },
  end(run, state) {
    printUnique(run, state);
    return 0;
  },
});

function printUnique(run: Run, { line, count, flags, output }: Unique): void {
  if (line === undefined || (flags.includes('d') && count < 2) || (flags.includes('u') && count > 1)) return;
  const text = `${flags.includes('c') ? `${String(count).padStart(7)} ` : ''}${line}\n`;
  if (output === undefined) write(run, text);
  else writeText(run, output, (readText(run, output) ?? '') + text);
}

export const SORT_TOOLS: Readonly<Record<string, Tool>> = { sort, uniq };
