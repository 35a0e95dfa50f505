/**
 * Predicts when the goals will be met if the learner does nothing more, by running a copy of the cluster ahead. A correct repair often
 * takes effect only at the next retry, and until then looks like a wrong one.
 */
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { Goal } from '../format/task/goal.ts';
import { enter } from '../start/prepare.ts';
import { checkGoal } from './goal-check.ts';
import { checkByRequest } from './goals.ts';

/** A repair without effect after this time counts as wrong. */
const longestSeconds = 600;
/** The copy runs in short bursts with pauses, so that typing stays responsive. */
const workMs = 8;
const restMs = 16;
/** An incident's judge sends dozens of requests, so after the first seconds it is asked only at longer intervals. */
const denseSeconds = 10;
const judgeEverySeconds = 5;

/** Goal → the virtual time at which it will be met. Goals that will not are left out. */
export type ExpectedGoals = Readonly<Record<string, number>>;

/**
 * @param isWanted    false once the learner does something, which makes the result useless
 * @param onExpected  gets the other goals before a judge has its result, which may take longer than the wait itself
 */
export async function lookAhead(
  world: World,
  lesson: Pick<Lesson, 'goals' | 'weak'>,
  isWanted: () => boolean | Promise<boolean>,
  onExpected: (expected: ExpectedGoals) => void = () => {},
): Promise<ExpectedGoals> {
  const goals = Object.entries(lesson.goals);
  const judged = goals.filter(([, { predicate }]) => predicate.kind === 'judged');
  const others = goals.filter((goal) => !judged.includes(goal));
  const { gateway, world: copy } = enter(world.fork());
  const end = copy.now + longestSeconds * SECOND;
  const denseUntil = judged.length > 0 ? copy.now + denseSeconds * SECOND : end;
  const since = new Map<string, number>();
  const hasHeld = ([id, { stableForSeconds }]: [string, Goal]) =>
    copy.now - (since.get(id) ?? copy.now) >= Math.max(1, stableForSeconds) * SECOND;
  const expected = () => Object.fromEntries(goals.filter(hasHeld).map(([id]) => [id, since.get(id) ?? copy.now]));
  const checkAll = async (some: typeof goals) => {
    for (const [id] of some) {
      if (!(await isWanted())) return;
      if (!(await checkGoal(lesson, id, (predicate) => checkByRequest(gateway, predicate))).met) since.delete(id);
      else if (!since.has(id)) since.set(id, copy.now);
    }
  };
  while (copy.now < end && !goals.every(hasHeld) && (await isWanted())) {
    await run(copy, copy.now + (copy.now < denseUntil ? 1 : judgeEverySeconds) * SECOND);
    await checkAll(others);
    // A judge refuses a repair until the other goals are met, and asking it costs most of the time.
    if (others.some(([id]) => !since.has(id))) for (const [id] of judged) since.delete(id);
    else {
      if (judged.length > 0 && others.every(hasHeld) && (await isWanted())) onExpected(expected());
      await checkAll(judged);
    }
  }
  return (await isWanted()) ? expected() : {};
}

async function run(copy: World, until: number): Promise<void> {
  while (copy.now < until) {
    const endMs = performance.now() + workMs;
    copy.runUntil(until, () => copy.now < until && performance.now() > endMs);
    await new Promise((resolve) => setTimeout(resolve, performance.now() > endMs ? restMs : 0));
  }
}
