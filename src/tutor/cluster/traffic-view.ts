/** Types of the messages that the map shows. */

/** The action of a message; `text.map.hops` has the texts. */
export type HopAct =
  | 'acknowledge'
  | 'answer'
  | 'bind'
  | 'canvass'
  | 'create'
  | 'delete'
  | 'exec'
  | 'fail'
  | 'forward'
  | 'isChanged'
  | 'isGone'
  | 'isNew'
  | 'isStored'
  | 'pulse'
  | 'read'
  | 'refuse'
  | 'replicate'
  | 'report'
  | 'runtime'
  | 'store'
  | 'update'
  | 'vote';

/** A message between two parts, such as `laptop`, `cp-1/etcd` or `node-2/kubelet`. */
export interface Hop {
  readonly from: string;
  readonly to: string;
  readonly act: HopAct;
  /** For example `Pod web-x` or `RunPodSandbox web-x`; the term for elections. */
  readonly object: string;
}

export interface TrafficView {
  /** Messages in transit, all sent by one part at the same time. */
  readonly flying: readonly Hop[];
  /** Their progress from 0 (just sent) to 1 (arrived). */
  readonly progress: number;
  /** Messages that have arrived, newest last. */
  readonly arrived: readonly (Hop & { readonly atUs: number })[];
  /** Connections used recently, as `from>to`, at speeds too fast to show single messages. */
  readonly busy: ReadonlySet<string>;
}
