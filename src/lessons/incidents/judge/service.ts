/** The first result: service is back, so that neither visitors, nor the team that releases, nor the security team notice anything. */

import type { Files } from '../../../platform/files.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { ContainerStatus } from '../../../sim/k8s/api/types.ts';
import { list, text } from '../../../sim/lib/fields.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { podsOwnedBy, viewOf } from '../../goals/cluster-view.ts';
import { letPass } from '../../start/unseen.ts';
import { firingAlert } from '../alerts/alerts.ts';
import { isCrowdSentAway } from '../crowd.ts';
import type { Failure } from '../failure.ts';
import type { Draft, Symptom, System } from '../incident.ts';
import { failedVisit, hangingDeployment, isApiWritable, openFence } from '../visit.ts';
import { localized } from '../words.ts';
import { neutralCopyOf } from './laptop.ts';

/** Any change may need this long to take effect. */
export const PATIENCE_SECONDS = 150;
/** Later looks are rarer, because each costs a copy of the cluster. */
const PAUSES_SECONDS = [5, 10, 15, 30, 30];
const LONGEST_PAUSE_SECONDS = 60;
/** For a release that keeps making progress, or has a deadline of days. */
const LONGEST_RELEASE_SECONDS = 1_800;
const STARTING = ['ContainerCreating', 'PodInitializing'];

/** The checks that fail at this moment. The world does not change. */
export async function judgeService(world: World, draft: Draft, files: Files | undefined): Promise<Failure[]> {
  if (isCrowdSentAway(world, draft)) return [{ check: 'visitors', detail: localized((words) => words.crowdSentAway) }];
  const copy = await neutralCopyOf(world, draft, files);
  const failures = await serviceFailures(copy, draft.system);
  const alert = failures[0]?.check === 'visitors' ? undefined : await alertFailure(copy, draft);
  return alert ? [alert, ...failures] : failures;
}

/**
 * Lets time pass until service is back, or the judge's patience ends.
 * @returns the checks that still fail then
 */
export async function awaitService(copy: World, draft: Draft, files: Files | undefined): Promise<Failure[]> {
  const sinceUs = copy.now;
  for (let look = 0; ; look++) {
    const failures = await judgeService(copy, draft, files);
    const isOnlyRelease = failures.every(({ check }) => check === 'release');
    const isLate = copy.now >= sinceUs + PATIENCE_SECONDS * SECOND;
    if (failures.length === 0 || (isLate && !(isOnlyRelease && isReleaseUnderWay(copy, draft.system, sinceUs))))
      return failures;
    await letPass(copy, PAUSES_SECONDS[look] ?? LONGEST_PAUSE_SECONDS);
  }
}

export async function alertFailure(world: World, draft: Draft): Promise<Failure | undefined> {
  const alert = await firingAlert(world, draft);
  return alert && { check: 'visitors', detail: localized((words) => words.stillFires(alert)) };
}

/** @param world  that nobody else uses, because the checks send requests */
export async function serviceFailures(world: World, system: System): Promise<Failure[]> {
  const hanging = hangingDeployment(world, system);
  const visit = await failedVisit(world, system);
  const release = !(await isApiWritable(world))
    ? localized((words) => words.noApi)
    : hanging !== undefined && localized((words) => words.hangs(hanging));
  const fence = await openFence(world, system);
  const failures: (Failure | undefined | false)[] = [
    visit && failureOf(visit),
    release && { check: 'release', detail: release },
    fence && failureOf({ kind: 'open', of: fence }),
  ];
  return failures.filter((each) => !!each);
}

export function failureOf(symptom: Symptom): Failure {
  const check = symptom.kind === 'open' ? 'fences' : symptom.kind === 'data' ? 'data' : 'visitors';
  return { check, detail: localized((words) => words.found(symptom)) };
}

/**
 * Whether an unfinished release is only slow: none of its pods has failed, and it has not passed its `progressDeadlineSeconds`.
 * @param sinceUs  when the judge began to wait for it
 */
export function isReleaseUnderWay(world: World, system: System, sinceUs: number): boolean {
  const name = hangingDeployment(world, system);
  const deployment = name && objectNamed(world.kernel.state, `deployment/${system.namespace}/${name}`);
  if (!deployment || world.now > sinceUs + LONGEST_RELEASE_SECONDS * SECOND) return false;
  const conditions = list(deployment, 'status', 'conditions');
  const progress = conditions.find((each) => text(each, 'type') === 'Progressing');
  if (text(progress, 'reason') !== 'ReplicaSetUpdated') return false;
  const pods = podsOwnedBy(viewOf(world), `deployment/${system.namespace}/${name}`);
  const containers = pods.flatMap(({ status }) => [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
  ]);
  return !conditions.some((each) => text(each, 'type') === 'ReplicaFailure') && !containers.some(hasFailed);
}

function hasFailed({ state }: ContainerStatus): boolean {
  if (state?.waiting) return !STARTING.includes(state.waiting.reason ?? '');
  return (state?.terminated?.exitCode ?? 0) !== 0;
}
