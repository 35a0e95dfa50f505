/** Lights groups of pods, and gives their workloads a row at the controller manager. */

import { isOver, isTrue, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { matchesSelector, parseSelector } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod, StringMap } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../cluster/cluster-view.ts';
import { type Card, isTrouble, type State, unrevealed, type Wire } from '../panorama.ts';
import { light, podKey } from '../subject.ts';
import { podTile } from '../tiles.ts';
import {
  absent,
  broken,
  card,
  fullTarget,
  good,
  isUnmet,
  listAt,
  off,
  type PictureContext,
  take,
  targetOf,
  textAt,
  warning,
  worstOf,
} from './context.ts';
import { objectCard, shownName } from './objects.ts';

export const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job'] as const;

export interface PodGroup {
  readonly namespace: string;
  readonly pods: readonly Pod[];
  /** What the group is called; pods that do not exist yet would have these labels and a name that begins like this. */
  readonly name: string;
  readonly labels?: StringMap | undefined;
}

/** @param entry  a workload, a pod, `pods/shop/app=web` or `pods/shop/web-`; any other has no pods */
export function groupOf(context: PictureContext, entry: string): PodGroup {
  const { kind, namespace, name } = partsOfTarget(entry);
  const all = context.all('Pod', namespace);
  if (kind === 'pods') {
    const pods = all.filter((pod) =>
      name.includes('=') ? selects(name, pod.metadata.labels) : pod.metadata.name.startsWith(name),
    );
    const pairs = name.split(',').map((pair) => pair.split('='));
    return { namespace, pods, name: pairs[0]?.at(-1)?.replace(/-$/, '') ?? '', labels: Object.fromEntries(pairs) };
  }
  if (kind === 'pod') return { namespace, name, pods: all.filter(({ metadata }) => metadata.name === name) };
  const workload = workloadOf(context, entry);
  if (!workload) return { namespace, pods: [], name };
  const owners = [workload, ...childrenOf(context, workload)];
  const pods = all.filter((pod) => owners.some((owner) => owns(owner, pod)));
  return { namespace, pods, name, labels: labelsOf(workload) };
}

function workloadOf(context: PictureContext, entry: string) {
  const target = fullTarget(entry);
  const kind = workloadKinds.find((each) => target.startsWith(`${each.toLowerCase()}/`));
  return kind && context.all(kind, partsOfTarget(entry).namespace).find((each) => targetOf(each) === target);
}

type WorkloadObject = NonNullable<ReturnType<typeof workloadOf>>;

/** Without the Jobs of CronJobs, for which their CronJob stands. */
export function workloadsIn(context: PictureContext, namespace?: string): WorkloadObject[] {
  return workloadKinds
    .flatMap((kind) => context.all(kind, namespace))
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind !== 'CronJob');
}

export function labelsOf(workload: WorkloadObject): StringMap | undefined {
  return (workload.kind === 'CronJob' ? workload.spec.jobTemplate : workload).spec.template.metadata?.labels;
}

export function selects(selector: string, labels: StringMap | undefined): boolean {
  const parsed = parseSelector(selector);
  return parsed.ok && matchesSelector(parsed.selector, labels);
}

function owns(owner: KubeObject, { metadata }: KubeObject): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;
}

function childrenOf(context: PictureContext, workload: WorkloadObject): readonly KubeObject[] {
  const kind = workload.kind === 'CronJob' ? 'Job' : 'ReplicaSet';
  return context.all(kind, workload.metadata.namespace).filter((child) => owns(workload, child));
}

/** Every pod waits for a moment, but this one has been through the scheduler. */
export function isRefused({ status }: Pod): boolean {
  return status?.conditions?.some(({ reason }) => reason === 'Unschedulable') === true;
}

/** While the cause is secret, a pod that has a node shows only whether it is Ready: the reason in its status often names the cause. */
export function podState({ isSecret, words }: PictureContext, pod: Pod) {
  const { health, lifecycle, word } = podTile(podView(pod), words);
  if (lifecycle === 'waiting' && isRefused(pod)) return { ...warning(word), lifecycle };
  // On a node that does not answer, the containers keep their last status, and only the pod's condition changes.
  if (health === 'good' && !isTrue(pod, 'Ready')) return { ...warning(words.notReady), lifecycle: 'running' as const };
  const isHidden = isSecret && isTrouble({ health }) && lifecycle !== 'waiting' && lifecycle !== 'leaving';
  if (!isHidden) return { health, word, lifecycle };
  return health === 'working'
    ? { health, word: words.notReady, lifecycle }
    : { ...warning(words.notReady), lifecycle: 'running' as const };
}

export function lightPods(context: PictureContext, pods: readonly Pod[]): void {
  for (const pod of pods) light(context.subject.pods, podKey(pod.metadata), podState(context, pod));
}

export function wiresTo(pods: readonly Pod[], health: Wire['health'] = 'unrevealed'): Wire[] {
  return pods.map(({ metadata }) => ({ to: podKey(metadata), health }));
}

/** Lights a workload or other pods. @returns a note if they have no workload, and their tiles do not show an open goal */
export function lightGroup(context: PictureContext, entry: string, group = groupOf(context, entry)): Card[] {
  const { namespace, name, labels } = group;
  const ofGoals = goalState(context, group);
  // Finished pods matter only while no others exist.
  const alive = group.pods.filter((pod) => !isOver(pod));
  lightPods(context, alive.length > 0 ? alive : group.pods);
  const isNamed = workloadKinds.some((kind) => fullTarget(entry).startsWith(`${kind.toLowerCase()}/`));
  const isOwner = (workload: WorkloadObject) =>
    group.pods.length > 0
      ? groupOf(context, targetOf(workload)).pods.some((pod) => group.pods.includes(pod))
      : workload.metadata.name === name ||
        Object.entries(labels ?? { '': '' }).every(([key, value]) => labelsOf(workload)?.[key] === value);
  const targets = isNamed ? [fullTarget(entry)] : workloadsIn(context, namespace).filter(isOwner).map(targetOf);
  for (const target of targets) lightWorkload(context, target, ofGoals);
  const isShown = targets.length > 0 || alive.some((pod) => isTrouble(podState(context, pod)));
  return isShown || !isTrouble(ofGoals)
    ? []
    : [card('note', 'pods', name === '' ? namespace : shownName(context, namespace, name), ofGoals)];
}

function lightWorkload(context: PictureContext, target: string, ofGoals: State): void {
  const { isSecret, subject, words } = context;
  const workload = workloadOf(context, target);
  const alive = groupOf(context, target).pods.filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp);
  const wanted = Number(
    textAt(workload, workload?.kind === 'DaemonSet' ? 'status.desiredNumberScheduled' : 'spec.replicas'),
  );
  const own = workload ? workloadState(context, workload, alive, wanted) : absent(context);
  const known = subject.workloads.get(target);
  // The goal may ask for pods with other labels.
  const wish = alive.length > 0 && ofGoals.word === words.pods(0) ? warning(words.goalOpen) : ofGoals;
  // A count of zero is often the cause.
  const state = worstOf(isTrouble(known) && known, isTrouble(own) && own, wish, isSecret ? unrevealed : own);
  const detail = workload?.kind === 'Deployment' ? rolloutOf(context, workload, wanted) : '';
  const { kind, name, id, health, word, ...shown } = objectCard(context, target, {
    ...state,
    ...(detail && { detail }),
  });
  subject.workloads.set(target, {
    key: target,
    kind,
    name,
    id,
    health,
    word,
    detail: shown.detail || (known?.detail ?? ''),
    missing: Math.max(0, wanted - alive.length),
    isLit: true,
  });
}

/** Counts the pods themselves, because the status is written by a controller that may be down. */
function workloadState(
  context: PictureContext,
  workload: WorkloadObject,
  alive: readonly Pod[],
  wanted: number,
): State {
  const { words } = context;
  if (workload.kind === 'CronJob') return unrevealed;
  if (workload.kind === 'Job') {
    const end = workload.status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed')?.type;
    return end === undefined ? { health: 'working', word: 'Running' } : (end === 'Failed' ? broken : good)(end);
  }
  const ready = alive.filter((pod) => podState(context, pod).health === 'good').length;
  const path = workload.kind === 'DaemonSet' ? 'status.updatedNumberScheduled' : 'status.updatedReplicas';
  const updated = Number(textAt(workload, path));
  if (alive.length < wanted) return (ready === 0 ? broken : warning)(words.wantsHas(wanted, alive.length));
  if (ready < wanted) return readiness(context, alive, wanted);
  if (updated < wanted) return { health: 'working', word: words.updatedOf(updated, wanted) };
  return wanted === 0 ? off(words.wantsHas(0, alive.length)) : good(words.readyOf(ready, wanted));
}

/** Too few pods are Ready. That is no fault while the others are on their way. */
function readiness(context: PictureContext, pods: readonly Pod[], wanted: number): State {
  const healths = pods.map((pod) => podState(context, pod).health);
  const ready = healths.filter((health) => health === 'good').length;
  const isComing = healths.filter((health) => health === 'working').length >= wanted - ready;
  const word = pods.length === 0 ? context.words.pods(0) : context.words.readyOf(ready, wanted);
  return { health: isComing ? 'working' : ready === 0 ? 'broken' : 'warning', word };
}

/** Why the newest ReplicaSet cannot create pods, the pods of the new and the old ones, or the image that a learner has chosen. */
function rolloutOf(context: PictureContext, deployment: WorkloadObject, wanted: number): string {
  const { words } = context;
  const revision = (set: KubeObject) => Number(set.metadata.annotations?.['deployment.kubernetes.io/revision']) || 0;
  const [newest, ...older] = childrenOf(context, deployment).toSorted((a, b) => revision(b) - revision(a));
  if (!newest) return words.noReplicaSet;
  const refusal = textAt(listAt(newest, 'status.conditions')[0], 'message');
  if (refusal !== '')
    return /exceeded quota|failed quota|webhook|PodSecurity|serviceaccount/.exec(refusal)?.[0] ?? 'FailedCreate';
  const count = (sets: readonly KubeObject[], path: string) =>
    sets.reduce((sum, set) => sum + Number(textAt(set, path)), 0);
  const ready = (sets: readonly KubeObject[]) =>
    `${count(sets, 'status.readyReplicas')}/${count(sets, 'spec.replicas')}`;
  if (count(older, 'spec.replicas') > 0) return words.revisions(ready([newest]), ready(older));
  if (wanted === 0) return words.wants(0);
  return context.isBuilding ? textAt(deployment, 'spec.template.spec.containers.0.image') : '';
}

/** What the goals about these pods find. */
function goalState(context: PictureContext, { labels, name, namespace, pods }: PodGroup): State {
  const { isSecret, words } = context;
  const counts = take(
    context,
    'podsReady',
    (goal) =>
      goal.namespace === namespace &&
      [labels, ...pods.map(({ metadata }) => metadata.labels)].some((each) => selects(goal.selector, each)),
  ).filter(isUnmet);
  const hasPrefix = ({ pods: prefix }: { readonly pods: string }) =>
    [`${name}-`, ...pods.map(({ metadata }) => metadata.name)].some((each) =>
      `${namespace}/${each}`.startsWith(prefix.includes('/') ? prefix : `default/${prefix}`),
    );
  const containers = take(context, 'containers', hasPrefix).filter(isUnmet);
  const logs = take(context, 'log', hasPrefix).filter(isUnmet);
  const ready = pods.filter((pod) => podState(context, pod).health === 'good').length;
  const wanted = Math.max(0, ...counts.map(({ predicate }) => predicate.count));
  return worstOf(
    ready < wanted && readiness(context, pods, wanted),
    counts.some(({ predicate }) => predicate.nodes !== undefined) && warning(words.tooFewNodes),
    // kubectl does not show containers that run without a pod.
    ...(isSecret ? [] : containers).map(({ predicate: { count, host = '' } }) =>
      broken(count > 0 ? words.wrongContainers : words.stillRuns(host)),
    ),
    ...logs.map(({ predicate }) => warning(words.notInLog(predicate.has))),
  );
}
