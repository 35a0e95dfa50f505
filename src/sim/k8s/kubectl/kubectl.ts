/**
 * Entry point of kubectl: finds the command, parses its flags, runs it, and prints errors like the real kubectl.
 * It learns about the cluster only from the API server.
 */

import { noticesOfUse, unsimulatedUse } from '../../lib/flags/idle-flags.ts';
import type { CommandContext } from './client.ts';
import { commandAt, flagsOf, resolveCommand, subcommandsOf } from './commands.ts';
import { didYouMean } from './did-you-mean.ts';
import {
  ErrorWithHelp,
  errorText,
  Interrupted,
  KubectlError,
  notSimulated,
  RawExit,
  statusesIn,
  UsageError,
  usageError,
} from './errors.ts';
import { sourceOf } from './failure-source.ts';
import { type Flags, globalFlags, parseFlags, parseSpecs } from './flags.ts';
import { commandHelp, optionsHelp, rootHelp } from './help.ts';
import { KUBECTL_IDLE_FLAGS } from './idle-flags.ts';
import { buildKustomization } from './kustomize/build.ts';
import { Session } from './session.ts';
import { done, settled, type Task } from './task.ts';

/**
 * Runs one command line (without the word `kubectl`).
 * @returns the exit status: 0, 1, 64 for "not simulated", or the status of the command run by `exec`
 */
export function* runKubectl(argv: readonly string[], context: CommandContext): Task<number> {
  let session: Session | undefined;
  try {
    return yield* dispatch(argv, context, (opened) => {
      session = opened;
    });
  } catch (error) {
    if (error instanceof Interrupted) return 130;
    if (!(error instanceof KubectlError)) throw error;
    const { path } = findCommand(argv);
    if (error instanceof ErrorWithHelp) context.stdout(commandHelp(path));
    // After Ctrl-C, kubectl exits without an error message.
    if (context.signal?.aborted !== true) context.stderr(errorText(error));
    for (const status of statusesIn(error)) context.onRefusal?.(status);
    context.onFailure?.({ path, source: sourceOf(error, session) });
    return error.exitCode;
  }
}

function* dispatch(argv: readonly string[], given: CommandContext, onOpen: (session: Session) => void): Task<number> {
  let context = given;
  const { path, rest, unknown } = findCommand(argv);
  if (path === '') {
    if (unknown !== undefined) throw unknownCommand(unknown);
    flagsAt('', rest);
    context.stdout(rootHelp());
    return 0;
  }
  if (path === 'options' && !rest.some(isHelpFlag)) {
    context.stdout(optionsHelp());
    return 0;
  }
  if (path === 'alpha') {
    context.stderr('No alpha commands are available in this version of kubectl\n');
    return 0;
  }
  if (path === 'help') {
    context.stdout(commandHelp(helpPath(rest)));
    return 0;
  }
  const handler = commandAt(path)?.run;
  const flags = flagsAt(path, rest);
  if (flags.is('help')) {
    context.stdout(commandHelp(path));
    return 0;
  }
  const absent = unsimulatedUse(KUBECTL_IDLE_FLAGS, path, flags.used());
  if (absent !== undefined) throw notSimulated(absent);
  const notices = noticesOfUse(KUBECTL_IDLE_FLAGS, 'kubectl', path, flags.used());
  if (notices !== '') context.stderr(notices);
  const directory = flags.text('kustomize');
  const files = flags.find('filename');
  if (directory !== '' && files !== undefined) {
    if (flags.changed('filename')) throw new UsageError('only one of -f or -k can be specified');
    // Pass the built manifests as standard input, like `-f -`.
    const made = yield* buildKustomization(context, directory);
    flags.set(files, '-');
    context = {
      ...context,
      stdinIsTerminal: false,
      readStdin: () => done(made),
    };
  }
  for (const note of flags.notes) context.stderr(`${note}\n`);
  if (handler === undefined) {
    if (subcommandsOf(path).length === 0) throw notSimulated(path);
    const [word] = flags.args;
    if (word !== undefined && path !== 'certificate') throw usageError(`kubectl ${path}`, `unknown command "${word}"`);
    // A command group without a subcommand prints its help: `certificate` succeeds, and only `certificate` and `rollout` print to stdout.
    if (path === 'certificate') context.stdout(commandHelp(path));
    else (path === 'rollout' ? context.stdout : context.stderr)(commandHelp(path));
    if (path === 'certificate') return 0;
    context.onFailure?.({ path, source: 'line' });
    return 1;
  }
  const session = yield* Session.open(context, flags, `kubectl ${path}`);
  onOpen(session);
  const status = (yield* settled(handler(session))) ?? 0;
  const warnings = session.warningCount;
  if (status === 0 && warnings > 0 && flags.is('warnings-as-errors'))
    throw new KubectlError(`${warnings} warning${warnings === 1 ? '' : 's'} received`);
  return status;
}

function flagsAt(path: string, words: readonly string[]): Flags {
  try {
    return parseFlags([...flagsOf(path), ...globals], words);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    throw new UsageError(`${error.message}\nSee '${`kubectl ${path}`.trim()} --help' for usage.`);
  }
}

/** The first word, if it is not a command of kubectl. It may be the name of a plugin. */
export const unknownCommandIn = (argv: readonly string[]): string | undefined => findCommand(argv).unknown;

interface FoundCommand {
  readonly path: string;
  /** Flags and arguments after the command. */
  readonly rest: readonly string[];
  readonly unknown: string | undefined;
}

const globals = parseSpecs(globalFlags);

export function findCommand(argv: readonly string[]): FoundCommand {
  let path = '';
  const rest: string[] = [];
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? '';
    if (word === '--') {
      rest.push(...argv.slice(i));
      break;
    }
    if (word.startsWith('-') && word !== '-') {
      rest.push(word);
      if (takesNext(word, path)) {
        const next = argv[++i];
        if (next !== undefined) rest.push(next);
      }
      continue;
    }
    if (path === '' && word === 'help') return { path: 'help', rest: argv.slice(i + 1), unknown: undefined };
    const found = resolveCommand(path, word);
    if (found === undefined) {
      if (path === '') return { path, rest, unknown: word };
      rest.push(...argv.slice(i));
      break;
    }
    path = found;
  }
  return { path, rest, unknown: undefined };
}

/** Whether the flag takes the next word as its value, needed to tell values from command names. */
function takesNext(word: string, path: string): boolean {
  if (word.includes('=')) return false;
  const specs = [...flagsOf(path), ...globals];
  const spec = word.startsWith('--')
    ? specs.find((each) => each.name === word.slice(2))
    : specs.find((each) => each.short === word.slice(1));
  return spec !== undefined && spec.kind !== 'switch' && !['dry-run', 'cascade', 'validate'].includes(spec.name);
}

function isHelpFlag(word: string): boolean {
  return word === '-h' || word === '--help';
}

function helpPath(words: readonly string[]): string {
  let path = '';
  for (const word of words) path = resolveCommand(path, word) ?? path;
  return path;
}

function unknownCommand(word: string): RawExit {
  const names = subcommandsOf('').filter((name) => name !== 'alpha');
  const synonyms = names.filter((name) => commandAt(name)?.suggestedFor?.includes(word.toLowerCase()));
  return new RawExit(`error: unknown command "${word}" for "kubectl"${didYouMean(word, names, synonyms)}`);
}
