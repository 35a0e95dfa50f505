/**
 * Checks whether a goal is met, by reading the cluster's state or by sending requests as a learner could. Requests go to a copy of the
 * world, so that they never appear in the learner's history, logs or etcd.
 */

import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { objectNamed, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { type Forbidden, isPassive, type PassivePredicate, type Predicate } from '../format/task/goal.ts';
import type { Lack, PredicateResult } from '../format/task/predicate-result.ts';
import type { Work } from '../format/task/task.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { viewOf } from './cluster-view.ts';
import { unmetEncryption, unmetEtcd, unmetEtcdUnit, unmetKey, unmetLeader } from './etcd-goals.ts';
import { unmetExperiment } from './experiment.ts';
import { unmetAnswer, unmetFile, unmetManifest } from './file-goals.ts';
import { checkGoal, type GoalResult } from './goal-check.ts';
import { explain, lack, localized, resultOf } from './lack.ts';
import { unmetContainers, unmetLog, unmetNodes, unmetProcess, unmetReservations, unmetRoom } from './machine-goals.ts';
import { nameOfTarget } from './names.ts';
import { unmetExistence, unmetField, unmetPattern, unmetRelease, unmetSet } from './object-goals.ts';
import { unmetEndpoints, unmetPods } from './pod-goals.ts';
import { canI, unmetGet, unmetReach, unmetScript, unmetShare, unmetWrite } from './request-goals.ts';
import { explainDenial, tooMuchAccess, unmetAccess, unmetRights } from './rights.ts';
import { unmetSetting } from './setting-goals.ts';

export function checkGoalIn(world: World, task: Pick<Work, 'goals' | 'weak'>, id: string): Promise<GoalResult> {
  return checkGoal(task, id, (predicate) => check(world, predicate));
}

export async function check(world: World, predicate: Predicate): Promise<PredicateResult> {
  if (predicate.kind === 'judged') return predicate.judge(world);
  if (predicate.kind === 'experiment') return resultOf(await unmetExperiment(world, predicate));
  return isPassive(predicate) ? checkPassive(world, predicate) : checkByRequest(createGateway(world.fork()), predicate);
}

/** @param trial  connected to a private copy of the world */
export async function checkByRequest(trial: Gateway, predicate: Predicate): Promise<PredicateResult> {
  if (isPassive(predicate)) return checkPassive(trial.world, predicate);
  switch (predicate.kind) {
    case 'reach':
      return resultOf(await unmetReach(trial, predicate));
    case 'share':
      return resultOf(await unmetShare(trial, predicate));
    case 'canI': {
      const allowed = await canI(trial, predicate);
      if (allowed === undefined) return resultOf(lack((words) => words.serverSilent));
      const lacking = unmetAccess(allowed, predicate);
      return resultOf(lacking && !allowed ? explain(lacking, explainDenial(viewOf(trial.world), predicate)) : lacking);
    }
    case 'succeeds':
      return resultOf(await unmetScript(trial, predicate.script));
    case 'apiWritable':
      return resultOf(await unmetWrite(trial));
    case 'answers':
      return resultOf(await unmetGet(trial, predicate.path));
    case 'experiment':
    case 'judged':
      return check(trial.world, predicate);
  }
}

/** Checks a predicate that only reads the state. */
export function checkPassive(world: World, predicate: PassivePredicate): PredicateResult {
  return resultOf(findLack(world, predicate));
}

/** @returns undefined if the predicate holds */
function findLack(world: World, predicate: PassivePredicate): Lack | undefined {
  const cluster = viewOf(world);
  switch (predicate.kind) {
    case 'podsReady':
      return unmetPods(cluster, predicate);
    case 'endpoints':
      return unmetEndpoints(cluster, predicate);
    case 'nodesReady':
      return unmetNodes(cluster, predicate);
    case 'exists':
      return unmetExistence(cluster, predicate);
    case 'object':
      return unmetField(cluster, predicate);
    case 'like':
      return unmetPattern(cluster, predicate);
    case 'objects':
      return unmetSet(cluster, predicate);
    case 'release':
      return unmetRelease(cluster, predicate);
    case 'rights':
      return unmetRights(cluster, predicate);
    case 'answer':
      return unmetAnswer(world, predicate);
    case 'file':
      return unmetFile(world, predicate);
    case 'manifest':
      return unmetManifest(world, predicate);
    case 'process':
      return unmetProcess(world, predicate);
    case 'setting':
      return unmetSetting(world, predicate);
    case 'containers':
      return unmetContainers(world, predicate);
    case 'log':
      return unmetLog(world, predicate);
    case 'room':
      return unmetRoom(world, predicate);
    case 'reservations':
      return unmetReservations(world, predicate);
    case 'encrypted':
      return unmetEncryption(world, predicate);
    case 'etcdHealthy':
      return unmetEtcd(world, predicate.members);
    case 'etcdLeader':
      return unmetLeader(world, predicate);
    case 'etcdUnit':
      return unmetEtcdUnit(world, predicate);
    case 'etcdKey':
      return unmetKey(world, predicate);
  }
}

/** Describes a forbidden shortcut that was taken; undefined if none was. */
export async function violation(world: World, forbidden: Forbidden): Promise<LocalizedText | undefined> {
  const { state } = world.kernel;
  if (forbidden.kind === 'deleted') {
    const { target } = forbidden;
    return objectNamed(state, target) ? undefined : localized((words) => words.gone(nameOfTarget(target)));
  }
  if (forbidden.kind === 'orphans') return orphanAmong(objectsOf(state, 'pods', forbidden.namespace));
  return (await canI(createGateway(world.fork()), forbidden)) === true ? tooMuchAccess(forbidden) : undefined;
}

/** A pod with a generated name was created by a controller; removing its labels orphans it. */
export function orphanAmong(pods: readonly KubeObject[]): LocalizedText | undefined {
  const orphan = pods.find(
    ({ metadata }) => metadata.generateName !== undefined && (metadata.ownerReferences ?? []).length === 0,
  );
  return orphan && localized((words) => words.orphans(orphan.metadata.name));
}
