/** The pods that the machines show: those that the entries name, or else those of the users. */
import { podsThatRun } from '../../../../sim/cluster/observe/machines.ts';
import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { Pod as ApiPod, ReplicaSet } from '../../../../sim/k8s/api/types.ts';
import { isPart } from '../../../cluster/cluster-map.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import { isOfMachines } from '../../subject/entries.ts';
import { all, targetOf, textAt } from '../../subject/objects.ts';
import {
  isOfSystem,
  matchesPattern,
  partsOfEntry,
  podsOfEntry,
  podsOfWorkload,
  templateOf,
  type WorkloadObject,
  workloadNamed,
  workloadsIn,
} from '../../subject/workloads.ts';
import { podOf } from '../pods.ts';
import type { Pod } from '../scene.ts';
import type { Context } from './context.ts';

export interface SubjectPods {
  readonly pods: readonly Pod[];
  /** Containers that run although the API has no pod for them. */
  readonly strays: readonly Pod[];
  readonly workloads: readonly Replicas[];
  /** The namespaces of the pods and the workloads. */
  readonly namespaces: readonly string[];
}

export interface Replicas {
  readonly target: string;
  readonly name: string;
  readonly wanted: number;
  readonly ready: number;
  /** Wanted pods that do not exist. */
  readonly lacking: number;
}

export function subjectPodsOf(context: Context): SubjectPods {
  const { isSecret, world } = context;
  const { pods: listed, workloads } = namedIn(context) ?? ofUsers(world);
  const alive = listed.filter((pod) => !isOver(pod));
  // Finished pods matter only while no others exist.
  const shown = alive.length > 0 ? alive : listed;
  const running = isSecret ? undefined : podsThatRun(world.kernel.state);
  const pods = shown.map((pod) => podAsItIs(context, pod, running));
  const ready = new Set(pods.flatMap(({ key, lifecycle }) => (lifecycle === 'ready' ? key : [])));
  return {
    pods,
    strays: running ? straysOf(context, running) : [],
    workloads: workloads.map((workload) => replicasOf(world, workload, ready)),
    namespaces: [...new Set([...workloads, ...shown].flatMap(({ metadata }) => metadata.namespace ?? []))],
  };
}

function ofUsers(world: World) {
  const pods = all(world, 'Pod').filter(({ metadata }) => !isOfSystem(metadata.namespace));
  return { pods, workloads: workloadsOfUsers(world) };
}

/** With the ReplicaSets that have no Deployment. */
export function workloadsOfUsers(world: World): (ReplicaSet | WorkloadObject)[] {
  const sets = all(world, 'ReplicaSet').filter(({ metadata }) => !metadata.ownerReferences?.length);
  return [...workloadsIn(world), ...sets].filter(({ metadata }) => !isOfSystem(metadata.namespace));
}

/** @returns undefined if the entries name none, or name the pods of a path or of the panorama, which are not the machines' subject */
function namedIn({ entries, world }: Context) {
  if (!isOfMachines(entries) || entries.includes('stage')) return undefined;
  const workloads = [...new Set(entries.flatMap((entry) => workloadsOfEntry(world, entry)))];
  const named = entries.flatMap((entry) => podsOfEntry(world, entry));
  const ofAddons = entries.includes('addons') ? workloads.flatMap((each) => podsOfWorkload(world, each)) : [];
  const pods = [...new Set([...named, ...ofAddons])];
  return pods.length + workloads.length > 0 ? { pods, workloads } : undefined;
}

function workloadsOfEntry(world: World, entry: string): WorkloadObject[] {
  if (entry === 'addons') return workloadsIn(world).filter(({ metadata }) => isOfSystem(metadata.namespace));
  const { kind, name, namespace } = partsOfEntry(entry);
  if (kind !== 'pods') return [workloadNamed(world, entry) ?? []].flat();
  return workloadsIn(world, namespace).filter((workload) =>
    matchesPattern(name, `${workload.metadata.name}-`, templateOf(workload).metadata?.labels),
  );
}

type Running = ReturnType<typeof podsThatRun>;

/** The status of a pod is out of date while its kubelet cannot report, so the node's processes decide whether it runs. */
function podAsItIs({ view, words }: Context, object: ApiPod, running: Running | undefined): Pod {
  const pod = podOf(podView(object));
  if (pod.lifecycle !== 'ready') return pod;
  const isStopped = running !== undefined && !running.has(`${pod.node} ${pod.key}`);
  const isReported = () =>
    view.nodes.some(
      ({ name, parts }) => name === pod.node && parts.some((part) => part.name === 'kubelet' && part.health === 'good'),
    );
  if (isStopped && !isReported()) return { ...pod, lifecycle: 'failing', tone: 'failing', status: words.notRunning };
  return isTrue(object, 'Ready') ? pod : { ...pod, lifecycle: 'unready', tone: 'waiting' };
}

function straysOf({ words, world }: Context, running: Running): Pod[] {
  const listed = new Set(all(world, 'Pod').map((pod) => `${pod.spec.nodeName} ${targetOf(pod)}`));
  return [...running].flatMap(([key, own]): Pod[] => {
    if (listed.has(key) || isOfSystem(own.namespace) || isPart(own)) return [];
    const pod = podOf({ ...own, health: 'good', state: words.stillRuns, ready: '', restarts: 0 });
    // A static pod needs no API server.
    return [
      {
        ...pod,
        key,
        id: undefined,
        ...(own.name.endsWith(`-${own.node}`) ? { status: 'Running' } : { tone: 'waiting' }),
      },
    ];
  });
}

/** Counts the pods themselves, because the status is written by a controller that may be down. @param ready  the keys of the pods that are */
export function replicasOf(
  world: World,
  workload: ReplicaSet | WorkloadObject,
  ready: ReadonlySet<string> = new Set(),
): Replicas {
  const { kind, metadata } = workload;
  const pods = [...podsOfWorkload(world, workload), ...orphansOf(world, workload)];
  const alive = pods.filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp);
  const wanted = Number(textAt(workload, kind === 'DaemonSet' ? 'status.desiredNumberScheduled' : 'spec.replicas'));
  const isUnstarted =
    kind === 'Job' &&
    pods.length === 0 &&
    textAt(workload, 'status.conditions.type') === '' &&
    textAt(workload, 'spec.suspend') !== 'true';
  // During a rollout, the ReplicaSets together want more pods than their Deployment.
  const ofSets = all(world, 'ReplicaSet', metadata.uid ?? '-').reduce((sum, set) => sum + (set.spec.replicas ?? 0), 0);
  return {
    target: targetOf(workload),
    name: metadata.name,
    wanted,
    ready: alive.filter((pod) => ready.has(targetOf(pod))).length,
    lacking: Math.max(0, Math.max(wanted, ofSets, Number(isUnstarted)) - alive.length),
  };
}

/** The pods without an owner that a ReplicaSet counts. They stay so while no controller adopts them. */
function orphansOf(world: World, workload: ReplicaSet | WorkloadObject): ApiPod[] {
  const sets = workload.kind === 'ReplicaSet' ? [workload] : all(world, 'ReplicaSet', workload.metadata.uid ?? '-');
  if (sets.length === 0) return [];
  const selectors = sets.map(({ spec }) => selectorOf(spec.selector));
  return all(world, 'Pod', workload.metadata.namespace).filter(
    ({ metadata }) =>
      !metadata.ownerReferences?.length && selectors.some((selector) => matchesSelector(selector, metadata.labels)),
  );
}
