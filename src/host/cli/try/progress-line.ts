/** The last line of a terminal, which says what a trial is doing and for how long it has run. */
import { clip, neutraliseLine } from '../../../ui/words/line.ts';
import type { CommandContext } from '../command.ts';

const ERASE_LINE = '\r\x1b[K';

export class ProgressLine {
  readonly #output: CommandContext['stdout'];
  #shown: { readonly timer: NodeJS.Timeout; readonly sinceMs: number } | undefined;
  #text = '';

  constructor(output: CommandContext['stdout']) {
    this.#output = output;
  }

  show(text: string): void {
    this.#text = neutraliseLine(text);
    this.#shown ??= { timer: setInterval(() => this.#draw(), 1_000), sinceMs: performance.now() };
    this.#draw();
  }

  /** The next text counts its seconds from zero. */
  clear(): void {
    if (!this.#shown) return;
    clearInterval(this.#shown.timer);
    this.#shown = undefined;
    this.erase();
  }

  /** Makes room for another text. The line comes back below it. */
  erase(): void {
    this.#output.write(ERASE_LINE);
  }

  #draw(): void {
    const time = ` (${Math.round((performance.now() - (this.#shown?.sinceMs ?? 0)) / 1_000)} s)`;
    // A line that wraps cannot be erased.
    this.#output.write(ERASE_LINE + clip(this.#text, terminalWidth() - time.length - 1) + time);
  }
}

export function terminalWidth(): number {
  return Math.max(process.stdout.columns || 80, 20);
}
