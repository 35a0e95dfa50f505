/** A workload with its pods. It counts the pods themselves, because its status is written by a controller that may be down. */

import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { type World, wallMs } from '../../../../sim/cluster/world.ts';
import { untilNextMs } from '../../../../sim/k8s/api/cronjob-schedule.ts';
import { REVISION } from '../../../../sim/k8s/api/deployment-annotations.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { Pod as ApiPod, CronJob, Deployment, Job, ReplicaSet } from '../../../../sim/k8s/api/types.ts';
import { parseCron } from '../../../../sim/lib/time/cron-schedule.ts';
import { formatDuration } from '../../../words/format-time.ts';
import type { Health } from '../../../words/health.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { all, idOf, targetOf } from '../../subject/objects.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfWorkload, type WorkloadObject } from '../../subject/workloads.ts';
import { keepsChanging } from '../../watched.ts';
import { isRecent, oldestFirst } from '../ages.ts';
import { refusedLevelOf } from '../pod-security.ts';
import { printedRemark, remark } from '../remark.ts';
import {
  isFault,
  type Lifecycle,
  noPods,
  type Owner,
  type Pod,
  type PodCount,
  type Pods,
  type Tally,
} from '../thing.ts';
import { justDeletedPods } from './deleted.ts';
import { detailsOfTemplate } from './details.ts';
import { byOrdinal, wantedNamesOf, withNamedPlaces } from './ordinals.ts';
import { mostExamined, podsOf, podThingsOf } from './pod-of.ts';
import type { PodSubject } from './readers.ts';
import { revisionOfOwner } from './revisions.ts';
import { podWords } from './words.ts';

type OwnerObject = ReplicaSet | WorkloadObject;

const mostSets = 4;
const mostJobs = 3;
/** Deleted pods keep their places only up to this many pods, so that the others keep their names in a small room. */
const mostWithGone = 8;

export function ownerThingOf(subject: Subject, workload: OwnerObject): Owner {
  if (workload.kind === 'Deployment') return deploymentOf(subject, workload);
  if (workload.kind === 'CronJob') return cronJobOf(subject, workload);
  if (workload.kind === 'Job') return jobOf(subject, workload);
  const wanted = wantedBy(workload);
  const pods = ownPodsOf(subject, workload);
  const ready = countOf([pods], 'ready');
  // After a new taint, a DaemonSet no longer counts the node, and its pod there runs on.
  const misplaced = workload.kind === 'DaemonSet' ? (workload.status?.numberMisscheduled ?? 0) : 0;
  const left = Math.max(0, Math.min(misplaced, ready - wanted));
  const remarks = left > 0 ? [remark(podWords[subject.language].leftOver(left))] : [];
  return {
    ...namesOf(workload),
    health: healthOf([pods], wanted),
    word: (workload.kind === 'ReplicaSet' && changeOf(pods, wanted)) || `${ready - left}/${wanted}`,
    wanted,
    tally: tallyOf([pods], wanted, left),
    revision: revisionOfOwner(subject, workload),
    pods,
    details: [...remarks, ...detailsOfTemplate(workload.spec.template.spec)],
  };
}

/** The number of pods that a workload wants and that do not exist. */
export function lackingPodsOf({ world }: Subject, workload: OwnerObject): number {
  if (workload.kind === 'CronJob') return 0;
  const pods = podsOfWorkload(world, workload);
  if (workload.kind === 'Job')
    return Number(pods.length === 0 && !workload.status?.conditions?.length && !workload.spec.suspend);
  const sets = workload.kind === 'ReplicaSet' ? [workload] : all(world, 'ReplicaSet', workload.metadata.uid ?? '-');
  // During a rollout, the ReplicaSets together want more pods than their Deployment.
  const wanted = Math.max(
    wantedBy(workload),
    sets.reduce((sum, set) => sum + wantedBy(set), 0),
  );
  // The next pod of a StatefulSet takes the name of one that is leaving, and that of a DaemonSet its node.
  const isCounted = (pod: ApiPod) => workload.kind === 'StatefulSet' || workload.kind === 'DaemonSet' || isAlive(pod);
  const lacking = wanted - pods.filter(isCounted).length;
  return lacking > 0 ? Math.max(0, lacking - orphansOf(world, sets).length) : 0;
}

function isAlive(pod: ApiPod): boolean {
  return !isOver(pod) && !pod.metadata.deletionTimestamp;
}

/** The pods without an owner that a ReplicaSet counts. They stay so while no controller adopts them. */
function orphansOf(world: World, sets: readonly ReplicaSet[]): ApiPod[] {
  if (sets.length === 0) return [];
  return all(world, 'Pod', sets[0]?.metadata.namespace).filter(
    (pod) =>
      !pod.metadata.ownerReferences?.length &&
      isAlive(pod) &&
      sets.some(({ spec }) => matchesSelector(selectorOf(spec.selector), pod.metadata.labels)),
  );
}

function namesOf(workload: OwnerObject) {
  const { kind, metadata } = workload;
  const names = { key: targetOf(workload), id: idOf(workload), kind, name: metadata.name };
  return { ...names, shape: 'owner', owners: [] } as const;
}

function wantedBy(workload: Exclude<OwnerObject, CronJob | Job>): number {
  return workload.kind === 'DaemonSet' ? (workload.status?.desiredNumberScheduled ?? 0) : (workload.spec.replicas ?? 1);
}

/** Finished pods matter only to a Job, or while no others exist. */
function ownPodsOf(subject: PodSubject, workload: Exclude<OwnerObject, CronJob | Deployment>): Pods {
  const { world } = subject;
  const { kind, metadata } = workload;
  const own = all(world, 'Pod', metadata.uid ?? '-');
  const shown = kind === 'Job' || own.every(isOver) ? own : own.filter(isShown);
  const gone = justDeletedPods(subject).filter((pod) => pod.metadata.ownerReferences?.[0]?.uid === metadata.uid);
  // The place of a StatefulSet's next pod has the name of the deleted one.
  const comingBack = workload.kind === 'StatefulSet' && gone.length > 0 ? wantedNamesOf(workload) : [];
  const past = gone.filter((pod) => !comingBack.includes(pod.metadata.name));
  const objects = [...shown, ...past.reverse().slice(0, Math.max(0, mostWithGone - shown.length))];
  if (objects.length <= mostExamined)
    objects.sort(kind === 'StatefulSet' ? (a, b) => byOrdinal(a.metadata.name, b.metadata.name) : oldestFirst);
  const things = podThingsOf(subject, objects);
  const isComplete = kind === 'Job' && isTrue(workload, 'Complete');
  const pods = isComplete ? things.map((pod) => ({ ...pod, health: 'off' }) as const) : things;
  const isComing = isRecent(world, metadata.creationTimestamp) || pods.some(({ health }) => health === 'working');
  const health = isComing || gone.length > 0 ? 'working' : 'warning';
  const box = podsOf(pods, lackingPodsOf(subject, workload), targetOf(workload), health);
  return (subject.readers?.withReasons ?? withReasons)(box, subject, workload);
}

/** The empty places say why their pods are lacking. The first one shows a pod that was refused. */
function withReasons(plain: Pods, subject: Subject, workload: Exclude<OwnerObject, CronJob | Deployment>): Pods {
  const box = workload.kind === 'StatefulSet' ? withNamedPlaces(subject, workload, plain) : plain;
  const level = countOf([box], 'wanted') > 0 && refusedLevelOf(subject, workload, workload.spec.template);
  if (!level) return box;
  const { newPod, refused } = podWords[subject.language];
  const first = box.listed.find(({ lifecycle }) => lifecycle === 'wanted');
  const listed = box.listed.map((pod) =>
    pod === first ? { ...pod, name: pod.name || newPod, word: refused, isRefused: true, details: [level] } : pod,
  );
  const failed = <Each extends PodCount | Pod>(each: Each): Each =>
    each.lifecycle === 'wanted' ? { ...each, health: 'broken' } : each;
  return { ...box, listed: listed.map(failed), counts: box.counts.map(failed) };
}

/** A pod ends shortly before its deletion does, and keeps its place meanwhile. */
function isShown(pod: ApiPod): boolean {
  return !isOver(pod) || pod.metadata.deletionTimestamp !== undefined;
}

function countOf(boxes: readonly Pods[], ...lifecycles: Lifecycle[]): number {
  const counts = boxes.flatMap((pods) => pods.counts).filter(({ lifecycle }) => lifecycles.includes(lifecycle));
  return counts.reduce((sum, { count }) => sum + count, 0);
}

/** @param uncounted  Ready pods that the workload does not count */
function tallyOf(boxes: readonly Pods[], wanted: number, uncounted = 0): Tally {
  const hasUnready = countOf(boxes, 'unready', 'starting', 'waiting', 'failing') > 0;
  return { wanted, ready: countOf(boxes, 'ready') - uncounted, hasUnready };
}

/** `3 → 2` while a ReplicaSet shrinks, and `1 → 2` while it grows; otherwise empty. */
function changeOf(pods: Pods, wanted: number): string {
  const ready = countOf([pods], 'ready');
  const present = countOf([pods], 'ready', 'unready', 'starting', 'waiting', 'failing', 'leaving');
  if (pods.counts.some(isFault)) return '';
  if (ready < wanted) return pods.counts.some(({ health }) => health === 'working') ? `${ready} → ${wanted}` : '';
  return present > wanted ? `${present} → ${wanted}` : '';
}

function healthOf(boxes: readonly Pods[], wanted: number): Health {
  const [ready, counts] = [countOf(boxes, 'ready'), boxes.flatMap((pods) => pods.counts)];
  if (counts.some(({ health }) => health === 'broken')) return ready === 0 ? 'broken' : 'warning';
  if (counts.some(isFault)) return 'warning';
  if (counts.some(({ health }) => health === 'unrevealed')) return 'unrevealed';
  if (ready >= wanted) return wanted === 0 ? 'off' : 'good';
  return counts.some(({ health }) => health === 'working') ? 'working' : ready === 0 ? 'broken' : 'warning';
}

/** Its newest ReplicaSet stays, also without pods. */
function deploymentOf(subject: Subject, deployment: Deployment): Owner {
  const { language, world } = subject;
  const { metadata, spec } = deployment;
  const numberOf = (set: ReplicaSet) => Number(set.metadata.annotations?.[REVISION]) || 0;
  const sets = all(world, 'ReplicaSet', metadata.uid ?? '-').sort(oldestFirst);
  const newest = Math.max(...sets.map(numberOf));
  const things = sets.map((set) => ({ isNewest: numberOf(set) === newest, owner: ownerThingOf(subject, set) }));
  const needed = things.filter(({ isNewest, owner: { pods } }) => isNewest || pods.total > countOf([pods], 'gone'));
  // Deleted pods keep a second box in the picture, but no third one, which would take the seats of the others.
  const traces = needed.length > 1 ? [] : things.filter((each) => !needed.includes(each) && each.owner.pods.total > 0);
  const used = things.filter((each) => needed.includes(each) || each === traces.at(-1)).map(({ owner }) => owner);
  const [wanted, boxes] = [wantedBy(deployment), used.map(({ pods }) => pods)];
  // No ReplicaSet wants these pods yet, as while the controller manager is down.
  const lacking = Math.max(0, lackingPodsOf(subject, deployment) - countOf(boxes, 'wanted'));
  const isWaiting = isRecent(world, metadata.creationTimestamp) || countOf(boxes, 'leaving', 'gone') > 0;
  const pods = podsOf([], lacking, targetOf(deployment), isWaiting ? 'working' : 'warning');
  const paused = spec.paused ? [remark(podWords[language].paused, 'warning')] : [];
  return {
    ...namesOf(deployment),
    health: healthOf([...boxes, pods], wanted),
    word: `${countOf(boxes, 'ready')}/${wanted}`,
    wanted,
    tally: tallyOf(boxes, wanted),
    pods,
    owners: used.slice(-mostSets),
    details: [...paused, ...(used.length === 0 ? detailsOfTemplate(spec.template.spec) : [])],
  };
}

function jobOf(subject: Subject, job: Job): Owner {
  const { completions = 1, suspend, template } = job.spec;
  const pods = ownPodsOf(subject, job);
  const [end] = ['Complete', 'Failed'].filter((condition) => isTrue(job, condition));
  const running: Health = suspend || pods.counts.some(isFault) ? 'warning' : 'working';
  const health = end === undefined ? running : end === 'Failed' ? 'broken' : 'good';
  const status = end ?? (suspend ? podWords[subject.language].suspended : undefined);
  return {
    ...namesOf(job),
    health,
    word: `${job.status?.succeeded ?? 0}/${completions}`,
    wanted: completions,
    tally: { wanted: completions, ready: job.status?.succeeded ?? 0, hasUnready: false, countsCompletions: true },
    pods,
    details: [...(status ? [printedRemark(status, health)] : []), ...detailsOfTemplate(template.spec)],
  };
}

function cronJobOf(subject: Subject, cronJob: CronJob): Owner {
  const { language, world } = subject;
  const { schedule, suspend, timeZone } = cronJob.spec;
  const jobs = all(world, 'Job', cronJob.metadata.uid ?? '-').sort(oldestFirst);
  const owners = jobs.slice(-mostJobs).map((job) => jobOf(subject, job));
  const parsed = parseCron(schedule, timeZone);
  keepsChanging(world);
  const leftMs = parsed.ok ? untilNextMs(cronJob, parsed.schedule, wallMs(world.kernel.state, 'laptop')) : undefined;
  const next = leftMs === undefined ? [] : [formatDuration(Math.max(1_000, leftMs) * 1_000)];
  const words = podWords[language];
  const last = owners.at(-1);
  return {
    ...namesOf(cronJob),
    health: suspend ? 'warning' : last && isFault(last) ? last.health : 'good',
    word: neutraliseLine(schedule),
    wanted: undefined,
    pods: noPods,
    owners,
    details: suspend ? [printedRemark(words.suspended, 'warning')] : next.map((left) => remark(words.nextRun(left))),
  };
}
