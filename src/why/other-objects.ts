/** Explains Jobs whose pods fail, suspended CronJobs and autoscalers without metrics. */

import type { KubeObject, Pod, Service } from '../sim/api/types.ts';
import { objectNamed, objectsOf } from '../sim/observe.ts';
import { type Case, distinct, type Finding, finding, once } from './finding.ts';
import { inputOnOwner } from './owners.ts';
import { whyPod } from './pods.ts';
import { whyService } from './workloads.ts';

interface Conditional extends KubeObject {
  readonly spec?: { readonly suspend?: boolean };
  readonly status?: {
    readonly failed?: number;
    readonly conditions?: readonly { readonly type: string; readonly status: string; readonly message?: string }[];
  };
}

/** @returns undefined while no pod has failed, and once the Job is complete */
export function whyJob(the: Case, job: Conditional): Finding | undefined {
  const { namespace = '', name, uid } = job.metadata;
  return once(the, `job ${namespace}/${name}`, () => {
    if (job.spec?.suspend === true) return finding((words) => words.suspended(`job/${name}`), inputOnOwner(the, job));
    const isComplete = job.status?.conditions?.some(({ type, status }) => type === 'Complete' && status === 'True');
    if (isComplete === true) return undefined;
    const pods = (objectsOf(the.state, 'pods', namespace) as Pod[]).filter(({ metadata }) =>
      metadata.ownerReferences?.some((owner) => owner.uid === uid),
    );
    const causes = distinct(pods.map((pod) => whyPod(the, pod)));
    const failed = job.status?.failed ?? 0;
    if (failed === 0 && causes.length === 0) return undefined;
    return finding(
      (words) => words.jobFails(`job/${name}`, failed),
      ...(causes.length > 0 ? causes : [inputOnOwner(the, job)]),
    );
  });
}

export function whyCronJob(the: Case, object: Conditional): Finding | undefined {
  if (object.spec?.suspend !== true) return undefined;
  return finding((words) => words.suspended(`cronjob/${object.metadata.name}`), inputOnOwner(the, object));
}

/** The autoscaler reports in its conditions why it does not scale. */
export function whyAutoscaler(the: Case, object: Conditional): Finding | undefined {
  const idle = object.status?.conditions?.find(({ type, status }) => type !== 'ScalingLimited' && status === 'False');
  if (idle === undefined) return undefined;
  const name = `horizontalpodautoscaler/${object.metadata.name}`;
  const message = idle.message ?? idle.type;
  const cause = message.includes('resource metrics API') ? whyNoMetricsApi(the) : undefined;
  const { kind, name: scaled } = (object.spec as { scaleTargetRef: { kind: string; name: string } }).scaleTargetRef;
  const target = objectNamed(the.state, `${kind}/${object.metadata.namespace}/${scaled}`);
  const blamed = message.includes('missing request') && target !== undefined ? target : object;
  return finding((words) => words.says(name, message), cause ?? inputOnOwner(the, blamed));
}

function whyNoMetricsApi(the: Case): Finding | undefined {
  const api = objectNamed(the.state, 'apiservice/v1beta1.metrics.k8s.io');
  if (api === undefined) return finding((words) => words.noMetricsApi);
  const { service } = api['spec'] as { readonly service?: { readonly namespace: string; readonly name: string } };
  const found = objectNamed(the.state, `service/${service?.namespace}/${service?.name}`);
  return found && whyService(the, found as Service);
}
