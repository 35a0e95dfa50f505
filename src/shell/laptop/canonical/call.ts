/** One run of a program, in the form that all its spellings share. */
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { compareText } from '../../../sim/lib/fields.ts';
import { quote } from '../text/bash-text.ts';

/** The flag's first name in its program's table, with the dashes. A switch has no value. */
export type Flag = readonly [name: string, value?: string];

export interface Call {
  readonly program: string;
  /** `rollout status`; empty if the program has no subcommands, or none of this name. */
  readonly subcommand: string;
  /** kubectl's objects are `pods/web`, and its kinds are plurals. If the flags cannot be read, these are all the arguments. */
  readonly operands: readonly string[];
  readonly flags: readonly Flag[];
  /** The arguments of a command that it runs elsewhere: those after kubectl's `--`, or `sh -c LINE` for ssh. */
  readonly inner?: readonly string[];
}

/** What the meaning of a line depends on. Whatever is missing here makes fewer lines equal. */
export interface Surroundings {
  /** That of kubectl's current context. */
  readonly namespace?: string | undefined;
  /** @returns the plural of a custom kind */
  readonly customKind?: (name: string) => string | undefined;
  /** A workload or a substitution that stands for one of these pods is replaced by it. */
  readonly pods?: readonly NamedPod[];
}

export interface NamedPod {
  readonly metadata: KubeObject['metadata'];
  /** Its controller, and the controller of that: `replicasets/web-5d8`, `deployments/web`. */
  readonly owners: readonly string[];
}

/** Surrounds the parts of a word that the shell expands, so that `$x` differs from `'$x'`. */
export const EXPANSION = '\u0000';

/** Flags of one name keep their order. */
export function sortedFlags(flags: readonly Flag[]): Flag[] {
  return flags.toSorted(([a], [b]) => compareText(a, b));
}

/** `./a.yaml`, `a.yaml` and `site//a.yaml` without the steps that lead nowhere. A URL stays as it is. */
export function plainPath(path: string): string {
  if (path.includes('://') || path.startsWith('./-')) return path;
  return path.replace(/\/(\.?\/)+/g, '/').replace(/^\.\/(?=.)/, '');
}

/** Without its inner command. */
export function wordsOfCall({ flags, operands, program, subcommand }: Call): string[] {
  return [
    quote(program),
    ...(subcommand === '' ? [] : [subcommand]),
    ...operands.map(quote),
    ...flags.map(([name, value]) => (value === undefined ? name : `${name}=${quote(value)}`)),
  ];
}

/** A call whose arguments are compared word for word. */
export function literalCall(program: string, args: readonly string[]): Call {
  return { program, subcommand: '', operands: args, flags: [] };
}
