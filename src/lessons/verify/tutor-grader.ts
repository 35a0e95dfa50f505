/** Grades as the tutor does in a lesson: a fix passes once all goals have held together for long enough. */
import { SECOND } from '../../sim/lib/units.ts';
import type { Ruling } from '../format/task/rulings.ts';
import type { Work } from '../format/task/task.ts';
import { stableSeconds } from '../goals/goals-in-copy.ts';
import { inventoryOf } from '../run/short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../run/short-cuts/notice.ts';
import { tryRestart } from '../run/short-cuts/try-restart.ts';
import { enter } from '../start/prepare.ts';
import { GENERAL_WATCH_SECONDS } from './general/prove-general.ts';
import { type Arrival, afterFix, type Grader } from './grader.ts';
import { WATCH_SECONDS } from './proving.ts';
import {
  areAllGoalsMet,
  isBroken,
  mayAllGoalsBeMet,
  metWithin,
  PATIENCE_SECONDS,
  passingCluster,
  remarksAfter,
  shortCut,
  unmet,
} from './watch-goals.ts';

export function tutorGrader(task: Work, arrival: Arrival, untilRestart: Ruling = 'right'): Grader {
  return {
    names: {
      start: 'broken at the start',
      idle: 'doing nothing does not pass',
      passes: 'passes',
      fails: 'does not pass',
    },
    async problemAtStart() {
      if (await isBroken(await arrival.copy(), task)) return undefined;
      return 'every goal is met although nobody repaired anything: the fault healed by itself, or the goals do not notice it';
    },
    async problemWhenIdle() {
      const idle = await arrival.copy();
      idle.world.advance(WATCH_SECONDS * SECOND);
      if (await isBroken(idle, task)) return undefined;
      return `after ${WATCH_SECONDS} s every goal is met, and nobody has done anything`;
    },
    async gradeSolution(prepared, errors) {
      const areGoalsMet = Object.keys(task.goals).length === 0 || (await metWithin(prepared, task, PATIENCE_SECONDS));
      const problem = areGoalsMet ? await shortCut(prepared, task) : `${await unmet(prepared, task)}; ${errors}`;
      return { areGoalsMet, problem };
    },
    async acceptsDecoy(decoy) {
      const again = () => afterFix(arrival, decoy);
      const passing = await passingCluster(await again(), task, again);
      if (passing === undefined || (await shortCut(passing, task)) !== undefined) return false;
      const taken = shortCutsTaken(passing.world.kernel.state, inventoryOf(arrival.start.kernel.state), task);
      if (refusalAmong(taken) !== undefined) return false;
      return untilRestart !== 'refuse' || (await tryRestart(passing.world, task))?.hasOtherCause !== false;
    },
    problemAfterRestart:
      untilRestart === 'right' ? undefined : async (solved) => (await tryRestart(solved, task))?.text.en,
    async objection(world, typed, isRight) {
      const prepared = enter(world);
      const seconds = isRight ? PATIENCE_SECONDS : GENERAL_WATCH_SECONDS + stableSeconds(task);
      if (!(await metWithin(prepared, task, seconds, isRight ? areAllGoalsMet : mayAllGoalsBeMet)))
        return isRight ? unmet(prepared, task) : 'not met';
      const [remark] = await remarksAfter(prepared, task, typed);
      return (await shortCut(prepared, task)) ?? (remark && `it brings the remark ${remark}`);
    },
  };
}
