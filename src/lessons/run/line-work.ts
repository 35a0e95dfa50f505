/** What a run tells about the commands of a step. `commands/step-work.ts` decides it. */

import type { Goal } from '../format/task/goal.ts';

/** What the prompt cannot know from the spelling of a line. */
export type CommandProgress =
  /** `due`: it has to run again, because it came too early or was undone. */
  | { readonly kind: 'ran' | 'due' }
  /** Some of its pieces are done. */
  | { readonly kind: 'begun'; readonly rest: string };

/** What comes next of a command that has a `sleep`. Nobody has to type that `sleep`: its time passes as a watch. */
export interface NextPart {
  /** The `sleep`, or the commands before it. */
  readonly line: string;
  /** Set for the `sleep`. */
  readonly length?: WaitLength;
}

export interface WaitLength {
  readonly seconds: number;
  /** Ends the wait in the place of its seconds. */
  readonly waitFor: Goal | undefined;
}

/** A `sleep` of the open step whose time has begun to pass. */
export interface Wait extends WaitLength {
  /** False once it has ended, or the learner has done it in another way. */
  isDue(): boolean;
  /** @param isDone  with false, it is due again */
  end(isDone: boolean): void;
}

/** What a line has done of a step's work. */
export interface LineWork {
  /** The step's commands of which it has done a part or all. */
  readonly commands: readonly string[];
  /** It has changed nothing besides. */
  readonly isPure: boolean;
  /** One of those parts had not been done before. */
  readonly wasDue: boolean;
}
