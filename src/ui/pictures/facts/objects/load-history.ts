/** The bars of an autoscaler's chart: its load and its pods in the last minutes. */
import type { LoadSample } from '../../../../sim/cluster/observe/autoscaling.ts';

/** Long enough for a rush, and for the five minutes that an autoscaler waits after it. */
export const chartMinutes = 8;
const barCount = 15;
const barMs = (chartMinutes * 60_000) / barCount;
/** The bars above the target are full at this many times the target. */
const fullAt = 4;
/** A load just above the target must not look like the target's line. */
const leastAbove = 0.25;

/** Each row has the heights 0…1 of its bars, oldest first. A time without a measurement has the height 0. */
export interface LoadHistory {
  /** The part of the load that exceeds the target. */
  readonly above: readonly number[];
  /** The load up to the target, at which a bar is full. */
  readonly below: readonly number[];
  readonly pods: readonly number[];
  /** The highest load as a multiple of the target, and the most pods. */
  readonly peak: { readonly load: number; readonly pods: number };
}

/**
 * A bar has the highest value of its time. Its time is fixed by the clock, so a past bar moves left and keeps its height.
 * @param samples  oldest first
 * @param pods     the replicas that the workload wants now, and the number at which a bar is full
 */
export function loadHistoryOf(
  samples: readonly LoadSample[],
  nowMs: number,
  pods: { readonly present: number; readonly most: number },
): LoadHistory {
  const first = Math.floor(nowMs / barMs) - barCount + 1;
  // A sample has the replicas before the autoscaler acted on it, so the next one has those that followed.
  const known = samples.map(({ atMs, load }, index) => ({
    bar: Math.floor(atMs / barMs) - first,
    load,
    pods: samples[index + 1]?.replicas ?? pods.present,
  }));
  const bars = Array.from({ length: barCount }, (_, bar) => {
    const own = known.filter((each) => each.bar === bar);
    // The newest bar goes on from the one before it until its first measurement comes.
    const shown =
      own.length === 0 && bar === barCount - 1 ? known.filter((each) => each.bar === bar - 1).slice(-1) : own;
    const highest = (field: 'load' | 'pods') => Math.max(0, ...shown.map((each) => each[field]));
    return { load: highest('load'), pods: highest('pods'), isMeasured: shown.length > 0 };
  });
  const aboveOf = (load: number) => Math.min(1, Math.max(leastAbove, (load - 1) / (fullAt - 1)));
  return {
    above: bars.map(({ load }) => (load > 1 ? aboveOf(load) : 0)),
    below: bars.map(({ isMeasured, load }) => (isMeasured ? Math.min(1, Math.max(0.01, load)) : 0)),
    pods: bars.map((bar) => Math.min(1, bar.pods / pods.most)),
    peak: { load: Math.max(...bars.map(({ load }) => load)), pods: Math.max(...bars.map((bar) => bar.pods)) },
  };
}
