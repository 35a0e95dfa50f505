/** The last lines that a command has printed. */
import { CLEAR_SCREEN, type Write } from '../../text/clean-text.ts';

const MAX_LINES = 12;
const MAX_LINE_LENGTH = 400;

export class Tail {
  /** The last one is unfinished. */
  #lines = [''];
  /** How many of them are finished and have not been taken. */
  #newCount = 0;
  #hasNewPiece = false;

  readonly write: Write = (text, how) => {
    if (how === 'redraw' || text === CLEAR_SCREEN) {
      this.#lines = [''];
      return;
    }
    const added = `${this.#lines.pop()}${text}`.split('\n');
    this.#newCount += added.length - 1;
    this.#hasNewPiece = added.at(-1) !== '';
    this.#lines = [...this.#lines, ...added].slice(-MAX_LINES - 1).map((line) => line.slice(-MAX_LINE_LENGTH));
  };

  get lines(): readonly string[] {
    return this.#lines.at(-1) === '' ? this.#lines.slice(0, -1) : this.#lines.slice(-MAX_LINES);
  }

  /** @returns those of its lines that are new since the last call */
  takeNew(): readonly string[] {
    const count = this.#newCount + Number(this.#hasNewPiece);
    this.#newCount = 0;
    this.#hasNewPiece = false;
    return count === 0 ? [] : this.lines.slice(-count);
  }
}
