/** The box of a workload, or of pods without an owner, with the worst thing that `kubectl get` prints about them. */
import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { summarizePod } from '../../../../sim/k8s/api/pods/pod-row.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { Pod as PodObject } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import { all, idOf, targetOf, textAt, textsAt } from '../../subject/objects.ts';
import { byAge } from '../../subject/pods.ts';
import {
  childrenOf,
  matchesPattern,
  ownerOf,
  partsOfEntry,
  podsOfEntry,
  podsOfWorkload,
  templateOf,
  type WorkloadObject,
  workloadKindOf,
  workloadNamed,
  workloadsIn,
} from '../../subject/workloads.ts';
import { podOf, podsOf } from '../pods.ts';
import { isTrouble, type Pod, type Workload } from '../scene.ts';
import {
  absence,
  fact,
  failing,
  hasNoPower,
  isRecent,
  type Noted,
  noted,
  type PathContext,
  type Status,
  secondsSince,
  waiting,
} from './context.ts';
import { factOfPod } from './facts.ts';
import { referencesOf } from './references.ts';

const mostBoxes = 4;
const longestNames = 28;
const mostNamedPods = 12;
/** Outside an open task, a restart counts as a symptom for this long. */
const restartSeconds = 60;

export function isBox(target: string): boolean {
  return /^pods?\//.test(target) || workloadKindOf(target) !== undefined;
}

/** The boxes for `pods/shop/app=web`: the workloads of these pods, and the pods without one. Many such pods share a box. */
export function boxesOfPods(world: World, entry: string): string[] {
  const { namespace, name } = partsOfEntry(entry);
  const workloads = workloadsIn(world, namespace).filter((workload) =>
    matchesPattern(name, `${workload.metadata.name}-`, templateOf(workload).metadata?.labels),
  );
  const bare = barePodsOf(world, entry);
  const isShared = name === '' ? false : bare.length > 1;
  const targets = [...workloads.map(targetOf), ...(isShared ? [`pods/${namespace}/${name}`] : bare.map(targetOf))];
  return targets.length > 0 || name === '' ? targets.slice(0, mostBoxes) : [`pods/${namespace}/${name}`];
}

function barePodsOf(world: World, entry: string): PodObject[] {
  const hasWorkload = ({ metadata }: PodObject) => /Set$|^Job$/.test(metadata.ownerReferences?.[0]?.kind ?? '');
  return podsOfEntry(world, entry).filter((pod) => !hasWorkload(pod));
}

/** The box in which a pod is drawn. */
export function boxKeyOf(world: World, pod: PodObject): string {
  return targetOf(ownerOf(world, pod) ?? pod);
}

export function boxOf(context: PathContext, target: string): Noted<Workload> {
  const { isSecret, world } = context;
  const { kind, namespace, name: pattern } = partsOfEntry(target);
  const name = kind === 'pods' ? (/[^=]*?(?=-?(,|$))/.exec(pattern)?.[0] ?? '') : pattern;
  const workload = workloadNamed(world, target);
  const objects = workload ? shownPodsOf(world, workload) : podsOfEntry(world, target);
  const isComplete = workload?.kind === 'Job' && isTrue(workload, 'Complete');
  const pods = objects.map((pod): Pod => ({ ...podNow(context, pod), ...(isComplete && { tone: 'plain' }) }));
  const alive = objects.filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp);
  const lacking = Math.max(0, (wantedBy(workload) ?? 0) - alive.length);
  const object = workload ?? (kind === 'pod' ? objects[0] : undefined);
  const isMissing = !workload && objects.length === 0;
  const box: Workload = {
    key: target,
    id: object && idOf(object),
    kind: workloadKindOf(target) ?? (kind === 'pod' ? 'Pod' : 'Pods'),
    name,
    tone: pods.some(({ tone }) => tone === 'well') ? 'well' : 'plain',
    isMissing,
    ready: workload ? readyOf(workload) : kind === 'pod' && objects[0] ? podView(objects[0]).ready : '',
    pods: podsOf(pods, { owner: name, count: lacking }),
    standsFor: standsForOf(world, namespace, workload, objects),
  };
  return noted(
    box,
    isMissing && absence(context, target),
    troubleOfPods(context, pods),
    workload && troubleOfWorkload(context, workload, lacking, pods),
    restartsOf(context, alive),
    pods.some(isComing) && fact(pods.find(isComing)?.status.replace('Running', '') ?? ''),
    !isSecret && factOfPod(context, name, workload ? templateOf(workload) : objects[0]),
  );
}

/**
 * One box for the pods that a Service selects. It names their owners once that is no secret.
 * @param owners  the boxes to which these pods belong
 */
export function boxOfSelection(context: PathContext, selection: string, owners: readonly string[]): Noted<Workload> {
  const { part, notes } = boxOf(context, selection);
  const boxes = owners.slice(0, mostBoxes).map((owner) => boxOf(context, owner));
  const names = owners.map((owner) => partsOfEntry(owner).name).join(' + ');
  const name = context.isSecret || names.length > longestNames ? context.words.pods(part.pods.total) : names;
  const standsFor = [...owners, ...boxes.flatMap((box) => box.part.standsFor ?? [])];
  const trouble = [...notes, ...boxes.flatMap((box) => box.notes)].find(isTrouble);
  return noted({ ...part, name, standsFor }, trouble);
}

function isComing({ lifecycle }: Pod): boolean {
  return lifecycle === 'waiting' || lifecycle === 'unready';
}

/** Finished pods matter only to a Job, or while no others exist. A CronJob shows its newest Job. */
function shownPodsOf(world: World, workload: WorkloadObject): PodObject[] {
  const born = ({ metadata }: Pick<PodObject, 'metadata'>) => metadata.creationTimestamp ?? '';
  if (workload.kind === 'CronJob') {
    const [newest] = childrenOf(world, workload).toSorted((a, b) => born(b).localeCompare(born(a)));
    return newest?.kind === 'Job' ? podsOfWorkload(world, newest) : [];
  }
  const pods = podsOfWorkload(world, workload).sort(byAge);
  return workload.kind === 'Job' || pods.every(isOver) ? pods : pods.filter((pod) => !isOver(pod));
}

/** A pod that has only just begun to start or to stop is not in trouble yet, unless the scheduler has refused it. */
export function podNow(context: PathContext, object: PodObject): Pod {
  const pod = podOf(podView(object));
  const { creationTimestamp, deletionTimestamp } = object.metadata;
  // The pod stays Ready until the cluster notices.
  if (pod.lifecycle === 'ready' && isTrue(object, 'Ready') && hasNoPower(context, pod.node))
    return { ...pod, lifecycle: 'failing', tone: 'failing', status: context.words.notRunning };
  // On a node that does not answer, the containers keep their last status, and only the pod's condition changes.
  if (pod.lifecycle === 'ready')
    return isTrue(object, 'Ready') ? pod : { ...pod, lifecycle: 'unready', tone: 'waiting' };
  if (pod.lifecycle === 'done' && object.spec.restartPolicy === 'Always') return { ...pod, tone: 'waiting' };
  const isStuck = secondsSince(context, deletionTimestamp) > 0 && !isRecent(context, deletionTimestamp);
  if (isStuck) return { ...pod, tone: 'waiting' };
  const isRefused = textsAt(object, 'status.conditions.reason').includes('Unschedulable');
  return isComing(pod) && !isRefused && isRecent(context, creationTimestamp) ? { ...pod, tone: 'plain' } : pod;
}

export function troubleOfPods({ words }: PathContext, pods: readonly Pod[]): Status | undefined {
  const worst = pods.findLast(({ tone }) => tone === 'failing') ?? pods.findLast(isTrouble);
  if (!worst) return undefined;
  const count = pods.filter((pod) => isTrouble(pod) && pod.status === worst.status).length;
  const status = worst.status === 'Running' ? words.not('Ready') : worst.status;
  // Without a number, `not running` would seem to be said of the whole workload.
  const isCounted = count > 1 || (pods.length > 1 && status === words.notRunning);
  return { tone: worst.tone, text: isCounted ? `${count} ${status}` : status };
}

function troubleOfWorkload(context: PathContext, workload: WorkloadObject, lacking: number, pods: readonly Pod[]) {
  const { words } = context;
  if (workload.kind === 'Job') return isTrue(workload, 'Failed') ? failing('Failed') : undefined;
  if (workload.kind === 'CronJob')
    return workload.spec.suspend
      ? waiting('SUSPEND True')
      : context.entries.length <= 1 && fact(workload.spec.schedule);
  if (isRecent(context, workload.metadata.creationTimestamp) || pods.some(isComing)) return undefined;
  if (wantedBy(workload) === 0) return waiting(words.pods(pods.length));
  if (lacking > 0) return waiting(words.notCreated(lacking));
  const field = workload.kind === 'DaemonSet' ? 'updatedNumberScheduled' : 'updatedReplicas';
  const [updated, wanted = 0] = [Number(textAt(workload, `status.${field}`)), wantedBy(workload)];
  const isRolling = pods.some(({ lifecycle }) => lifecycle === 'leaving');
  return updated < wanted && (isRolling ? fact : waiting)(words.upToDate(updated));
}

function restartsOf(context: PathContext, pods: readonly PodObject[]): Status | undefined {
  const hasRestarted = (pod: PodObject) =>
    textsAt(pod, 'status.containerStatuses.lastState.terminated.finishedAt').some(
      (time) => Math.abs(secondsSince(context, time)) < restartSeconds,
    );
  const isOpen = context.focus !== undefined && !context.isSolved;
  const pod = pods.find((each) => (isOpen ? summarizePod(each).restarts > 0 : hasRestarted(each)));
  return pod && waiting(context.words.restarts(summarizePod(pod).restarts));
}

function wantedBy(workload: WorkloadObject | undefined): number | undefined {
  if (!workload || workload.kind === 'Job' || workload.kind === 'CronJob') return undefined;
  return Number(textAt(workload, workload.kind === 'DaemonSet' ? 'status.desiredNumberScheduled' : 'spec.replicas'));
}

/** kubectl's column READY, or COMPLETIONS. */
function readyOf(workload: WorkloadObject): string {
  const count = (field: string) => Number(textAt(workload, `status.${field}`));
  if (workload.kind === 'CronJob') return '';
  if (workload.kind === 'Job') return `${count('succeeded')}/${workload.spec.completions ?? 1}`;
  return `${count(workload.kind === 'DaemonSet' ? 'numberReady' : 'readyReplicas')}/${wantedBy(workload)}`;
}

/** The box's own objects, the objects that they use, and the objects that apply to them. */
function standsForOf(world: World, namespace: string, workload: WorkloadObject | undefined, own: PodObject[]) {
  const pods = own.slice(-mostNamedPods);
  const samples = [...(workload ? [templateOf(workload)] : []), ...pods];
  const selects = (selector: Parameters<typeof selectorOf>[0]) =>
    samples.some(({ metadata }) => matchesSelector(selectorOf(selector), metadata?.labels));
  const scaled = workload && targetOf(workload);
  const objects = [
    ...pods,
    ...(workload ? childrenOf(world, workload) : []),
    ...all(world, 'NetworkPolicy', namespace).filter(({ spec }) => selects(spec.podSelector ?? {})),
    ...all(world, 'PodDisruptionBudget', namespace).filter(({ spec }) => selects(spec?.selector)),
    ...all(world, 'HorizontalPodAutoscaler', namespace).filter(
      (scaler) => referencesOf(scaler.kind, scaler, namespace)[0] === scaled,
    ),
    ...all(world, 'ResourceQuota', namespace),
    ...all(world, 'LimitRange', namespace),
  ];
  return [...new Set([...objects.map(targetOf), ...samples.flatMap((each) => referencesOf('Pod', each, namespace))])];
}
