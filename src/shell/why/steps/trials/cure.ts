/** Runs one trial in a copy of the world, and judges whether the edit has cured the fault. */

import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { keyOf, refersTo } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { integer, text } from '../../../../sim/lib/fields.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { MILLISECOND, SECOND } from '../../../../sim/lib/units.ts';
import { priceIn, runWithin, type Share } from '../../core/budget.ts';
import { defined, type Finding, type Investigation } from '../../core/finding.ts';
import type { Question, Work } from '../../core/question.ts';
import { hasWorkingRequest } from '../../core/topics.ts';
import { investigationOf } from '../../inquiry/investigation.ts';
import { podsOf } from '../../inquiry/objects.ts';
import { allStatuses } from '../../readers/containers.ts';
import { logOf } from '../../readers/logs.ts';
import { testJobOf } from '../../rules/workloads/cron-jobs.ts';
import { carryOut, counterpartOf, type Plan, placeboFor } from './apply.ts';
import { podSpecPath } from './edit.ts';
import type { Scope } from './scope.ts';

export interface Trial {
  readonly question: Question;
  readonly scope: Scope;
  readonly fault: Finding;
  /** The subjects of the other faults, which may stay. */
  readonly others: ReadonlySet<string>;
  readonly budget: Share;
}

/** Copying a world, or asking the rules, takes as long as this many events for each process. */
const EVENTS_PER_PROCESS = 30;
/** Time to pull an image and to start a database. */
const START_US = 60 * SECOND;
/** When the rules are asked, once the pods work. A proxy or a client's next attempt may take a while. */
const PAUSES_US = [SECOND, 10 * SECOND];
const METRICS_US = 50 * SECOND;
const MAX_BACK_OFF_US = 300 * SECOND;
const MIN_STAY_US = 45 * SECOND;
const MAX_STAY_US = 400 * SECOND;

export function subjectOfFault(fault: Finding): string {
  return fault.subject === undefined ? fault.kind : keyOf(fault.subject);
}

export function isRequest(fault: Finding): boolean {
  return fault.kind === 'requestBreaks';
}

interface TrialResult {
  /** After how many seconds the fault was gone, if it has stayed away and nothing else has broken. */
  readonly seconds: number | undefined;
  /** The last lines that the new pods of the edited object have logged. */
  readonly log: string;
}

export function* tryPlan(trial: Trial, plan: Plan): Work<TrialResult> {
  const { world, context } = trial.question;
  const copy = world.fork();
  copy.stopKeyframes();
  yield;
  const seconds = (yield* carryOut(context, copy, plan)) ? yield* watch(trial, copy, plan.edit.object) : undefined;
  charge(trial);
  const old = new Set(context.objects('pods').map(({ metadata }) => metadata.uid));
  const other = investigationOf(copy, context.examine);
  const pods = podsIn(copy, trial.scope, [plan.edit.object]).filter(({ metadata }) => !old.has(metadata.uid));
  const lines = pods.flatMap((pod) => allStatuses(pod).flatMap(({ name }) => logOf(other, pod, name)));
  return { seconds, log: lines.join('\n') };
}

/** A fault that is read from a record of the recent past may end with time, or with any change. An edit then proves nothing. */
export function* endsWithPlacebo(trial: Trial, object: KubeObject, seconds: number): Work<boolean> {
  const { world, context } = trial.question;
  const copy = world.fork();
  copy.stopKeyframes();
  yield* carryOut(context, copy, placeboFor(object));
  if (!(yield* runWithin(trial.budget, copy, copy.now + seconds * SECOND + MIN_STAY_US))) return true;
  charge(trial);
  return isGone(trial, copy);
}

function* watch(trial: Trial, copy: World, edited: KubeObject): Work<number | undefined> {
  const { scope, fault } = trial;
  // A Job that has given up is only a witness, unless it is the subject.
  const isWitness = (each: KubeObject) => hasGivenUp(each) && !refersTo(fault.subject, each);
  const involved = [...new Set([...scope.named.filter((each) => !isWitness(each)), edited])].filter(podSpecPath);
  // A success of a CronJob may be older than the edit.
  const workloads = edited.kind === 'CronJob' ? [...involved, testJobOf(edited)] : involved;
  if (!(yield* comeToWork(scope, copy, workloads))) return undefined;
  const goneUs = yield* whenGone(trial, copy, workloads);
  if (goneUs === undefined || !(yield* keepWorking(scope, copy, workloads)) || !isGone(trial, copy)) return undefined;
  yield;
  return breaksOthers(scope, copy) ? undefined : Math.round((goneUs - scope.context.state.now) / SECOND);
}

function podsIn(copy: World, { context }: Scope, workloads: readonly KubeObject[]): readonly Pod[] {
  const other = investigationOf(copy, context.examine);
  return workloads.flatMap((each) => counterpartOf(copy, each) ?? []).flatMap((each) => podsOf(other, each));
}

/** Ends as soon as a container that has started after the edit fails. */
function* comeToWork(scope: Scope, copy: World, workloads: readonly KubeObject[]): Work<boolean> {
  const before = new Map(podsIn(copy, scope, workloads).map((pod) => [pod.metadata.uid, restartsOf(pod)]));
  const old = new Set(scope.context.objects('pods').map(({ metadata }) => metadata.uid));
  const isOld = ({ metadata }: Pod) => old.has(metadata.uid);
  const failsAgain = (pod: Pod) => isBackingOff(pod) && restartsOf(pod) > (before.get(pod.metadata.uid) ?? 0);
  const deadline = copy.now + START_US + Math.min(START_US, Math.max(0, ...scope.pods.map(probeTimeUs)));
  do {
    if (!(yield* runWithin(scope.context.budget.trials, copy, copy.now + SECOND))) return false;
    const pods = podsIn(copy, scope, workloads);
    // An old pod may crash once more while its replacement starts.
    const hasFailed = pods.every(isOld) ? pods.some(failsAgain) : pods.some((pod) => !isOld(pod) && isFailing(pod));
    const waitsForRestart = pods.every(isOld) && pods.some((pod) => restartsOf(pod) > 0);
    if (copy.now > deadline + (waitsForRestart ? MAX_BACK_OFF_US : 0) || hasFailed) return false;
  } while (!workloads.every((each) => works(counterpartOf(copy, each))));
  return true;
}

/** Without a restart, for longer than any probe needs and than the containers have lasted before. */
function* keepWorking(scope: Scope, copy: World, workloads: readonly KubeObject[]): Work<boolean> {
  const restarts = () => podsIn(copy, scope, workloads).reduce((sum, pod) => sum + restartsOf(pod), 0);
  const before = restarts();
  const times = [...scope.pods.map(lastRunUs), ...podsIn(copy, scope, workloads).map(probeTimeUs)];
  const stayUs = Math.max(MIN_STAY_US, ...times) + 15 * SECOND;
  if (stayUs > MAX_STAY_US) return false;
  for (const end = copy.now + stayUs; copy.now < end; ) {
    if (!(yield* runWithin(scope.context.budget.trials, copy, copy.now + 5 * SECOND))) return false;
    if (!workloads.every((each) => works(counterpartOf(copy, each))) || restarts() > before) return false;
  }
  return true;
}

function* whenGone(trial: Trial, copy: World, workloads: readonly KubeObject[]): Work<number | undefined> {
  const needsMetrics = trial.scope.named.some(({ kind }) => kind === 'HorizontalPodAutoscaler');
  for (const pauseUs of needsMetrics ? [...PAUSES_US, METRICS_US] : PAUSES_US) {
    if (!(yield* runWithin(trial.budget, copy, copy.now + pauseUs))) return undefined;
    if (isGone(trial, copy)) return copy.now;
  }
  // A replaced pod that ignores SIGTERM keeps its fault until its grace period is over.
  const stopping = podsIn(copy, trial.scope, workloads).map(({ metadata }) => metadata.deletionGracePeriodSeconds ?? 0);
  const graceUs = Math.min(START_US, Math.max(0, ...stopping) * SECOND);
  if (graceUs === 0) return undefined;
  if (!(yield* runWithin(trial.budget, copy, copy.now + graceUs))) return undefined;
  return isGone(trial, copy) ? copy.now : undefined;
}

function charge({ budget, question }: Trial): void {
  const { state } = question.context;
  budget.left -= priceIn(state, EVENTS_PER_PROCESS * state.processes.size);
}

function isGone(trial: Trial, copy: World): boolean {
  const { question, fault, others } = trial;
  charge(trial);
  const found = question.inquiry(investigationOf(copy, question.context.examine));
  if (isRequest(fault)) return hasWorkingRequest(found);
  // Components log an error or two when a pod is replaced.
  const isEcho = (each: Finding) => each.kind === 'keepsSaying' && subjectOfFault(each) !== subjectOfFault(fault);
  return defined(found).every((each) => each.isRemark === true || isEcho(each) || others.has(subjectOfFault(each)));
}

function breaksOthers({ context, written }: Scope, copy: World): boolean {
  const other = investigationOf(copy, context.examine);
  const isWell = (where: Investigation, object: KubeObject | undefined) =>
    object !== undefined && (where.examine(where, object)?.isRemark ?? where.examine(where, object) === undefined);
  // The next run of a CronJob may just be starting.
  return written.some(
    (each) => each.kind !== 'CronJob' && !isWell(other, counterpartOf(copy, each)) && isWell(context, each),
  );
}

/** Whether all its pods are up to date and ready, or have done their work. */
export function works(object: KubeObject | undefined): boolean {
  if (object === undefined) return false;
  const count = (field: string) => integer(object, 'status', field);
  if (object.kind === 'CronJob') return text(object, 'status', 'lastSuccessfulTime') !== '';
  if (object.kind === 'Job') return isTrue(object, 'Complete');
  if (object.kind === 'Pod') return isTrue(object, 'Ready') || text(object, 'status', 'phase') === 'Succeeded';
  const counts =
    object.kind === 'DaemonSet'
      ? ['desiredNumberScheduled', 'updatedNumberScheduled', 'numberReady'].map(count)
      : [integer(object, 'spec', 'replicas'), count('replicas'), count('readyReplicas')];
  const isUpdated = object.kind !== 'Deployment' || count('updatedReplicas') === counts[0];
  const isSeen = count('observedGeneration') === integer(object, 'metadata', 'generation');
  return isSeen && isUpdated && counts.every((each) => each > 0 && each === counts[0]);
}

function restartsOf(pod: Pod): number {
  return allStatuses(pod).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
}

function hasGivenUp(object: KubeObject): boolean {
  return isTrue(object, 'Failed') || text(object, 'status', 'phase') === 'Failed';
}

/** During its first back-offs, a container's status shows only its last exit. */
function isBackingOff(pod: Pod): boolean {
  return allStatuses(pod).some(
    ({ state, lastState }) =>
      /Err|Invalid|BackOff/.test(state?.waiting?.reason ?? '') ||
      (!!state?.terminated?.exitCode && !!lastState?.terminated),
  );
}

function isFailing(pod: Pod): boolean {
  return isBackingOff(pod) || restartsOf(pod) > 0 || hasGivenUp(pod);
}

/** A new container shows nothing before it has outlived the one that failed. */
function lastRunUs(pod: Pod): number {
  const runs = allStatuses(pod).flatMap(({ state, lastState }) => state?.terminated ?? lastState?.terminated ?? []);
  const lengths = runs.map(
    ({ startedAt, finishedAt }) => (parseTime(finishedAt) ?? 0) - (parseTime(startedAt) || Infinity),
  );
  return Math.max(0, ...lengths) * MILLISECOND;
}

/** How long a probe may take to give its verdict. */
function probeTimeUs({ spec }: Pod): number {
  const probes = spec.containers.flatMap((each) => [each.startupProbe, each.livenessProbe, each.readinessProbe]);
  const seconds = probes.map(
    (probe) => (probe?.initialDelaySeconds ?? 0) + (probe?.periodSeconds ?? 0) * (probe?.failureThreshold ?? 0),
  );
  return Math.max(...seconds) * SECOND;
}
