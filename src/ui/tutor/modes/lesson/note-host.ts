/** What the coach and the announcer use to print notes between the shell's lines. */
import type { CommonModel, CommonState } from '../../core/common-state.ts';
import type { Folding } from '../../prompt/shell/folding.ts';
import type { ShellPane, TerminalState } from '../../prompt/shell/shell-pane.ts';
import type { LessonSummary } from '../course/lesson-summary.ts';
import type { ListState } from '../course/list-state.ts';
import type { LessonRun } from './open-lesson.ts';
import type { AtStep } from './step.ts';
import type { LessonView } from './step-view.ts';

export interface NoteModel extends CommonModel {
  readonly state: CommonState & AtStep & Pick<ListState, 'arrangement'>;
  readonly lesson: LessonView | undefined;
  readonly allLessons: readonly LessonSummary[];
  readonly terminal?: TerminalState | undefined;
}

export interface NoteHost {
  readonly shell: () => ShellPane | undefined;
  /** Undefined in the sandbox. */
  readonly run: () => LessonRun | undefined;
  readonly folding: Folding;
  /** Whether the beginning of the last command's output is out of sight. */
  readonly isOverflowing: () => boolean;
  /** Gives the ids of what the learner has been told once and for all. */
  readonly progress: () => { explained?(): readonly string[]; keepExplained?(id: string): void };
}
