/** Carries out one beat: types and runs its commands, and lets time pass. The simulated times are the same at any speed. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { awaitedAt, nothingAwaited } from '../../../../../lessons/run/script/awaited.ts';
import { expandedLine } from '../../../../../lessons/run/script/expanded-line.ts';
import { playLines } from '../../../../../lessons/run/script/play-step.ts';
import {
  leaveInputFor,
  RUNNING_MARK,
  runUnattended,
  STOPPED_MARK,
} from '../../../../../lessons/run/script/unattended.ts';
import { limitEndless } from '../../../../../lessons/start/time-limit.ts';
import { nextTurn } from '../../../../../platform/next-turn.ts';
import { isInput, isOutermost } from '../../../../../shell/laptop/terminals/place.ts';
import type { Outlook } from '../../../../../sim/lib/linux/outlook.ts';
import { SECOND } from '../../../../../sim/lib/units.ts';
import { readWord } from '../../../core/tutor-words.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';
import { withContinuedPrompts } from '../../../prompt/shell/long-commands.ts';
import { freshLine, print } from '../../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../../prompt/shell/shell-pane.ts';
import { type Beat, linesOf } from '../script/beats.ts';
import type { Ending, Stop } from '../talk-state.ts';
import { runningIn } from './bookmarks.ts';
import type { Take } from './take.ts';
import type { TalkPace } from './talk-pace.ts';

export interface Workspace {
  readonly lesson: Lesson;
  readonly cluster: WorldProvider;
  readonly shell: ShellPane;
  readonly pace: TalkPace;
  /** Called when the shell's line has changed. */
  onChange(): void;
}

/** Ticks between two characters: about eighteen characters per second. */
const keystrokes = [1, 1, 0, 1, 2, 1, 2] as const;
/** Any other command gets the chance to finish, because the next one may need its result. */
const stoppedAtOnce: Readonly<Record<Ending, readonly Outlook[]>> = {
  interrupt: ['ends', 'polls', 'blocked', 'endless'],
  click: ['blocked', 'endless'],
  auto: ['endless'],
};
/** After a click, a command has this much time to finish, which passes at once. */
const clickRushUs = 120 * SECOND;

/**
 * @param isSeen  false prints the output at once, for a beat that is skipped
 * @returns       false if the step's state is not reached. Rejects if the take is cancelled.
 */
export async function perform(workspace: Workspace, beat: Beat, take: Take, isSeen: boolean): Promise<boolean> {
  const { cluster, lesson } = workspace;
  const state = 'awaits' in beat ? awaitedAt(lesson, beat.step) : nothingAwaited;
  cluster.shell().offerFilesOf?.(beat.step);
  const isReached = await playLines(cluster.world, linesOf(beat), state, {
    async type(line, pauseSeconds, index) {
      const isCommand = beat.kind === 'command' && index === (beat.unseen?.length ?? 0);
      if (isInput(cluster.shell().place()) || runningIn(cluster).length > 0) await leaveInput(workspace, line);
      const typed = (isCommand && beat.word !== undefined && (await expand(workspace, beat.word, take))) || line;
      await (isSeen && isCommand ? typeAndRun(workspace, typed, take) : runUnseen(workspace, typed, take, isCommand));
      if (pauseSeconds > 0) await pass(cluster, take, pauseSeconds * SECOND, 2);
    },
    wait(us, waited, holds) {
      take.signal.throwIfAborted();
      take.enter(holds ? 'goals.met' : 'wait.began');
      // The first seconds pass as they would in a real cluster. A long wait gets faster.
      return pass(cluster, take, us, waited < 5 ? Number.POSITIVE_INFINITY : waited < 20 ? 4 : 1);
    },
  });
  take.signal.throwIfAborted();
  return isReached;
}

/** @param ticks  after this many ticks, the rest of the time passes at once */
async function pass(cluster: WorldProvider, take: Take, us: number, ticks: number): Promise<void> {
  const endUs = cluster.world.now + us;
  cluster.letPass(us);
  for (let left = ticks; left > 0 && !take.isHurried && cluster.world.now < endUs; left--) {
    await take.tick();
    take.signal.throwIfAborted();
  }
  if (runningIn(cluster).length > 0) {
    // The clock would arrive without stopping for the commands.
    cluster.letPass(0);
    await cluster
      .shell()
      .second?.()
      ?.pass(endUs - cluster.world.now);
  }
  cluster.letPass(Math.max(0, endUs - cluster.world.now));
  cluster.arrive();
  if (take.isHurried) await nextTurn();
  take.signal.throwIfAborted();
}

/** Only the laptop's own shell has the script's variables. */
async function expand({ cluster, pace }: Workspace, word: string, take: Take): Promise<string | undefined> {
  const shell = cluster.shell();
  if (!isOutermost(shell.place())) return undefined;
  const line = await expandedLine({ gateway: cluster.gateway, shell }, word, take.signal).finally(pace.rush());
  cluster.setPaused(true);
  take.signal.throwIfAborted();
  return line;
}

async function typeAndRun(workspace: Workspace, line: string, take: Take): Promise<void> {
  const { onChange, shell } = workspace;
  take.enter('typing.began');
  // The further lines come at once, as if they were pasted.
  const [{ length } = ''] = line.split('\n');
  for (let typed = 1; typed <= length && !take.isHurried; typed++) {
    shell.suggest(line.slice(0, typed));
    onChange();
    for (let pause = keystrokes[typed % keystrokes.length] ?? 0; pause > 0 && !take.isHurried; pause--) {
      await take.tick();
      take.signal.throwIfAborted();
    }
  }
  take.enter('command.submitted');
  shell.submit(line);
  await awaitCommand(workspace, take);
}

/** Waits for the shell's command, and ends it as soon as the take asks for that. Only Ctrl-C ends one that can go on in the second terminal. */
async function awaitCommand({ cluster, pace, shell }: Workspace, take: Take): Promise<void> {
  const outlook = () => cluster.shell().outlook?.() ?? 'ends';
  const stops: Stop[] = [];
  let mark: string | undefined;
  const stop = () => {
    mark ??= take.ending !== 'interrupt' && cluster.shell().second?.()?.takeLine() ? RUNNING_MARK : STOPPED_MARK;
    if (mark === STOPPED_MARK) shell.interrupt();
  };
  try {
    while (shell.terminal.isBusy) {
      const { ending } = take;
      if (ending && stoppedAtOnce[ending].includes(outlook())) stop();
      else if (ending === 'click' && stops.length === 0) stops.push(pace.rush(clickRushUs, stop));
      else if (ending === 'auto' && stops.length === 0)
        stops.push(pace.rush(), limitEndless(cluster.gateway, outlook, stop));
      await take.tick();
      take.signal.throwIfAborted();
    }
  } finally {
    for (const each of stops) each();
  }
  if (mark === undefined) return;
  shell.addOutput(`${mark}\n`);
  if (take.ending !== 'click') return;
  take.hurry();
  take.enter('command.skipped');
}

/** The tutor's own words need a person, so they are left out. */
export async function runUnseen(workspace: Workspace, line: string, take: Take, prints = false): Promise<void> {
  if (readWord(line)) return;
  const { cluster, pace } = workspace;
  const { terminal } = workspace.shell;
  const shell = cluster.shell();
  const write = (text: string) => prints && print(terminal.scrollback, text);
  take.enter('command.hidden');
  write(`${shell.prompt()}${withContinuedPrompts(line)}\n`);
  const endRush = pace.rush();
  const { output } = await runUnattended({ gateway: cluster.gateway, shell }, line, take.signal).finally(endRush);
  write(output);
  if (!prints) shell.second?.()?.hide(line);
  cluster.setPaused(true);
  freshLine(terminal.scrollback);
  terminal.prompt = shell.prompt();
  terminal.place = shell.place();
  take.signal.throwIfAborted();
}

async function leaveInput({ cluster, pace, shell }: Workspace, line: string): Promise<void> {
  await leaveInputFor({ gateway: cluster.gateway, shell: cluster.shell() }, line).finally(pace.rush());
  shell.showPrompt();
}
