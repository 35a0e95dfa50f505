/** When the text of a step gives way to the output, and when it comes back. */
import type { Band, TutorState } from '../state.ts';
import { type AtStep, isOtherStep } from '../step.ts';
import type { Tutor } from '../tutor.ts';
import type { Note } from './scrollback.ts';

/** Folds the screen if these lines and notes, which the learner has asked for, do not fit below the text. */
export function foldFor(tutor: Tutor, lines: readonly (Note | string)[]): void {
  const model = tutor.model();
  if (model.state.band !== 'folded' && !model.isLoading && tutor.view.hasRoomFor?.(model, lines) === false)
    tutor.send({ type: 'band.changed', band: 'folded' });
}

/** Prints the answer to a word of the learner. */
export function reply(tutor: Tutor, note: Note): void {
  tutor.shell?.tell(note);
  foldFor(tutor, [note]);
}

export function foldForLastCommand(tutor: Tutor): void {
  const scrollback = tutor.shell?.terminal.scrollback;
  if (scrollback && tutor.state.band !== 'folded') foldFor(tutor, scrollback.lines.slice(scrollback.commandAt));
}

/** Folds the screen as soon as a running command needs it, and unfolds it after Ctrl-L or `clear`. */
export function followOutput(tutor: Tutor): void {
  const { isBusy, scrollback } = tutor.shell?.terminal ?? {};
  if (isBusy) foldForLastCommand(tutor);
  else if (tutor.state.band === 'folded' && scrollback?.lines.length === 1)
    tutor.send({ type: 'band.changed', band: 'step' });
}

/** Another step unfolds the screen, and so does another text. */
export function bandAfter(before: TutorState, now: AtStep): Band {
  if (isOtherStep(before.lesson, now.lesson)) return 'step';
  return before.band === 'folded' && isOtherText(before, now) ? 'step' : before.band;
}

/** A text that was only broken into other pages is the same. */
export function isOtherText(before: AtStep, now: AtStep): boolean {
  const isTurned = before.reading.page !== now.reading.page && before.reading.pages.join() === now.reading.pages.join();
  return isTurned || isOtherStep(before.lesson, now.lesson) || before.lesson?.showsMore !== now.lesson?.showsMore;
}
