/** Carries out one beat: types and runs its commands, and lets time pass. The simulated times are the same at any speed. */

import { awaitedAt, nothingAwaited } from '../../../lessons/awaited.ts';
import { opensEditor } from '../../../lessons/demonstration.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import { playLines } from '../../../lessons/play-step.ts';
import { nextTurn } from '../../../platform/next-turn.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { WorldProvider } from '../cluster/provider.ts';
import { withContinuedPrompts } from '../shell/long-commands.ts';
import { freshLine, print } from '../shell/scrollback.ts';
import type { ShellPane } from '../shell/shell-pane.ts';
import { readWord } from '../words.ts';
import { type Beat, linesOf } from './beats.ts';
import type { Take } from './take.ts';

export interface Workspace {
  readonly lesson: Lesson;
  readonly cluster: WorldProvider;
  readonly shell: ShellPane;
  /** Called when the shell's line has changed. */
  onChange(): void;
}

/** Ticks between two characters: about eighteen characters per second. */
const keystrokes = [1, 1, 0, 1, 2, 1, 2] as const;
/** Simulated seconds per real second for a command that nobody watches. */
const unseenSpeed = 100;
/** Such a command is interrupted after this time, because it may never end. */
const unseenLimitUs = 300 * SECOND;

/**
 * @param isSeen  false prints the output at once, for a beat that is skipped
 * @returns       false if the step's state is not reached. Rejects if the take is cancelled.
 */
export async function perform(workspace: Workspace, beat: Beat, take: Take, isSeen: boolean): Promise<boolean> {
  const { cluster, lesson } = workspace;
  const state = 'awaits' in beat ? awaitedAt(lesson, beat.step) : nothingAwaited;
  const isCommand = beat.kind === 'command';
  const isReached = await playLines(cluster.world, linesOf(beat), state, {
    async type(line, pauseSeconds) {
      await (isSeen && isCommand ? typeAndRun(workspace, line, take) : runUnseen(workspace, line, take, isCommand));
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
  cluster.letPass(Math.max(0, endUs - cluster.world.now));
  cluster.arrive();
  if (take.isHurried) await nextTurn();
  take.signal.throwIfAborted();
}

async function typeAndRun({ onChange, shell }: Workspace, line: string, take: Take): Promise<void> {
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
  while (shell.terminal.isBusy) {
    await take.tick();
    take.signal.throwIfAborted();
  }
}

/** The tutor's own words and editors need a person, so they are left out. */
export async function runUnseen({ cluster, shell: { terminal } }: Workspace, line: string, take: Take, prints = false) {
  if (readWord(line) || opensEditor(line)) return;
  const shell = cluster.shell();
  const write = (text: string) => prints && print(terminal.scrollback, text);
  const { atUs, speed } = cluster.clock();
  const limit = new AbortController();
  let isRunning = true;
  const watch = async () => {
    for (await take.tick(); isRunning; await take.tick()) {
      if (take.signal.aborted || cluster.world.now - atUs > unseenLimitUs) limit.abort();
      if (!cluster.clock().isPaused) continue;
      cluster.setSpeed(unseenSpeed);
      cluster.setPaused(false);
    }
  };
  take.enter('command.hidden');
  write(`${shell.prompt()}${withContinuedPrompts(line)}\n`);
  void watch();
  await shell.run(line, write, limit.signal);
  isRunning = false;
  cluster.setPaused(true);
  cluster.setSpeed(speed);
  freshLine(terminal.scrollback);
  terminal.prompt = shell.prompt();
  take.signal.throwIfAborted();
}
