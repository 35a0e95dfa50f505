/** The settings by which a controller does less, or more, than its user may expect. None of them is a fault. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { quantityMilliValue, quantityValue } from '../../../../sim/k8s/api/quantity.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { has, integer, objects, record, text } from '../../../../sim/lib/fields.ts';
import { fact, formatAmount } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { kubectl } from '../../readers/places.ts';
import { nodesLeftOut } from './placement.ts';

export function aboutController(context: Investigation, object: KubeObject): readonly Finding[] {
  if (object.kind === 'HorizontalPodAutoscaler') return aboutAutoscaler(context, object);
  if (object.kind === 'CronJob') return aboutSchedule(object);
  return [...heldBack(object), ...(object.kind === 'DaemonSet' ? nodesLeftOut(context, object) : [])];
}

/** Pods that keep an earlier template because the update strategy says so. */
export function heldBack(object: KubeObject): readonly Finding[] {
  const strategy = record(object, 'spec', 'updateStrategy');
  const partition = integer(strategy, 'rollingUpdate', 'partition');
  const count = (field: string) => integer(object, 'status', field);
  const pods =
    object.kind === 'DaemonSet'
      ? count('currentNumberScheduled') - count('updatedNumberScheduled')
      : count('replicas') - count('updatedReplicas');
  if (pods <= 0 || (partition === 0 && strategy['type'] !== 'OnDelete')) return [];
  const setting = partition === 0 ? 'type: OnDelete' : `partition: ${partition}`;
  return [fact(kubectl('get', object, '-o yaml'), { kind: 'heldBack', setting, pods })];
}

function aboutSchedule(cronJob: KubeObject): readonly Finding[] {
  if (has(cronJob, 'status', 'lastScheduleTime')) return [];
  const [schedule, zone] = [text(cronJob, 'spec', 'schedule'), text(cronJob, 'spec', 'timeZone') || 'UTC'];
  return [fact(kubectl('get', cronJob), { kind: 'notRunYet', schedule, zone })];
}

/** The numbers from which an autoscaler computes its replicas. */
function aboutAutoscaler(context: Investigation, autoscaler: KubeObject): readonly Finding[] {
  const [spec, status] = [record(autoscaler, 'spec'), record(autoscaler, 'status')];
  const scaled = record(spec, 'scaleTargetRef');
  const target = objectNamed(context.state, `${scaled['kind']}/${autoscaler.metadata.namespace}/${scaled['name']}`);
  if (target === undefined) return [];
  const describe = kubectl('describe', autoscaler);
  const subject = refTo(context, target);
  const usages = objects(status, 'currentMetrics').flatMap((metric) => {
    const resource = text(metric, 'resource', 'name');
    const current = record(metric, 'resource', 'current');
    const wanted = objects(spec, 'metrics').find((each) => text(each, 'resource', 'name') === resource);
    const goal = integer(wanted, 'resource', 'target', 'averageUtilization');
    if (goal === 0 || !has(current, 'averageUtilization')) return [];
    const amount = (resource === 'cpu' ? quantityMilliValue : quantityValue)(text(current, 'averageValue'));
    const [used, percent] = [formatAmount(resource, amount), integer(current, 'averageUtilization')];
    return fact(describe, { kind: 'usesOfRequest', subject, resource, used, percent, goal });
  });
  if (usages.length === 0) return [];
  const [min, max] = [integer(spec, 'minReplicas'), integer(spec, 'maxReplicas')];
  const waits = objects(status, 'conditions').some(({ reason }) => reason === 'ScaleDownStabilized');
  const replicas = integer(status, 'currentReplicas');
  return [
    ...usages,
    fact(describe, { kind: 'scalesBetween', replicas, min, max }),
    ...(waits && replicas > min ? [fact(describe, { kind: 'waitsToScaleDown' })] : []),
  ];
}
