/** The judge's two results as the goals of a task, which are checked every second. */

import type { Files } from '../../../platform/files.ts';
import type { LoggedInput, World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { CheckProgress, Goal, PredicateOf } from '../../format/task/goal.ts';
import type { Lack, RepairStatus } from '../../format/task/predicate-result.ts';
import type { GoalState } from '../../goals/goal-state.ts';
import { resultOf } from '../../goals/lack.ts';
import { lastChange } from '../../goals/last-change.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Failure } from '../failure.ts';
import type { Draft } from '../incident.ts';
import { mainJourney, urlOf } from '../system-world.ts';
import { judgeMorning } from './morning.ts';
import { judgeShortCuts } from './no-worse.ts';
import { judgeService } from './service.ts';
import { localized } from './words.ts';

const STABLE_SECONDS = 5;
const serviceFirst: Lack = { detail: localized((words) => words.serviceFirst) };
const trying: Lack = { detail: localized((words) => words.trying), repair: 'trying' };

/** @param isWatched  a learner sees the goals, so they say that the night is being tried instead of waiting for it */
export function goalsOf(draft: Draft, files: Files | undefined, isWatched: boolean): Record<'served' | 'holds', Goal> {
  const service = rememberedService(draft, files);
  const morning = rememberedMorning(draft, files, isWatched ? STABLE_SECONDS + 1 : 0);
  return {
    served: {
      // The scene draws the visitor of this request.
      predicate: { kind: 'reach', from: 'laptop', to: urlOf(draft.system, mainJourney(draft.system)), status: 200 },
      and: [judged(service)],
      stableForSeconds: STABLE_SECONDS,
    },
    holds: {
      predicate: {
        ...judged(async (world) => ((await service(world)) ? serviceFirst : morning.findLack(world))),
        progress: morning.progress,
      },
      stableForSeconds: 0,
    },
  };
}

/** @returns why the repair does not hold; undefined if it does, or if that is not known yet */
export function morningLack(holds: GoalState | undefined): LocalizedText | undefined {
  return holds?.repair === 'refused' ? holds.detail : undefined;
}

export function judged(findLack: (world: World) => Promise<Lack | undefined>): PredicateOf<'judged'> {
  return { kind: 'judged', judge: async (world) => resultOf(await findLack(world)) };
}

/** Both goals ask within one check, during which the learner's world runs on a little. */
function rememberedService(draft: Draft, files: Files | undefined): (world: World) => Promise<Failure | undefined> {
  const looks = new WeakMap<World, { atUs: number; change: LoggedInput | undefined; failure: Failure | undefined }>();
  return async (world) => {
    const [last, change, atUs] = [looks.get(world), lastChange(world), world.now];
    if (last && last.change === change && Math.abs(atUs - last.atUs) < SECOND / 2) return last.failure;
    const [failure] = await judgeService(world, draft, files);
    looks.set(world, { atUs, change, failure });
    return failure;
  };
}

interface Asked {
  readonly firstUs: number;
  readonly lastUs: number;
}

/** The night after one change. Copies of a world have the same last change, and so share it. */
interface Trial {
  readonly change: LoggedInput | undefined;
  /** The worlds that have asked, and when. A further change in any of them abandons the trial. */
  readonly askers: Map<World, Asked>;
  readonly result: Promise<Failure | undefined>;
  isAbandoned: boolean;
  /** How much of it is done; 1 once it has its result. */
  share: number;
}

/** @param noticeSeconds  how long the goal only says that the night is being tried, so that the first result shows meanwhile */
function rememberedMorning(draft: Draft, files: Files | undefined, noticeSeconds: number) {
  let latest: Trial | undefined;
  const begin = (world: World): Trial => {
    const [change, askers] = [lastChange(world), new Map<World, Asked>()];
    const isWanted = () => {
      trial.isAbandoned ||= [...askers.keys()].some((each) => lastChange(each) !== change);
      return !trial.isAbandoned;
    };
    const onProgress = (share: number) => {
      trial.share = share;
    };
    const result = judgeMorning(world, draft, files, { isWanted, onProgress }).finally(() => onProgress(1));
    const trial: Trial = { change, askers, isAbandoned: false, share: 0, result };
    // The caller that awaits the result still gets the error.
    trial.result.catch(() => {});
    return trial;
  };
  const findLack = async (world: World): Promise<Lack | undefined> => {
    if (latest === undefined || latest.isAbandoned || latest.change !== lastChange(world)) latest = begin(world);
    const trial = latest;
    const { firstUs = world.now, lastUs = world.now } = trial.askers.get(world) ?? {};
    trial.askers.set(world, { firstUs: Math.min(firstUs, world.now), lastUs: world.now });
    // However far apart the checks are, one of them ends with the first result before the next waits for the night.
    if (lastUs < firstUs + noticeSeconds * SECOND) return trying;
    const failure = await trial.result;
    // A short cut may end without a further change, such as a pod that is still terminating.
    if (failure?.check === 'short-cuts' && !(await judgeShortCuts(world, draft, files))) trial.isAbandoned = true;
    return trial.isAbandoned ? trying : failure && { detail: failure.detail, repair: 'refused' };
  };
  const progress = (world: World, last: RepairStatus | undefined): CheckProgress | undefined => {
    if (latest === undefined || latest.isAbandoned || latest.change !== lastChange(world)) return undefined;
    // A finished night stays at 100 % until a check has fetched its result.
    if (latest.share === 1 && last !== 'trying') return undefined;
    const percent = Math.floor(100 * latest.share);
    return { percent, detail: localized((words) => words.tried(percent)) };
  };
  return { findLack, progress };
}
