/**
 * Hints for Services with the annotation `topology-mode: Auto`: each zone gets a share of the endpoints that matches its share of the CPU.
 * @source staging/src/k8s.io/endpointslice/topologycache
 */
import { cpuMillicores } from '../../api/quantity.ts';
import { isConditionTrue } from '../../api/table.ts';
import type { Endpoint, Node, Service } from '../../api/types.ts';
import type { Delta } from '../../client/informer.ts';

export const ZONE = 'topology.kubernetes.io/zone';
/** A zone's endpoints may get up to 20 % more than their share of the traffic. */
const MAX_LOAD = 1.2;
const CONTROL_PLANE_LABELS = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master'];

/** A number for each zone. */
export type ByZone = ReadonlyMap<string, number>;

export function wantsAutoHints({ metadata: { annotations } }: Service): boolean {
  const mode =
    annotations?.['service.kubernetes.io/topology-aware-hints'] ?? annotations?.['service.kubernetes.io/topology-mode'];
  return mode === 'Auto' || mode === 'auto';
}

export function changesCpuShares({ type, object, old }: Delta<Node>): boolean {
  if (type !== 'updated' || old === undefined) return true;
  return isNodeReady(old) !== isNodeReady(object) || old.metadata.labels?.[ZONE] !== object.metadata.labels?.[ZONE];
}

/** Each zone's share of the CPU of the ready workers; empty if one of them has no zone, or all have the same. */
export function zoneShares(nodes: Iterable<Node>): ByZone {
  const cpu = new Map<string, number>();
  for (const node of nodes) {
    const { labels = {} } = node.metadata;
    if (CONTROL_PLANE_LABELS.some((label) => label in labels) || !isNodeReady(node)) continue;
    const zone = labels[ZONE];
    const millicores = cpuMillicores(node.status?.allocatable?.['cpu']);
    if (!zone || millicores === 0) return new Map();
    add(cpu, zone, millicores);
  }
  const total = sumOf(cpu);
  return new Map(cpu.size < 2 ? [] : [...cpu].map(([zone, millicores]) => [zone, millicores / total]));
}

/** The zone that each ready endpoint serves, or the reason why there are no hints. */
export function assignZones(endpoints: readonly Endpoint[], shares: ByZone): ReadonlyMap<Endpoint, string> | string {
  const ready = endpoints.filter(({ conditions }) => conditions?.ready === true);
  const problem = allocationProblem(ready, shares);
  if (problem !== undefined) return problem;
  const assigned = new Map(ready.map((endpoint) => [endpoint, endpoint.zone ?? '']));
  const counts = countByZone(assigned);
  const surplus = new Map<string, number>();
  for (const [zone, share] of shares) {
    const desired = Math.max(share * ready.length, minimumOf(share, ready.length));
    surplus.set(zone, (counts.get(zone) ?? 0) - desired);
  }
  for (;;) {
    const zones = [...surplus].sort(([, a], [, b]) => b - a);
    const [[giver, spare] = ['', 0], [receiver, lack] = ['', 0]] = [zones[0], zones.at(-1)];
    const moved = ready.find((endpoint) => assigned.get(endpoint) === giver);
    if (moved === undefined || Math.max(spare, -lack) < 1 || Math.min(spare, -lack) < 0.5) return assigned;
    assigned.set(moved, receiver);
    add(surplus, giver, -1);
    add(surplus, receiver, 1);
  }
}

export function countByZone(assigned: ReadonlyMap<Endpoint, string>): ByZone {
  const counts = new Map<string, number>();
  for (const zone of assigned.values()) add(counts, zone, 1);
  return counts;
}

/** Whether a zone has too few of the endpoints, after the nodes have changed. */
export function isOverloaded(counts: ByZone, shares: ByZone): boolean {
  const total = sumOf(counts);
  return shares.size === 0 || [...shares].some(([zone, share]) => (counts.get(zone) ?? 0) < minimumOf(share, total));
}

function allocationProblem(ready: readonly Endpoint[], shares: ByZone): string | undefined {
  if (shares.size === 0)
    return 'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes';
  const figures = `(${ready.length} endpoints, ${shares.size} zones)`;
  if (ready.length < shares.size) return `Insufficient number of endpoints ${figures}`;
  const needed = [...shares.values()].reduce((sum, share) => sum + minimumOf(share, ready.length), 0);
  if (needed > ready.length)
    return `Unable to allocate minimum required endpoints to each zone without exceeding overload threshold ${figures}`;
  return ready.every(({ zone }) => zone) ? undefined : 'One or more endpoints do not have a zone specified';
}

function minimumOf(share: number, endpoints: number): number {
  return Math.ceil(share * endpoints * (1 / MAX_LOAD));
}

function isNodeReady({ status }: Node): boolean {
  return isConditionTrue(status?.conditions, 'Ready');
}

function add(numbers: Map<string, number>, zone: string, amount: number): void {
  numbers.set(zone, (numbers.get(zone) ?? 0) + amount);
}

function sumOf(numbers: ByZone): number {
  return [...numbers.values()].reduce((sum, number) => sum + number, 0);
}
