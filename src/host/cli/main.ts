/** Entry point of the command line: parses the arguments, runs the command and sets the exit status. */

import { isatty } from 'node:tty';
import { InputError } from '../../platform/input-error.ts';
import { makeLazyFilesUsable } from '../../platform/lazy-files.ts';
import { explainSaveProblem, saveProblem } from '../../platform/save-problem.ts';
import type { FolderProblem } from '../../platform/shared-folder.ts';
import { VERSION } from '../../platform/version.ts';
import { describeWith } from '../../sim/k8s/api/encoding/description-source.ts';
import { WHERE_TO_REPORT } from '../../sim/lib/project-address.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';
import { plainText } from '../../sim/lib/schema/plain-text.ts';
import { decideLanguage } from '../../ui/words/decide-language.ts';
import { openExamples } from '../nodejs/examples.ts';
import { createNodePlatform } from '../nodejs/platform.ts';
import { type Command, type CommandContext, complain, exitStatus } from './command.ts';
import { demoCluster, examplesFlag, hasOwnProgram } from './command-table/shared-flags.ts';
import { commands, tutorCommand } from './commands.ts';
import { demoFlagsOf } from './demo-flags.ts';
import { type Parsed, parseFlags } from './flags.ts';
import { isPath } from './lesson-roots.ts';
import { withSystemLocale } from './user-system.ts';

/** Called by bin/k8s-descompuesto.cjs. Sets `process.exitCode` instead of exiting, so that no output is lost. */
export async function run(words: readonly string[]): Promise<void> {
  const platform = createNodePlatform(process.env);
  const context: CommandContext = {
    platform,
    environment: withSystemLocale(process.env),
    // Reading `process.stdin.isTTY` would open stdin too early.
    stdin: { isTTY: isatty(0) },
    stdout: { isTTY: process.stdout.isTTY === true, write: (text) => process.stdout.write(text) },
    stderr: { write: (text) => process.stderr.write(text) },
  };
  await makeLazyFilesUsable();
  describeWith(() => platform.files.asset('descriptions') ?? '');
  const command = commands.find(({ name }) => name === words[0]) ?? tutorCommand;
  process.stdout.on('error', (error) => {
    const problem = saveProblem('the output', error);
    if (problem.cause === 'full') process.exit(complain(context, explainSaveProblem(problem), exitStatus.failed));
    // After a closed pipe (`| head`) other commands go on to their end, because scripts rely on their exit status.
    if (command.runsUntilStopped) process.exit(exitStatus.good);
  });
  process.stderr.on('error', () => {});
  try {
    process.exitCode = await runWords(words, context);
  } catch (error) {
    process.exitCode = reportBug(error, words, context);
    // An open server would keep the process alive; exit once stdout is flushed.
    process.stdout.write('', () => process.exit());
  }
}

/** @returns the exit status */
export async function runWords(words: readonly string[], context: CommandContext): Promise<number> {
  const [first = ''] = words;
  if (first === '--version' || first === '-V') {
    context.stdout.write(`${VERSION}\n`);
    return exitStatus.good;
  }
  if (first === '--help' || first === '-h' || first === 'help') {
    context.stdout.write(await helpOn(words[1]));
    return exitStatus.good;
  }
  const named = commands.find((command) => command.name === first);
  if (!named && first !== '' && !first.startsWith('-')) {
    const hint = didYouMean(
      first,
      commands.map((command) => command.name),
    );
    return complain(
      context,
      `there is no command ${JSON.stringify(first)}${hint || '; --help lists them.'}`,
      exitStatus.usage,
    );
  }
  return runCommand(named ?? tutorCommand, named ? words.slice(1) : words, context);
}

async function runCommand(command: Command, words: readonly string[], context: CommandContext): Promise<number> {
  const helpAt = words
    .slice(0, words.includes('--') ? words.indexOf('--') : undefined)
    .findIndex((word) => word === '--help' || word === '-h');
  if (helpAt >= 0) {
    context.stdout.write(await helpOn(command.name || words[helpAt + 1]));
    return exitStatus.good;
  }
  const result = parseFlags(command.flags, words, command.operandLimit);
  if (!result.ok) {
    const how = command === tutorCommand ? 'k8s-descompuesto --help tutor' : `k8s-descompuesto ${command.name} --help`;
    return complain(
      context,
      `${result.message}${result.message.endsWith('?') ? '' : '.'} See ${how}`,
      exitStatus.usage,
    );
  }
  const examples = command.flags.includes(examplesFlag)
    ? openExamples(result.parsed.values.get('examples'), context.environment)
    : undefined;
  if (typeof examples === 'string') return complain(context, examples, exitStatus.usage);
  const folder = result.parsed.values.get('files');
  // The folder of a real program may be huge, so it is never read as a whole.
  const isShared = folder !== undefined && !hasOwnProgram(result.parsed);
  const sharedFolder = isShared ? await context.platform.openFolder?.(folder) : undefined;
  if (folder === '') return complain(context, '--files takes the folder with your files.', exitStatus.usage);
  const shared = sharedFolder?.read();
  // `learn` creates the folder of a project, and that of a demo may have any size.
  const isUsable = ({ cause }: FolderProblem) =>
    cause === 'missing' ? command.name === 'learn' : cause === 'tooLarge' && command.flags.includes(demoCluster);
  if (shared && 'cause' in shared && !isUsable(shared)) {
    const { describeFolderProblem } = await import('../../platform/shared-folder.ts');
    return complain(context, describeFolderProblem(shared, 'en'), exitStatus.usage);
  }
  const start = await command.load();
  try {
    const parsed = await withRoots(command, result.parsed, context);
    const demoFlags = command.flags.includes(demoCluster) ? await demoFlagsOf(parsed, context) : undefined;
    const files = demoFlags ? { ...context.platform.files, demoFlags } : context.platform.files;
    return await start(parsed, { ...context, platform: { ...context.platform, examples, files, sharedFolder } });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return complain(context, error.message, error.status);
  }
}

/** Adds the paths among the operands to `--lessons`. @throws InputError if a path has nothing to play */
async function withRoots(command: Command, parsed: Parsed, { environment, platform }: CommandContext): Promise<Parsed> {
  const paths = command.takesLessons ? parsed.operands.filter(isPath) : [];
  if (paths.length === 0 && !parsed.lists.has('lessons')) return parsed;
  const { refuseScenarios, withPathsAsRoots } = await import('./named-paths.ts');
  const language = decideLanguage(parsed.values.get('lang'), environment) ?? 'en';
  refuseScenarios([...paths, ...(parsed.lists.get('lessons') ?? [])], platform.files, language);
  return paths.length > 0 ? withPathsAsRoots(parsed, platform.files) : parsed;
}

/** @param topic  a command or `tutor`; anything else gets the list of commands */
async function helpOn(topic: string | undefined): Promise<string> {
  const { commandHelp, generalHelp, tutorHelp } = await import('./help.ts');
  if (topic === 'tutor') return tutorHelp(tutorCommand);
  const command = commands.find(({ name }) => name === topic);
  return command ? commandHelp(command) : generalHelp(commands);
}

function reportBug(error: unknown, words: readonly string[], context: CommandContext): number {
  const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
  context.stderr.write(
    `k8s-descompuesto: this is our bug, sorry: ${plainText(message)}\nPlease report it ${WHERE_TO_REPORT} with the command line: k8s-descompuesto ${words.join(' ')}\n`,
  );
  return exitStatus.bug;
}
