/** Parses the options of tools and prints usage errors, in the words of busybox or GNU. */

import { type Arity, type FlagError, flagErrorText, scanFlags } from '../../lib/flags/scan.ts';
import { findEntry, ignoredNotices, type SupportEntry } from '../../lib/flags/support.ts';
import { baseName } from '../../lib/paths.ts';
import { hasUtf8Locale } from '../expansion/variables.ts';
import { exitShell } from '../interpreter/processes.ts';
import { write } from '../streams.ts';
import type { ShellRun } from '../task.ts';
import type { SimpleTool } from '../tool.ts';
import { busyboxVersion } from './busybox-version.ts';
import { hasCoreutils } from './coreutils.ts';
import { gnuMessage } from './gnu-messages.ts';
import { IGNORED_OPTIONS } from './ignored-options.ts';
import { aboutOption, realOptions } from './real-options.ts';

export interface ToolOptions {
  has(letter: string): boolean;
  /** The last value given. */
  get(letter: string): string | undefined;
  all(letter: string): readonly string[];
  /** Every option with its value, as given. */
  readonly inOrder: readonly (readonly [letter: string, value: string])[];
  readonly rest: readonly string[];
}

export interface OptionTable {
  /** Letters in getopt's notation: a colon follows options that take a value, and two colons if the value is optional. */
  readonly letters: string;
  /**
   * The letter of each long option. One without a letter is found under its own name, and has '' if it takes no value, '=' if it needs one,
   * and '?' if one may follow after `=`.
   */
  readonly long?: Readonly<Record<string, string>>;
  /** Letters of the real tool that are not simulated, if `real-options.ts` does not have the tool. */
  readonly others?: string;
  /** Exit status for invalid options. */
  readonly status?: number;
  /** Options end at the first other argument, because a command follows. */
  readonly stops?: boolean;
  /** Reports an unknown option, or one that lacks its value, for a tool that is neither busybox's nor GNU's. @returns the exit status */
  readonly refuse?: (run: ShellRun, option: string, lacksValue: boolean) => number;
}

/** @returns the exit status, after an error message, if the options are invalid */
export function readOptions(
  run: ShellRun,
  tool: string,
  args: readonly string[],
  table: OptionTable,
): ToolOptions | number {
  const found: (readonly [string, string])[] = [];
  let rest: string[] = [];
  const ignored = new Map<SupportEntry, string>();
  const tokens = scanFlags('getopt', args, (name, isShort) => {
    const own = isShort ? arityOfLetter(table, name) : longOption(run, tool, table, name)?.arity;
    const entry = own === undefined ? ignoredEntry(run, tool, table, name, isShort) : undefined;
    return entry === undefined ? own : entry.type === undefined ? 'none' : 'required';
  });
  for (const token of tokens) {
    if (token.kind === 'error') return reportOptionError(run, tool, table, token);
    if (token.kind === 'flag') {
      const { name, isShort } = token;
      const key = isShort ? arityOfLetter(table, name) && name : longOption(run, tool, table, name)?.key;
      if (key !== undefined) found.push([key, token.value ?? '']);
      else ignored.set(ignoredEntry(run, tool, table, name, isShort)!, `${isShort ? '-' : '--'}${name}`);
    } else if (token.kind === 'operand') {
      if (table.stops) {
        rest = args.slice(token.index);
        break;
      }
      rest.push(token.value);
    }
  }
  reportIgnored(run, tool, [...ignored.values()]);
  return optionsOf(found, rest);
}

/** busybox has fewer options than GNU's tools, and refuses the others. */
function ignoredEntry(
  run: ShellRun,
  tool: string,
  table: OptionTable,
  name: string,
  isShort: boolean,
): SupportEntry | undefined {
  const support = IGNORED_OPTIONS.get(tool);
  if (support === undefined || !(hasCoreutils(run) || (isShort && isRealLetter(run, tool, table, name))))
    return undefined;
  return findEntry(support, `${isShort ? '-' : '--'}${name}`);
}

function isRealLetter(run: ShellRun, tool: string, { others = '' }: OptionTable, letter: string): boolean {
  return (others + realOptions(tool, hasCoreutils(run)).letters).includes(letter);
}

/** Names the options that the tool runs without. */
export function reportIgnored(run: ShellRun, tool: string, options: readonly string[]): void {
  if (options.length > 0) write(run, ignoredNotices(tool, options), 2);
}

/** For a tool whose real options, if it has any, are not simulated. */
export function withoutOptions(start: SimpleTool): SimpleTool {
  return (run, args, name) => {
    const options = readOptions(run, baseName(name), args, { letters: '' });
    return typeof options === 'number' ? options : start(run, options.rest, name);
  };
}

export function optionsOf(found: ToolOptions['inOrder'], rest: readonly string[]): ToolOptions {
  return {
    has: (letter) => found.some(([name]) => name === letter),
    get: (letter) => found.findLast(([name]) => name === letter)?.[1],
    all: (letter) => found.filter(([name]) => name === letter).map(([, value]) => value),
    inOrder: found,
    rest,
  };
}

export function arityOfLetter({ letters }: OptionTable, letter: string): Arity | undefined {
  const at = letter === ':' ? -1 : letters.indexOf(letter);
  if (at < 0) return undefined;
  if (letters[at + 1] !== ':') return 'none';
  return letters[at + 2] === ':' ? 'optional' : 'required';
}

/** The long options of the real tool that a name may stand for, since it may be abbreviated. */
function longNames(run: ShellRun, tool: string, { long = {} }: OptionTable, given: string): string[] {
  const names = [...new Set([...Object.keys(long), ...realOptions(tool, hasCoreutils(run)).long])];
  if (names.includes(given)) return [given];
  return asksForHelp(run, given) ? [] : names.filter((name) => name.startsWith(given));
}

function asksForHelp(run: ShellRun, name: string): boolean {
  return (name === 'help' || name === 'version') && hasCoreutils(run);
}

/** @returns undefined unless the name stands for exactly one option, and that one is simulated */
function longOption(
  run: ShellRun,
  tool: string,
  table: OptionTable,
  given: string,
): { key: string; arity: Arity } | undefined {
  const { long = {} } = table;
  const [name, other] = longNames(run, tool, table, given);
  if (name === undefined || other !== undefined || !Object.hasOwn(long, name)) return undefined;
  const letter = long[name]!;
  if (/^[=?]?$/.test(letter)) return { key: name, arity: letter === '=' ? 'required' : 'optional' };
  const needsValue = letter !== name && table.letters.includes(`${letter}:`) && !table.letters.includes(`${letter}::`);
  return { key: letter, arity: needsValue ? 'required' : 'optional' };
}

/** Also answers GNU's `--help` and `--version`, which no table lists. @returns the exit status */
function reportOptionError(run: ShellRun, tool: string, table: OptionTable, error: FlagError): number {
  const { name, isShort, arg } = error;
  const lacksValue = error.problem === 'no-value';
  const reject = (message: string) =>
    table.refuse?.(run, isShort ? `-${name}` : arg, lacksValue) ?? usage(run, tool, message, table.status);
  if (isShort) {
    const about = hasCoreutils(run) ? aboutOption(tool, name) : undefined;
    if (about !== undefined) return printAbout(run, tool, table, about);
    return isRealLetter(run, tool, table, name) && !lacksValue
      ? notSimulated(run, `${tool} -${name}`)
      : reject(flagErrorText('getopt', error));
  }
  const [fullName, other] = longNames(run, tool, table, name);
  if (fullName === undefined && asksForHelp(run, name)) return printAbout(run, tool, table, name);
  if (other !== undefined) return reject(`option '${arg}' is ambiguous`);
  if (fullName !== undefined && !lacksValue) return notSimulated(run, `${tool} --${fullName}`);
  return reject(flagErrorText('getopt', { ...error, name: fullName ?? name }));
}

function printAbout(run: ShellRun, tool: string, table: OptionTable, what: string): number {
  write(run, what === 'help' ? helpOf(tool, table) : `${tool} ${packageOf(tool)}\n`);
  return 0;
}

function helpOf(tool: string, { letters, long = {} }: OptionTable): string {
  const short = [...letters.matchAll(/([^:])(:?)/g)].map(([, letter, colon]) => `-${letter}${colon ? ' VALUE' : ''}`);
  const options = [...short, ...Object.keys(long).map((name) => `--${name}`)];
  return `Usage: ${tool} [OPTION]... [ARGUMENT]...\nSimulated options: ${options.join(', ') || 'none'}\n`;
}

/** The rest of the first line of `--version` in Debian 13. */
function packageOf(tool: string): string {
  if (tool.endsWith('grep')) return '(GNU grep) 3.11';
  if (tool === 'find' || tool === 'xargs') return '(GNU findutils) 4.10.0';
  if (/^(free|pgrep|pkill|ps|sysctl|uptime)$/.test(tool)) return 'from procps-ng 4.0.4';
  if (tool === 'dmesg' || tool === 'lsns' || tool === 'whereis') return 'from util-linux 2.41';
  if (tool === 'diff' || tool === 'cmp') return '(GNU diffutils) 3.10';
  return (
    {
      sed: '(GNU sed) 4.9',
      tar: '(GNU tar) 1.35',
      envsubst: '(GNU gettext-runtime) 0.23.1',
      killall: '(PSmisc) 23.7',
      ss: 'utility, iproute2-6.15.0',
    }[tool] ?? '(GNU coreutils) 9.7'
  );
}

/** In a container, where errors are easily missed, it also ends the script, which would continue with a wrong result. */
export function notSimulated(run: ShellRun, what: string): number {
  write(run, `not simulated: ${what}\n`, 2);
  if (run.me.config !== undefined && !run.task.isInteractive) exitShell(run, 64);
  return 64;
}

export function banner(run: ShellRun): string {
  const version = busyboxVersion(run);
  return `BusyBox v${version.split('.').length < 3 ? `${version}.0` : version} multi-call binary.\n`;
}

/** Prints a usage error. @returns the exit status */
export function usage(run: ShellRun, tool: string, problem = '', status = 1): number {
  if (hasCoreutils(run)) {
    fail(run, `${tool}: ${problem || 'missing operand'}\nTry '${tool} --help' for more information.`);
    return tool === 'ls' || tool === 'sort' || tool === 'grep' ? 2 : status;
  }
  write(
    run,
    `${problem === '' ? '' : `${tool}: ${problem}\n`}${banner(run)}\nUsage: ${tool} ${USAGES[tool] ?? '[OPTIONS]...'}\n`,
    2,
  );
  return status;
}

const USAGES: Readonly<Record<string, string>> = {
  cat: '[-nbvteA] [FILE]...',
  cut: '[OPTIONS] [FILE]...',
  grep: '[-HhnlLoqvsrRiwFE] [-m N] [-A|B|C N] { PATTERN | -e PATTERN... | -f FILE... } [FILE]...',
  ls: '[-1AaCxdLHRFplinshrSXvctu] [-w WIDTH] [FILE]...',
  sleep: '[N]...',
  sort: '[-nrughMcszbdfiokt] [-o FILE] [-k START[.OFS][OPTS][,END[.OFS][OPTS]] [-t CHAR] [FILE]...',
};

export function fail(run: ShellRun, message: string, status = 1): number {
  const translated = hasCoreutils(run) ? gnuMessage(message, status, hasUtf8Locale(run.task)) : { message, status };
  write(run, `${translated.message}\n`, 2);
  return translated.status;
}

/** The options of both dialects, plus GNU's own if the host has GNU's tools. */
export function inDialect(run: ShellRun, common: OptionTable, gnu: Partial<OptionTable>): OptionTable {
  if (!hasCoreutils(run)) return common;
  return { ...common, ...gnu, letters: common.letters + (gnu.letters ?? ''), long: { ...common.long, ...gnu.long } };
}
