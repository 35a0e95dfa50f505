/** The two moments of a problem that a scene can show: its cause, and its repair. */
import type { LocalizedText } from '../../texts/localized-text.ts';

/** Something that a task asks the learner to fix: a mark, or a goal of a task without marks. */
export interface Problem {
  /** Unique in the lesson. */
  readonly key: string;
  /** The step that sets its task. */
  readonly task: number;
  /** The place of the cause, spelled out, and its words. A goal has neither. */
  readonly at: string | undefined;
  readonly words: LocalizedText | undefined;
  /** `fading`: it seems gone, but its goal is not met yet. `met`: its goal is met, but not its whole task. */
  readonly state: 'fading' | 'met' | 'present' | 'solved';
  /** The learner has met some of its goals, so the cluster is no longer as its words describe it. */
  readonly isPartlyMet?: boolean;
  /** The fix so far is refused, so later edits belong to the repair too. */
  readonly isRefused?: boolean;
  /** Only the cause of an incident has one. A fading problem counts as fixed if the learner has set the values that these commands set. */
  readonly cure?: string | undefined;
  /** The goals of its task as text. A scratch file or a pod that they name is part of the task. */
  readonly wanted: string;
}

export interface Moment extends Pick<Problem, 'task' | 'at' | 'words'> {
  /** As far as is known, the words of the cause are still true. */
  readonly isPresent: boolean;
  /** The learner has since changed something, so the words are certain only of the time before. */
  readonly isDated?: boolean;
  readonly repair: Repair | undefined;
}

export interface Repair {
  /** The full name of the thing that the learner has changed. Undefined if that is not known, as in a lesson that an earlier release has saved. */
  readonly at: string | undefined;
  /** Empty if it has no short form, or if only its command is known. */
  readonly text: LocalizedText;
  /** The name of the changed thing; empty if the text has it. */
  readonly owner: string;
  /** Virtual time at which the cause went. */
  readonly atUs: number;
}
