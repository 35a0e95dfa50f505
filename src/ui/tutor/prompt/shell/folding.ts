/** Says which lines are the latest output. A medium that is short of rows folds its text and its scene to make room for them. */
import type { Note, Scrollback } from './scrollback.ts';

type Lines = readonly (Note | string)[];

interface Shell {
  readonly terminal: { readonly isBusy: boolean; readonly isWaiting?: boolean; readonly scrollback: Scrollback };
  tell(note: Note): void;
}

/** What folding needs from the tutor. */
export interface FoldingHost {
  readonly shell: () => Shell | undefined;
  /** Undefined while a lesson opens: what is said then must not hide its text. */
  readonly textTurn: () => number | undefined;
  readonly stepIndex: () => number | undefined;
  /** Whether these lines and notes leave the text whole. */
  readonly hasRoomFor: (lines: Lines) => boolean;
  readonly isBriefing: () => boolean;
  readonly endBriefing: () => void;
  /** Without it, one frame would show the new output in the old layout. */
  readonly redraw: () => void;
}

/** More lines than any screen has rows. */
const mostLines = 300;
const noLines: Lines = [];

/** @returns nothing if the learner has turned to the text since; the same array until the output changes */
export function latestOutputOf(scrollback: Scrollback | undefined, textTurn: number | undefined): Lines {
  return scrollback?.latest && scrollback.latest.textTurn === textTurn ? scrollback.latest.lines : noLines;
}

export class Folding {
  readonly #host: FoldingHost;
  /** The most lines that the running command has shown. */
  #followed = 0;

  constructor(host: FoldingHost) {
    this.#host = host;
  }

  /** These notes have just been printed. They join the output that the learner is reading, if there is one. */
  makeRoomFor(notes: readonly Note[]): void {
    const { isBusy, scrollback } = this.#host.shell()?.terminal ?? {};
    if (isBusy) return;
    this.#setLatest(latestOutputOf(scrollback, this.#host.textTurn()).length > 0 ? this.#sinceEnter() : notes);
  }

  makeRoomForLastCommand(): void {
    this.#markStep();
    this.#setLatest(this.#sinceEnter());
  }

  /** Whether the output of the last command or word hides some of the text. */
  hidesText(): boolean {
    return !this.#host.hasRoomFor(this.#sinceEnter());
  }

  /** Prints the answer to a word of the learner. */
  reply(note: Note): void {
    this.#host.shell()?.tell(note);
    this.#setLatest([note]);
  }

  /** Against flicker, a quick command moves nothing before it ends, and the room of a slow one only grows. */
  followOutput(): void {
    const { isBusy, isWaiting, scrollback } = this.#host.shell()?.terminal ?? {};
    if (!isWaiting) this.#followed = 0;
    if (!isBusy && scrollback?.lines.length === 1) scrollback.latest = undefined;
    const lines = isWaiting ? this.#sinceEnter() : noLines;
    if (lines.length <= this.#followed) return;
    this.#followed = lines.length;
    this.#setLatest(lines);
  }

  /** Records where the output of the open step begins, which a question may ask about. */
  #markStep(): void {
    const [scrollback, stepIndex] = [this.#host.shell()?.terminal.scrollback, this.#host.stepIndex()];
    if (!scrollback || stepIndex === undefined || scrollback.stepOutput?.stepIndex === stepIndex) return;
    if (scrollback.commandAt >= scrollback.enteredAt) scrollback.stepOutput = { stepIndex, from: scrollback.commandAt };
  }

  #sinceEnter(): Lines {
    const { enteredAt = 0, lines = [] } = this.#host.shell()?.terminal.scrollback ?? {};
    return lines.slice(Math.max(enteredAt, lines.length - mostLines));
  }

  #setLatest(lines: Lines): void {
    const host = this.#host;
    if (host.isBriefing() && !host.hasRoomFor(lines)) host.endBriefing();
    const scrollback = host.shell()?.terminal.scrollback;
    const textTurn = host.textTurn();
    if (!scrollback || textTurn === undefined) return;
    scrollback.latest = { lines, textTurn };
    host.redraw();
  }
}
