import type { Frame, PodTile, Statement } from '../frame.ts';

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
