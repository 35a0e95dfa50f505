/** Types of the messages that the map shows. */
import type { Hop } from '../../../sim/cluster/observe/hops.ts';

export interface TrafficView {
  /** Messages in transit, all sent by one part at the same time. */
  readonly flying: readonly Hop[];
  /** Their progress from 0 (just sent) to 1 (arrived). */
  readonly progress: number;
  /** Messages that have arrived, newest last. */
  readonly arrived: readonly (Hop & { readonly atUs: number })[];
  /** Connections used recently, as `from>to`, at speeds too fast to show single messages. */
  readonly busy: ReadonlySet<string>;
  /** Set while `slowly` plays. */
  readonly replayed?: ReplayedHop;
}

/** The hop of a story that is on screen. It may send several messages, or none. */
export interface ReplayedHop {
  /** Counts from 0. */
  readonly index: number;
  readonly count: number;
  /** Plain text. */
  readonly sentence: string;
  /** Who acts: `kubectl`, programs as `HOST/PROGRAM` or `PROGRAM`, or the names of machines. */
  readonly actors: readonly string[];
  /** The objects on which they act, as `KIND/NAMESPACE/NAME`. */
  readonly targets: readonly string[];
}
