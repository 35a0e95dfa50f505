import type { Frame, PodTile, Some } from '../frame.ts';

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
