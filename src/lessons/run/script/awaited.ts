/** Lets time pass after the commands of a step until its goals and its `waitFor` hold. The presenter, `verify` and the exports wait alike. */
import { arePodsSettling } from '../../../sim/cluster/observe/settling.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Lesson, Step } from '../../format/lesson/lesson.ts';
import { checkGoalIn } from '../../goals/goals.ts';
import { stableSeconds } from '../../goals/goals-in-copy.ts';
import { disclosed } from '../../goals/lack.ts';
import { goalLimitUs } from './demonstration.ts';

export interface AwaitedState extends Pick<Lesson, 'goals' | 'weak'> {
  /** A demo has no goals. Its pods get time to start and to end, as they do while a speaker talks. */
  readonly settles?: boolean;
}

/** Enough for the usual grace period. */
const MAX_SETTLE_SECONDS = 40;

/** A pod that has just started gets time to show what it does, such as its first requests. */
const FIRST_SECONDS = 3;

export const nothingAwaited: AwaitedState = { goals: {}, weak: [] };

/** No goal can have this name, because names are headings. */
const ownName = '\n';

export function waitForOf({ waitFor }: Pick<Step, 'waitFor'>, { demo }: Pick<Lesson, 'demo'> = {}): AwaitedState {
  return { goals: waitFor ? { [ownName]: waitFor } : {}, weak: [], settles: demo !== undefined };
}

export function awaitedAt(lesson: Lesson, index: number): AwaitedState {
  const { goals, steps, weak } = lesson;
  const step = steps[index];
  const own = Object.entries(goals).filter(([id]) => step?.goals.includes(id));
  const waitFor = waitForOf(step ?? {}, lesson);
  return { ...waitFor, goals: { ...Object.fromEntries(own), ...waitFor.goals }, weak };
}

/** @returns the part of the awaited state that is missing, in English; undefined if that state is reached */
export async function missingOf(world: World, state: AwaitedState): Promise<string | undefined> {
  for (const id of Object.keys(state.goals)) {
    const result = await checkGoalIn(world, state, id);
    if (!result.met) return disclosed(result, 'compared').en || 'not met';
  }
  return undefined;
}

/**
 * The checks come at fixed simulated times, so the wait ends at the same moment at any speed.
 * @param pass  lets this much time pass
 * @returns     false if the state is not reached in time
 */
export async function awaitState(
  world: World,
  state: AwaitedState,
  leastSeconds: number,
  pass: (us: number, waitedSeconds: number, holds: boolean) => Promise<void> | void = (us) => world.advance(us),
): Promise<boolean> {
  let since: number | undefined;
  for (let waited = 0; waited * SECOND < goalLimitUs; ) {
    const isSettling = state.settles && waited < MAX_SETTLE_SECONDS && arePodsSettling(world.kernel.state);
    since = !isSettling && (await missingOf(world, state)) === undefined ? (since ?? waited) : undefined;
    const holdSeconds = Math.max(stableSeconds(state), state.settles && since ? FIRST_SECONDS : 0);
    if (since !== undefined && waited >= Math.max(leastSeconds, since + holdSeconds)) return true;
    const seconds = waited < 60 ? 1 : 5;
    await pass(seconds * SECOND, waited, since !== undefined);
    waited += seconds;
  }
  return false;
}
