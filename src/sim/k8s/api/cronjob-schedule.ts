/** CronJob schedule times: the most recent missed start, and the next one. Models pkg/controller/cronjob/utils.go. */
import { type CronSchedule, nextCronTime } from '../../lib/time/cron-schedule.ts';
import { parseTime } from '../../lib/time/time.ts';
import type { CronJob } from './types.ts';

/** Added to the requeue delay, so that the scheduled time has passed for certain. */
const DELTA_MS = 100;
const MANY = 100;

export interface DueRun {
  /** Most recent scheduled time since the last start, epoch ms; undefined = none. */
  readonly atMs: number | undefined;
  readonly missedMany: boolean;
}

export function dueTime(cronJob: CronJob, schedule: CronSchedule, nowMs: number): DueRun {
  const { startingDeadlineSeconds = Number.POSITIVE_INFINITY } = cronJob.spec;
  return mostRecentRun(schedule, Math.max(startOf(cronJob), nowMs - startingDeadlineSeconds * 1_000), nowMs);
}

/** Time until the next scheduled start; undefined if there is none. `@every` counts from the last start, not from now. */
export function untilNextMs(cronJob: CronJob, schedule: CronSchedule, nowMs: number): number | undefined {
  const fromMs = 'everyMs' in schedule ? startOf(cronJob) : nowMs;
  const next = nextCronTime(schedule, mostRecentRun(schedule, fromMs, nowMs).atMs ?? fromMs);
  return next === undefined ? undefined : next + DELTA_MS - nowMs;
}

function mostRecentRun(schedule: CronSchedule, earliestMs: number, nowMs: number): DueRun {
  const after = (ms: number) => nextCronTime(schedule, ms) ?? Number.POSITIVE_INFINITY;
  const first = after(earliestMs);
  if (nowMs < first) return { atMs: undefined, missedMany: false };
  const second = after(first);
  if (nowMs < second) return { atMs: first, missedMany: false };
  const between = second - first;
  const missed = Math.floor((nowMs - first) / between) + 1;
  // Skip ahead instead of stepping through every missed start: there may be very many.
  let latest: number | undefined;
  for (let at = after(first + (missed - 2) * between); at <= nowMs; at = after(at)) latest = at;
  return { atMs: latest, missedMany: latest !== undefined && missed > MANY };
}

function startOf({ metadata, status }: CronJob): number {
  return parseTime(status?.lastScheduleTime) ?? parseTime(metadata.creationTimestamp) ?? 0;
}
