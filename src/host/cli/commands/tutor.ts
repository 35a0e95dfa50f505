/** Opens the tutor; without a terminal, prints how to use the program. */

import type { OutsideEditor } from '../../../platform/outside-editor.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { type FirstFrame, firstFrame } from '../../../ui/ink/first-frame.ts';
import { plainFrame } from '../../../ui/ink/plain-frame.ts';
import { startTutor } from '../../../ui/ink/start.ts';
import type { TerminalApp } from '../../../ui/ink/terminal-app.ts';
import { createTheme, decideAscii, decideColour, type Theme } from '../../../ui/ink/theme.ts';
import { bugReporter } from '../../../ui/tutor/app/medium/bug-report.ts';
import type { SetUpTutor, TutorOpening } from '../../../ui/tutor/app/set-up.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';
import type { Remote } from '../../../ui/tutor/modes/workspaces/remote.ts';
import { decideLanguage } from '../../../ui/words/decide-language.ts';
import { firstFrameVariable } from '../../dev/bench/first-frame-variable.ts';
import { createOutsideEditor } from '../../nodejs/outside-editor.ts';
import { progressDirectory } from '../../nodejs/state-folder.ts';
import { chosenLanguage, rememberLanguage } from '../chosen-language.ts';
import { type CommandContext, type CommandRun, complain, exitStatus } from '../command.ts';
import type { Parsed } from '../flags.ts';
import { lessonRootsOf } from '../lesson-roots.ts';
import { wholeNumber } from '../numbers.ts';
import { givenClusterWords, lastingWords, returnCommand, sandboxWords } from '../return-command.ts';

/** The settings from flags and environment variables, validated. */
export type Settled =
  | {
      readonly ok: true;
      readonly language: Language;
      readonly hasTerminal: boolean;
      readonly hasAlternateScreen: boolean;
      /** Large print for a projector. */
      readonly isLarge?: boolean;
      readonly lessonFolders: readonly string[];
      /** Plain lines of text for screen readers and dumb terminals. */
      readonly isPlain: boolean;
      /** Simulated seconds per real second in lessons; undefined without `--speed`. */
      readonly speed: number | undefined;
      /** The words of the command line that the command to come back with repeats. */
      readonly lastingWords?: readonly string[];
    }
  | { readonly ok: false; readonly message: string };

interface Opening extends TutorOpening {
  /** File for the asciicast of `--record`. */
  readonly recording?: string | undefined;
  /** The flags that have chosen `world`. */
  readonly clusterWords?: readonly string[];
  /** Draws the screen that is shown while the tutor loads. */
  readonly first?: ((width: number, height: number) => string[]) | undefined;
}

/** Enough for a lesson that has a snapshot, so that Ink does not draw the preview just to be replaced. */
const lessonWaitMs = 600;

export const runTutor: CommandRun = async (parsed, context) => {
  const settled = settle(parsed, context);
  if (!settled.ok) return complain(context, settled.message, exitStatus.usage);
  const size = context.environment[firstFrameVariable];
  if (size !== undefined) return writeFirstFrame(settled, context, size);
  if (!settled.hasTerminal) {
    context.stdout.write(textFor(settled.language).noTerminal);
    return exitStatus.good;
  }
  const [state, cluster] = [parsed.values.get('state'), parsed.values.get('cluster')];
  if (state === undefined && cluster === undefined && !parsed.values.has('files'))
    return openTutor(settled, context, {});
  const { openMoment, openNamed } = await import('../sandbox-world.ts');
  const opened = await (state === undefined
    ? openNamed(parsed, context)
    : openMoment(state, parsed, settled.language, context));
  if (typeof opened === 'string') return complain(context, opened, exitStatus.usage);
  return 'message' in opened
    ? complain(context, opened.message, exitStatus.failed)
    : openTutor(settled, context, { ...opened, clusterWords: givenClusterWords(parsed) });
};

export function settle(parsed: Parsed, context: CommandContext): Settled {
  const { switches, values } = parsed;
  const { environment, stdin, stdout } = context;
  const hasTerminal = stdin.isTTY && stdout.isTTY;
  // Scripts ignore the language chosen in the tutor, so that their output stays the same.
  const isScripted = !hasTerminal || switches.has('json') || values.has('export');
  const language = decideLanguage(values.get('lang'), environment, isScripted ? undefined : chosenLanguage(context));
  if (!language)
    return { ok: false, message: `K8SD_LANG=${environment['K8SD_LANG'] ?? ''} is no language here: use es or en.` };
  const asked = values.get('speed');
  const speed = asked === undefined ? undefined : wholeNumber(asked, 1, 1_000);
  if (asked !== undefined && speed === undefined)
    return { ok: false, message: `--speed takes a whole number from 1 to 1000, not ${JSON.stringify(asked)}.` };
  return {
    ok: true,
    language,
    lessonFolders: lessonRootsOf(parsed, environment),
    hasTerminal,
    isPlain:
      switches.has('screen-reader') || environment['TERM'] === 'dumb' || environment['INK_SCREEN_READER'] === 'true',
    hasAlternateScreen: !switches.has('no-alt-screen'),
    isLarge: switches.has('large'),
    speed,
    lastingWords: lastingWords(parsed),
  };
}

/** Never returns: the tutor ends the process itself. */
export async function openTutor(
  settled: Settled & { ok: true },
  context: CommandContext,
  opening: Opening,
): Promise<number> {
  const { environment, platform } = context;
  const outside = createOutsideEditor(progressDirectory(environment), environment);
  let app: TerminalApp | undefined;
  let ending: { readonly tutor: SetUpTutor; readonly isSaved: boolean } | undefined;
  const load = async () => {
    const tutor = await setUp(settled, context, opening, outside);
    platform.program.onExit((status) => {
      ending = { tutor, isSaved: tutor.close(status === exitStatus.bug) };
    });
    return tutor;
  };
  const plain = settled.isPlain ? await openPlainTutor(await load(), outside) : undefined;
  if (!plain)
    app = await startTutor({
      platform,
      theme: themeFor(environment),
      hasAlternateScreen: settled.hasAlternateScreen,
      recording: opening.recording,
      outside,
      // A command that opens something else does not flash the first screen.
      first:
        opening.first ??
        ((width, height) =>
          opening.world || opening.exam || opening.lessonId
            ? []
            : firstFrame(firstOf(settled, context), width, height)),
      lessonWaitMs,
      setUp: load,
    });
  // This listener comes last, because the farewell names the file in which the sandbox was saved.
  platform.program.onExit((status) => {
    const hasAudience = opening.isAuto || app?.tutor.options.talk !== undefined;
    const sandbox = (plain ?? app?.tutor)?.sandbox;
    if (!ending?.isSaved || sandbox?.problem || status !== exitStatus.good || hasAudience) return;
    const lasting = settled.lastingWords ?? [];
    const isSandbox = sandbox?.wasOpenedLast || opening.world !== undefined;
    const words = sandbox && isSandbox ? sandboxWords(sandbox.place, lasting, opening.clusterWords ?? []) : lasting;
    sayFarewell(ending.tutor, words, context);
  });
  return new Promise<number>(() => {});
}

function sayFarewell(tutor: SetUpTutor, lasting: readonly string[], context: CommandContext): void {
  // `exam` takes neither a project nor large print. The first screen leads to the exam too.
  const takesSubcommand = !lasting.some((word) => /^(learn$|--(cluster|files|run|state) |--large$)/.test(word));
  const lines = tutor.farewell((language, subcommand) =>
    returnCommand(process.argv[1] ?? '', takesSubcommand ? [...subcommand, ...lasting] : lasting, language, context),
  );
  if (lines.length > 0) context.stdout.write(`\n${lines.join('\n')}\n`);
}

async function openPlainTutor(tutor: SetUpTutor, outside: OutsideEditor): Promise<Remote> {
  const { language } = tutor;
  outside.tell = (problem, command) => {
    process.stdout.write(`${textFor(language).outsideEditor[problem](command)}\n`);
  };
  const { startPlainTutor } = await import('../../../ui/plain/plain.ts');
  return startPlainTutor({
    ...tutor,
    onBug: bugReporter(tutor.platform.program, () => undefined),
  });
}

function firstOf({ language }: Settled & { ok: true }, { environment, platform }: CommandContext): FirstFrame {
  return { files: platform.files, directory: progressDirectory(environment), theme: themeFor(environment), language };
}

export function themeFor(environment: CommandContext['environment']): Theme {
  return createTheme({ hasColour: decideColour(environment, true), isAscii: decideAscii(environment) });
}

/** @returns everything that the tutor needs except the terminal */
export async function setUp(
  { language, lessonFolders, speed, isLarge }: Settled & { ok: true },
  { environment, platform }: Pick<CommandContext, 'environment' | 'platform'>,
  opening: Opening,
  outside: OutsideEditor,
): Promise<SetUpTutor> {
  const { setUpAttachedTutor } = await import('../attached-tutor.ts');
  const directory = progressDirectory(environment);
  const onLanguage = (chosen: Language) => rememberLanguage({ environment, platform }, chosen);
  return setUpAttachedTutor(
    { onLanguage, platform, directory, language, lessonFolders, speed, isLarge, outside },
    opening,
  );
}

/** For the benchmark `first-frame-*`: does what the tutor does until its first frame, then exits. */
function writeFirstFrame(settled: Settled & { ok: true }, context: CommandContext, size: string): number {
  const [width = 80, height = 24] = size.split('x').map(Number);
  context.stdout.write(plainFrame(firstFrame(firstOf(settled, context), width, height)));
  return exitStatus.good;
}
