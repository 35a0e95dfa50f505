/** The tutor has one voice. Its notes are kept between the shell's lines, where scrolling finds them, but only the newest are shown, above the prompt. */
import type { Note, Scrollback } from './scrollback.ts';

/**
 * What the tutor has said since the learner's last line, or since the step opened, is one message. A note replaces an earlier one with the same key.
 * @returns oldest first
 */
export function remarksInSight({ enteredAt, lines }: Scrollback): readonly Note[] {
  const notes = lines.slice(enteredAt).filter((line) => typeof line !== 'string');
  return notes.filter((note) => note.key === undefined || note === notes.findLast(({ key }) => key === note.key));
}
