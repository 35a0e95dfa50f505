/** What a run tells about the commands of a step. `commands/step-work.ts` decides it. */

/** What the prompt cannot know from the spelling of a line. */
export type CommandProgress =
  /** `due`: it has to run again, because it came too early or was undone. `needless`: its effect was brought about in another way. */
  | { readonly kind: 'ran' | 'due' | 'needless' }
  /** Some of its pieces are done. */
  | { readonly kind: 'begun'; readonly rest: string };

/** What a line has done of a step's work. */
export interface LineWork {
  readonly line: string;
  readonly step: number;
  /** The step's commands of which it has done a part or all. */
  readonly commands: readonly string[];
  /** It has changed nothing besides. */
  readonly isPure: boolean;
  /** It has changed something, or waited. */
  readonly hasActed: boolean;
  /** It has brought about what the next step assumes. */
  readonly hasEffect: boolean;
  /** No command of the step is left. */
  readonly isLast: boolean;
}
