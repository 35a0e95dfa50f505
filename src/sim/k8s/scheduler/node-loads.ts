/** How full the nodes were when a pod was scheduled, in the one resource that mattered most. For display. */
import type { ClusterCache } from './cache/cluster-cache.ts';
import type { PodInfo } from './cache/node-info.ts';
import type { Resource } from './resources.ts';

/** CPU is in millicores, and everything else in whole units. */
export interface Loads {
  readonly resource: string;
  /** What the pod adds. */
  readonly own: number;
  /** As the filter counts it: with the nominated pods of equal or higher priority. */
  readonly requested: readonly number[];
  readonly allocatable: readonly number[];
}

type Rejections = Iterable<{ readonly plugin: string; readonly reasons: readonly string[] }>;

export function loadsOf(cluster: ClusterCache, pod: PodInfo, names: readonly string[], rejections: Rejections): Loads {
  const resource = decidingResource(pod.request, rejections);
  const shareOf = ({ request }: PodInfo) => (resource === 'pods' ? 1 : amountOf(request, resource));
  const nodes = names.map((name) => cluster.nodes.get(name));
  const requested = nodes.map((node) => {
    if (node === undefined) return 0;
    let sum = resource === 'pods' ? node.pods.size : amountOf(node.requested, resource);
    for (const other of cluster.nominated.get(node.name)?.values() ?? [])
      if (other.priority >= pod.priority && other.key !== pod.key) sum += shareOf(other);
    return sum;
  });
  const allocatable = nodes.map((node) => (node ? amountOf(node.allocatable, resource) : 0));
  return { resource, own: shareOf(pod), requested, allocatable };
}

/** The resources that the reasons of NodeResourcesFit name. */
export function lackingResources(reasons: readonly string[]): string[] {
  return reasons.flatMap((reason) => /^(?:Insufficient|Too many) (.*)/.exec(reason)?.[1] ?? []);
}

/** The resource that most nodes lack, or else one that the pod requests. */
function decidingResource({ milliCpu, memory }: Resource, rejections: Rejections): string {
  const counts = new Map<string, number>();
  for (const { plugin, reasons } of rejections) {
    if (plugin !== 'NodeResourcesFit') continue;
    for (const name of lackingResources(reasons)) counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? (milliCpu === 0 && memory > 0 ? 'memory' : 'cpu');
}

function amountOf(amounts: Resource, resource: string): number {
  if (resource === 'cpu') return amounts.milliCpu;
  if (resource === 'memory' || resource === 'pods') return amounts[resource];
  return resource === 'ephemeral-storage' ? amounts.ephemeralStorage : (amounts.scalars.get(resource) ?? 0);
}
