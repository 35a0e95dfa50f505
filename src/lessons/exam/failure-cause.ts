/** Finds the cause of a goal that has failed at grading: by the task's own diagnosis, or else by `why`. */
import { runInTurns } from '../../platform/next-turn.ts';
import { createGateway } from '../../shell/laptop/gateway/gateway.ts';
import {
  deepestReason,
  reasonOfLastRequest,
  reasonOfRequest,
  requestOfUrl,
  sentenceOf,
} from '../../shell/why/answer/why.lazy.ts';
import type { Finding } from '../../shell/why/core/finding.ts';
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Predicate, PredicateOf } from '../format/task/goal.ts';
import { diagnose, type GoalResult, predicatesOf } from '../goals/goal-check.ts';
import { check, checkByRequest, checkPassive } from '../goals/goals.ts';
import { disclosed } from '../goals/lack.ts';
import type { Draft } from '../incidents/incident.ts';
import { explained } from '../incidents/judge/morning.ts';
import { serviceFailures } from '../incidents/judge/service.ts';
import { followedBy, type LocalizedText } from '../texts/localized-text.ts';
import { domainOf } from './certificates.ts';
import type { ExamTask } from './task.ts';

/** @returns a function that gives the whole lack of a failed goal, and does not change the world */
export function explainerOf(task: ExamTask) {
  return async (world: World, id: string, result: GoalResult): Promise<LocalizedText> => {
    const symptom = disclosed(result, 'explained');
    // The judge has explained the other goal of such a repair already.
    if (task.goalsFrom?.kind === 'incident')
      return id === 'served' ? explainOutage(world.fork(), task.goalsFrom.draft, symptom) : symptom;
    const mistake = await diagnose(task.goals[id], (predicate) => check(world, predicate));
    if (mistake) return mistake;
    const failed = predicatesOf(task, id)[result.passed ?? -1];
    const reason = failed && (await reasonOf(world, failed, task));
    if (!reason) return symptom;
    const [en, es] = [sentenceOf(reason, 'en'), sentenceOf(reason, 'es')];
    // These checks describe the failing pod too, so both sentences would say the same.
    const isRepeated =
      ['like', 'podsReady'].includes(failed.kind) && reason.subject?.type === 'object' && reason.subject.kind === 'Pod';
    return isRepeated ? { en, es } : followedBy(symptom, { en, es });
  };
}

async function explainOutage(copy: World, draft: Draft, detail: LocalizedText): Promise<LocalizedText> {
  const [failure] = await serviceFailures(copy, draft.system);
  return (await explained({ check: failure?.check ?? 'cluster', detail, world: copy, machine: undefined }, draft))
    .detail;
}

async function reasonOf(world: World, failed: Predicate, { certs }: ExamTask): Promise<Finding | undefined> {
  switch (failed.kind) {
    case 'reach':
      return failed.status === 0 ? undefined : reasonOfReach(world, failed);
    case 'succeeds': {
      const copy = world.fork();
      await checkByRequest(createGateway(copy), failed);
      return reasonOfLastRequest(copy, world.now);
    }
    case 'like': {
      // Outside a repair, and for a wrong field, the lack names the cause already.
      const isRepair = domainOf(certs, 'CKA')?.name === 'Troubleshooting';
      return isRepair && checkPassive(world, { ...failed, ready: false }).met ? reasonOfCluster(world) : undefined;
    }
    case 'nodesReady':
    case 'podsReady':
    case 'apiWritable':
    case 'etcdHealthy':
    case 'process':
      return reasonOfCluster(world);
    default:
      return undefined;
  }
}

function reasonOfReach(world: World, { from, to }: PredicateOf<'reach'>): Finding | undefined {
  const request = requestOfUrl(to, {});
  return request && reasonOfRequest(world, { ...request, from: from.startsWith('pod/') ? partsOfTarget(from) : from });
}

function reasonOfCluster(world: World): Promise<Finding | undefined> {
  return runInTurns(deepestReason(world, { machines: [...world.kernel.state.hosts.keys()], paths: [] }));
}
