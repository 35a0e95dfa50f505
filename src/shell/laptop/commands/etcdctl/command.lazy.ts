/**
 * `etcdctl` and `etcdutl`: finds the command, reads its flags and ETCDCTL_* variables, runs it and returns etcdctl's exit status.
 * @source etcd:etcdctl/ctlv3/ctl.go, etcd:pkg/cobrautl/error.go
 */
import { versionLines } from '../../../../sim/k8s/api/protocols/etcd-version.ts';
import { unsimulatedUse } from '../../../../sim/lib/flags/idle-flags.ts';
import { type CommandIo, notSimulated } from '../../context/command.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { CANCELED, openClient } from './client.ts';
import { commands, type EtcdCommand, GROUPS } from './commands.ts';
import { EtcdctlError } from './errors.ts';
import { RESTORE_FLAGS, snapshotRestore, snapshotStatus } from './members.ts';
import {
  ETCDCTL_IDLE_FLAGS,
  ETCDUTL_FLAGS,
  ETCDUTL_IDLE_FLAGS,
  type EtcdctlOptions,
  GLOBAL_FLAGS,
  parseOptions,
} from './options.ts';
import { hexFields } from './print.ts';
import { commandHelp, commandUsage, globalOptions, groupHelp, groupUsage } from './usage.ts';

const NOT_SIMULATED = ['completion'];

export function etcdctlReadsStdin(args: readonly string[]): boolean {
  const { name, rest } = findCommand(args);
  const isPut = name === 'put' && rest.filter((word) => !word.startsWith('-')).length < 2;
  return isPut || /^(txn|user)/.test(name) || args.some((word) => /^--(user|interactive)|^-i$/.test(word));
}

/** @returns undefined if etcdctl would refuse the arguments */
export function readEtcdctl(args: readonly string[]) {
  const { name, rest } = findCommand(args);
  const specs = commands[name]?.flags;
  if (specs === undefined) return undefined;
  try {
    const options = parseOptions(specs, rest, { env: new Map() });
    const flags = [...specs, ...GLOBAL_FLAGS].flatMap(({ fallback, name: flag }) =>
      options.text(flag) === fallback ? [] : [[flag, options.text(flag)] as const],
    );
    return { subcommand: name, operands: options.args, flags };
  } catch (error) {
    if (error instanceof EtcdctlError) return undefined;
    throw error;
  }
}

export async function runEtcdctl(args: readonly string[], io: CommandIo): Promise<number> {
  const { name, rest } = findCommand(args);
  const found = commands[name];
  try {
    if (found === undefined) return noCommand(name, rest, io);
    const options = parseOptions(found.flags, rest, io);
    if (options.is('help')) {
      io.stdout(commandHelp(found));
      return 0;
    }
    if (name === 'options') {
      io.stdout(globalOptions());
      return 0;
    }
    if (name === 'version') {
      io.stdout(`${versionLines('etcdctl').join('\n')}\n`);
      return 0;
    }
    const variable = options.conflictingVariable;
    if (variable !== undefined) return refuseConflict(variable, io);
    const absent = unsimulatedUse(ETCDCTL_IDLE_FLAGS, name, options.used);
    if (absent !== undefined) return notSimulated(io, `etcdctl ${absent}`);
    io.stderr(options.notices('etcdctl', name, ETCDCTL_IDLE_FLAGS));
    const isHex = options.is('hex') && options.text('write-out') === 'fields';
    const shown = isHex ? { ...io, stdout: (text: string) => io.stdout(hexFields(text)) } : io;
    return (await found.run?.(await openClient(io, options), options, shown)) ?? 0;
  } catch (error) {
    if (!(error instanceof EtcdctlError)) throw error;
    // After Ctrl-C only `lock` and `elect` print an error.
    if (io.signal.aborted && !(error.message === CANCELED && (name === 'lock' || name === 'elect'))) return INTERRUPTED;
    return failed(error, found, io);
  }
}

export function completeEtcdctl(words: readonly string[]): readonly string[] {
  const word = words.at(-1) ?? '';
  const before = words.slice(1, -1).filter((each) => !each.startsWith('-'));
  const names = word.startsWith('--')
    ? GLOBAL_FLAGS.concat(commands[before.join(' ')]?.flags ?? []).map(({ name }) => `--${name}`)
    : nextWords(before);
  return names.filter((each) => each.startsWith(word));
}

const utilities: Readonly<
  Record<string, EtcdCommand & { work(options: EtcdctlOptions, io: CommandIo): Promise<number> }>
> = {
  'snapshot status': {
    usage: 'snapshot status <filename>',
    about: 'Gets backend snapshot status of a given file',
    flags: [],
    work: snapshotStatus,
  },
  'snapshot restore': {
    usage: 'snapshot restore <filename> --data-dir {output dir} [options]',
    about: 'Restores an etcd member snapshot to an etcd directory',
    flags: RESTORE_FLAGS,
    work: snapshotRestore,
  },
};

export async function runEtcdutl(args: readonly string[], io: CommandIo): Promise<number> {
  const { name, rest } = splitWords(args);
  try {
    if (name === 'version') {
      io.stdout(`${versionLines('etcdutl').join('\n')}\n`);
      return 0;
    }
    const found = utilities[name];
    if (found === undefined) return notSimulated(io, `etcdutl ${name || args.join(' ')}`.trim());
    const options = parseOptions(found.flags, rest, io, ETCDUTL_FLAGS);
    io.stderr(options.notices('etcdutl', name, ETCDUTL_IDLE_FLAGS));
    if (!options.is('help')) return await found.work(options, io);
    io.stdout(commandHelp(found, 'etcdutl'));
    return 0;
  } catch (error) {
    if (!(error instanceof EtcdctlError)) throw error;
    return failed(error, undefined, io);
  }
}

/** Kubernetes' documentation puts flags before the command; cobra then takes the next word as the flag's value. */
function splitWords(args: readonly string[]): { readonly name: string; readonly rest: readonly string[] } {
  const names: string[] = [];
  const rest: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (names.length === 2) rest.push(word);
    else if (!word.startsWith('-')) names.push(word);
    else rest.push(...(word.includes('=') || word === '--help' ? [word] : [word, args[++i] ?? '']));
  }
  return { name: names.join(' '), rest };
}

/** @source etcd:pkg/flags/flag.go */
function refuseConflict(variable: string, io: CommandIo): number {
  const ts = `${new Date(io.gateway.now(io.host)).toISOString().replace('Z', '')}000Z`;
  const msg =
    'conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag))';
  const line = { level: 'fatal', ts, caller: 'flags/flag.go:86', msg, 'environment-variable': variable };
  io.stderr(`${JSON.stringify(line)}\n`);
  return 1;
}

function failed(error: EtcdctlError, found: EtcdCommand | undefined, io: CommandIo): number {
  if (error.exitCode === 64 || error.message.startsWith('panic: ')) {
    io.stderr(`${error.message}\n`);
    return error.exitCode;
  }
  io.stderr(`Error: ${error.message}\n`);
  if (error.withUsage && found !== undefined) io.stderr(`${commandUsage(found)}\n`);
  return error.exitCode;
}

/** Finds the command; flags may stand before it and between its words. */
function findCommand(args: readonly string[]): { readonly name: string; readonly rest: readonly string[] } {
  const names: string[] = [];
  const rest: string[] = [];
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (word === '--' || commands[names.join(' ')] !== undefined) {
      rest.push(...args.slice(i));
      break;
    }
    if (word.startsWith('-')) {
      rest.push(word);
      const spec = GLOBAL_FLAGS.find(({ name, short }) => word === `--${name}` || word === `-${short}`);
      if (spec !== undefined && spec.kind !== 'switch' && args[i + 1] !== undefined) rest.push(args[++i] ?? '');
    } else names.push(fullWord(names, word));
  }
  return { name: names.join(' '), rest };
}

/** Expands an abbreviated command, as cobra does: etcd's documentation says `compact` for `compaction`. */
function fullWord(before: readonly string[], word: string): string {
  const words = nextWords(before);
  const matches = words.filter((candidate) => candidate.startsWith(word));
  return words.includes(word) || matches.length !== 1 ? word : (matches[0] ?? word);
}

/** cobra refuses only an unknown first word. So `snapshot restore`, which has moved to etcdutl, prints the group's help and succeeds. */
function noCommand(name: string, rest: readonly string[], io: CommandIo): number {
  const [first = ''] = name.split(' ');
  if (NOT_SIMULATED.includes(first)) return notSimulated(io, `etcdctl ${name}`);
  const group = first === 'help' ? '' : first;
  if (group !== '' && GROUPS[group] === undefined) {
    io.stderr(`Error: unknown command "${first}" for "etcdctl"\nRun 'etcdctl --help' for usage.\n`);
    return 1;
  }
  try {
    parseOptions([], rest, io);
  } catch (error) {
    if (!(error instanceof EtcdctlError)) throw error;
    io.stderr(`Error: ${error.message}\n${groupUsage(group)}\n`);
    return error.exitCode;
  }
  io.stdout(groupHelp(group));
  return 0;
}

function nextWords(before: readonly string[]): string[] {
  const names = [...Object.keys(commands), ...NOT_SIMULATED];
  const prefix = before.length === 0 ? '' : `${before.join(' ')} `;
  return [
    ...new Set(
      names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length).split(' ')[0] ?? ''),
    ),
  ].filter((name) => name !== '');
}
