/** What the pods on a node request of one resource, beside the share of the pod that is being scheduled. */
import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import { resourceBaseUnits } from '../../../../sim/k8s/api/quantity.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Load } from './data.ts';
import type { Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

type Numbers = Pick<Load, 'requested' | 'own' | 'allocatable'>;

export function shareOf({ decision, pod }: Situation): { readonly resource: string; readonly own: number } {
  if (decision?.loads) return decision.loads;
  const { cpu = 0, memory = 0 } = pod ? podRequests(pod.spec) : {};
  return cpu === 0 && memory > 0 ? { resource: 'memory', own: memory } : { resource: 'cpu', own: cpu };
}

/** `1.5 CPU` */
export function amountOf(situation: Situation): string {
  const { resource, own } = shareOf(situation);
  return resource === 'pods' ? '1 pod' : `${rounded(resource, own)} ${unitOf(resource)}`;
}

/**
 * @param pods  those on the node now
 * @param at    the node's place in the decision; undefined if it has no verdict
 */
export function loadOf(
  situation: Situation,
  node: Node | undefined,
  pods: readonly Pod[],
  at: number | undefined,
  words: SchedulerWords,
): Load | undefined {
  const { resource, own } = shareOf(situation);
  const sum = (list: readonly Pod[]) => requestedBy(list, resource);
  const others = sum(pods.filter(({ metadata }) => metadata.uid !== situation.pod?.metadata.uid));
  if (at === undefined) {
    const allocatable = allocatableOf(node, resource);
    const numbers = { requested: others, own: sum(pods) - others, allocatable };
    return node && { ...numbers, text: textOf(resource, numbers, words), now: [] };
  }
  const loads = situation.decision?.loads;
  if (!loads) return undefined;
  const numbers = { requested: loads.requested[at] ?? 0, own, allocatable: loads.allocatable[at] ?? 0 };
  const now = rounded(resource, sum(pods));
  return {
    ...numbers,
    text: textOf(resource, numbers, words),
    now: !node ? [words.deleted] : others === numbers.requested ? [] : [words.now(now), `→${now}`],
  };
}

/** In base units. A pod that has ended holds nothing. */
export function requestedBy(pods: readonly Pod[], resource: string): number {
  const alive = pods.filter((pod) => !isOver(pod));
  return resource === 'pods'
    ? alive.length
    : alive.reduce((sum, { spec }) => sum + (podRequests(spec)[resource] ?? 0), 0);
}

export function allocatableOf(node: Node | undefined, resource: string): number {
  return resourceBaseUnits(resource, node?.status?.allocatable?.[resource] ?? 0);
}

/** Uses as many decimals as it takes for the sum to fit exactly when the pod does. */
function textOf(resource: string, { requested, own, allocatable }: Numbers, words: SchedulerWords): string {
  const all = (digits: number) => [requested, own, allocatable].map((value) => rounded(resource, value, digits));
  const agrees = ([a = 0, b = 0, c = 0]: number[]) => a + b > c + 1e-11 === requested + own > allocatable;
  const [others, added, most] = [2, 3, 4, 6].map(all).find(agrees) ?? all(10);
  return own > 0 ? `${others}+${added} ${words.of} ${most}` : `${others} ${words.of} ${most} ${unitOf(resource)}`;
}

function isInBytes(resource: string): boolean {
  return /^(memory$|ephemeral-storage$|hugepages-)/.test(resource);
}

function unitOf(resource: string): string {
  return resource === 'cpu' ? 'CPU' : isInBytes(resource) ? 'Gi' : resource.replace(/.*\//, '');
}

function rounded(resource: string, value: number, digits = 2): number {
  if (!isInBytes(resource)) return resource === 'cpu' ? value / 1_000 : value;
  return Number((value / 2 ** 30).toFixed(digits)) || Number((value / 2 ** 30).toPrecision(1));
}
