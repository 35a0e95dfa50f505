/** The tutor has one voice. Its notes are kept between the shell's lines, where scrolling finds them, but only the newest remark is shown, above the prompt. */
import type { Note, Scrollback } from './scrollback.ts';

/** A longer table may have scrolled out of sight, and its important row is hard to find. */
const mostRowsInSight = 4;
/** The media draw a note once, and know it by its identity. */
const shortNotes = new WeakMap<Note, Note>();

/** @returns the notices and the last remark since the learner's last line, or since the step opened */
export function remarksInSight({ commandAt, enteredAt, lines }: Scrollback): readonly Note[] {
  const notes = lines.slice(enteredAt).filter((line) => typeof line !== 'string');
  const start = notes.findLastIndex(({ continues, isNotice }) => !continues && !isNotice);
  const newest = notes.filter(({ isNotice }, index) => isNotice || index >= start);
  return newest.map((note) => (note.isQuoting ? withoutRepetition(note, lines.slice(commandAt + 1)) : note));
}

/** A remark does not quote a short table that stands directly above it. */
function withoutRepetition(note: Note, after: Scrollback['lines']): Note {
  const { output = [], ...said } = note;
  const printed = after.filter((line) => typeof line === 'string').filter((line) => line !== '');
  const isAbove = (row: string) => printed.some((line) => row.split(/\s+/).every((cell) => line.includes(cell)));
  if (printed.length > mostRowsInSight || !output.every(isAbove)) return note;
  const short = shortNotes.get(note) ?? said;
  shortNotes.set(note, short);
  return short;
}
