/** The task that a draft sets: its system with the changes of its story, and the judge's checks as goals. */
import { isChange, type LoggedInput, type World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import { rulingForAll } from '../short-cuts/rules.ts';
import type { Goal, Predicate } from '../task/goal.ts';
import type { Task } from '../task/task.ts';
import { solutionOf } from './draft.ts';
import type { Draft } from './incident.ts';
import { type Failure, judgeChanges, judgeFences, judgeLastRelease, judgeNextRelease, judgeVisitors } from './judge.ts';
import { healthyWorld, mainJourney, urlOf } from './system-world.ts';
import { localized } from './words.ts';

const noDetail = localized(() => '');
const FIRST_RETRY_US = 10 * SECOND;
const LAST_RETRY_US = 160 * SECOND;

export function taskOfDraft(draft: Draft): Task {
  const { system, causes, changes } = draft;
  return {
    id: system.id,
    skills: [...new Set(causes.flatMap(({ skills }) => skills))],
    namespace: system.namespace,
    world: healthyWorld(system),
    isWorldShared: true,
    changes,
    goals: goalsOf(draft),
    solutions: [solutionOf(draft)],
    // The judge tries the repair's behaviour, and the post-mortem compares it with the cure.
    shortCuts: rulingForAll('right'),
  };
}

function goalsOf(draft: Draft): Record<'served' | 'release' | 'intact', Goal> {
  const journey = mainJourney(draft.system);
  const nextRelease = rememberedRelease(draft);
  return {
    served: {
      // The scene draws the visitor of this request.
      predicate: { kind: 'reach', from: 'laptop', to: urlOf(draft.system, journey), status: 200 },
      and: [judged((world) => judgeVisitors(world, draft))],
      stableForSeconds: 5,
    },
    release: {
      predicate: judged(async (world) => {
        const last = await judgeLastRelease(world, draft);
        // A release could hide or cure what visitors see now.
        if (last || (await judgeVisitors(world, draft)))
          return last ?? { check: 'release', detail: localized((words) => words.visitorsFirst) };
        return nextRelease(world);
      }),
      stableForSeconds: 0,
    },
    intact: {
      predicate: judged(async (world) => judgeChanges(world, draft) ?? (await judgeFences(world, draft))),
      stableForSeconds: 0,
    },
  };
}

function judged(find: (world: World) => Promise<Failure | undefined>): Predicate {
  return {
    kind: 'judged',
    async judge(world) {
      const failure = await find(world);
      return { met: failure === undefined, detail: failure?.detail ?? noDetail };
    },
  };
}

interface TriedRelease {
  readonly change: LoggedInput | undefined;
  readonly atUs: number;
  readonly retryUs: number;
  readonly failure: Failure | undefined;
}

/** Goals are checked every second. A release is tried again only after a change, or, if it failed, after ever longer pauses. */
function rememberedRelease(draft: Draft): (world: World) => Promise<Failure | undefined> {
  const trials = new WeakMap<World, TriedRelease>();
  return async (world) => {
    const [change, atUs] = [world.inputs.findLast(({ input }) => isChange(input)), world.now];
    const known = trials.get(world);
    const last = known && known.change === change && known.atUs <= atUs ? known : undefined;
    if (last && (last.failure === undefined || atUs < last.atUs + last.retryUs)) return last.failure;
    const failure = await judgeNextRelease(world, draft);
    const retryUs = last ? Math.min(2 * last.retryUs, LAST_RETRY_US) : FIRST_RETRY_US;
    trials.set(world, { change, atUs, retryUs, failure });
    return failure;
  };
}
