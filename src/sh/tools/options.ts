/** Parses the options of tools and prints usage errors, in the words of busybox or GNU. */

import { hasUtf8Locale } from '../expansion/variables.ts';
import { exitShell } from '../interpreter/processes.ts';
import { write } from '../streams.ts';
import type { Run } from '../task.ts';
import { hasCoreutils } from './coreutils.ts';
import { inWordsOfGnu } from './gnu-words.ts';
import { realOptions } from './real-options.ts';

export interface Options {
  has(letter: string): boolean;
  /** The last value given. */
  get(letter: string): string | undefined;
  all(letter: string): readonly string[];
  /** Every option with its value, as given. */
  readonly inOrder: readonly (readonly [letter: string, value: string])[];
  readonly rest: readonly string[];
}

export interface Known {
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
  readonly refuse?: (run: Run, option: string, lacksValue: boolean) => number;
}

/** @returns the exit status, after an error message, if the options are invalid */
export function readOptions(run: Run, tool: string, args: readonly string[], known: Known): Options | number {
  const { letters, others = '', status = 1, stops = false, refuse } = known;
  const found: (readonly [string, string])[] = [];
  const rest: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === '--') {
      rest.push(...args.slice(at + 1));
      break;
    }
    if (arg === '-' || !arg.startsWith('-')) {
      if (stops) {
        rest.push(...args.slice(at));
        break;
      }
      rest.push(arg);
      continue;
    }
    if (arg.startsWith('--')) {
      const option = readLong(run, tool, arg, args[at + 1], known);
      if (typeof option === 'number') return option;
      found.push([option.key, option.value]);
      if (option.takesNext) at++;
      continue;
    }
    for (let i = 1; i < arg.length; i++) {
      const letter = arg[i]!;
      const place = letter === ':' ? -1 : letters.indexOf(letter);
      if (place < 0) {
        if ((others + realOptions(tool, hasCoreutils(run)).letters).includes(letter))
          return notSimulated(run, `${tool} -${letter}`);
        return refuse?.(run, `-${letter}`, false) ?? usage(run, tool, `invalid option -- '${letter}'`, status);
      }
      if (letters[place + 1] !== ':') {
        found.push([letter, '']);
        continue;
      }
      const value = i + 1 < arg.length || letters[place + 2] === ':' ? arg.slice(i + 1) : args[++at];
      if (value === undefined)
        return (
          refuse?.(run, `-${letter}`, true) ?? usage(run, tool, `option requires an argument -- '${letter}'`, status)
        );
      found.push([letter, value]);
      break;
    }
  }
  return optionsOf(found, rest);
}

export function optionsOf(found: Options['inOrder'], rest: readonly string[]): Options {
  return {
    has: (letter) => found.some(([name]) => name === letter),
    get: (letter) => found.findLast(([name]) => name === letter)?.[1],
    all: (letter) => found.filter(([name]) => name === letter).map(([, value]) => value),
    inOrder: found,
    rest,
  };
}

/** Reads `--name`, `--name=value` or `--name value`. A name may be shortened while it stays unique. @returns the exit status if the tool has to end */
function readLong(
  run: Run,
  tool: string,
  arg: string,
  next: string | undefined,
  known: Known,
): { readonly key: string; readonly value: string; readonly takesNext: boolean } | number {
  const { letters, long = {}, status = 1, refuse } = known;
  const equals = arg.indexOf('=');
  const given = arg.slice(2, equals < 0 ? undefined : equals);
  const isGnu = hasCoreutils(run);
  const names = [...new Set([...Object.keys(long), ...realOptions(tool, isGnu).long])];
  const fitting = names.includes(given) ? [given] : names.filter((name) => name.startsWith(given));
  if (isGnu && !names.includes(given) && (given === 'help' || given === 'version')) {
    write(run, given === 'help' ? helpOf(tool, known) : `${tool} (${packageOf(tool)}\n`);
    return 0;
  }
  const [name] = fitting;
  if (name === undefined || fitting.length > 1) {
    const problem = name === undefined ? `unrecognized option '${arg}'` : `option '${arg}' is ambiguous`;
    return refuse?.(run, arg, false) ?? usage(run, tool, problem, status);
  }
  const letter = Object.hasOwn(long, name) ? long[name] : undefined;
  if (letter === undefined) return notSimulated(run, `${tool} --${name}`);
  const key = /^[=?]?$/.test(letter) ? name : letter;
  if (equals >= 0) return { key, value: arg.slice(equals + 1), takesNext: false };
  const needsValue = key !== name && letters.includes(`${letter}:`) && !letters.includes(`${letter}::`);
  if (letter !== '=' && !needsValue) return { key, value: '', takesNext: false };
  if (next !== undefined) return { key, value: next, takesNext: true };
  return refuse?.(run, arg, true) ?? usage(run, tool, `option '--${name}' requires an argument`, status);
}

function helpOf(tool: string, { letters, long = {} }: Known): string {
  const short = [...letters.matchAll(/([^:])(:?)/g)].map(([, letter, colon]) => `-${letter}${colon ? ' VALUE' : ''}`);
  const options = [...short, ...Object.keys(long).map((name) => `--${name}`)];
  return `Usage: ${tool} [OPTION]... [ARGUMENT]...\nSimulated options: ${options.join(', ') || 'none'}\n`;
}

/** The rest of the first line of `--version` in Debian 13. */
function packageOf(tool: string): string {
  if (tool.endsWith('grep')) return 'GNU grep) 3.11';
  if (tool === 'find' || tool === 'xargs') return 'GNU findutils) 4.10.0';
  if (tool === 'diff' || tool === 'cmp') return 'GNU diffutils) 3.10';
  return { sed: 'GNU sed) 4.9', tar: 'GNU tar) 1.35' }[tool] ?? 'GNU coreutils) 9.7';
}

/** In a container, where errors are easily missed, it also ends the script, which would continue with a wrong result. */
export function notSimulated(run: Run, what: string): number {
  write(run, `not simulated: ${what}\n`, 2);
  if (run.me.config !== undefined && !run.task.isInteractive) exitShell(run, 64);
  return 64;
}

export function busyboxVersion({ me }: Pick<Run, 'me'>): string {
  return /^1\.\d+(\.\d+)?/.exec(me.config?.tag ?? '')?.[0] ?? '1.37.0';
}

export function banner(run: Pick<Run, 'me'>): string {
  const version = busyboxVersion(run);
  return `BusyBox v${version.split('.').length < 3 ? `${version}.0` : version} multi-call binary.\n`;
}

/** Prints a usage error. @returns the exit status */
export function usage(run: Run, tool: string, problem = '', status = 1): number {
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

export function fail(run: Run, message: string, status = 1): number {
  const said = hasCoreutils(run) ? inWordsOfGnu(message, status, hasUtf8Locale(run.task)) : { message, status };
  write(run, `${said.message}\n`, 2);
  return said.status;
}

/** The options of both dialects, plus GNU's own if the host has GNU's tools. */
export function inDialect(run: Run, both: Known, gnu: Partial<Known>): Known {
  if (!hasCoreutils(run)) return both;
  return { ...both, ...gnu, letters: both.letters + (gnu.letters ?? ''), long: { ...both.long, ...gnu.long } };
}
