/** `shell`: runs bash on the simulated laptop without the tutor. Prints only the output of the commands. */

import { enter } from '../../../lessons/start/prepare.ts';
import { explainSaveProblem } from '../../../platform/save-problem.ts';
import { readyWorld } from '../../../shell/boot/booted-world.ts';
import { sessionWithState } from '../../../shell/laptop/sessions/exact-state.ts';
import type { Shell } from '../../../shell/laptop/shell.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { reportCrashes } from '../../../ui/cluster/crash-report.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { readText } from '../../nodejs/read-text.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { clusterFromFlags } from '../cluster-flags.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { wholeNumber } from '../numbers.ts';
import { aboutOpened, isSharedText, keyFolderOf, openGivenSession } from '../saved-session.ts';

/** How long a script may go on when nobody reads its output. It may have no end. */
const UNREAD_LIMIT_MS = 5_000;

export const runShell: CommandRun = async (parsed, context) => {
  const script = await scriptOf(parsed, context);
  if (typeof script === 'object') return complain(context, script.problem, script.status);
  const world = await worldOf(parsed, context);
  if (typeof world === 'string') return complain(context, world, exitStatus.usage);
  const language = decideLanguage(undefined, context.environment) ?? 'en';
  const { brotli, examples, sharedFolder } = context.platform;
  const jobs: string[] = [];
  const status =
    script === undefined
      ? await (await import('../interactive-shell.ts')).runInteractiveShell(world, context)
      : await runScript(
          enter(world, { brotli, examples, sharedFolder, language: () => language }).shell,
          script,
          jobs,
          context,
        );
  context.stderr.write(reportCrashes(world, progressDirectory(context.environment), context.platform));
  const file = parsed.values.get('state');
  const problem = file === undefined || isSharedText(file) ? undefined : save(file, world, jobs, context);
  return problem === undefined ? status : complain(context, problem, exitStatus.failed);
};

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
async function worldOf(parsed: Parsed, context: CommandContext): Promise<World | string> {
  const { values } = parsed;
  const { environment, platform, stderr } = context;
  const state = values.get('state');
  if (state !== undefined) {
    const opened = await openGivenSession(state, context, decideLanguage(undefined, environment) ?? 'en');
    const about = opened.ok ? aboutOpened(opened) : '';
    if (about !== '') stderr.write(`${about}\n`);
    if (opened.ok) return opened.world;
    if (opened.isMissing !== true) return opened.message;
  }
  const seed = wholeNumber(values.get('seed') ?? '1', 0, Number.MAX_SAFE_INTEGER);
  if (seed === undefined) return `--seed takes a whole number, not ${JSON.stringify(values.get('seed'))}.`;
  const spec = clusterFromFlags(parsed, context);
  if (typeof spec === 'string') return spec;
  return readyWorld(spec, seed, platform.files, platform.program.onExit);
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
function save(file: string, world: World, jobs: readonly string[], context: CommandContext): string | undefined {
  const session = { ...sessionWithState(world, keyFolderOf(context), 0), ...(jobs.length > 0 && { jobs }) };
  const problem = saveFile(file, `${JSON.stringify(session)}\n`);
  return problem && explainSaveProblem(problem);
}
