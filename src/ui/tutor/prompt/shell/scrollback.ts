/** The shell's output and the tutor's notes between its lines. */
import { cells, neutralise } from '../../../words/line.ts';

const lineLimit = 5_000;
const lengthLimit = 10_000;
const clearScreen = /\x1b\[[0-3]?J|\x1bc/;

/** Something that the tutor says. Views wrap it when they draw it, so that it fits any width. */
export interface Note {
  readonly key?: string;
  readonly tone: 'hint' | 'info' | 'remark' | 'right' | 'wrong';
  readonly markdown: string;
  /** Replaces it for a screen reader, if only a sign or the tone says how something has ended. */
  readonly spoken?: string;
  /** Lines that are shown like the shell's own. */
  readonly output?: readonly string[];
  /** It is a further part of the remark before it. Any other note replaces that remark. */
  readonly continues?: boolean;
  /** It may report lost work or a failed save, so it stays until the learner's next line, and replaces no remark. */
  readonly isNotice?: boolean;
  /** Its output only quotes rows of what a command has printed. */
  readonly isQuoting?: boolean;
  /** It says all about the output before it, so that output need not stay in sight. */
  readonly mayCover?: boolean;
}

export interface Scrollback {
  /** All lines and notes; the last entry is the unfinished line. */
  readonly lines: (Note | string)[];
  /** Counts the changes of the lines, so only the functions of this file may change them. */
  revision: number;
  /** Rows scrolled up from the bottom. */
  offset: number;
  /** Index of the last command's line. */
  commandAt: number;
  /** Index of the first line since the learner last entered a command, a word or an answer, or since the step opened. */
  enteredAt: number;
  /** Index of the line at which the running command draws its screen, as `watch` does. */
  screenAt?: number | undefined;
  /** Index of the first line since the lesson's step opened. */
  stepAt: number;
  /** The tutor's `textTurn` at which a long output put the picture away. */
  longAtTurn?: number | undefined;
  /** The learner has asked for the picture since their last line. */
  isPictureAsked?: boolean;
}

export function createScrollback(): Scrollback {
  return { lines: [''], revision: 0, offset: 0, commandAt: 0, enteredAt: 0, stepAt: 0 };
}

/** Replaces the lines from this index on; a negative one counts from the end. */
export function replaceLines(scrollback: Scrollback, from: number, lines: readonly (Note | string)[]): void {
  scrollback.lines.splice(from, Number.POSITIVE_INFINITY, ...lines);
  scrollback.revision++;
}

/** Adds lines above the unfinished one. */
export function insertLines(scrollback: Scrollback, lines: readonly (Note | string)[]): void {
  replaceLines(scrollback, -1, [...lines, ...scrollback.lines.slice(-1)]);
}

/** Adds a note above the unfinished line, and scrolls to it. */
export function addNote(scrollback: Scrollback, note: Note): void {
  insertLines(scrollback, [note]);
  scrollback.offset = 0;
}

export function removeNote(scrollback: Scrollback, key: string): void {
  const { lines } = scrollback;
  const at = lines.findLastIndex((line) => typeof line !== 'string' && line.key === key);
  if (at < 0) return;
  replaceLines(scrollback, at, lines.slice(at + 1));
  if (at < scrollback.commandAt) scrollback.commandAt--;
  if (at < scrollback.enteredAt) scrollback.enteredAt--;
  if (at < scrollback.stepAt) scrollback.stepAt--;
  if (scrollback.screenAt !== undefined && at < scrollback.screenAt) scrollback.screenAt--;
}

/** Adds output. A clear-screen sequence clears; other control characters are made visible. */
export function print(scrollback: Scrollback, text: string): void {
  const cleared = text.split(clearScreen);
  if (cleared.length > 1) clear(scrollback);
  const { lines } = scrollback;
  const unfinished = String(lines.at(-1));
  const safe = neutralise((cleared.at(-1) ?? '').replaceAll('\r\n', '\n'), true, cells(unfinished));
  const [first = '', ...rest] = safe.split('\n');
  lines[lines.length - 1] = cutLong(`${unfinished}${first}`);
  for (const line of rest) lines.push(cutLong(line));
  const dropped = lines.splice(0, Math.max(0, lines.length - lineLimit));
  scrollback.commandAt = Math.max(0, scrollback.commandAt - dropped.length);
  scrollback.enteredAt = Math.max(0, scrollback.enteredAt - dropped.length);
  scrollback.stepAt = Math.max(0, scrollback.stepAt - dropped.length);
  scrollback.screenAt &&= Math.max(0, scrollback.screenAt - dropped.length);
  scrollback.revision++;
}

/** Erases the screen that the running command has drawn before. The tutor's notes stay, above the next one. */
export function redraw(scrollback: Scrollback): void {
  const { lines, screenAt } = scrollback;
  if (screenAt === undefined) freshLine(scrollback);
  else replaceLines(scrollback, screenAt, [...lines.slice(screenAt).filter((line) => typeof line !== 'string'), '']);
  scrollback.screenAt = lines.length - 1;
}

/** What is printed from now on answers a new line of the learner. */
export function markEntered(scrollback: Scrollback): void {
  scrollback.enteredAt = scrollback.lines.length - 1;
  scrollback.isPictureAsked = false;
}

/** What was printed and said before belongs to earlier steps. */
export function markStep(scrollback: Scrollback): void {
  markEntered(scrollback);
  scrollback.stepAt = scrollback.enteredAt;
}

/** Adds a command line with its prompt. */
export function printCommand(scrollback: Scrollback, line: string): void {
  scrollback.commandAt = scrollback.lines.length - 1;
  scrollback.screenAt = undefined;
  print(scrollback, `${line}\n`);
}

/** Makes the next output start on a new line. */
export function freshLine(scrollback: Scrollback): void {
  if (scrollback.lines.at(-1) !== '') replaceLines(scrollback, scrollback.lines.length, ['']);
}

export function clear(scrollback: Scrollback): void {
  replaceLines(scrollback, 0, ['']);
  scrollback.offset = 0;
  scrollback.commandAt = 0;
  scrollback.enteredAt = 0;
  scrollback.stepAt = 0;
  scrollback.longAtTurn = undefined;
  scrollback.screenAt = undefined;
}

function cutLong(line: string): string {
  return line.length > lengthLimit ? `${line.slice(0, lengthLimit)}…` : line;
}
