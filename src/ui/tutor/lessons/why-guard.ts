/** Guards the command `why` in a lesson: it reveals the answer, so the first use only warns, and the second counts as help. */
import { type Language, textFor } from '../text/language.ts';
import type { TutorShell } from '../view.ts';

export interface WhyGuard {
  /** False once the lesson is solved; then `why` is not guarded. */
  isOpen(): boolean;
  /** Called with the cause that `why` printed. */
  onCause(cause: string): void;
  language(): Language;
}

const asksWhy = /(^|[;&|(]\s*)why(\s|$)/;
/** Matches `└─ 1:02.003 kubectl patch …  ← this is where it began`. */
const rootLine = /^[\s└─]*(.+?)\s+← /m;

/** @returns the shell with a guarded `why` */
export function guardWhy(shell: TutorShell, guard: WhyGuard): TutorShell {
  let wasWarned = false;
  return {
    ...shell,
    async run(line, write, signal) {
      if (!guard.isOpen() || !asksWhy.test(line)) return shell.run(line, write, signal);
      if (!wasWarned) {
        wasWarned = true;
        write(`${textFor(guard.language()).time.why.answerInShell}\n`);
        return 1;
      }
      let output = '';
      const exitCode = await shell.run(
        line,
        (piece, paged) => {
          output += piece;
          write(piece, paged);
        },
        signal,
      );
      if (output !== '') guard.onCause(rootLine.exec(output)?.[1] ?? '');
      return exitCode;
    },
  };
}
