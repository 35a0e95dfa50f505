/** Explains Jobs that fail, autoscalers without metrics, and APIServices that are not available. */

import { isTrue, objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { has, text } from '../../../../sim/lib/fields.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { lastChangeToControlPlaneFile } from '../../changes/past-inputs.ts';
import { deepest } from '../../core/deepest.ts';
import { distinct, type Finding, finding, type Investigation, once, proven } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { examineEach } from '../../readers/floods.ts';
import { lastChangeToOwner, lastEvent, topOwnerOf } from '../../readers/owners.ts';
import { LAST_APPLIED } from '../../retired/then-and-now.ts';
import { whyNoInstance } from '../control-plane/components.ts';
import { whySwitchedOff } from '../control-plane/controllers.ts';
import { failedCreation, inputsOnRefusal } from '../control-plane/refusals.ts';
import { whyAlsoSelects } from './overlaps.ts';
import { whyPod } from './pods.ts';
import { whyBackend } from './workloads.ts';

interface ObjectWithConditions extends KubeObject {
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
export function whyJob(context: Investigation, job: ObjectWithConditions): Finding | undefined {
  const { namespace = '', name, uid } = job.metadata;
  return once(context, `job ${namespace}/${name}`, () => {
    if (job.spec?.suspend === true)
      return finding({ kind: 'suspended', subject: refTo(context, job) }, lastChangeToOwner(context, job));
    if (isTrue(job, 'Complete')) return undefined;
    const manager = job.status?.startTime === undefined ? whyNoInstance(context, 'kube-controller-manager') : undefined;
    if (manager !== undefined) return finding({ kind: 'notActedUpon', subject: refTo(context, job) }, manager);
    const end = job.status?.conditions?.find(({ type, status }) => type === 'Failed' && status === 'True');
    const refused = end === undefined ? failedCreation(context, job) : undefined;
    if (refused !== undefined)
      return finding(
        { kind: 'podsRefused', subject: refTo(context, job), error: refused },
        ...inputsOnRefusal(context, job, refused),
      );
    const pods = (objectsOf(context.state, 'pods', namespace) as Pod[]).filter(({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
    const isPast = end === undefined && hasOutlivedFailures(context, pods);
    const current = isPast ? pods.filter(({ status }) => status?.phase !== 'Failed') : pods;
    const causes = distinct(examineEach(current, (pod) => whyPod(context, pod)));
    const failed = job.status?.failed ?? 0;
    if (end === undefined && (failed === 0 || isPast) && causes.length === 0) return undefined;
    return finding(
      end === undefined
        ? { kind: 'jobFails', subject: refTo(context, job), failed }
        : { kind: 'jobGaveUp', subject: refTo(context, job), error: end.message ?? '' },
      ...(causes.length > 0 ? causes : [lastChangeToOwner(context, job)]),
    );
  });
}

/** Whether a pod has started since the last failure, and has run clearly longer than those that failed. */
function hasOutlivedFailures({ state }: Investigation, pods: readonly Pod[]): boolean {
  const states = pods.flatMap(({ status }) => status?.containerStatuses ?? []).flatMap((each) => each.state ?? []);
  const ms = (time: string | null | undefined) => parseTime(time) ?? Number.NaN;
  const failures = states.flatMap(({ terminated }) => (terminated?.exitCode ? terminated : []));
  const outlives = (startMs: number) =>
    failures.every(({ startedAt, finishedAt }) => {
      const runMs = wallMs(state, 'laptop') - startMs;
      return startMs >= ms(finishedAt) && runMs > 2 * (ms(finishedAt) - ms(startedAt)) + SETTLED_MS;
    });
  return failures.length > 0 && states.some(({ running }) => outlives(ms(running?.startedAt)));
}

const SETTLED_MS = 5_000;

/** Helm keeps each revision of a release in a Secret. One that stays pending blocks all upgrades. */
export function whyReleases(context: Investigation): readonly Finding[] {
  const secrets = objectsOf(context.state, 'secrets').filter(({ metadata }) => metadata.labels?.['owner'] === 'helm');
  return secrets.flatMap((secret) => {
    const { namespace, labels: { name = '', version = '', status = '' } = {} } = secret.metadata;
    const next = objectNamed(context.state, `secret/${namespace}/sh.helm.release.v1.${name}.v${Number(version) + 1}`);
    if (next !== undefined || !status.startsWith('pending-')) return [];
    return finding(
      { kind: 'releaseStuck', subject: { type: 'release', name }, revision: version, status },
      proven(lastChangeToOwner(context, secret)),
    );
  });
}

/** The autoscaler reports in its conditions why it does not scale. */
export function whyAutoscaler(context: Investigation, object: ObjectWithConditions): Finding | undefined {
  const { kind, name: scaled } = (object.spec as { scaleTargetRef: { kind: string; name: string } }).scaleTargetRef;
  const target = objectNamed(context.state, `${kind}/${object.metadata.namespace}/${scaled}`);
  const undone = target && whyScalingUndone(context, object, target);
  if (undone !== undefined) return undone;
  const idle = object.status?.conditions?.find(({ type, status, reason }) =>
    type === 'ScalingLimited' ? reason === 'TooManyReplicas' : type !== 'ScaledToZero' && status === 'False',
  );
  if (idle === undefined) return undefined;
  const message = idle.message ?? idle.type;
  const cause = message.includes('resource metrics API') ? whyNoMetricsApi(context) : undefined;
  if (cause === undefined && target && NO_METRICS.test(message) && hasOnlyNewPods(context, target)) return undefined;
  const blamed = message.includes('missing request') && target !== undefined ? target : object;
  const overlap = cause === undefined && target ? whyAlsoSelects(context, target, message) : undefined;
  const ofPods = target && NO_METRICS.test(message) ? context.examine(context, target) : undefined;
  const reason = deepest(cause, overlap, ofPods, lastChangeToOwner(context, blamed));
  return finding({ kind: 'says', subject: refTo(context, object), error: message }, ...new Set([reason, overlap]));
}

const NO_METRICS = /no metrics returned|did not receive metrics/;
/** metrics-server needs two scrapes of a pod, and the autoscaler one more round. */
const FIRST_METRICS_MS = 60_000;

function hasOnlyNewPods(context: Investigation, target: KubeObject): boolean {
  const isOwn = (pod: Pod) => topOwnerOf(context, pod).metadata.uid === target.metadata.uid;
  const pods = context.objects<Pod>('pods').filter((pod) => !pod.metadata.deletionTimestamp && isOwn(pod));
  const ageMs = ({ metadata }: Pod) => wallMs(context.state, 'laptop') - (parseTime(metadata.creationTimestamp) ?? 0);
  return pods.length > 0 && pods.every((pod) => ageMs(pod) < FIRST_METRICS_MS);
}

/** The autoscaler has had to scale to the same size again, and the target's manifest has a number of its own. */
function whyScalingUndone(context: Investigation, autoscaler: KubeObject, target: KubeObject): Finding | undefined {
  const [, replicas] = /"spec":\{[^{]*"replicas":(\d+)/.exec(target.metadata.annotations?.[LAST_APPLIED] ?? '') ?? [];
  const repeated = lastEvent(
    context,
    autoscaler,
    ({ reason, count }) => reason === 'SuccessfulRescale' && (count ?? 0) > 1,
  );
  if (replicas === undefined || repeated === '') return undefined;
  return finding(
    { kind: 'scalingUndone', subject: refTo(context, autoscaler), target: refTo(context, target), replicas },
    lastChangeToOwner(context, target),
  );
}

function whyNoMetricsApi(context: Investigation): Finding | undefined {
  const api = objectNamed(context.state, 'apiservice/v1beta1.metrics.k8s.io');
  if (api === undefined) return finding({ kind: 'noMetricsApi' });
  return whyServerOf(context, api);
}

/** While an APIService is not available, discovery is incomplete and no namespace can be deleted. */
export function whyApiService(context: Investigation, api: ObjectWithConditions): Finding | undefined {
  const down = api.status?.conditions?.find(({ type, status }) => type === 'Available' && status === 'False');
  if (down === undefined) return undefined;
  return finding(
    { kind: 'notAvailable', subject: refTo(context, api), error: down.message ?? '' },
    whyServerOf(context, api) ??
      latest(lastChangeToOwner(context, api), lastChangeToControlPlaneFile(context, /front-proxy|\/kube-apiserver\./)),
  );
}

function whyServerOf(context: Investigation, api: KubeObject): Finding | undefined {
  const { service } = api['spec'] as { readonly service?: { readonly namespace: string; readonly name: string } };
  return service && whyBackend(context, api, service);
}

/** Operators say in the condition Ready of their custom resources what they wait for. */
export function whyNotReady(context: Investigation, object: ObjectWithConditions): Finding | undefined {
  const failed = object.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'False');
  const input = failed && lastChangeToOwner(context, object);
  return (
    input && finding({ kind: 'says', subject: refTo(context, object), error: failed?.message || 'Ready=False' }, input)
  );
}

/** A request that is approved needs a signer. One that waits for its approval is no fault. */
export function whyNotIssued(context: Investigation, request: ObjectWithConditions): Finding | undefined {
  if (!isTrue(request, 'Approved') || has(request, 'status', 'certificate')) return undefined;
  const failed = request.status?.conditions?.find(({ type }) => type === 'Failed');
  if (failed !== undefined)
    return finding({ kind: 'says', subject: refTo(context, request), error: failed.message ?? '' });
  const signer = text(request, 'spec', 'signerName');
  const ofManager = () =>
    whyNoInstance(context, 'kube-controller-manager') ??
    whySwitchedOff(context, /^certificatesigningrequest-signing/) ??
    lastChangeToControlPlaneFile(context, /\/kube-controller-manager\./);
  return finding(
    { kind: 'notIssued', subject: refTo(context, request), signer },
    signer.startsWith('kubernetes.io/') ? ofManager() : undefined,
  );
}
