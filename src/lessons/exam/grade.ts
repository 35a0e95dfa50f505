/** Grades a task of the practice exam by its goals. */

import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { Goal } from '../format/task/goal.ts';
import type { Work } from '../format/task/task.ts';
import type { GoalResult } from '../goals/goal-check.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../goals/goals-in-copy.ts';
import { disclosed, localized } from '../goals/lack.ts';
import type { Inventory } from '../run/short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../run/short-cuts/notice.ts';
import type { LocalizedText } from '../texts/localized-text.ts';

export interface Grade {
  /** Share of the task that is done, 0…1. */
  readonly credit: number;
  /** Goals that are not met. */
  readonly unmet: readonly string[];
  /** What was found at grading, by the id of the unmet goal; plain text. A goal of a pack may have nothing to say. */
  readonly found: Readonly<Record<string, LocalizedText>>;
  /** A forbidden short cut was taken, which makes the task worthless. */
  readonly isShortCut: boolean;
  /** Says which short cut. */
  readonly shortCut?: LocalizedText;
}

interface GradeOptions {
  readonly patienceSeconds?: number | undefined;
  /** The inventory from the start of the task. Without it, the task's `shortCuts` are not checked. */
  readonly before?: Inventory | undefined;
  /** Looks for the cause, once for each goal that has failed in the end. Proofs leave it out, because it takes time. */
  readonly explain?: (world: World, id: string, result: GoalResult) => Promise<LocalizedText>;
}

/** Simulated time that the last change may take to have its effect. */
const PATIENCE_SECONDS = 300;
const LOOK_SECONDS = 5;

/** @returns the ids of the unmet goals; the world does not change */
export async function unmetGoals(world: World, task: Work): Promise<string[]> {
  const results = await unmetForAWhile(createGateway(world.fork()), task, new Set());
  return Object.keys(task.goals).filter((id) => results.has(id));
}

/**
 * A goal counts only if it holds for the whole time that the goals demand: a pod that keeps crashing is Ready now and then.
 * @param held  collects the goals that held at some moment
 * @returns the results of the unmet goals
 */
async function unmetForAWhile(copy: Gateway, task: Work, held: Set<string>): Promise<Map<string, GoalResult>> {
  const end = copy.world.now + stableSeconds(task) * SECOND;
  const unmet = new Map<string, GoalResult>();
  const checks = Object.entries(task.goals).map(([id, { diagnosis: _diagnosis, ...goal }]): [string, Goal] => [
    id,
    goal,
  ]);
  for (;;) {
    const isLast = copy.world.now >= end;
    const goals = Object.fromEntries(checks.filter(([id]) => !unmet.has(id)));
    for await (const result of unmetIn(copy, { goals, weak: task.weak })) unmet.set(result.id, result);
    for (const id of Object.keys(goals)) if (!unmet.has(id)) held.add(id);
    if (isLast || unmet.size === Object.keys(task.goals).length) return unmet;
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
  { patienceSeconds = PATIENCE_SECONDS, before, explain }: GradeOptions = {},
): Promise<Grade> {
  const world = left.fork();
  const copy = createGateway(world);
  const end = world.now + patienceSeconds * SECOND;
  const held = new Set<string>();
  let results = await unmetForAWhile(copy, task, held);
  for (let pauseUs = LOOK_SECONDS * SECOND; results.size > 0 && world.now < end; pauseUs *= 2) {
    await advanceInPieces(world, Math.min(pauseUs, end - world.now));
    results = await unmetForAWhile(copy, task, held);
  }
  const unmet = Object.keys(task.goals).filter((id) => results.has(id));
  const found: Record<string, LocalizedText> = {};
  for (const [id, result] of results) {
    const { en, es } = (await explain?.(world, id, result)) ?? disclosed(result, 'explained');
    const text = localized((words) => `${held.has(id) ? words.heldAtTimes : ''} ${words.ofLanguage(en, es)}`.trim());
    if (text.en !== '') found[id] = text;
  }
  const counted = new Set([...unmetAtStart, ...unmet]);
  const refusal = before && refusalAmong(shortCutsTaken(world.kernel.state, before, task));
  const shortCut = refusal ?? (await firstShortCut(world, task));
  if (shortCut) return { credit: 0, unmet, found, isShortCut: true, shortCut };
  return { credit: 1 - unmet.length / Math.max(1, counted.size), unmet, found, isShortCut: false };
}
