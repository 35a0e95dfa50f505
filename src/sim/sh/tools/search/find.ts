/** `find`: the walk through the directories, and the actions. */

import { baseName } from '../../../lib/paths.ts';
import { absolute, allows, type FileInfo, remove, stat } from '../../files.ts';
import { reap, spawn } from '../../interpreter/processes.ts';
import { write } from '../../streams.ts';
import { ShellError, type ShellRun, type Wait } from '../../task.ts';
import { type Tool, TURN } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { mustPause } from '../files/file-jobs.ts';
import { localeQuoted, report } from '../files/file-messages.ts';
import { isMountPoint } from '../files/file-systems.ts';
import { directoryOf, isLoop, noteMissingNames, pathsIn, statOperand, whyMissing } from '../operands.ts';
import { notSimulated, readOptions } from '../options.ts';
import { ACTIONS, type FindTest, parseExpression, Unsimulated } from './find-expression.ts';
import { type FoundFile, holds, LONG_FORMAT, printed } from './find-tests.ts';

interface Visit {
  readonly path: string;
  /** Negative, from -1, for a directory that is visited again after its entries. */
  readonly depth: number;
}

interface FindState {
  readonly test: FindTest;
  readonly prints: boolean;
  readonly mostDepth: number;
  readonly leastDepth: number;
  readonly childrenFirst: boolean;
  /** Symbolic links that are followed: `-L` for all, `-H` for the operands. */
  readonly follows?: string;
  readonly staysOnDevice?: boolean;
  /** Paths still to visit, the next one last. */
  readonly todo: Visit[];
  /** Files collected for each `-exec … +`, by command. */
  readonly collected: Map<string, string[]>;
  /** Pid of the command that runs for the current file, and results of the commands before it. */
  pid: number;
  results: boolean[];
  status: number;
  isFinishing: boolean;
  current: Visit | undefined;
}

/** Thrown when a command has to end before the test can be decided. */
class Running extends Error {}

export const find: Tool<FindState> = {
  start(run, args) {
    if (args[0] === '--help' || args[0] === '--version')
      return Number(readOptions(run, 'find', args.slice(0, 1), { letters: 'HLP' }));
    const isLinkOption = (arg: string) => /^-[HLP]$|^--$/.test(arg);
    const from = args.findIndex((arg) => /^-.|^[!(]$/.test(arg) && !isLinkOption(arg));
    const operands = args.slice(0, from < 0 ? args.length : from);
    const paths = operands.filter((arg) => !isLinkOption(arg));
    try {
      const { test, prints, settings } = parseExpression(run, args.slice(operands.length));
      return {
        test,
        prints,
        mostDepth: Number(settings.get('-maxdepth') ?? Number.MAX_SAFE_INTEGER),
        leastDepth: Number(settings.get('-mindepth') ?? 0),
        childrenFirst: settings.has('-depth'),
        follows: settings.has('-follow') ? '-L' : (operands.findLast(isLinkOption) ?? '-P'),
        staysOnDevice: settings.has('-xdev') || settings.has('-mount'),
        todo: (paths.length === 0 ? ['.'] : paths).map((path) => ({ path, depth: 0 })).reverse(),
        collected: new Map(),
        pid: 0,
        results: [],
        status: 0,
        isFinishing: false,
        current: undefined,
      };
    } catch (error) {
      if (error instanceof Unsimulated) return notSimulated(run, error.message);
      if (!(error instanceof ShellError)) throw error;
      return report(run, 'find', error.message);
    }
  },
  go(run, state): number | Wait {
    if (state.pid > 0) {
      if (run.me.tasks.has(state.pid)) return { k: 'children', pids: [state.pid] };
      const hasSucceeded = reap(run, state.pid) === 0;
      // A failed command only affects the exit status with `-exec … +`.
      if (!hasSucceeded && state.isFinishing) state.status = 1;
      state.results.push(hasSucceeded);
      state.pid = 0;
    }
    while (state.current !== undefined || state.todo.length > 0) {
      state.current ??= open(run, state);
      try {
        if (state.current !== undefined) visit(run, state, state.current);
      } catch (error) {
        if (error instanceof Running) return { k: 'children', pids: [state.pid] };
        throw error;
      }
      state.current = undefined;
      state.results = [];
      if (mustPause(run)) return TURN;
    }
    return finish(run, state);
  },
};

function infoOf(run: ShellRun, { follows }: FindState, { path, depth }: Visit): FileInfo | undefined {
  const followed = follows === '-L' || (follows === '-H' && depth === 0) ? stat(run, path) : undefined;
  return followed ?? statOperand(run, path, false);
}

function reportError(run: ShellRun, state: FindState, path: string, why: string): void {
  state.status = report(run, 'find', `${localeQuoted(run, path)}: ${why}`, `${path}: ${why}`);
}

/** Takes the next path. @returns undefined if it is missing, or if its entries come first */
function open(run: ShellRun, state: FindState): Visit | undefined {
  const next = state.todo.pop();
  if (next === undefined || next.depth < 0) return next && { path: next.path, depth: -next.depth - 1 };
  const info = infoOf(run, state, next);
  if (info === undefined && next.depth === 0) reportError(run, state, next.path, whyMissing(run, next.path));
  if (info?.kind === 'directory' && state.follows === '-L' && next.depth > 0 && isLoop(run, next.path)) {
    reportError(run, state, next.path, 'Too many levels of symbolic links');
    return undefined;
  }
  if (info?.kind !== 'directory' || !state.childrenFirst) return info && next;
  state.todo.push({ path: next.path, depth: -next.depth - 1 });
  descend(run, state, next, info);
  return undefined;
}

function descend(run: ShellRun, state: FindState, { path, depth }: Visit, info: FileInfo): void {
  if (depth >= state.mostDepth || (state.staysOnDevice === true && depth > 0 && isMountPoint(run, path))) return;
  if (depth === 0) noteMissingNames(run, path);
  if (!allows(run, info, 4)) reportError(run, state, path, 'Permission denied');
  else for (const entry of pathsIn(run, path).reverse()) state.todo.push({ path: entry, depth: depth + 1 });
}

interface Evaluation extends FoundFile {
  readonly state: FindState;
  /** Number of commands run so far for this file. When the test is evaluated again, their results are known. */
  place: number;
  isPruned: boolean;
  hasQuit: boolean;
}

/** @throws Running */
function visit(run: ShellRun, state: FindState, current: Visit): void {
  const info = infoOf(run, state, current);
  if (info === undefined) return;
  const evaluation: Evaluation = { ...current, run, state, info, place: 0, isPruned: false, hasQuit: false };
  if (current.depth >= state.leastDepth && evaluate(evaluation, state.test) && state.prints && !evaluation.hasQuit)
    write(run, `${current.path}\n`);
  if (evaluation.hasQuit) state.todo.length = 0;
  else if (info.kind === 'directory' && !state.childrenFirst && !evaluation.isPruned)
    descend(run, state, current, info);
}

function evaluate(evaluation: Evaluation, test: FindTest): boolean {
  if (evaluation.hasQuit) return true;
  switch (test.k) {
    case 'and':
      return test.parts.every((part) => evaluate(evaluation, part));
    case 'or':
      return test.parts.some((part) => evaluate(evaluation, part));
    case 'not':
      return !evaluate(evaluation, test.part);
    case 'exec':
      return execute(evaluation, test);
    case 'test':
      evaluation.isPruned ||= test.name === '-prune';
      return ACTIONS.has(test.name) ? act(evaluation, test.name, test.value) : holds(evaluation, test);
  }
}

/** When the test is evaluated again after a command, what came before that command is not repeated. */
const isRepeated = ({ state, place }: Evaluation) => state.results.length > place;

function execute(evaluation: Evaluation, { argv, isWhole, isLocal }: Extract<FindTest, { k: 'exec' }>): boolean {
  const { run, state, path } = evaluation;
  if (isWhole) {
    const paths = state.collected.get(argv.join('\0')) ?? [];
    if (!isRepeated(evaluation)) paths.push(path);
    state.collected.set(argv.join('\0'), paths);
    return true;
  }
  const known = state.results[evaluation.place++];
  if (known !== undefined) return known;
  const name = isLocal === true ? `./${baseName(path)}` : path;
  const task = isLocal === true ? { ...run.task, cwd: absolute(run, directoryOf(path)) } : run.task;
  state.pid = spawn({ ...run, task }, argv.map((arg) => arg.split('{}').join(name))); // biome-ignore format: one step after the other
  throw new Running();
}

function act(evaluation: Evaluation, name: string, format: string): boolean {
  const { run, state, path, info } = evaluation;
  if (isRepeated(evaluation)) return true;
  if (name === '-quit') evaluation.hasQuit = true;
  else if (name === '-printf') write(run, printed(evaluation, format));
  else if (name === '-ls' && hasCoreutils(run))
    write(run, `${printed(evaluation, LONG_FORMAT)}${info.kind === 'link' ? ` -> ${info.target}` : ''}\n`);
  else if (name !== '-delete') write(run, `${path}${name === '-print0' ? '\0' : '\n'}`);
  else {
    const why = path === '.' ? undefined : remove(run, path);
    if (why !== undefined)
      state.status = report(run, 'find', `cannot delete ${localeQuoted(run, path)}: ${why}`, `${path}: ${why}`);
    return why === undefined;
  }
  return true;
}

/** Runs the commands of `-exec … +`. */
function finish(run: ShellRun, state: FindState): number | Wait {
  state.isFinishing = true;
  for (const [key, paths] of state.collected) {
    state.collected.delete(key);
    state.pid = spawn(run, key.split('\0').flatMap((arg) => (arg === '{}' ? paths : [arg]))); // biome-ignore format: one step after the other
    return { k: 'children', pids: [state.pid] };
  }
  return state.status;
}
