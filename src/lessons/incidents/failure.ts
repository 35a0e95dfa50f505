import type { LocalizedText } from '../texts/localized-text.ts';

/** docs/INCIDENTS.md promises these names. */
export type CheckName = 'visitors' | 'data' | 'release' | 'fences' | 'changes' | 'short-cuts' | 'cluster' | 'morning';

export interface Failure {
  readonly check: CheckName;
  readonly detail: LocalizedText;
}

/** The parts of the night that are left out where a pack's own cure fails them, or where an exam does not ask for them. */
export type Demand = 'records' | 'strangers' | 'cluster' | 'pods' | 'reboots' | 'hours';

/** A failure in the night. */
export interface Shortfall extends Failure {
  /** Undefined if every incident demands it. */
  readonly demand?: Demand | undefined;
}
