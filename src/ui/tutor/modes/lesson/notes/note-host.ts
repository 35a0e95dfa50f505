/** What the coach and the announcer use to print notes between the shell's lines. */
import type { LongOutput } from '../../../prompt/shell/long-output.ts';
import type { ShellPane } from '../../../prompt/shell/shell-pane.ts';
import type { LessonRun } from '../open/open-lesson.ts';

export interface NoteHost {
  readonly shell: () => ShellPane | undefined;
  /** Undefined in the sandbox. */
  readonly run: () => LessonRun | undefined;
  readonly longOutput: LongOutput;
  /** Gives the ids of what the learner has been told once and for all. */
  readonly progress: () => { explained(): readonly string[]; keepExplained(id: string): void };
}
