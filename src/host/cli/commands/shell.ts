/** `shell`: runs bash on the simulated laptop without the tutor. Prints only the output of the commands. */

import { constants } from 'node:os';
import { enter } from '../../../lessons/start/prepare.ts';
import { explainSaveProblem } from '../../../platform/save-problem.ts';
import { readyWorld } from '../../../shell/boot/booted-world.ts';
import type { Shell } from '../../../shell/laptop/prompt/shell.ts';
import { sessionWithState } from '../../../shell/laptop/sessions/exact-state.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { reportCrashes } from '../../../ui/cluster/crash-report.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { holdFile } from '../../nodejs/hold-file.ts';
import { readText } from '../../nodejs/read-text.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { clusterFromFlags } from '../cluster-flags.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { wholeNumber } from '../numbers.ts';
import { aboutOpened, isSharedText, keyFolderOf, openGivenSession } from '../saved-session.ts';
import { idleFlags, type MadeFrom, madeFromFlags, madeFromOf } from '../state-flags.ts';

/** How long a script may go on when nobody reads its output. It may have no end. */
const UNREAD_LIMIT_MS = 5_000;

/** How long a run waits for another one that has its `--state`. That may be an interactive shell, which has no end either. */
const STATE_WAIT_MS = 30_000;
const QUIET_WAIT_MS = 3_000;

interface Start {
  readonly world: World;
  readonly madeFrom: MadeFrom | undefined;
}

export const runShell: CommandRun = async (parsed, context) => {
  const script = await scriptOf(parsed, context);
  if (typeof script === 'object') return complain(context, script.problem, script.status);
  const state = parsed.values.get('state');
  const file = state === undefined || isSharedText(state) ? undefined : state;
  const release = file === undefined ? () => {} : await holdState(file, context);
  if (typeof release === 'string') return complain(context, release, exitStatus.failed);
  let stopWatching = () => {};
  try {
    const start = await startOf(parsed, context);
    if (typeof start === 'string') return complain(context, start, exitStatus.usage);
    const jobs: string[] = [];
    const keep = () => (file === undefined ? undefined : save(file, start, jobs, context));
    const keepAtExit = () => {
      const problem = keep();
      if (problem !== undefined) complain(context, problem, exitStatus.failed);
      release();
    };
    if (file !== undefined) stopWatching = atEarlyExit(keepAtExit);
    const status = await run(start.world, script, jobs, context);
    const problem = keep();
    context.stderr.write(reportCrashes(start.world, progressDirectory(context.environment), context.platform));
    return problem === undefined ? status : complain(context, problem, exitStatus.failed);
  } finally {
    stopWatching();
    release();
  }
};

/** A closed window ends the process by a signal, or by an error of the terminal. @returns a function that stops watching */
function atEarlyExit(action: () => void): () => void {
  const exit = (signal: 'SIGHUP' | 'SIGTERM') => process.exit(128 + constants.signals[signal]);
  process.on('SIGHUP', exit).on('SIGTERM', exit).on('exit', action);
  return () => void process.off('SIGHUP', exit).off('SIGTERM', exit).off('exit', action);
}

async function run(world: World, script: string | undefined, jobs: string[], context: CommandContext): Promise<number> {
  if (script === undefined) return (await import('../interactive-shell.ts')).runInteractiveShell(world, context);
  const language = decideLanguage(undefined, context.environment) ?? 'en';
  const { brotli, examples, sharedFolder } = context.platform;
  const { shell } = enter(world, { brotli, examples, sharedFolder, language: () => language });
  return runScript(shell, script, jobs, context);
}

/** Two runs at once would each save their own changes only. @returns the function that lets the file go, or an error message */
async function holdState(file: string, { stderr }: CommandContext): Promise<(() => void) | string> {
  let isTold = false;
  const held = await holdFile(file, {
    limitMs: STATE_WAIT_MS,
    onWait(waitedMs) {
      if (isTold || waitedMs < QUIET_WAIT_MS) return;
      isTold = true;
      stderr.write(`k8s-descompuesto: waiting for another shell that uses ${file}.\n`);
    },
  });
  return typeof held === 'number'
    ? `${file} is in use by another shell (process ${held}), so nothing was run; end that one, or name another file.`
    : held;
}

type Problem = { readonly problem: string; readonly status: number };

/** @returns the script to run; undefined for an interactive shell */
async function scriptOf(
  { values, operands }: Parsed,
  { stdin }: CommandContext,
): Promise<string | undefined | Problem> {
  const given = values.get('c');
  const [file] = operands;
  if (given !== undefined)
    return file === undefined
      ? given
      : { problem: 'give either -c SCRIPT or a file, not both.', status: exitStatus.usage };
  if (file === '-' || (file === undefined && !stdin.isTTY)) return readText(0);
  if (file === undefined) return undefined;
  try {
    return readText(file);
  } catch {
    return { problem: `${file}: there is no such file, or it cannot be read.`, status: exitStatus.failed };
  }
}

/** Opens the session of `--state`, or creates a cluster and boots it. @returns an error message when that fails */
async function startOf(parsed: Parsed, context: CommandContext): Promise<Start | string> {
  const { values } = parsed;
  const { environment, platform, stderr } = context;
  const state = values.get('state');
  if (state !== undefined) {
    const opened = await openGivenSession(state, context, decideLanguage(undefined, environment) ?? 'en');
    const about = opened.ok ? aboutOpened(opened) : '';
    if (about !== '') stderr.write(`${about}\n`);
    if (opened.ok) return continued(opened.world, madeFromOf(opened.session), parsed, context);
    if (opened.isMissing !== true) return opened.message;
  }
  const seed = wholeNumber(values.get('seed') ?? '1', 0, Number.MAX_SAFE_INTEGER);
  if (seed === undefined) return `--seed takes a whole number, not ${JSON.stringify(values.get('seed'))}.`;
  const spec = clusterFromFlags(parsed, context);
  if (typeof spec === 'string') return spec;
  const madeFrom = state === undefined ? undefined : madeFromFlags(parsed);
  const world = await readyWorld(spec, seed, platform.files, platform.program.onExit);
  return typeof world === 'string' ? world : { world, madeFrom };
}

/** @returns an error message if a flag asks for another cluster than the saved one */
function continued(
  world: World,
  madeFrom: MadeFrom | undefined,
  parsed: Parsed,
  context: CommandContext,
): Start | string {
  const { contrary, unchecked } = idleFlags(parsed, world, madeFrom);
  const state = parsed.values.get('state') ?? '';
  const name = isSharedText(state) ? 'the shared text' : state;
  if (contrary.length > 0)
    return `${name} has a cluster that ${contrary.join(' ')} would not make. To continue it, leave that out; for a new cluster, give --state a new file.`;
  if (unchecked.length > 0)
    complain(context, `${unchecked.join(' ')} has no effect, because ${name} has a cluster already.`, exitStatus.good);
  return { world, madeFrom };
}

/** @param jobs  gets the background jobs that end with the script */
async function runScript(shell: Shell, script: string, jobs: string[], context: CommandContext): Promise<number> {
  const abort = new AbortController();
  const interrupt = () => abort.abort();
  const unread = new AbortController();
  const limitTime = () => setTimeout(() => unread.abort(), UNREAD_LIMIT_MS).unref();
  process.on('SIGINT', interrupt);
  process.stdout.once('error', limitTime);
  unread.signal.addEventListener('abort', interrupt);
  try {
    const { exitCode } = await shell.runScript(script, {
      screen: { out: (text) => context.stdout.write(text), err: (text) => context.stderr.write(text) },
      signal: abort.signal,
      onJobsLeft: (left) => jobs.push(...left),
      keepsOutput: false,
    });
    if (unread.signal.aborted) return exitStatus.brokenPipe;
    return abort.signal.aborted ? exitStatus.interrupted : exitCode;
  } finally {
    process.off('SIGINT', interrupt);
    process.stdout.off('error', limitTime);
  }
}

/** @returns an error message when it could not be saved */
function save(
  file: string,
  { madeFrom, world }: Start,
  jobs: readonly string[],
  context: CommandContext,
): string | undefined {
  const session = { ...sessionWithState(world, keyFolderOf(context), 0), ...(jobs.length > 0 && { jobs }), madeFrom };
  const problem = saveFile(file, `${JSON.stringify(session)}\n`, { mode: 0o600 });
  return problem && explainSaveProblem(problem);
}
