/** What the commands of `openssl` share: their options, which are whole words after one dash, and their input and output. */
import { base64ToBytes } from '../../../lib/base64.ts';
import { textOf } from '../../../lib/bytes.ts';
import { type TextStyle, USUAL_STYLE } from '../../../lib/certificates/certificate-text.ts';
import { nameFormatOf } from '../../../lib/certificates/name-format.ts';
import { pemBlock } from '../../../lib/certificates/pem.ts';
import { readFlags, simulatedFlagsText } from '../../../lib/flags/read-flags.ts';
import { findEntry, type Support } from '../../../lib/flags/support.ts';
import { absolute, allows, changeNode, readText, stat } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { fail, notSimulated, optionsOf, reportIgnored, type ToolOptions } from '../options.ts';
import { ALGORITHM } from './openssl-flags.ts';

export interface OpensslCall {
  readonly run: ShellRun;
  readonly command: string;
  /** By name, without the dash. */
  readonly options: ToolOptions;
  /** Standard input, if the command reads it. */
  readonly input: string;
}

export interface OpensslCommand {
  readonly options: Support;
  readonly readsInput?: (options: ToolOptions) => boolean;
  /** @returns the exit status */
  readonly act: (call: OpensslCall) => number;
}

/** These take any cipher or digest as an option. Keys and signatures are only names here, so it changes nothing. */
const SIGNS_OR_ENCRYPTS = /^(ec|genpkey|genrsa|pkey|req|rsa|x509)$/;

function algorithmsIn(command: string, args: readonly string[], known: Support): string[] {
  const isAlgorithm = (arg: string) => arg.startsWith('-') && ALGORITHM.test(arg.slice(1)) && !findEntry(known, arg);
  return SIGNS_OR_ENCRYPTS.test(command) ? args.filter(isAlgorithm) : [];
}

function parse(command: string, args: readonly string[], known: Support): ReturnType<typeof readFlags> {
  const algorithms = algorithmsIn(command, args, known);
  return readFlags(
    known,
    args.filter((arg) => !algorithms.includes(arg)),
    { dialect: 'go' },
  );
}

/** Apart from `readWordOptions`, which runs again each time that the command continues. */
export function reportIgnoredWords(run: ShellRun, command: string, args: readonly string[], known: Support): void {
  const read = parse(command, args, known);
  if (read.kind === 'flags')
    reportIgnored(run, `openssl ${command}`, [...read.flags.ignored, ...algorithmsIn(command, args, known)]);
}

/** @returns the exit status, after the help or an error message, if the command has nothing more to do */
export function readWordOptions(
  run: ShellRun,
  command: string,
  args: readonly string[],
  known: Support,
): ToolOptions | number {
  const read = parse(command, args, known);
  if (read.kind === 'notSimulated') return notSimulated(run, `openssl ${command} ${read.flag}`);
  if (read.kind === 'error') {
    if (read.problem === 'no-value') return usageError(run, command, `Option -${read.name} needs a value`);
    if (ALGORITHM.test(read.name)) return notSimulated(run, `openssl ${command} -${read.name}`);
    const isSigning = /^(req|x509|dgst)$/.test(command);
    return usageError(
      run,
      command,
      isSigning ? `Unknown option or message digest: ${read.name}` : `Unknown option: -${read.name}`,
    );
  }
  const { flags } = read;
  if (flags.has('-help')) {
    write(run, `Usage: ${command} [options]\n${simulatedFlagsText(known)}`, 2);
    return 0;
  }
  const format = ['-inform', '-keyform', '-outform'].find(
    (name) => !flags.ignored.includes(name) && !/^(pem|der)$/i.test(flags.get(name) ?? 'pem'),
  );
  if (format !== undefined) return notSimulated(run, `openssl ${command} ${format} ${flags.get(format)}`);
  if (
    nameFormatOf(flags.all('-nameopt')) === undefined ||
    !/^(rfc_822|iso_8601)$/.test(flags.get('-dateopt') ?? 'rfc_822')
  )
    return usageError(run, command);
  return optionsOf(
    flags.inOrder.map(([name, value]) => [name.slice(1), value]),
    flags.operands,
  );
}

export function usageError(run: ShellRun, command: string, problem?: string): number {
  return fail(run, `${problem === undefined ? '' : `${command}: ${problem}\n`}${command}: Use -help for summary.`);
}

export const withoutIn = (options: ToolOptions) => !options.has('in');

/** @param what  such as `private key` @returns the exit status, after an error message, if the file cannot be read */
export function load(call: OpensslCall, what: string, path: string | undefined): string | number {
  const text = loadBytes(call, what, path);
  const format = call.options.get(path === call.options.get('in') ? 'inform' : what.endsWith('key') ? 'keyform' : '');
  if (typeof text === 'number' || !isDer(format) || text.includes('-----BEGIN ')) return text;
  const type = what.endsWith('request') ? 'CERTIFICATE REQUEST' : what.toUpperCase().replace('CA ', '');
  return pemBlock(type, text);
}

const isDer = (format = '') => format.toLowerCase() === 'der';

/** A key, request or certificate in the format of `-outform`. */
export function inOutputFormat({ options }: OpensslCall, pem: string): string {
  if (!isDer(options.get('outform'))) return pem;
  return textOf(base64ToBytes(pem.replace(/-----[^-]+-----|\s/g, '')) ?? new Uint8Array());
}

/** How `-nameopt` and `-dateopt` want names and times to be printed. */
export function styleOf({ all, get }: ToolOptions): TextStyle {
  return { names: nameFormatOf(all('nameopt')) ?? USUAL_STYLE.names, hasIsoDates: get('dateopt') === 'iso_8601' };
}

function loadBytes({ run, input }: OpensslCall, what: string, path: string | undefined): string | number {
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
  const isNewKey = text.includes('PRIVATE KEY-----') && stat(run, path) === undefined;
  const problem = writeText(run, path, text);
  if (isNewKey && problem === undefined) changeNode(run, path, { mode: 0o600 });
  return problem === undefined ? 0 : fail(run, `Can't open "${path}" for writing, ${problem}`);
}
