/** Explains Jobs and CronJobs that fail, autoscalers without metrics, and APIServices that are not available. */

import { isTrue, objectNamed, objectsOf } from '../cluster/observe/objects.ts';
import type { CronJob, KubeObject, Pod } from '../k8s/api/types.ts';
import { nextTime } from '../k8s/controllers/jobs/cronjob-schedule.ts';
import { wallMs } from '../kernel/kernel.ts';
import { parseCron } from '../lib/time/cron-schedule.ts';
import { whyNoInstance } from './control-plane/components.ts';
import { failedCreation, inputsOnRefusal } from './control-plane/refusals.ts';
import { type Case, distinct, type Finding, finding, nameOf, once, shorten } from './finding.ts';
import { inputOnServers, latest } from './past-inputs.ts';
import { LAST_APPLIED } from './then-and-now.ts';
import { inputOnOwner, lastEvent } from './workloads/owners.ts';
import { whyPod } from './workloads/pods.ts';
import { whyBackend } from './workloads/workloads.ts';

interface Conditional extends KubeObject {
  readonly spec?: { readonly suspend?: boolean };
  readonly status?: {
    readonly failed?: number;
    readonly startTime?: string;
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly reason?: string;
      readonly message?: string;
    }[];
  };
}

/** @returns undefined while no pod has failed, and once the Job is complete */
export function whyJob(the: Case, job: Conditional): Finding | undefined {
  const { namespace = '', name, uid } = job.metadata;
  return once(the, `job ${namespace}/${name}`, () => {
    if (job.spec?.suspend === true) return finding((words) => words.suspended(`job/${name}`), inputOnOwner(the, job));
    if (isTrue(job, 'Complete')) return undefined;
    const manager = job.status?.startTime === undefined ? whyNoInstance(the, 'kube-controller-manager') : undefined;
    if (manager !== undefined) return finding((words) => words.notActedUpon(`job/${name}`), manager);
    const end = job.status?.conditions?.find(({ type, status }) => type === 'Failed' && status === 'True');
    const refused = end === undefined ? failedCreation(the, job) : undefined;
    if (refused !== undefined)
      return finding((words) => words.podsRefused(`job/${name}`, refused), ...inputsOnRefusal(the, job, refused));
    const pods = (objectsOf(the.state, 'pods', namespace) as Pod[]).filter(({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
    const causes = distinct(pods.map((pod) => whyPod(the, pod)));
    const failed = job.status?.failed ?? 0;
    if (end === undefined && failed === 0 && causes.length === 0) return undefined;
    return finding(
      (words) =>
        end === undefined ? words.jobFails(`job/${name}`, failed) : words.jobGaveUp(`job/${name}`, end.message ?? ''),
      ...(causes.length > 0 ? causes : [inputOnOwner(the, job)]),
    );
  });
}

/** A CronJob is well again once a later Job has completed. */
export function whyCronJob(the: Case, object: Conditional): Finding | undefined {
  const subject = nameOf(object);
  if (object.spec?.suspend === true) return finding((words) => words.suspended(subject), inputOnOwner(the, object));
  const manager = whyNoInstance(the, 'kube-controller-manager');
  if (manager !== undefined) return finding((words) => words.noJobs(subject), manager);
  const refused = failedCreation(the, object);
  if (refused !== undefined)
    return finding((words) => words.jobsRefused(subject, refused), ...inputsOnRefusal(the, object, refused));
  // Their names end with the scheduled time, so the newest is the last.
  const jobs = objectsOf(the.state, 'jobs', object.metadata.namespace).filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid }) => uid === object.metadata.uid),
  );
  const last = jobs.findLast((job) => isTrue(job, 'Complete') || whyJob(the, job) !== undefined);
  const cause = last && whyJob(the, last);
  return cause === undefined
    ? whySkipped(the, object as CronJob)
    : finding((words) => words.lastJobFails(subject), cause);
}

/** A long Job may outlast a run or two. */
const MOST_SKIPPED = 2;

function whySkipped(the: Case, cronJob: CronJob): Finding | undefined {
  const { spec, status } = cronJob;
  const parsed = parseCron(spec.schedule);
  const job = status?.active?.[0]?.name;
  if (spec.concurrencyPolicy !== 'Forbid' || job === undefined || !parsed.ok) return undefined;
  let dueMs = Date.parse(status?.lastScheduleTime ?? '');
  for (let i = 0; i <= MOST_SKIPPED && dueMs > 0; i++)
    dueMs = nextTime(parsed.schedule, dueMs, spec.timeZone ?? undefined);
  if (!(dueMs < wallMs(the.state, 'laptop'))) return undefined;
  return finding((words) => words.skipsRuns(nameOf(cronJob), job), inputOnOwner(the, cronJob));
}

/** Helm keeps each revision of a release in a Secret. One that stays pending blocks all upgrades. */
export function whyReleases(the: Case): readonly Finding[] {
  const secrets = objectsOf(the.state, 'secrets').filter(({ metadata }) => metadata.labels?.['owner'] === 'helm');
  return secrets.flatMap((secret) => {
    const { namespace, labels: { name = '', version = '', status = '' } = {} } = secret.metadata;
    const next = objectNamed(the.state, `secret/${namespace}/sh.helm.release.v1.${name}.v${Number(version) + 1}`);
    if (next !== undefined || !status.startsWith('pending-')) return [];
    return finding((words) => words.releaseStuck(name, version, status), inputOnOwner(the, secret));
  });
}

/** The autoscaler reports in its conditions why it does not scale. */
export function whyAutoscaler(the: Case, object: Conditional): Finding | undefined {
  const { kind, name: scaled } = (object.spec as { scaleTargetRef: { kind: string; name: string } }).scaleTargetRef;
  const target = objectNamed(the.state, `${kind}/${object.metadata.namespace}/${scaled}`);
  const undone = target && whyUndone(the, object, target);
  if (undone !== undefined) return undone;
  const idle = object.status?.conditions?.find(({ type, status, reason }) =>
    type === 'ScalingLimited' ? reason === 'TooManyReplicas' : status === 'False',
  );
  if (idle === undefined) return undefined;
  const name = `horizontalpodautoscaler/${object.metadata.name}`;
  const message = idle.message ?? idle.type;
  const cause = message.includes('resource metrics API') ? whyNoMetricsApi(the) : undefined;
  const blamed = message.includes('missing request') && target !== undefined ? target : object;
  return finding((words) => words.says(name, message), cause ?? inputOnOwner(the, blamed));
}

/** The autoscaler has had to scale to the same size again, and the target's manifest has a number of its own. */
function whyUndone(the: Case, autoscaler: KubeObject, target: KubeObject): Finding | undefined {
  const [, replicas] = /"spec":\{[^{]*"replicas":(\d+)/.exec(target.metadata.annotations?.[LAST_APPLIED] ?? '') ?? [];
  const repeated = lastEvent(
    the,
    autoscaler,
    ({ reason, count }) => reason === 'SuccessfulRescale' && (count ?? 0) > 1,
  );
  if (replicas === undefined || repeated === '') return undefined;
  return finding(
    (words) => words.scalingUndone(nameOf(autoscaler), nameOf(target), replicas),
    inputOnOwner(the, target),
  );
}

function whyNoMetricsApi(the: Case): Finding | undefined {
  const api = objectNamed(the.state, 'apiservice/v1beta1.metrics.k8s.io');
  if (api === undefined) return finding((words) => words.noMetricsApi);
  return whyServerOf(the, api);
}

/** While an APIService is not available, discovery is incomplete and no namespace can be deleted. */
export function whyApiService(the: Case, api: Conditional): Finding | undefined {
  const down = api.status?.conditions?.find(({ type, status }) => type === 'Available' && status === 'False');
  if (down === undefined) return undefined;
  return finding(
    (words) => words.notAvailable(nameOf(api), shorten(down.message ?? '')),
    whyServerOf(the, api) ?? latest(inputOnOwner(the, api), inputOnServers(the, /front-proxy|\/kube-apiserver\./)),
  );
}

function whyServerOf(the: Case, api: KubeObject): Finding | undefined {
  const { service } = api['spec'] as { readonly service?: { readonly namespace: string; readonly name: string } };
  return service && whyBackend(the, api, service);
}

/** Operators say in the condition Ready of their custom resources what they wait for. */
export function whyNotReady(the: Case, object: Conditional): Finding | undefined {
  const failed = object.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False');
  const input = failed && inputOnOwner(the, object);
  return input && finding((words) => words.says(nameOf(object), shorten(failed?.message || 'Ready=False')), input);
}
