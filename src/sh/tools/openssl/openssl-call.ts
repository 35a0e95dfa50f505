/** What the commands of `openssl` share: their options, which are whole words after one dash, and their input and output. */
import { absolute, allows, readText, stat } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { fail, notSimulated, optionsOf, type ToolOptions } from '../options.ts';

export interface OpensslCall {
  readonly run: ShellRun;
  readonly command: string;
  /** By name, without the dash. */
  readonly options: ToolOptions;
  /** Standard input, if the command reads it. */
  readonly input: string;
}

export interface OpensslCommand {
  /** Names of the options, separated by spaces. A colon follows those that take a value. */
  readonly options: string;
  readonly readsInput?: (options: ToolOptions) => boolean;
  /** @returns the exit status */
  readonly act: (call: OpensslCall) => number;
}

/** @returns the exit status, after an error message, if the options are invalid */
export function readWordOptions(
  run: ShellRun,
  command: string,
  args: readonly string[],
  known: string,
): ToolOptions | number {
  const names = known.split(' ');
  const found: (readonly [string, string])[] = [];
  const rest: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, name, inline] = /^--?([^=]+)(?:=(.*))?$/s.exec(args[at] ?? '') ?? [];
    if (name === undefined) rest.push(args[at] ?? '');
    else if (names.includes(`${name}:`)) {
      const value = inline ?? args[++at];
      if (value === undefined) return usageError(run, command, `Option -${name} needs a value`);
      found.push([name, value]);
    } else if (names.includes(name)) found.push([name, '']);
    else return notSimulated(run, `openssl ${command} -${name}`);
  }
  return optionsOf(found, rest);
}

export function usageError(run: ShellRun, command: string, problem?: string): number {
  return fail(run, `${problem === undefined ? '' : `${command}: ${problem}\n`}${command}: Use -help for summary.`);
}

export const withoutIn = (options: ToolOptions) => !options.has('in');

/** @param what  such as `private key` @returns the exit status, after an error message, if the file cannot be read */
export function load({ run, input }: OpensslCall, what: string, path: string | undefined): string | number {
  if (path === undefined) return input;
  const text = readText(run, path);
  const info = stat(run, path);
  const isDenied = info !== undefined && (!allows(run, info, 4) || run.io.fileProblem(run, absolute(run, path), 'r'));
  if (text !== undefined && !isDenied) return text;
  const why = isDenied ? 'Permission denied' : 'No such file or directory';
  return fail(run, `Could not open file or uri for loading ${what} from ${path}: ${why}`);
}

/** Writes to a file, by default that of `-out`, or else to standard output. @returns the exit status */
export function emit({ run, options }: OpensslCall, text: string, path = options.get('out')): number {
  if (path === undefined || path === '-') {
    write(run, text);
    return 0;
  }
  const problem = writeText(run, path, text);
  return problem === undefined ? 0 : fail(run, `Can't open "${path}" for writing, ${problem}`);
}
