/** CronJob controller: creates a Job at each scheduled time. Models pkg/controller/cronjob/cronjob_controllerv2.go. */
import { parseCron } from '../../../lib/time/cron-schedule.ts';
import { offsetText } from '../../../lib/time/local-time.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { zoneOffsetMs } from '../../../lib/time/time-zones.ts';
import { dueTime, untilNextMs } from '../../api/cronjob-schedule.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { CronJob, Job, ObjectReference } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { controllerKeys } from '../workloads/claim.ts';
import { controllerOf, ownerReference } from '../workloads/pods.ts';
import { finishedCondition } from './job-status.ts';

const SCHEDULED = 'batch.kubernetes.io/cronjob-scheduled-timestamp';

/**
 * Key → the CronJob before its schedule changed. The next start then waits for the next time of the old or the new schedule, or for another
 * change. @source updateCronJob
 */
type Own = Map<string, CronJob>;

export const cronJobController = defineController({
  name: 'cronjob-controller',
  account: 'cronjob-controller',
  watches: ['cronjobs', 'jobs'],
  workers: 5,
  workersFlag: 'concurrent-cron-job-syncs',
  createOwn: (): Own => new Map(),
  keysOf(change, view) {
    if (change.resource === 'jobs') return controllerKeys(change, 'CronJob');
    const { old, object } = change;
    if (old !== undefined && (old.spec.schedule !== object.spec.schedule || old.spec.timeZone !== object.spec.timeZone))
      view.own.set(change.key, old);
    return [change.key];
  },
  reconcile,
});

type Status = NonNullable<CronJob['status']>;

interface Start extends ReconcileResult {
  /** Active Jobs to delete first. */
  readonly replaced?: readonly Job[];
}

function reconcile(key: string, view: View<Own>): ReconcileResult {
  const before = view.own.get(key);
  view.own.delete(key);
  const cronJob = view.get('cronjobs', key);
  if (cronJob === undefined) return NOTHING_TO_DO;
  const jobs = view
    .byIndex('jobs', 'byOwner', cronJob.metadata.uid ?? '')
    .filter((job) => controllerOf(job)?.uid === cronJob.metadata.uid);
  const { status: seen, events } = bookkeeping(cronJob, jobs, view);
  const leaving = cronJob.metadata.deletionTimestamp !== undefined;
  const known = { ...cronJob, status: seen };
  let plan: Start = NOTHING_TO_DO;
  if (!leaving) plan = before === undefined ? start(known, jobs, view) : waitForEither([before, known], view.nowMs);
  const { replaced = [] } = plan;
  const writes = [...cleanUp(cronJob, jobs), ...replaced.map((job) => remove(cronJob, job))];
  const status = replaced.length === 0 ? seen : { ...seen, active: [] };
  if (!semanticEqual(status, cronJob.status)) {
    const path = `${objectPath('cronjobs', cronJob)}/status`;
    writes.push({ request: { method: 'PUT', path, body: { ...cronJob, status } }, tolerate: [404] });
  }
  writes.push(...plan.writes);
  return { writes, events: [...events, ...(plan.events ?? [])], requeueAfterMs: plan.requeueAfterMs };
}

/** The status: active Jobs, and when the last one was scheduled and last succeeded. */
function bookkeeping(cronJob: CronJob, jobs: readonly Job[], view: View): { status: Status; events: EventSpec[] } {
  const about = referenceTo(cronJob);
  const events: EventSpec[] = [];
  const say = (type: EventSpec['type'], reason: string, message: string) =>
    events.push({ about, type, reason, message });
  let active = [...(cronJob.status?.active ?? [])];
  let lastScheduleMs = parseTime(cronJob.status?.lastScheduleTime);
  let lastSuccessfulTime = cronJob.status?.lastSuccessfulTime;
  for (const job of jobs) {
    const { name, uid, annotations } = job.metadata;
    const listed = active.some((reference) => reference.uid === uid);
    const finished = finishedCondition(job);
    const dueMs = parseTime(annotations?.[SCHEDULED]);
    const isNew = dueMs !== undefined && dueMs > (lastScheduleMs ?? 0);
    if (isNew) lastScheduleMs = dueMs;
    if (finished === undefined) {
      if (listed) continue;
      if (isNew) active.push(jobReference(job));
      else say('Warning', 'UnexpectedJob', `Saw a job that the controller did not create or forgot: ${name}`);
      continue;
    }
    if (listed || isNew) {
      active = active.filter((reference) => reference.uid !== uid);
      say('Normal', 'SawCompletedJob', `Saw completed job: ${name}, condition: ${finished.type}`);
    }
    const ended = finished.type === 'Complete' ? job.status?.completionTime : undefined;
    if (ended !== undefined && ended > (lastSuccessfulTime ?? '')) lastSuccessfulTime = ended;
  }
  for (const reference of [...active]) {
    if (activeJob(reference, view) !== undefined) continue;
    say('Normal', 'MissingJob', `Active job went missing: ${reference.name}`);
    active.splice(active.indexOf(reference), 1);
  }
  const status: Status = {
    ...(active.length === 0 ? {} : { active }),
    ...(lastScheduleMs === undefined ? {} : { lastScheduleTime: formatTime(lastScheduleMs) }),
    ...(lastSuccessfulTime === undefined ? {} : { lastSuccessfulTime }),
  };
  return { status, events };
}

/** A Job stays active as long as it exists, even if it has lost its owner. */
function activeJob({ namespace, name }: ObjectReference, view: View): Job | undefined {
  return view.get('jobs', `${namespace}/${name}`);
}

function jobReference({ apiVersion, kind, metadata }: Job): ObjectReference {
  const { name, namespace, uid, resourceVersion } = metadata;
  return { kind, namespace, name, uid, apiVersion, resourceVersion };
}

function waitForEither(versions: readonly CronJob[], nowMs: number): ReconcileResult {
  const waits = versions.flatMap((cronJob) => {
    const parsed = parseCron(cronJob.spec.schedule, cronJob.spec.timeZone);
    return (parsed.ok ? untilNextMs(cronJob, parsed.schedule, nowMs) : undefined) ?? [];
  });
  return { writes: [], requeueAfterMs: waits.length === 0 ? undefined : Math.min(...waits) };
}

/** @source syncCronJob */
function start(cronJob: CronJob, jobs: readonly Job[], view: View): Start {
  const about = referenceTo(cronJob);
  const { spec } = cronJob;
  const warn = (reason: string, message: string): ReconcileResult => ({
    writes: [],
    events: [{ about, type: 'Warning', reason, message }],
  });
  if (spec.suspend === true) return NOTHING_TO_DO;
  const parsed = parseCron(spec.schedule, spec.timeZone);
  if (!parsed.ok)
    return warn('UnparseableSchedule', `unparseable schedule: ${JSON.stringify(spec.schedule)} : ${parsed.error}`);
  const { schedule } = parsed;
  const requeueAfterMs = untilNextMs(cronJob, schedule, view.nowMs);
  if (requeueAfterMs === undefined) {
    const problem = 'time difference between two schedules is less than 1 second';
    return warn('InvalidSchedule', `invalid schedule: ${spec.schedule} : ${problem}`);
  }
  const { atMs, missedMany } = dueTime(cronJob, schedule, view.nowMs);
  const events: EventSpec[] = [];
  if (missedMany) {
    const message = 'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';
    events.push({ about, type: 'Warning', reason: 'TooManyMissedTimes', message });
  }
  const later = (event?: Omit<EventSpec, 'about'>): ReconcileResult => ({
    writes: [],
    events: event === undefined ? events : [...events, { about, ...event }],
    requeueAfterMs,
  });
  if (atMs === undefined) return later();
  const name = jobName(cronJob, atMs);
  const active = cronJob.status?.active ?? [];
  const started =
    parseTime(cronJob.status?.lastScheduleTime) === atMs || jobs.some(({ metadata }) => metadata.name === name);
  if (started) return later();
  if (spec.concurrencyPolicy === 'Forbid' && active.length > 0) {
    const message = 'Not starting job because prior execution is running and concurrency policy is Forbid';
    return later({ type: 'Normal', reason: 'JobAlreadyActive', message });
  }
  const replaced = spec.concurrencyPolicy === 'Replace' ? active.flatMap((job) => activeJob(job, view) ?? []) : [];
  return { writes: [create(cronJob, name, atMs)], replaced, events, requeueAfterMs };
}

/** The name contains the scheduled minute, so that no start is made twice. */
function jobName(cronJob: CronJob, atMs: number): string {
  return `${cronJob.metadata.name}-${Math.floor(atMs / 60_000)}`;
}

/** The Job for the start at this time. */
export function jobOf(cronJob: CronJob, atMs: number, name = jobName(cronJob, atMs)) {
  const { metadata, spec } = cronJob.spec.jobTemplate;
  const { namespace } = cronJob.metadata;
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace,
      ...(metadata?.labels === undefined ? {} : { labels: metadata.labels }),
      annotations: { ...metadata?.annotations, [SCHEDULED]: formatInZone(atMs, cronJob.spec.timeZone) },
      ownerReferences: [ownerReference(cronJob)],
    },
    spec,
  };
}

/** RFC 3339 with the zone's offset, such as `2026-01-01T09:00:00+09:00`. */
function formatInZone(atMs: number, zone: string | undefined): string {
  const offsetMs = zoneOffsetMs(zone, atMs) ?? 0;
  return offsetMs === 0 ? formatTime(atMs) : formatTime(atMs + offsetMs).replace('Z', offsetText(offsetMs, ':'));
}

function create(cronJob: CronJob, name: string, atMs: number): Write {
  const { namespace } = cronJob.metadata;
  const body = jobOf(cronJob, atMs, name);
  const about = referenceTo(cronJob);
  return {
    request: { method: 'POST', path: collectionPath('jobs', namespace), body },
    tolerate: [409],
    event: { about, type: 'Normal', reason: 'SuccessfulCreate', message: `Created job ${name}` },
    failureEvent: { about, type: 'Warning', reason: 'FailedCreate', message: 'Error creating job: {error}' },
  };
}

function remove(cronJob: CronJob, job: Job): Write {
  const about = referenceTo(cronJob);
  const body = { propagationPolicy: 'Background', preconditions: { uid: job.metadata.uid } };
  return {
    request: { method: 'DELETE', path: objectPath('jobs', job), body },
    tolerate: [404, 409],
    event: { about, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted job ${job.metadata.name}` },
    failureEvent: { about, type: 'Warning', reason: 'FailedDelete', message: 'Deleted job: {error}' },
  };
}

/** Deletes the oldest finished Jobs beyond the history limits. */
function cleanUp(cronJob: CronJob, jobs: readonly Job[]): Write[] {
  const { successfulJobsHistoryLimit, failedJobsHistoryLimit } = cronJob.spec;
  const surplus = (type: string, limit: number | undefined): Job[] => {
    if (limit === undefined) return [];
    const finished = jobs.filter((job) => finishedCondition(job)?.type === type);
    finished.sort((a, b) => startMs(a) - startMs(b) || (a.metadata.name < b.metadata.name ? -1 : 1));
    return finished.slice(0, Math.max(0, finished.length - limit));
  };
  const old = [...surplus('Complete', successfulJobsHistoryLimit), ...surplus('Failed', failedJobsHistoryLimit)];
  return old
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .map((job) => ({ ...remove(cronJob, job), continueOnError: true }));
}

/** A Job that never started sorts last. */
function startMs({ status }: Job): number {
  return parseTime(status?.startTime) ?? Number.MAX_SAFE_INTEGER;
}
