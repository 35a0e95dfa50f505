/** Plays an open lesson to its end with only what the screen shows: Enter, a digit, and the words `hint` and `solution`. */

import { setImmediate, setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import type { Language } from '../../../src/sim/lib/language.ts';
import { passBudgetMs, passEveryMs } from '../../../src/ui/tutor/app/main-loop.ts';
import { textFor } from '../../../src/ui/tutor/app/text/text.ts';
import { nameOf } from '../../../src/ui/tutor/core/tutor-words.ts';
import { withoutColours } from '../../../src/ui/words/line.ts';
import { checkGoals } from '../tutor/modes/lesson/watchers/check-goals.ts';
import type { OpenTutor } from './open-tutor.ts';

const maxMoves = 600;
const ctrlX = '\x18';
/** A fix may take a while to work. */
const waitSeconds = 10;
/** A learner reads the output of a command before the next one. */
const readingSeconds = 3;

/**
 * Stop the tutor's clock first: then time passes only by commands, and the play is the same on a fast and a busy machine.
 * @param look  is called before each move, and at the end
 */
export async function playByScreen(
  played: OpenTutor,
  language: Language,
  look: (frame: readonly string[]) => void,
): Promise<void> {
  const { lesson, prompt } = textFor(language);
  const onEnter = `${prompt.enter} ▸ `;
  const [asksForDigit = ''] = prompt.answer(9).split('9');
  const { tutor, app } = played;
  const enter = async (line: string) => {
    played.type(`${line}\r`);
    while (tutor.shell?.terminal.isBusy || app.model().isLoading) {
      await setTimeout(1);
      if (app.model().overlay === 'editor') played.type(ctrlX);
      // A command without a deadline waits for the tutor's clock.
      else if (tutor.shell?.terminal.isBusy) tutor.cluster.pass(passEveryMs, passBudgetMs);
    }
    while (tutor.cluster.slowly?.isMoving) tutor.cluster.pass(0, passBudgetMs);
    // Enter may have begun to skip a wait, which needs turns of the event loop as it gets them between real keys.
    await setImmediate();
    await checkGoals(tutor.run);
  };
  /** The step at which a solution was last shown, as the header counts it. */
  let solvedStep: string | undefined;

  for (let moves = 0, waits = 0; moves < maxMoves; moves++) {
    const frame = played.frame();
    const screen = withoutColours(frame.join('\n'));
    const step = /\d+\/\d+ · \S+ *$/.exec(screen.split('\n')[0] ?? '')?.[0] ?? '';
    const isComplete = screen.includes(`✓ ${lesson.complete}`);
    const offersMove = screen.includes(onEnter) || screen.includes(asksForDigit);
    waits = isComplete || offersMove || solvedStep !== step ? 0 : waits + 1;
    const isAtCommand = screen.includes(onEnter + prompt.runIt);
    // The screen changes little while a fix works, and when a command moves to the prompt.
    if (waits % 10 <= 1 && !isAtCommand) look(frame);
    if (isComplete) return;
    if (waits > 0) await enter(`sleep ${waitSeconds}`);
    else if (offersMove) {
      await enter(screen.includes(asksForDigit) ? '1' : '');
      if (isAtCommand) await enter(`sleep ${readingSeconds}`);
      // In a large cluster, skipping a wait takes hundreds of turns, which are not moves.
      if (screen.includes(onEnter + prompt.step.waiting)) await tutor.run?.goToGoal();
    } else {
      // The tutor asks before it shows a solution.
      for (const word of ['hint', 'solution', 'solution'] as const) await enter(nameOf(word, language));
      solvedStep = step;
    }
  }
  throw new Error(`does not know what to do:\n${played.screen()}`);
}

/**
 * Passes the first stage with its solution, and reads the others. Their trials are expensive, and `verify` proves them.
 * @param look  is called at each step, and after the try
 */
export async function playProjectByScreen(
  played: OpenTutor,
  { project, steps }: Lesson,
  language: Language,
  look: (frame: readonly string[], isNewStep: boolean) => void,
): Promise<void> {
  const { tutor } = played;
  const words = textFor(language).project;
  for (const [index, { id }] of steps.entries()) {
    expect(tutor.state.lesson?.stepIndex).toBe(index);
    look(played.frame(), true);
    if (id === project?.stages[0]?.id) {
      await played.run(nameOf('useSolution', language));
      await played.run(nameOf('try', language));
      await expect.poll(() => tutor.project?.isTrying, { timeout: 200_000 }).toBe(false);
      expect(played.screen()).toContain(`✓ ${words.stagePassed}`);
      look(played.frame(), false);
    }
    // `next` turns the pages, and asks before it skips a stage.
    for (let moves = 0; moves < 20 && tutor.state.lesson?.stepIndex === index && index < steps.length - 1; moves++)
      await played.run(nameOf('next', language));
  }
}
