/** The five close-ups as plain data, with all their words. `ink/close-ups` lays them out in characters, and `web/close-ups` for the page. */
import type { Health } from '../health.ts';
import type { CloseUpWords } from './words-en.ts';

export interface CloseUpTab {
  readonly kind: 'closeUp';
  describe(words: CloseUpWords): CloseUp;
}

export type CloseUp = ControllerCloseUp | EtcdCloseUp | KubeletCloseUp | PacketCloseUp | SchedulerCloseUp;

export interface Statement {
  readonly health: Health;
  readonly text: string;
}

export interface Frame {
  /** The point in one sentence, which is also the text for screen readers. */
  readonly headline: Statement;
  readonly notes: readonly Statement[];
  /** Where the story goes on: subjects of the X-ray. */
  readonly links: readonly Link[];
}

export interface Link {
  readonly id: string;
  readonly label: string;
}

export interface PodTile {
  /** The pod's id in the X-ray; empty if it cannot be opened. */
  readonly id: string;
  /** The end of its name. */
  readonly label: string;
  readonly health: Health;
  readonly state: string;
  readonly isMissing: boolean;
}

/** The first items of a list that may be long. */
export interface Some<Item> {
  readonly items: readonly Item[];
  readonly more: number;
}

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

export interface SchedulerCloseUp extends Frame {
  readonly of: 'scheduler';
  readonly pod: (PodTile & { readonly name: string; readonly asks: string }) | undefined;
  readonly queue: Some<PodTile> & { readonly title: string };
  readonly filterTitle: string;
  readonly refusals: readonly Refusal[];
  /** Nodes that no scheduler has looked at for this pod. */
  readonly unjudged: Some<string>;
  /** Empty if no node is left. */
  readonly scoreTitle: string;
  /** Best first. */
  readonly ranking: Some<RankedNode>;
  readonly plugins: readonly { readonly name: string; readonly about: string }[];
}

/** The nodes that one filter has refused for the same reason. */
export interface Refusal {
  readonly plugin: string;
  readonly why: string;
  /** In the scheduler's own words. */
  readonly reason: string;
  readonly nodes: Some<string>;
}

export interface RankedNode {
  readonly name: string;
  readonly isWinner: boolean;
  /** In the order of `plugins`. */
  readonly scores: readonly number[];
  /** Undefined if it was the only one left. */
  readonly total: number | undefined;
}

export interface KubeletCloseUp extends Frame {
  readonly of: 'kubelet';
  readonly pod: PodTile | undefined;
  readonly stations: readonly Station[];
  /** The position of the pod among the stations. */
  readonly at: number;
  /** The reason why the pod does not get further, in the kubelet's own words. */
  readonly obstacle: { readonly reason: string; readonly message: string } | undefined;
  readonly backOff: BackOff | undefined;
  readonly containers: readonly { readonly name: string; readonly state: Statement; readonly facts: string }[];
}

export interface Station {
  readonly name: string;
  readonly detail: string;
  readonly state: 'ahead' | 'here' | 'passed' | 'skipped';
}

export interface BackOff {
  readonly title: string;
  /** The waits, which double. */
  readonly steps: readonly string[];
  readonly at: number;
  readonly next: string;
}

export interface PacketCloseUp extends Frame {
  readonly of: 'packet';
  /** From the caller to the Service's chain, or to where the packet is refused. */
  readonly steps: readonly PacketStep[];
  readonly branches: Some<Branch>;
  /** The latest request, if it took a way that is drawn. */
  readonly request: (Statement & { readonly id: number }) | undefined;
}

export interface PacketStep {
  readonly shape: 'caller' | 'chain' | 'end' | 'service';
  readonly name: string;
  readonly about: string;
}

export interface Branch {
  /** The probability in its rule: `0.33`. */
  readonly chance: string;
  /** This branch's share of all connections: `33 %`. */
  readonly share: string;
  /** `KUBE-SEP-…`; empty if it has no chain of its own. */
  readonly chain: string;
  /** `DNAT 10.244.1.2:80` */
  readonly target: string;
  readonly pod: PodTile;
  readonly state: 'current' | 'missing' | 'stale';
  readonly remark: string;
  readonly isLit: boolean;
}

export interface ControllerCloseUp extends Frame {
  readonly of: 'controller';
  /** Wanted, found, and the difference. */
  readonly sum: readonly (Statement & { readonly count: number })[];
  readonly sets: readonly PodSet[];
  readonly actionsTitle: string;
  /** Newest first. */
  readonly actions: readonly (Statement & { readonly when: string })[];
}

export interface PodSet {
  readonly name: string;
  /** `new · nginx:1.27` */
  readonly about: string;
  /** `wants 3, has 2` */
  readonly count: string;
  readonly isOld: boolean;
  readonly pods: Some<PodTile>;
}
