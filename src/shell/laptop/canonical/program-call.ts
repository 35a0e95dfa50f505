/** Reads the arguments of a program by its own table of flags. Those of a program without a table here are compared word for word. */
import { parseFlags, parseSpecs } from '../../../sim/k8s/kubectl/flags.ts';
import { readFlags } from '../../../sim/lib/flags/read-flags.ts';
import { type Arity, type ArityOf, scanFlags } from '../../../sim/lib/flags/scan.ts';
import type { Support } from '../../../sim/lib/flags/support.ts';
import { withCountOption } from '../../../sim/sh/tools/counts.ts';
import { LS_OPTIONS } from '../../../sim/sh/tools/files/list-files.ts';
import { CURL_OPTIONS } from '../../../sim/sh/tools/network/curl-options.ts';
import { WGET_OPTIONS } from '../../../sim/sh/tools/network/wget.ts';
import { arityOfLetter, type OptionTable } from '../../../sim/sh/tools/options.ts';
import { GREP_OPTIONS } from '../../../sim/sh/tools/search/grep-options.ts';
import { BASE64_OPTIONS } from '../../../sim/sh/tools/text/digest.ts';
import { PART_OPTIONS } from '../../../sim/sh/tools/text/head-tail.ts';
import { WC_OPTIONS } from '../../../sim/sh/tools/text/word-count.ts';
import { COMMAND_FLAGS } from '../commands/crictl/flags.ts';
import { readEtcdctl } from '../commands/etcdctl/command.lazy.ts';
import { commandNamed, GLOBAL_FLAGS, commands as helmCommands, VALUES_ALONE } from '../commands/helm/command-table.ts';
import { JOURNALCTL_FLAGS } from '../commands/system/journalctl.ts';
import { SSH_FLAGS } from '../commands/system/ssh.ts';
import { SYSTEMCTL_FLAGS } from '../commands/system/systemctl.ts';
import { type Call, EXPANSION, type Flag, literalCall, plainPath, type Surroundings, sortedFlags } from './call.ts';
import { flagsIn, kubectlCall, parsedOrNot, withoutIdleNamespace } from './kubectl-call.ts';

type Arguments = Pick<Call, 'flags' | 'operands'> & Partial<Call>;
/** @returns undefined if the program would refuse the arguments */
type Reader = (args: readonly string[], around: Surroundings) => Arguments | undefined;

const helmGlobals = parseSpecs(GLOBAL_FLAGS);
const ofFiles: Reader = (args) => ({ operands: args.map(plainPath), flags: [] });
const ofEditor: Reader = (args) => ({ program: 'nano', operands: args.map(plainPath), flags: [] });
const ofScript: Reader = ([script = '', ...args]) => ({ operands: [plainPath(script), ...args], flags: [] });

const READERS: ReadonlyMap<string, Reader> = new Map<string, Reader>([
  ['kubectl', kubectlCall],
  ['helm', helmArguments],
  ['etcdctl', etcdctlArguments],
  ['crictl', crictlArguments],
  ['ssh', sshArguments],
  ['systemctl', systemctlArguments],
  ['journalctl', journalctlArguments],
  ['curl', (args) => withUrls(byOptions(CURL_OPTIONS, args))],
  ['wget', (args) => withUrls(byOptions(WGET_OPTIONS, args))],
  ['grep', grepArguments],
  ['egrep', (args) => grepArguments(['-E', ...args])],
  ['head', (args) => withPaths(byOptions(PART_OPTIONS, withCountOption(args, 'n')))],
  ['tail', (args) => withPaths(byOptions(PART_OPTIONS, withCountOption(args, 'n', '-+')))],
  ['ls', (args) => withPaths(byOptions(LS_OPTIONS, args))],
  ['wc', (args) => withPaths(byOptions(WC_OPTIONS, args))],
  ['base64', (args) => withPaths(byOptions(BASE64_OPTIONS, args))],
  ...['cat', 'less', 'cp', 'mv', 'rm', 'mkdir', 'diff', 'cd'].map((name) => [name, ofFiles] as const),
  ...['nano', 'vi', 'vim'].map((name) => [name, ofEditor] as const),
  ...['sh', 'bash'].map((name) => [name, ofScript] as const),
]);

export function programCall(program: string, args: readonly string[], around: Surroundings): Call {
  const read = READERS.get(program)?.(args, around);
  return read ? { program, subcommand: '', ...read, flags: sortedFlags(read.flags) } : literalCall(program, args);
}

function helmArguments(args: readonly string[], around: Surroundings): Arguments | undefined {
  const arityOf: ArityOf = (name, isShort) => {
    const kind = helmGlobals.find((spec) => name === (isShort ? spec.short : spec.name))?.kind ?? 'switch';
    return kind === 'switch' ? 'none' : 'required';
  };
  let subcommand = '';
  for (const token of scanFlags('pflag', args, arityOf)) {
    if (token.kind !== 'operand') continue;
    const found = commandNamed(subcommand, token.value);
    if (found === undefined) break;
    subcommand = found;
  }
  const specs = [...(helmCommands.get(subcommand)?.flags ?? []), ...helmGlobals];
  const parsed = subcommand === '' ? undefined : parsedOrNot(() => parseFlags(specs, args, VALUES_ALONE));
  if (!parsed) return undefined;
  const operands = parsed.args.slice(subcommand.split(' ').length).map((word) => plainPath(word).replace(/\/$/, ''));
  return { subcommand, operands, flags: withoutIdleNamespace(flagsIn(parsed, specs), around) };
}

function etcdctlArguments(args: readonly string[]): Arguments | undefined {
  const read = readEtcdctl(args);
  return read && { ...read, flags: read.flags.map(([name, value]) => [`--${name}`, value]) };
}

function crictlArguments([subcommand, ...args]: readonly string[]): Arguments | undefined {
  const table = Object.entries(COMMAND_FLAGS).find(([name]) => name === subcommand)?.[1];
  // Its flags end at the first operand.
  const read = table && bySupport(table, args, true);
  return read && { ...read, subcommand: subcommand ?? '' };
}

/** Every login is root. The words of the command are joined, and the other machine's shell reads them again. */
function sshArguments(args: readonly string[]): Arguments | undefined {
  const read = bySupport(SSH_FLAGS, args, true);
  const [host, ...command] = read?.operands ?? [];
  if (!read || host === undefined) return undefined;
  const line = command.join(' ');
  const inner = line.includes(EXPANSION) ? command : ['sh', '-c', line];
  return { flags: read.flags, operands: [host.replace(/^root@/, '')], ...(line !== '' && { inner }) };
}

function systemctlArguments(args: readonly string[]): Arguments | undefined {
  const read = bySupport(SYSTEMCTL_FLAGS, args);
  const [subcommand = '', ...units] = read?.operands ?? [];
  return read && { subcommand, operands: units.map(unitName), flags: read.flags.filter(isNoPagerFlag) };
}

function journalctlArguments(args: readonly string[]): Arguments | undefined {
  const read = bySupport(JOURNALCTL_FLAGS, args);
  const plain = (flag: Flag): Flag => (flag[0] === '-u' ? ['-u', unitName(flag[1] ?? '')] : flag);
  return read && { ...read, flags: read.flags.filter(isNoPagerFlag).map(plain) };
}

const unitName = (unit: string) => unit.replace(/\.service$/, '');
const isNoPagerFlag = ([name]: Flag) => name !== '--no-pager';

/** curl and wget assume `http://`, port 80 and the path `/`. Over HTTPS, `localhost` differs from its address, because a certificate may name only one. */
function withUrls(read: Arguments | undefined): Arguments | undefined {
  const plainUrl = (url: string) =>
    url
      .replace(/^http:\/\//, '')
      .replace(/^127\.0\.0\.1(?=[:/]|$)/, 'localhost')
      .replace(/^([\w.-]+?)(?::80)?(?:\/$|(?=\/[^/])|$)/, '$1');
  return read && { ...read, operands: read.operands.map(plainUrl) };
}

function grepArguments(args: readonly string[]): Arguments | undefined {
  const read = byOptions(GREP_OPTIONS, args);
  if (!read) return undefined;
  const hasPattern = read.flags.some(([name]) => name === '-e' || name === '-f');
  const [pattern = '', ...files] = read.operands;
  const plain = hasPattern ? read : { operands: files, flags: [...read.flags, ['-e', pattern] as const] };
  return withPaths({ ...plain, program: 'grep' });
}

function withPaths(read: Arguments | undefined): Arguments | undefined {
  return read && { ...read, operands: read.operands.map(plainPath) };
}

function bySupport(table: Support, args: readonly string[], stops = false): Arguments | undefined {
  const result = readFlags(table, args, { dialect: 'getopt', stops });
  if (result.kind !== 'flags') return undefined;
  const flags = result.flags.inOrder.map(([name, value]): Flag => (value === '' ? [name] : [name, value]));
  return { operands: result.flags.operands, flags };
}

function byOptions(table: OptionTable, args: readonly string[]): Arguments | undefined {
  const letterOf = (name: string) => Object.entries(table.long ?? {}).find(([long]) => long === name)?.[1];
  const arityOfLong = (letter: string): Arity =>
    letter === '=' || (letter !== '' && arityOfLetter(table, letter) === 'required') ? 'required' : 'optional';
  const arityOf: ArityOf = (name, isShort) => {
    const letter = isShort ? name : letterOf(name);
    return letter === undefined ? undefined : isShort ? arityOfLetter(table, letter) : arityOfLong(letter);
  };
  const operands: string[] = [];
  const flags: Flag[] = [];
  for (const token of scanFlags('getopt', args, arityOf)) {
    if (token.kind === 'error') return undefined;
    if (token.kind === 'operand') operands.push(token.value);
    if (token.kind !== 'flag') continue;
    const letter = token.isShort ? token.name : (letterOf(token.name) ?? '');
    const name = /^[=?]?$/.test(letter) ? `--${token.name}` : `-${letter}`;
    flags.push(token.value === undefined ? [name] : [name, token.value]);
  }
  return { operands, flags };
}
