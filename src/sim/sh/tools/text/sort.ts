/** `sort` and `uniq` */
import { readText } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { checkLines, filter, textOfLines } from '../filter.ts';
import { fail, notSimulated, readOptions, usage } from '../options.ts';
import { compareRanks, type Key, keyOf, order, type Rank, rankOf, readKey } from './sort-keys.ts';

interface SortState {
  readonly files: readonly string[];
  readonly flags: string;
  readonly keys: readonly Key[];
  readonly delimiter: string | undefined;
  readonly output: string | undefined;
  readonly lines: string[];
}

const SORT_LONG = {
  'ignore-leading-blanks': 'b', 'dictionary-order': 'd', 'ignore-case': 'f', 'general-numeric-sort': 'g', 'ignore-nonprinting': 'i', 'month-sort': 'M',
  'human-numeric-sort': 'h', 'numeric-sort': 'n', 'random-sort': 'R', reverse: 'r', 'version-sort': 'V', check: 'c', key: 'k', merge: 'm', output: 'o',
  stable: 's', 'buffer-size': 'S', 'field-separator': 't', 'temporary-directory': 'T', unique: 'u', 'zero-terminated': 'z', parallel: '=', sort: '=',
}; // biome-ignore format: a table reads best as running text

const SORT_WORDS = new Map(
  Object.entries({ 'general-numeric': 'g', 'human-numeric': 'h', month: 'M', numeric: 'n', random: 'R', version: 'V' }),
);

const lineEnd = ({ flags }: { readonly flags: string }) => (flags.includes('z') ? '\0' : '\n');

function beginSort(run: ShellRun, args: readonly string[]): SortState | number {
  const isGnu = hasCoreutils(run);
  const letters = `nrughcszbdfik:t:o:VMmT:S:${isGnu ? 'RC' : ''}`;
  const options = readOptions(run, 'sort', args, { letters, long: isGnu ? SORT_LONG : {}, status: 2 });
  if (typeof options === 'number') return options;
  const keys: Key[] = [];
  for (const text of options.all('k')) {
    const key = readKey(text);
    if (key === undefined)
      return fail(run, isGnu ? `sort: invalid field specification '${text}'` : 'sort: bad field specification', 2);
    keys.push(key);
  }
  const word = options.get('sort');
  if (word !== undefined && !SORT_WORDS.has(word)) return usage(run, 'sort', `invalid argument '${word}' for '--sort'`);
  const delimiter = options.get('t')?.replace('\\0', '\0');
  if (isGnu && delimiter !== undefined && delimiter.length !== 1)
    return fail(run, delimiter === '' ? 'sort: empty tab' : `sort: multi-character tab '${delimiter}'`, 2);
  const named =
    (SORT_WORDS.get(word ?? '') ?? '') + (options.get('c') === 'quiet' || options.get('c') === 'silent' ? 'C' : '');
  const flags = [...'nrughcCszbdfiVMR'].filter(options.has).join('') + named;
  return { files: options.rest, flags, keys, delimiter, output: options.get('o'), lines: [] };
}

interface Ranked {
  readonly line: string;
  readonly ranks: readonly Rank[];
}

/** The lines with their keys, and how two of them compare by these keys. */
function ranked(run: ShellRun, { lines, flags, keys: given, delimiter }: SortState) {
  const isGnu = hasCoreutils(run);
  const wholeLine = /[bdfghiMnRV]/.test(flags) ? [{ from: 1, fromChar: 1, to: 0, toChar: 0, flags: '' }] : [];
  const keys = (given.length > 0 ? given : wholeLine).map((key) => {
    const own = key.flags || flags.replace('b', 'bB');
    return { ...key, flags: own, sign: own.includes('r') ? -1 : 1 };
  });
  const drawn = new Map<string, number>();
  const rank = (line: string, key: Key): Rank => {
    const text = keyOf(line, key, delimiter);
    // busybox reads exponents for `-n` too.
    if (!isGnu && key.flags.includes('n')) return [Number.parseFloat(text) || 0];
    if (!key.flags.includes('R')) return rankOf(text, key.flags);
    if (!drawn.has(text)) drawn.set(text, run.io.random());
    return [drawn.get(text)!, text];
  };
  const sign = flags.includes('r') ? -1 : 1;
  const byBytes = (a: Ranked, b: Ranked) => sign * order(a.line, b.line);
  const byKeys = (a: Ranked, b: Ranked) => {
    for (let at = 0; at < keys.length; at++) {
      const result = compareRanks(a.ranks[at]!, b.ranks[at]!);
      if (result !== 0) return keys[at]!.sign * result;
    }
    return keys.length === 0 ? byBytes(a, b) : 0;
  };
  const isStable = flags.includes('s') || (isGnu && flags.includes('u'));
  return {
    rows: lines.map((line): Ranked => ({ line, ranks: keys.map((key) => rank(line, key)) })),
    byKeys,
    compare: isStable ? byKeys : (a: Ranked, b: Ranked) => byKeys(a, b) || byBytes(a, b),
  };
}

const sort = filter<SortState>({
  gathers: true,
  keeps: (_state, { gathered }) => gathered,
  missing: 2,
  begin: beginSort,
  lineEnd,
  lines(_run, state, lines) {
    checkLines(state.lines.length + lines.length);
    for (const line of lines) state.lines.push(line);
    return undefined;
  },
  end(run, state) {
    const { flags, output } = state;
    const { rows, byKeys, compare } = ranked(run, state);
    const isRepeated = (row: Ranked, at: number) => flags.includes('u') && at > 0 && byKeys(rows[at - 1]!, row) === 0;
    if (/c/i.test(flags)) {
      const wrong = rows.findIndex((row, at) => isRepeated(row, at) || (at > 0 && compare(rows[at - 1]!, row) > 0));
      if (wrong < 0 || flags.includes('C')) return wrong < 0 ? 0 : 1;
      const place = `${state.files[0] ?? '-'}:${wrong + 1}`;
      return fail(run, hasCoreutils(run) ? `sort: ${place}: disorder: ${rows[wrong]!.line}` : `Check line ${wrong}`);
    }
    const kept = rows.sort(compare).filter((row, at) => !isRepeated(row, at));
    const text = textOfLines(kept.map(({ line }) => line), lineEnd(state)); // biome-ignore format: one step after the other
    if (output === undefined) write(run, text);
    const problem = output === undefined ? undefined : writeText(run, output, text);
    if (problem === undefined) return 0;
    return fail(run, `sort: ${hasCoreutils(run) ? `open failed: ${output}` : `can't open '${output}'`}: ${problem}`, 2);
  },
});

interface UniqState {
  readonly files: readonly string[];
  readonly flags: string;
  readonly skipFields: number;
  readonly skipChars: number;
  readonly width: number;
  readonly output: string | undefined;
  /** The first line of the current group, and the size of the group. */
  line: string | undefined;
  count: number;
}

const UNIQ_LONG = {
  count: 'c', repeated: 'd', 'all-repeated': 'D', 'skip-fields': 'f', 'ignore-case': 'i', 'skip-chars': 's', unique: 'u', 'zero-terminated': 'z',
  'check-chars': 'w',
}; // biome-ignore format: a table reads best as running text

function beginUniq(run: ShellRun, args: readonly string[]): UniqState | number {
  const known = hasCoreutils(run) ? { letters: 'cdDuif:s:w:z', long: UNIQ_LONG } : { letters: 'cduif:s:w:z' };
  const options = readOptions(run, 'uniq', args, known);
  if (typeof options === 'number') return options;
  if (!/^(none)?$/.test(options.get('D') ?? '')) return notSimulated(run, `uniq --all-repeated=${options.get('D')}`);
  const wrong = [...'fsw'].flatMap(options.all).find((text) => !/^\d+$/.test(text));
  if (wrong !== undefined) return fail(run, `uniq: invalid number '${wrong}'`);
  const [input, output, extra] = options.rest;
  if (extra !== undefined) return usage(run, 'uniq', `extra operand '${extra}'`);
  const problem = output === undefined || output === '-' ? undefined : writeText(run, output, '');
  if (problem !== undefined) return fail(run, `uniq: can't open '${output}': ${problem}`);
  return {
    files: [input ?? '-'],
    output: output === '-' ? undefined : output,
    flags: [...'cdDuiz'].filter(options.has).join(''),
    skipFields: Number(options.get('f') ?? 0),
    skipChars: Number(options.get('s') ?? 0),
    width: Number(options.get('w') ?? Number.MAX_SAFE_INTEGER),
    line: undefined,
    count: 0,
  };
}

const uniq = filter<UniqState>({
  begin: beginUniq,
  lineEnd,
  lines(run, state, lines) {
    const { skipFields, skipChars, width, flags } = state;
    const key = { from: skipFields + 1, fromChar: skipChars + 1, to: 0, toChar: 0, flags: '' };
    const compared = (line: string) => {
      const text = skipFields + skipChars === 0 ? line : keyOf(line, key, undefined);
      return flags.includes('i') ? text.slice(0, width).toLowerCase() : text.slice(0, width);
    };
    const out: string[] = [];
    for (const line of lines) {
      if (state.line === undefined || compared(line) !== compared(state.line)) {
        out.push(...finishedGroup(state));
        state.line = line;
        state.count = 0;
      } else if (flags.includes('D')) out.push(...(state.count === 1 ? [state.line, line] : [line]));
      state.count++;
    }
    printUnique(run, state, out);
    return undefined;
  },
  end(run, state) {
    printUnique(run, state, finishedGroup(state));
    return 0;
  },
});

function finishedGroup({ line, count, flags }: UniqState): string[] {
  if (line === undefined || flags.includes('D') || flags.includes(count > 1 ? 'u' : 'd')) return [];
  return [flags.includes('c') ? `${String(count).padStart(7)} ${line}` : line];
}

function printUnique(run: ShellRun, state: UniqState, lines: readonly string[]): void {
  const text = textOfLines(lines, lineEnd(state));
  if (state.output === undefined) write(run, text);
  else writeText(run, state.output, (readText(run, state.output) ?? '') + text);
}

export const SORT_TOOLS: Readonly<Record<string, Tool>> = { sort, uniq };
