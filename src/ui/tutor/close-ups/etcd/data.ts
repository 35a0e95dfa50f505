import type { Health } from '../../health.ts';
import type { Frame, Statement } from '../frame.ts';

export interface EtcdCloseUp extends Frame {
  readonly of: 'etcd';
  /** `etcd · term 3` */
  readonly title: string;
  readonly members: readonly Member[];
  /** One for each pair of members, by their positions. */
  readonly wires: readonly Wire[];
  /** `3 of 3 can vote`, `majority: 2`, and both in at most 22 cells. */
  readonly majority: Statement & { readonly rule: string; readonly brief: string };
  /** Why no write can succeed now. */
  readonly obstacle: Statement | undefined;
  /** The highest index that any member knows to be committed. */
  readonly committed: number;
  /** The entries that deserve a column of their own, the most important first. */
  readonly entries: readonly LogEntry[];
  /** The user's write, while a member holds it and no log has it. */
  readonly held: Caption | undefined;
  /** The history of the keys that the log has produced, oldest first. */
  readonly revisions: { readonly title: string; readonly spans: readonly RevisionSpan[] };
  readonly legend: Readonly<Record<'absent' | 'committed' | 'conflict' | 'run' | 'written', string>>;
}

export interface RevisionSpan {
  /** `ahead`: clients have seen these revisions, and a restore has taken them back. */
  readonly kind: 'ahead' | 'compacted' | 'kept';
  readonly label: string;
  /** Its last revision: `405`, `443 now` */
  readonly end: string;
}

export interface Member {
  readonly name: string;
  readonly health: Health;
  readonly isLeader: boolean;
  readonly role: string;
  /** `term 3` */
  readonly term: string;
  /** `voted cp-1`, `1 of 2 votes` */
  readonly vote: string;
  /** Indexes in its log. The entries after `agreed` conflict with a newer log. */
  readonly log: { readonly committed: number; readonly agreed: number; readonly last: number };
  /** What it does, or what is wrong with it. */
  readonly remark: Statement;
  /** Its part in the messages of the leader or a candidate, or in those of a replay's step. */
  readonly signal: 'gets' | 'misses' | 'sends' | undefined;
  /** It acts in this step of a replay. */
  readonly isLit: boolean;
}

export interface Wire {
  readonly from: number;
  readonly to: number;
  /** `vote`: `from` has given its vote to the candidate `to`. `leads`: `from` replicates its log to `to`. */
  readonly state: 'cut' | 'dead' | 'idle' | 'leads' | 'vote';
}

export type EntryState = 'absent' | 'committed' | 'conflict' | 'written';

export interface Caption {
  readonly index?: number;
  readonly state: EntryState;
  /** `put configmaps/default/hello` */
  readonly what: string;
  /** `1 of 3 has it, 2 needed` */
  readonly status: string;
}

export interface LogEntry extends Caption {
  readonly index: number;
  /** It only fills the room before the others, and gets no caption. */
  readonly isFiller: boolean;
}
