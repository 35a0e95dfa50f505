import type { Health } from '../../../words/health.ts';
import type { Frame, Statement } from '../frame.ts';

export interface ApiServerCloseUp extends Frame {
  readonly of: 'apiServer';
  /** The text is empty for one that serves. */
  readonly servers: readonly (Statement & { readonly host: string })[];
  /** Why etcd can store nothing; undefined if it can. */
  readonly storageFault: string | undefined;
  /** The last one is etcd. */
  readonly gates: readonly GateNames[];
  /** Oldest first. The last one has rank 0. */
  readonly rows: readonly RequestRow[];
  readonly whenEmpty: string;
  /** The name of the place from which requests come. */
  readonly client: string;
  /** In a replay, the index of the gate that acts on the row of rank 0. */
  readonly lit: number | undefined;
}

export interface GateNames {
  /** Its place in the page. */
  readonly key: string;
  /** Longest first: `authentication`, `authn`. */
  readonly names: readonly string[];
  /** `who are you?` */
  readonly question: string;
}

export interface RequestRow {
  readonly id: number;
  /** A small room shows the lowest ranks. The headline is about rank 0. */
  readonly rank: number;
  readonly verb: string;
  /** `configmap`, `cm`: longest first. */
  readonly kinds: readonly string[];
  readonly name: string;
  readonly count: number;
  /** It has succeeded, and could not now: the API server or etcd has stopped since. */
  readonly isOutdated: boolean;
  readonly user: string;
  /** The machine whose API server took it; empty if there is only one. */
  readonly server: string;
  /** The gates that it has left behind. It ends at the next one. */
  readonly marks: readonly Mark[];
  /** The texts are longest first. */
  readonly end: { readonly health: Health; readonly sign: string; readonly texts: readonly string[] };
  /** Why it was refused, what was changed in it, or who has heard of it; may be empty. */
  readonly detail: string;
}

export type Mark = 'passed' | 'changed' | 'skipped';

export const markSigns: Readonly<Record<Mark, string>> = { passed: '✓', changed: '✓+', skipped: '' };

/** The index of the gate below which the user's name stands. */
export const userGate = 1;
