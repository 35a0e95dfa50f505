/** Watches the goals of a task while time passes in its cluster, as the tutor does. */
import { SECOND } from '../../sim/lib/units.ts';
import type { Work } from '../format/task/task.ts';
import { mayBeMet, sendsRequests } from '../goals/goal-check.ts';
import { check, checkGoalIn } from '../goals/goals.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../goals/goals-in-copy.ts';
import { checksIn, weakFixRemarks } from '../run/hints.ts';
import type { Prepared } from '../start/prepare.ts';
import { WATCH_SECONDS } from './proving.ts';

/** Interval between two checks of the goals. */
const LOOK_SECONDS = 2;
/** Maximum time for a solution to take effect. */
export const PATIENCE_SECONDS = 600;

/**
 * Watches a fix that should not pass. Requests are expensive, so at first they count as successful until the goals would have held long enough.
 * That misses no pass, but may see one where there is none: then the fix is watched again, with requests at every look.
 * @param again  gives another cluster in the state of `prepared`
 * @returns      the cluster in which the goals are met; undefined if they never are
 */
export async function passingCluster(
  prepared: Prepared,
  task: Work,
  again: () => Promise<Prepared>,
): Promise<Prepared | undefined> {
  if (!(await metWithin(prepared, task, WATCH_SECONDS, mayAllGoalsBeMet))) return undefined;
  if (!Object.keys(task.goals).some((id) => sendsRequests(task, id))) return prepared;
  const second = await again();
  return (await metWithin(second, task, WATCH_SECONDS)) ? second : undefined;
}

export async function mayAllGoalsBeMet({ world }: Prepared, task: Work): Promise<boolean> {
  for (const id of Object.keys(task.goals))
    if (!(await mayBeMet(task, id, (predicate) => check(world, predicate)))) return false;
  return true;
}

export async function areAllGoalsMet({ gateway }: Prepared, task: Work): Promise<boolean> {
  return (await unmetIn(gateway, task).next()).done === true;
}

/** A goal that holds only intermittently also counts as broken. */
export async function isBroken(prepared: Prepared, task: Work): Promise<boolean> {
  return (
    !(await areAllGoalsMet(prepared, task)) || !(await metWithin(prepared, task, stableSeconds(task) + LOOK_SECONDS))
  );
}

/**
 * True if all goals hold at the same time, each for its required duration.
 * @param meanwhile  checks the goals before that duration is over
 */
export async function metWithin(
  prepared: Prepared,
  task: Work,
  seconds: number,
  meanwhile = areAllGoalsMet,
): Promise<boolean> {
  const stable = stableSeconds(task);
  const end = prepared.world.now + seconds * SECOND;
  let since: number | undefined;
  while (prepared.world.now < end) {
    const isOver = prepared.world.now - (since ?? prepared.world.now) >= stable * SECOND;
    if (!(await (isOver ? areAllGoalsMet : meanwhile)(prepared, task))) since = undefined;
    else since ??= prepared.world.now;
    if (since !== undefined && prepared.world.now - since >= stable * SECOND) return true;
    // Too little time is left for the goals to hold long enough.
    if (since === undefined && stable > 0 && prepared.world.now + stable * SECOND >= end) return false;
    prepared.world.advance(LOOK_SECONDS * SECOND);
  }
  return false;
}

/** True if the goal shows this remark as its reason before it has held long enough to count. */
export async function showsReason({ world }: Prepared, task: Work, id: string, remark: string): Promise<boolean> {
  const end = world.now + PATIENCE_SECONDS * SECOND;
  let since: number | undefined;
  while (world.now < end) {
    const { met, reason } = await checkGoalIn(world, task, id);
    if (reason === remark) return true;
    since = met ? (since ?? world.now) : undefined;
    if (since !== undefined && world.now - since >= (task.goals[id]?.stableForSeconds ?? 0) * SECOND) return false;
    world.advance(LOOK_SECONDS * SECOND);
  }
  return false;
}

/** Keys of the remarks that this fix triggers. */
export function remarksAfter({ world }: Prepared, task: Work, typed: readonly string[]): Promise<readonly string[]> {
  return weakFixRemarks(task, { given: [], ...checksIn(world), typed, isMet: () => true });
}

export async function unmet({ world }: Prepared, task: Work): Promise<string> {
  const texts: string[] = [];
  for (const id of Object.keys(task.goals)) {
    const { met, detail, reason } = await checkGoalIn(world, task, id);
    if (!met) texts.push(`${id}: ${reason === undefined ? detail.en || 'not met' : `kept open by weak fix ${reason}`}`);
  }
  return texts.join(', ');
}

export async function shortCut({ world }: Prepared, task: Work): Promise<string | undefined> {
  return (await firstShortCut(world, task))?.en;
}
