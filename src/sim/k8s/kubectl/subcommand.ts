/** What a command of kubectl declares about itself. Flag parsing, `--help` and completion all read this. */
import type { JsonObject } from '../../lib/is-record.ts';
import type { Session } from './session.ts';
import type { Task } from './task.ts';

export interface Subcommand {
  /** Its own word: `can-i` for `kubectl auth can-i`. */
  readonly name: string;
  readonly aliases?: readonly string[];
  /** Words that are no command, and for which the error suggests this one. */
  readonly suggestedFor?: readonly string[];
  /** One-line description, without a full stop. */
  readonly short: string;
  readonly usage: string;
  /** In our own words. test/shell/laptop/kubectl-examples.test.ts runs each line, and prepares the objects and files that they name. */
  readonly examples: readonly (readonly [purpose: string, line: string])[];
  /**
   * Each as `s long=default`. The default gives the type: `''` is a string, `[]` a list, `false` or `true` a boolean, `0` a number,
   * `0s` a duration. `!long` is hidden, and deprecated if flags.ts has a note for it.
   */
  readonly flags?: readonly string[];
  /** Descriptions of flags for `--help`. Those of flags that several commands have are in flag-usage.ts. */
  readonly flagHelp?: Readonly<Record<string, string>>;
  /** Values of flags, for completion. */
  readonly flagValues?: Readonly<Record<string, readonly string[]>>;
  readonly completes?: Operand;
  /** Returns the exit status; default 0. Without `run`, a group prints its help and any other command prints "not simulated". */
  readonly run?: (session: Session) => Task<number | undefined> | number | undefined;
  readonly subcommands?: readonly Subcommand[];
}

/**
 * What completion offers as arguments. `pod`: POD or TYPE/NAME. `resource`: TYPE NAME or TYPE/NAME. `verb`: a verb first.
 * `field`: a type or the path of a field. `context`: a context of the kubeconfig. `namesOf`: objects of one type.
 */
export type Operand = 'pod' | 'resource' | 'verb' | 'field' | 'context' | { readonly namesOf: string };

/** A subcommand `kubectl create KIND NAME`: it builds one object, which create.ts sends. */
export interface ObjectGenerator extends Omit<Subcommand, 'run' | 'subcommands'> {
  readonly requiredFlags?: readonly string[];
  /** Follows "failed to create" in the error message. Without it, the server's message is printed alone. */
  readonly failureName?: string;
  readonly isClusterWide?: boolean;
  /** @throws KubectlError if the flags are invalid */
  generate(session: Session, name: string, command: readonly string[]): Task<JsonObject> | JsonObject;
}

export const PRINT_FLAGS = [
  'allow-missing-template-keys=true',
  "o output=''",
  'show-managed-fields=false',
  "template=''",
];
export const FILE_FLAGS = ['f filename=[]', "k kustomize=''", 'R recursive=false'];
export const CREATE_FLAGS = [
  "dry-run='none'",
  "field-manager='kubectl-create'",
  'save-config=false',
  "validate='strict'",
];
