/** Grades a task of the practice exam by its goals. */

import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../goals/goals-in-copy.ts';
import type { Inventory } from '../short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../short-cuts/notice.ts';
import type { Work } from '../task/task.ts';

export interface Grade {
  /** Share of the task that is done, 0…1. */
  readonly credit: number;
  /** Goals that are not met. */
  readonly unmet: readonly string[];
  /** A forbidden short cut was taken, which makes the task worthless. */
  readonly isShortCut: boolean;
}

interface GradeOptions {
  readonly patienceSeconds?: number | undefined;
  /** The inventory from the start of the task. Without it, the task's `shortCuts` are not checked. */
  readonly before?: Inventory | undefined;
}

const SECOND = 1_000_000;
/** Simulated time that the last change may take to have its effect. */
const PATIENCE_SECONDS = 300;
const LOOK_SECONDS = 5;

/** @returns the ids of the unmet goals; the world does not change */
export function unmetGoals(world: World, task: Work): Promise<string[]> {
  return unmetForAWhile(createGateway(world.fork()), task);
}

/** A goal counts only if it holds for the whole time that the goals demand: a pod that keeps crashing is Ready now and then. */
async function unmetForAWhile(copy: Gateway, task: Work): Promise<string[]> {
  const end = copy.world.now + stableSeconds(task) * SECOND;
  const unmet = new Set<string>();
  for (;;) {
    const isLast = copy.world.now >= end;
    const goals = Object.fromEntries(Object.entries(task.goals).filter(([id]) => !unmet.has(id)));
    for await (const id of unmetIn(copy, { goals, weak: task.weak })) unmet.add(id);
    if (isLast || unmet.size === Object.keys(task.goals).length)
      return Object.keys(task.goals).filter((id) => unmet.has(id));
    await advanceInPieces(copy.world, LOOK_SECONDS * SECOND);
  }
}

/**
 * Grades a task on a copy of its cluster, after the last change had time to take effect.
 * @param unmetAtStart  goals that were unmet when the task began; nobody gets credit for the others
 */
export async function grade(
  left: World,
  task: Work,
  unmetAtStart: readonly string[],
  { patienceSeconds = PATIENCE_SECONDS, before }: GradeOptions = {},
): Promise<Grade> {
  const world = left.fork();
  const copy = createGateway(world);
  const end = world.now + patienceSeconds * SECOND;
  let unmet = await unmetForAWhile(copy, task);
  for (let pauseUs = LOOK_SECONDS * SECOND; unmet.length > 0 && world.now < end; pauseUs *= 2) {
    await advanceInPieces(world, Math.min(pauseUs, end - world.now));
    unmet = await unmetForAWhile(copy, task);
  }
  const counted = new Set([...unmetAtStart, ...unmet]);
  const refusal = before && refusalAmong(shortCutsTaken(world.kernel.state, before, task));
  const isShortCut = (refusal ?? (await firstShortCut(world, task))) !== undefined;
  return { credit: isShortCut ? 0 : 1 - unmet.length / Math.max(1, counted.size), unmet, isShortCut };
}
