/** In a low window, a long output puts the picture away whole. Further reading does not bring it back, so the screen changes only once. */
import type { Note, Scrollback } from './scrollback.ts';

interface Shell {
  readonly terminal: { readonly isBusy: boolean; readonly isWaiting?: boolean; readonly scrollback: Scrollback };
  tell(note: Note): void;
}

export interface LongOutputHost {
  readonly shell: () => Shell | undefined;
  /** Undefined while a lesson opens: what is said then must not hide its picture. */
  readonly textTurn: () => number | undefined;
  /** Whether the answer to the learner's last line needs the picture's rows. Only the medium can measure that. */
  readonly isLong: () => boolean;
  /** Without it, one frame would show the new output in the old layout. */
  readonly redraw: () => void;
}

/** The picture comes back when the learner turns to another text, or asks for the picture. */
export function isPictureAway(scrollback: Scrollback | undefined, textTurn: number): boolean {
  return scrollback?.longAtTurn === textTurn;
}

export class LongOutput {
  readonly #host: LongOutputHost;

  constructor(host: LongOutputHost) {
    this.#host = host;
  }

  /** Call when something was printed. Against flicker, a quick command moves nothing before it ends. */
  makeRoom(): void {
    const { isBusy, isWaiting, scrollback } = this.#host.shell()?.terminal ?? {};
    const textTurn = this.#host.textTurn();
    if (!scrollback || textTurn === undefined || (isBusy && !isWaiting)) return;
    if (!isPictureAway(scrollback, textTurn) && this.#host.isLong()) this.#set(scrollback, textTurn);
  }

  /** Prints the answer to a word of the learner. */
  reply(note: Note): void {
    this.#host.shell()?.tell(note);
    this.makeRoom();
  }

  /** Call when the picture has something new to show. */
  showPicture(): void {
    const scrollback = this.#host.shell()?.terminal.scrollback;
    if (scrollback?.longAtTurn !== undefined) this.#set(scrollback, undefined);
  }

  /** The picture then stays until the learner's next line, even if a remark does not fit below it. */
  askForPicture(): void {
    const scrollback = this.#host.shell()?.terminal.scrollback;
    if (!scrollback) return;
    scrollback.isPictureAsked = true;
    this.#set(scrollback, undefined);
  }

  #set(scrollback: Scrollback, textTurn: number | undefined): void {
    scrollback.longAtTurn = textTurn;
    this.#host.redraw();
  }
}
