/** What a run tells about the commands of a step. `commands/step-work.ts` decides it. */

/** What the prompt cannot know from the spelling of a line. */
export type CommandProgress =
  /** `due`: it has to run again, because it came too early or was undone. */
  | { readonly kind: 'ran' | 'due' }
  /** Some of its pieces are done. */
  | { readonly kind: 'begun'; readonly rest: string };

/** What a line has done of a step's work. */
export interface LineWork {
  /** The step's commands of which it has done a part or all. */
  readonly commands: readonly string[];
  /** It has changed nothing besides. */
  readonly isPure: boolean;
  /** One of those parts had not been done before. */
  readonly wasDue: boolean;
}
