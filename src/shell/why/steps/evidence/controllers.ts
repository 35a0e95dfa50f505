/** The settings by which a controller does less, or more, than its user may expect. None of them is a fault. */

import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { has, integer, record, text } from '../../../../sim/lib/fields.ts';
import { fact } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { kubectl } from '../../readers/places.ts';
import { aboutAutoscaler } from './autoscalers.ts';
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
