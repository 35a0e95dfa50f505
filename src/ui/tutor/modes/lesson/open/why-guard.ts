/** Guards the command `why` in a lesson: it reveals the answer, so the first use only warns, and the second counts as help. */

import type { Language } from '../../../../../sim/lib/language.ts';
import { timelineWords } from '../../../../cluster/time/timeline-words.ts';
import type { TutorShell } from '../../../../cluster/tutor-shell.ts';

export interface WhyGuard {
  /** False once the lesson is solved; then `why` is not guarded. */
  isOpen(): boolean;
  /** Called with the cause that `why` printed. */
  onCause(cause: string): void;
  language(): Language;
}

const asksWhy = /(^|[;&|(]\s*)why(\s|$)/;

/** @returns the shell with a guarded `why` */
export function guardWhy(shell: TutorShell, guard: WhyGuard): TutorShell {
  let wasWarned = false;
  return {
    ...shell,
    async run(line, write, signal) {
      if (!guard.isOpen() || !asksWhy.test(line)) return shell.run(line, write, signal);
      if (!wasWarned) {
        wasWarned = true;
        write(`${timelineWords[guard.language()].why.answerInShell}\n`);
        return 1;
      }
      let hasPrinted = false;
      const exitCode = await shell.run(
        line,
        (piece, paged) => {
          hasPrinted ||= piece !== '';
          write(piece, paged);
        },
        signal,
      );
      if (hasPrinted) guard.onCause(shell.whyOrigin?.() ?? '');
      return exitCode;
    },
  };
}
