import type { Health } from '../../../words/health.ts';
import type { Frame, Statement } from '../frame.ts';

export interface EtcdCloseUp extends Frame {
  readonly of: 'etcd';
  /** `revisions`: the history of the keys is drawn in place of the members. */
  readonly topic: 'log' | 'revisions';
  /** `etcd · term 3` */
  readonly title: string;
  readonly members: readonly Member[];
  /** One for each pair of members, by their positions. */
  readonly wires: readonly Wire[];
  readonly majority: Majority;
  /** Why no write can succeed now. */
  readonly obstacle: Statement | undefined;
  /** The highest index that any member knows to be committed. */
  readonly committed: number;
  /** The entries that deserve a column of their own, the most important first. */
  readonly entries: readonly LogEntry[];
  /** The user's write, while a member holds it and no log has it. */
  readonly held: Caption | undefined;
  /** The history of the keys that the log has produced, oldest first. */
  readonly revisions: Revisions;
  /** The names of the places that are no members. */
  readonly places: Readonly<Record<'client' | 'disk', string>>;
  readonly legend: Readonly<Record<'absent' | 'committed' | 'conflict' | 'run' | 'written', string>>;
}

/** Counts the connected voters; in a step of a replay, the votes or the copies of an entry. */
export interface Majority {
  readonly health: Health;
  readonly count: number;
  readonly needed: number;
  readonly voters: number;
  /** `2 connected, 2 needed`, in at most 22 cells. */
  readonly text: string;
}

export interface Revisions {
  readonly title: string;
  readonly spans: readonly RevisionSpan[];
  /** One for each kind of client, those in trouble first. */
  readonly readers: readonly Reader[];
}

export interface Reader extends Statement {
  /** `kubelet ×4` */
  readonly name: string;
  /** Where its revision lies. */
  readonly span: RevisionSpan['kind'];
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
  readonly host: string;
  readonly health: Health;
  readonly isLeader: boolean;
  readonly role: string;
  /** `term 3` */
  readonly term: string;
  /** `voted cp-1`, `1 of 2 votes` */
  readonly vote: string;
  /** Indexes in its log. The entries after `agreed` conflict with a newer log. */
  readonly log: { readonly committed: number; readonly agreed: number; readonly last: number };
  /** Its election timer. A leader, a learner and a stopped member have none. */
  readonly timer: Timer | undefined;
  /** What it does, or what is wrong with it. */
  readonly remark: Statement;
  /** Its part in the messages of the leader or a candidate, or in those of a replay's step. */
  readonly signal: 'gets' | 'misses' | 'sends' | undefined;
  /** It acts in this step of a replay. */
  readonly isLit: boolean;
}

export interface Timer {
  /** The share that is left, from 0 to 1. Heartbeats keep it at 1. */
  readonly left: number;
  /** `timer`, and the time that is left: `1.57 s` */
  readonly name: string;
  readonly text: string;
}

export interface Wire {
  readonly from: number;
  readonly to: number;
  /** `vote`: `from` has given its vote to the candidate `to`. `leads`: `from` replicates its log to `to`. */
  readonly state: 'cut' | 'dead' | 'idle' | 'leads' | 'vote';
  /** Only for `leads`: the simulated second of the last heartbeat. */
  readonly heartbeat?: number;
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
  /** The term in which a leader added it: `term 3` */
  readonly term: string;
  /** It only fills the room before the others, and gets no caption. */
  readonly isFiller: boolean;
}
