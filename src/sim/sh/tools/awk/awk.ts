/** `awk`, as busybox's or as GNU's. */
import { LimitError } from '../../../lib/limit.ts';
import { PatternLimitError } from '../../../lib/regex/limit.ts';
import { environmentOf, hasUtf8Locale } from '../../expansion/variables.ts';
import { readText } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { whyUnreadable } from '../input-file.ts';
import { notSimulated, type OptionTable, readOptions, type ToolOptions, usage } from '../options.ts';
import { codeOf } from './code.ts';
import { runAwk } from './machine.ts';
import { AwkError } from './syntax.ts';
import { unescapeText } from './tokens.ts';
import {
  type Awk,
  assign,
  getGlobal,
  inputValue,
  isAssignment,
  numberOf,
  type Scope,
  textOf,
  type Value,
  type Values,
} from './values.ts';

const BUSYBOX: OptionTable = { letters: 'F:v:f:e:', stops: true };
const GNU: OptionTable = {
  ...BUSYBOX,
  long: { assign: 'v', 'field-separator': 'F', file: 'f', source: 'e', 're-interval': '', version: '' },
};

export const awk: Tool<Awk> = {
  start(run, args) {
    const isGnu = hasCoreutils(run);
    const options = readOptions(run, 'awk', args, isGnu ? GNU : BUSYBOX);
    if (typeof options === 'number') return options;
    if (options.has('version')) {
      write(run, 'GNU Awk 5.2.1, API 3.2\n');
      return 0;
    }
    const wrong = options.all('v').find((pair) => !isAssignment(pair));
    if (wrong !== undefined)
      return usage(run, 'awk', isGnu ? `\`${wrong}' argument to \`-v' not in \`var=value' form` : '');
    const operands = [...options.rest];
    const text = programOf(run, options, operands, isGnu);
    if (typeof text === 'number') return text;
    if (isGnu) reportMawk(run, text);
    const state = newAwk(run, text, operands, isGnu);
    const separator = options.get('F');
    if (separator !== undefined) state.globals.set('FS', separator === 't' && !isGnu ? '\t' : unescapeText(separator));
    for (const pair of options.all('v')) assign(state, pair);
    try {
      codeOf(state);
      return state;
    } catch (error) {
      if (!(error instanceof AwkError)) return atLimit(run, error);
      write(run, isGnu ? gnuSyntaxError(error, text, options.get('f')) : `awk: ${error.inBusybox}\n`, 2);
      return 1;
    }
  },
  go(run, state) {
    try {
      return runAwk(run, state);
    } catch (error) {
      if (!(error instanceof AwkError)) return atLimit(run, error);
      write(run, `awk: ${state.isGnu ? `${gnuLocation(state)}fatal: ${error.message}` : error.inBusybox}\n`, 2);
      return state.isGnu ? 2 : 1;
    }
  },
};

/** Images of Debian and Ubuntu have mawk, which lacks these functions of gawk. */
function reportMawk(run: ShellRun, text: string): void {
  const name = /\b(gensub|asorti?|isarray|patsplit|strtonum|typeof|and|x?or|compl|[lr]shift)\(/.exec(text)?.[1];
  if (name === undefined || isOnMachine(run)) return;
  if (/^ID="?(debian|ubuntu)/m.test(readText(run, '/etc/os-release') ?? ''))
    run.io.meetLimit(`not simulated: mawk, the awk of this image, which has no ${name}(). gawk runs in its place`);
}

/** The caller's script goes on after awk, unless a pattern was too costly: that must not be mistaken for "no match". */
function atLimit(run: ShellRun, error: unknown): number {
  if (error instanceof LimitError && !(error instanceof PatternLimitError)) return notSimulated(run, error.what);
  throw error;
}

/** Without `-f` and `-e`, the program is taken from `operands`. @returns the exit status if there is none */
function programOf(run: ShellRun, options: ToolOptions, operands: string[], isGnu: boolean): string | number {
  const parts: string[] = [];
  for (const file of options.all('f')) {
    const why = file === '-' ? undefined : whyUnreadable(run, file);
    if (why !== undefined) {
      write(
        run,
        `awk: ${isGnu ? `fatal: cannot open source file \`${file}' for reading` : `can't open '${file}'`}: ${why}\n`,
        2,
      );
      return isGnu ? 2 : 1;
    }
    parts.push(readText(run, file === '-' ? '/dev/stdin' : file) ?? '');
  }
  parts.push(...options.all('e'));
  return parts.length > 0 ? parts.join('\n') : (operands.shift() ?? usage(run, 'awk'));
}

function newAwk(run: ShellRun, text: string, operands: readonly string[], isGnu: boolean): Awk {
  const globals: Scope = new Map<string, Value | Values>([
    ['FS', ' '], ['OFS', ' '], ['ORS', '\n'], ['RS', '\n'], ['SUBSEP', '\x1c'], ['OFMT', '%.6g'], ['CONVFMT', '%.6g'], ['NR', 0], ['FNR', 0],
  ]); // biome-ignore format: a table reads best as running text
  globals.set('ARGC', operands.length + 1);
  globals.set('ARGV', new Map(['awk', ...operands].map((arg, index) => [String(index), inputValue(arg)])));
  globals.set('ENVIRON', new Map([...environmentOf(run.task)].map(([name, value]) => [name, inputValue(value)])));
  return {
    text,
    isGnu,
    hasCharacters: isGnu && hasUtf8Locale(run.task),
    globals,
    record: '',
    fields: [],
    files: [],
    needsFiles: true,
    input: undefined,
    stage: 'BEGIN',
    at: -1,
    stack: [],
    calls: [],
    loops: [],
    ranges: [],
    channels: new Map(),
    child: 0,
    status: 0,
    seed: 1,
  };
}

function gnuSyntaxError({ message, line = 1, column }: AwkError, text: string, file = 'cmd. line'): string {
  const start = `awk: ${file}:${line}: `;
  if (column === undefined) return `${start}error: ${message}\n`;
  return `${start}${text.split('\n')[line - 1]}\n${start}${' '.repeat(column)}^ ${message}\n`;
}

function gnuLocation(state: Awk): string {
  const line = codeOf(state).lines[state.at - 1];
  const number = numberOf(getGlobal(state, 'FNR'));
  const input = number > 0 ? `(FILENAME=${textOf(state, getGlobal(state, 'FILENAME'))} FNR=${number}) ` : '';
  return line === undefined ? '' : `cmd. line:${line}: ${input}`;
}
