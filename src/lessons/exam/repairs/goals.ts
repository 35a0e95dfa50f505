/** The checks of an incident's judge that the text of an exam's repair asks for. */
import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Goal } from '../../format/task/goal.ts';
import type { CauseRulings } from '../../format/task/rulings.ts';
import { check } from '../../goals/goals.ts';
import type { Draft } from '../../incidents/incident.ts';
import { clusterTrouble } from '../../incidents/judge/cluster.ts';
import { goalsOf, judged } from '../../incidents/judge/live-goals.ts';
import { judgeService } from '../../incidents/judge/service.ts';
import { localizer } from '../../texts/localized-text.ts';
import { repairWords } from './words.ts';

/** The text does not forbid these. They fail a repair only if it does not survive new pods or a reboot. */
const NOT_FORBIDDEN: CauseRulings = {
  impostor: 'right',
  pinnedAddress: 'right',
  pinnedNode: 'right',
  anyNode: 'right',
  worseReleases: 'right',
};

const notTried = localizer(repairWords)((words) => words.notTried);
const tryingRepair = localizer(repairWords)((words) => words.trying);

/** @param isWatched  see `goalsOf` */
export function repairGoals(draft: Draft, files: Files, isWatched = false): Record<'served' | 'holds', Goal> {
  const causes = draft.causes.map((cause) => ({ ...cause, shortCuts: { ...cause.shortCuts, ...NOT_FORBIDDEN } }));
  const { served, holds } = goalsOf({ ...draft, causes, unasked: ['hours', 'strangers'] }, files, isWatched);
  // Pods leave a broken node by themselves, so service alone could return without a repair.
  const lackIn = async (world: World) => (await judgeService(world, draft, files))[0] ?? clusterTrouble(world, draft);
  const lackLater = async (world: World) => {
    const { detail, met, repair } = await check(world, holds.predicate);
    if (met) return undefined;
    // The text of the exam speaks of no night.
    return { detail: repair === 'trying' ? tryingRepair : detail, repair };
  };
  const progress = (world: World) => {
    const night = holds.predicate.kind === 'judged' ? holds.predicate.progress?.(world, undefined) : undefined;
    return night && { ...night, detail: localizer(repairWords)((words) => `${words.trying} ${night.percent} %`) };
  };
  return {
    served: { predicate: judged(lackIn), stableForSeconds: served.stableForSeconds },
    holds: {
      ...holds,
      predicate: { ...judged(async (world) => (await lackIn(world)) && { detail: notTried }), progress },
      and: [judged(lackLater)],
    },
  };
}
