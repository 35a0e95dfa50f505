import type { Health } from '../../health.ts';
import type { Frame, Statement } from '../frame.ts';

export interface EtcdCloseUp extends Frame {
  readonly of: 'etcd';
  readonly members: readonly Member[];
  /** One for each pair of members, by their positions. */
  readonly wires: readonly Wire[];
  /** `3 of 3 can vote`, `2 are a majority` */
  readonly majority: Statement & { readonly rule: string };
  readonly logTitle: string;
  /** The newest entries, oldest first. */
  readonly entries: readonly LogEntry[];
  readonly legend: Readonly<Record<'commit' | 'committed' | 'conflict' | 'routine' | 'term' | 'written', string>>;
}

export interface Member {
  readonly name: string;
  readonly health: Health;
  readonly isLeader: boolean;
  readonly role: string;
  /** `term 3` */
  readonly term: string;
  /** `voted for cp-1`, `1 of 2 votes` */
  readonly vote: string;
  /** One for each of `entries`. */
  readonly cells: readonly LogCell[];
  /** Number of `cells` before its commit point. */
  readonly committed: number;
  /** `commit 841`, `12 behind` */
  readonly progress: Statement;
}

export interface LogCell {
  readonly state: 'absent' | 'committed' | 'conflict' | 'written';
  readonly term: number;
}

export interface Wire {
  readonly from: number;
  readonly to: number;
  /** `vote`: `from` has given its vote to the candidate `to`. `leads`: `from` replicates its log to `to`. */
  readonly state: 'cut' | 'dead' | 'idle' | 'leads' | 'vote';
}

export interface LogEntry {
  readonly index: number;
  readonly what: string;
  /** A renewed lease or an Event, of which there are many. */
  readonly isRoutine: boolean;
}
