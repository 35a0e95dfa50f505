/** Plays a lesson by itself, typing at the prompt as a learner would; the user may type too. */

import { opensEditor } from '../../../../lessons/run/script/demonstration.ts';
import { isSlowly } from '../../../../lessons/texts/slowly.ts';
import type { Channel } from '../../core/channel.ts';
import type { NoteHost } from './notes/note-host.ts';
import type { LessonModel } from './step.ts';
import { isLastPage, isUnanswered } from './step.ts';

const tickMs = 60;
/** Time to read a text, in ticks per character, with a minimum and a maximum. */
const ticksPerCharacter = 0.25;
const minTicks = 30;
const maxTicks = 250;
/** Time after which a command of a demo is interrupted. One that may still end, such as a slow rollout, gets more. */
const maxBusyTicks = { endless: 150, blocked: 250, polls: 2_000, ends: 2_000 };

export function autoplay(tutor: Channel<LessonModel>, open: Pick<NoteHost, 'run' | 'shell'>): void {
  let place = '';
  let stepIndex = -1;
  let wait = 0;
  let busyTicks = 0;
  /** Remaining characters of the command being typed. */
  let keys: string[] = [];
  let commands: readonly string[] = [];
  const typed = new Set<string>();
  setInterval(() => {
    const [run, shell, { state }] = [open.run(), open.shell(), tutor];
    const { lesson, reading } = state;
    if (!lesson || !run || !shell) return;
    if (place !== `${lesson.stepIndex} ${lesson.endPage} ${reading.page}`) {
      place = `${lesson.stepIndex} ${lesson.endPage} ${reading.page}`;
      wait = Math.min(maxTicks, Math.max(minTicks, (lesson.text.length / reading.pages.length) * ticksPerCharacter));
    }
    if (stepIndex !== lesson.stepIndex) {
      ({ stepIndex } = lesson);
      // Do not repeat commands, except those of a solution or a demo.
      commands = run.autoplay.commands.filter((command) =>
        lesson.mode.policy.chainsCommands
          ? !opensEditor(command)
          : lesson.kind === 'do' || isSlowly(command) || !typed.has(command),
      );
    }
    busyTicks = shell.terminal.isBusy ? busyTicks + 1 : 0;
    if (
      lesson.mode.policy.chainsCommands &&
      busyTicks > maxBusyTicks[tutor.cluster.shell().outlook?.() ?? 'ends'] &&
      !shell.leaveRunning()
    )
      shell.interrupt();
    if (tutor.cluster.slowly?.isPlaying || wait-- > 0 || shell.terminal.isBusy) return;
    if (!isLastPage(state)) return tutor.give('next');
    // Once the evidence has been printed, answer without running more commands.
    if (isUnanswered(lesson) && lesson.question?.seen) commands = [];
    const [next] = commands;
    if (keys.length === 0 && next !== undefined) {
      commands = commands.slice(1);
      typed.add(next);
      // The further lines of a command come at once, as if they were pasted.
      const [first = '', further = ''] = next.split(/(\n.*)/s);
      keys = [...first, ...(further === '' ? [] : [further]), 'enter'];
    }
    const key = keys.shift();
    if (key === 'enter') shell.press('enter', '');
    else if (key !== undefined) shell.press(key === ' ' ? 'space' : key, key);
    else if (isUnanswered(lesson))
      tutor.give(
        'answer',
        String((lesson.question?.options.findIndex(({ id }) => id === run.autoplay.answer) ?? 0) + 1),
      );
    else if (lesson.isStepDone && (!lesson.isFinished || lesson.endPage === 'cause')) tutor.give('nextStep');
    if (key === 'enter' || key === undefined) wait = minTicks;
    tutor.onChange();
  }, tickMs);
}
