/** What a scheduler counts: the CPU that the pods of a node have requested, against the node's size. */
import type { Load } from '../../close-ups/scheduler/data.ts';
import { allocatableOf, requestedBy } from '../../close-ups/scheduler/loads.ts';
import { all } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';

/** The nodes show their CPU where the learner's program is the scheduler. */
export function showsCpu({ focus }: Subject): boolean {
  return focus?.programs?.some(({ replaces }) => replaces === 'kube-scheduler') === true;
}

/** The pods of all namespaces count, also those that are not drawn. */
export function cpuOf({ world }: Subject, name: string): Load | undefined {
  const node = all(world, 'Node').find(({ metadata }) => metadata.name === name);
  const pods = all(world, 'Pod').filter(({ spec }) => spec.nodeName === name);
  const [requested, allocatable] = [requestedBy(pods, 'cpu'), allocatableOf(node, 'cpu')];
  return node && { requested, allocatable, text: `${requested / 1_000}/${allocatable / 1_000}` };
}
