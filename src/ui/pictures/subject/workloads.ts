/** Finds the workloads and the pods that an entry of `picture` names. */

import { fullTarget } from '../../../lessons/run/moments/target.ts';
import type { Entry } from '../../../lessons/run/picture-entry.ts';
import { objectNamed, partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { storedObject } from '../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { matchesSelector, parseSelector } from '../../../sim/k8s/api/selector.ts';
import type {
  CronJob,
  DaemonSet,
  Deployment,
  Job,
  KubeObject,
  Pod,
  ReplicaSet,
  StatefulSet,
} from '../../../sim/k8s/api/types.ts';
import { targetsOfEntries } from './entries.ts';
import { MomentMemo } from './moment-memo.ts';
import { all, named, targetOf } from './objects.ts';

export type WorkloadObject = CronJob | DaemonSet | Deployment | Job | StatefulSet;

const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job'] as const;

const presentWorkloads = new MomentMemo<string | undefined, readonly WorkloadObject[]>();
const presentOwners = new MomentMemo<string | undefined, ReadonlyMap<unknown, WorkloadObject>>();

/** Without the Jobs of CronJobs, for which their CronJob stands. */
export function workloadsIn(world: World, namespace?: string): readonly WorkloadObject[] {
  return presentWorkloads.read(world, namespace, () =>
    workloadKinds
      .flatMap((kind) => all(world, kind, namespace))
      .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind !== 'CronJob'),
  );
}

export function workloadKindOf(entry: string): WorkloadObject['kind'] | undefined {
  return workloadKinds.find((kind) => fullTarget(entry).startsWith(`${kind.toLowerCase()}/`));
}

export function workloadNamed(world: World, entry: string): WorkloadObject | undefined {
  const [kind, { namespace, name }] = [workloadKindOf(entry), partsOfTarget(entry)];
  return kind && named(all(world, kind, namespace), name);
}

/** @returns the workloads that the entries name, in their order */
export function workloadsNamed(world: World, entries: readonly Entry[]): WorkloadObject[] {
  return targetsOfEntries(entries).flatMap((target) => workloadNamed(world, target) ?? []);
}

export function templateOf(workload: WorkloadObject): Deployment['spec']['template'] {
  return (workload.kind === 'CronJob' ? workload.spec.jobTemplate : workload).spec.template;
}

/** The ReplicaSets of a Deployment, or the Jobs of a CronJob. */
export function childrenOf(world: World, { kind, metadata }: ReplicaSet | WorkloadObject) {
  return all(world, kind === 'CronJob' ? 'Job' : 'ReplicaSet', metadata.uid ?? '-');
}

export function podsOfWorkload(world: World, workload: ReplicaSet | WorkloadObject): Pod[] {
  return [workload, ...childrenOf(world, workload)].flatMap(({ metadata }) => all(world, 'Pod', metadata.uid ?? '-'));
}

export function ownerOf(world: World, { metadata }: Pod): WorkloadObject | undefined {
  const uid = metadata.ownerReferences?.[0]?.uid;
  if (uid === undefined) return undefined;
  return presentOwners.read(world, metadata.namespace, () => workloadsByUid(world, metadata.namespace)).get(uid);
}

/** A workload is also found by the uids of its children. */
function workloadsByUid(world: World, namespace: string | undefined): Map<unknown, WorkloadObject> {
  return new Map(
    workloadsIn(world, namespace).flatMap((workload) =>
      [workload, ...childrenOf(world, workload)].map(({ metadata }) => [metadata.uid, workload] as const),
    ),
  );
}

/** @returns the workload in whose box a pod, a ReplicaSet or a Job is drawn, also if that was just deleted; otherwise the target itself */
export function topOwnerOf(world: World, target: string): string {
  const { state } = world.kernel;
  const object = /^(pod|replicaset|job)\//.test(target) ? storedObject(state, target)?.object : undefined;
  const { kind = '', name } = object?.metadata.ownerReferences?.[0] ?? {};
  const owner = `${kind.toLowerCase()}/${object?.metadata.namespace}/${name}`;
  const hasBox = kind === 'ReplicaSet' || workloadKinds.some((each) => each === kind);
  // A ReplicaSet or a Job could name itself as its owner.
  const isHigher = target.startsWith('pod/') || kind === 'Deployment' || kind === 'CronJob';
  return hasBox && isHigher && objectNamed(state, owner) ? topOwnerOf(world, owner) : target;
}

/** The pods that an entry `pods/…` means: their workloads, also those without pods, and the pods without one. */
export function targetsOfPods(world: World, entry: string): string[] {
  const { namespace, name } = partsOfEntry(entry);
  const workloads = workloadsIn(world, namespace).filter((workload) =>
    matchesPattern(name, `${workload.metadata.name}-`, templateOf(workload).metadata?.labels),
  );
  return [...workloads, ...podsOfEntry(world, entry).filter(isLone)].map(targetOf);
}

/** Whether the pod belongs to no workload. */
export function isLone({ metadata }: Pod): boolean {
  return !/Set$|^Job$/.test(metadata.ownerReferences?.[0]?.kind ?? '');
}

/** @param pattern  a selector such as `app=web`, or the beginning of a name */
export function matchesPattern(pattern: string, name: string, labels: Pod['metadata']['labels']): boolean {
  if (!pattern.includes('=')) return name.startsWith(pattern);
  const parsed = parseSelector(pattern);
  return parsed.ok && matchesSelector(parsed.selector, labels);
}

/** @param entry  a workload, a pod, `pods/shop/app=web` or `pods/shop/web-`; any other has no pods */
export function podsOfEntry(world: World, entry: string): Pod[] {
  const { kind, namespace, name } = partsOfEntry(entry);
  if (kind === 'pod' || kind === 'pods')
    return all(world, 'Pod', namespace).filter(({ metadata }) =>
      kind === 'pod' ? metadata.name === name : matchesPattern(name, metadata.name, metadata.labels),
    );
  const workload = workloadNamed(world, entry);
  return workload ? podsOfWorkload(world, workload) : [];
}

/** The kind is in the singular, except for `pods`. The key of a label may hold a slash. */
export function partsOfEntry(entry: string): ReturnType<typeof partsOfTarget> {
  if (!entry.startsWith('pods/')) return partsOfTarget(fullTarget(entry));
  const [, namespace = 'default', name = ''] = /^pods\/(?:([a-z\d-]+)\/)?(.*)$/s.exec(entry) ?? [];
  return { kind: 'pods', namespace, name };
}

/** The cluster's own namespaces, and those of its add-ons. */
export function isOfSystem(namespace = ''): boolean {
  return /^kube-|-system$|-operator$|^(cert-manager|ingress-nginx|local-path-storage|nginx-gateway|traefik)$/.test(
    namespace,
  );
}

export function isOfUsers({ metadata }: KubeObject): boolean {
  return !isOfSystem(metadata.namespace);
}
