/** Back-off before a failed pod of a Job is replaced: 10 s, doubling, up to 10 min. Models pkg/controller/job/backoff_utils.go. */
import { parseTime } from '../../../lib/time/time.ts';
import type { Pod } from '../../api/types.ts';
import { sidecarStatuses } from '../workloads/pods.ts';

const FIRST_MS = 10_000;
const MAX_MS = 600_000;

/** Back-off state of a Job; lost when the process restarts, as in the real one. */
export interface Backoff {
  failures: number;
  lastFailureMs: number;
  /** Uids of pods already counted. */
  readonly counted: Set<string>;
}

export function createBackoff(): Backoff {
  return { failures: 0, lastFailureMs: 0, counted: new Set() };
}

/** Counts newly finished pods. A success resets the count. */
export function countEnded(backoff: Backoff, succeeded: readonly Pod[], failed: readonly Pod[]): void {
  const isNew = (pod: Pod) => !backoff.counted.has(pod.metadata.uid ?? '');
  const successes = succeeded.filter(isNew);
  const failures = failed.filter(isNew).map(finishedMs);
  for (const pod of [...succeeded, ...failed]) backoff.counted.add(pod.metadata.uid ?? '');
  let counting = failures;
  if (successes.length > 0) {
    const lastSuccessMs = Math.max(...successes.map(finishedMs));
    backoff.failures = 0;
    backoff.lastFailureMs = 0;
    counting = failures.filter((at) => at > lastSuccessMs);
  }
  backoff.failures += counting.length;
  backoff.lastFailureMs = Math.max(backoff.lastFailureMs, ...counting);
}

/** Remaining back-off before the next pod is created. */
export function remainingMs(failures: number, lastFailureMs: number, nowMs: number): number {
  if (failures === 0) return 0;
  const delayMs = Math.min(MAX_MS, FIRST_MS * 2 ** Math.min(failures - 1, 10));
  return Math.max(0, delayMs - (nowMs - lastFailureMs));
}

/** When a pod finished, epoch ms: from its containers and sidecars, else its Ready condition, its deletion or its creation. */
export function finishedMs(pod: Pod): number {
  const statuses = [...(pod.status?.containerStatuses ?? []), ...sidecarStatuses(pod)];
  const ends = statuses.map((status) => parseTime(status.state?.terminated?.finishedAt));
  const known = ends.filter((end) => end !== undefined);
  if (ends.length > 0 && known.length === ends.length) return Math.max(...known);
  const unready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False');
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata;
  const deletedMs = parseTime(deletionTimestamp);
  return (
    parseTime(unready?.lastTransitionTime) ??
    (deletedMs === undefined ? undefined : deletedMs - deletionGracePeriodSeconds * 1_000) ??
    parseTime(creationTimestamp) ??
    0
  );
}
