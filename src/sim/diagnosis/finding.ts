/** A finding of `why` is plain data. Only the printer, `shell/why/print/`, turns it into words. */

import type { Ref } from './refs.ts';

/** The evidence of each kind of finding. Every folder of rules and every add-on declares its own kinds, and merges them into this interface. */
// biome-ignore lint/suspicious/noEmptyInterface: other modules add its members
export interface Kinds {}

export type Kind = keyof Kinds;

export type NoEvidence = Record<never, never>;

/** The fields that mean the same in all kinds, so that the engine can read them. */
export interface Stated {
  readonly kind: Kind;
  readonly subject?: Ref | undefined;
  /** A message of a simulated program, uncut. */
  readonly error?: string | undefined;
}

/** What a rule has seen: a kind with its evidence. */
export type Statement<K extends Kind = Kind> = { [Each in K]: { readonly kind: Each } & Readonly<Kinds[Each]> }[K] &
  Stated;

/** A problem and its causes: a tree whose leaves are inputs, because nothing breaks by itself in the simulation. */
export interface Finding extends Stated {
  /** Virtual time; set for inputs. */
  readonly atUs?: number;
  /** The index in the input log; set for inputs. */
  readonly input?: number;
  /** An input is only a suspect until this is set. */
  readonly isProven?: boolean;
  /** True for additional information that is no cause, such as what replaced a removed flag. */
  readonly isRemark?: boolean;
  /** Set if it tells of a recent failure, which counts only if it happens again in a copy of the world that runs ahead. */
  readonly mustRecur?: boolean;
  /** Set if only a copy that runs ahead has shown it so far. */
  readonly inSeconds?: number;
  /** Set if the name of its subject is ambiguous without the namespace. */
  readonly hasNamesake?: boolean;
  /** The real command that shows what it says. */
  readonly command?: string;
  /** Set on a remark that tells one step of a request. `depth` counts the servers whose calls have led there. */
  readonly hop?: {
    readonly kind: 'name' | 'address' | 'rule' | 'policy' | 'pod' | 'port' | 'route' | 'call' | 'answer';
    readonly isOk: boolean;
    readonly depth: number;
  };
  readonly because: readonly Finding[];
}

export type Findings = readonly (Finding | undefined)[];

/** The printer gives a sentence its references and inner statements as text. */
type Worded<Value> = Value extends Ref | { readonly kind: Kind }
  ? string
  : Value extends readonly (Ref | { readonly kind: Kind })[]
    ? readonly string[]
    : Value;

/** The sentence for each of these kinds, in one language. */
export type Sentences<Own> = {
  readonly [K in keyof Own]:
    | string
    | ((evidence: { readonly [Field in keyof Own[K]]: Worded<Own[K][Field]> }) => string);
};

export function finding(statement: Statement, ...because: Findings): Finding {
  return { ...statement, because: because.filter((cause) => cause !== undefined) };
}

/** Gives access to the evidence. `Finding` is no union of all kinds, because the type checker cannot combine unions of that size. */
export function isKind<Found extends Stated, K extends Kind>(
  found: Found | undefined,
  ...kinds: readonly K[]
): found is Found & Statement<K> {
  return kinds.some((kind) => kind === found?.kind);
}

/** The newest of several suspects. */
export function latest(...findings: Findings): Finding | undefined {
  return findings.reduce((last, one) => ((one?.atUs ?? -1) > (last?.atUs ?? -1) ? one : last), undefined);
}
