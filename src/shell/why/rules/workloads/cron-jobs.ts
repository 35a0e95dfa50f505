/** Explains CronJobs whose runs fail, are skipped or are replaced. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { semanticEqual } from '../../../../sim/k8s/api/equal.ts';
import type { CronJob, KubeEvent, KubeObject } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { compareText, objects, record, text } from '../../../../sim/lib/fields.ts';
import { nextCronTime, parseCron } from '../../../../sim/lib/time/cron-schedule.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { type Finding, finding, type Investigation, nameOf, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, lastEvent } from '../../readers/owners.ts';
import { kubectl, shownBy } from '../../readers/places.ts';
import { whyNoInstance } from '../control-plane/components.ts';
import { failedCreation, inputsOnRefusal } from '../control-plane/refusals.ts';
import { whyJob } from './other-objects.ts';

/** A CronJob is well again once a later Job has completed. */
export function whyCronJob(context: Investigation, object: CronJob): Finding | undefined {
  const subject = refTo(context, object);
  if (object.spec?.suspend === true) return finding({ kind: 'suspended', subject }, lastChangeToOwner(context, object));
  const manager = whyNoInstance(context, 'kube-controller-manager');
  if (manager !== undefined) return finding({ kind: 'noJobs', subject }, manager);
  const refused = failedCreation(context, object);
  if (refused !== undefined)
    return finding({ kind: 'jobsRefused', subject, error: refused }, ...inputsOnRefusal(context, object, refused));
  const last = jobsOf(context, object).findLast((job) => isTrue(job, 'Complete') || whyJob(context, job) !== undefined);
  const cause = last && whyJob(context, last);
  if (last === undefined || cause === undefined) return whySkipped(context, object) ?? whyReplaced(context, object);
  const job = refTo(context, last);
  const blocks = isBlocking(object, last) ? remark({ kind: 'blocksRuns', subject: job }) : undefined;
  if (!hasEarlierTemplate(object, last)) return finding({ kind: 'lastJobFails', subject }, blocks, cause);
  if (isTrue(last, 'Failed')) return shownBy(runNow(object), remark({ kind: 'failedBeforeChange', subject, job }));
  const old = shownBy(kubectl('delete', last), finding({ kind: 'oldJob', subject: job }, blocks));
  return finding({ kind: 'lastJobFails', subject }, old, cause);
}

/** Oldest first. */
export function jobsOf({ state }: Investigation, { metadata: { namespace, uid } }: KubeObject): readonly KubeObject[] {
  return objectsOf(state, 'jobs', namespace)
    .filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.uid === uid))
    .sort((one, other) => compareText(one.metadata.creationTimestamp ?? '', other.metadata.creationTimestamp ?? ''));
}

/** Whether the CronJob starts no other Job while this one exists. */
export function isBlocking(cronJob: KubeObject, job: KubeObject): boolean {
  const isActive = objects(cronJob, 'status', 'active').some((each) => text(each, 'name') === job.metadata.name);
  return isActive && text(cronJob, 'spec', 'concurrencyPolicy') === 'Forbid';
}

/** The command that creates `testJobOf`. */
export function runNow(cronJob: KubeObject): string {
  return kubectl('create', testJobOf(cronJob), `--from=${nameOf(cronJob)}`).replace('job/', 'job ');
}

/** A Job from the present template, as `kubectl create job --from` makes it. */
export function testJobOf(cronJob: KubeObject): KubeObject {
  const { apiVersion, kind } = cronJob;
  const { name, namespace = '', uid = '' } = cronJob.metadata;
  const ownerReferences = [{ apiVersion, kind, name, uid, controller: true }];
  const metadata = { name: `${name}-test`, namespace, ownerReferences };
  return { apiVersion, kind: 'Job', metadata, spec: record(cronJob, 'spec', 'jobTemplate', 'spec') };
}

/** A Job also has defaults and labels that the template lacks. */
function hasEarlierTemplate(cronJob: KubeObject, job: KubeObject): boolean {
  const [wanted, own] = [record(cronJob, 'spec', 'jobTemplate', 'spec'), record(job, 'spec')];
  const differs = (field: string) =>
    field === 'template'
      ? !semanticEqual(record(wanted, field, 'spec'), record(own, field, 'spec'))
      : !semanticEqual(wanted[field], own[field]);
  return (cronJob.metadata.generation ?? 1) > 1 && [...Object.keys(wanted), 'activeDeadlineSeconds'].some(differs);
}

/** A long Job may outlast a run or two. */
const MAX_SKIPPED = 2;

function whySkipped(context: Investigation, cronJob: CronJob): Finding | undefined {
  const { spec, status } = cronJob;
  const parsed = parseCron(spec.schedule, spec.timeZone ?? undefined);
  const job = status?.active?.[0]?.name;
  if (spec.concurrencyPolicy !== 'Forbid' || job === undefined || !parsed.ok) return undefined;
  let dueMs = parseTime(status?.lastScheduleTime) ?? Number.NaN;
  for (let i = 0; i <= MAX_SKIPPED && dueMs > 0; i++) dueMs = nextCronTime(parsed.schedule, dueMs) ?? Number.NaN;
  if (!(dueMs < wallMs(context.state, 'laptop'))) return undefined;
  return finding({ kind: 'skipsRuns', subject: refTo(context, cronJob), job }, lastChangeToOwner(context, cronJob));
}

/** Only Events tell of a Job that was deleted to make way for the next. Its name ends with the minute for which it was scheduled. */
function whyReplaced(context: Investigation, cronJob: CronJob): Finding | undefined {
  const { spec, status } = cronJob;
  if (spec.concurrencyPolicy !== 'Replace' || status?.active?.[0] === undefined) return undefined;
  const deleted = lastEvent(context, cronJob, ({ reason }) => reason === 'SuccessfulDelete');
  const [, job, minute] = /Deleted job (\S+-(\d+))$/.exec(deleted) ?? [];
  if (job === undefined || (parseTime(status.lastSuccessfulTime) ?? 0) >= Number(minute) * 60_000) return undefined;
  const tellsItsEnd = ({ reason, message = '' }: KubeEvent) => reason === 'SawCompletedJob' && message.includes(job);
  if (lastEvent(context, cronJob, tellsItsEnd) !== '') return undefined;
  return finding({ kind: 'replacesRuns', subject: refTo(context, cronJob), job }, lastChangeToOwner(context, cronJob));
}
