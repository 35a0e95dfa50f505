/** Grades a task of the practice exam by its goals. */

import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import { createGateway, type Gateway } from '../../shell/laptop/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import { disclosed, excerpt, localized, TWO_ROWS } from '../goals/findings.ts';
import { firstShortCut, stableSeconds, unmetIn } from '../goals/goals-in-copy.ts';
import type { Inventory } from '../short-cuts/inventory.ts';
import { refusalAmong, shortCutsTaken } from '../short-cuts/notice.ts';
import type { Work } from '../task/task.ts';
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
}

const SECOND = 1_000_000;
/** Simulated time that the last change may take to have its effect. */
const PATIENCE_SECONDS = 300;
const LOOK_SECONDS = 5;

/** @returns the ids of the unmet goals; the world does not change */
export async function unmetGoals(world: World, task: Work): Promise<string[]> {
  const findings = await unmetForAWhile(createGateway(world.fork()), task, new Set());
  return Object.keys(task.goals).filter((id) => findings.has(id));
}

/**
 * A goal counts only if it holds for the whole time that the goals demand: a pod that keeps crashing is Ready now and then.
 * @param held  collects the goals that held at some moment
 * @returns the findings of the unmet goals
 */
async function unmetForAWhile(copy: Gateway, task: Work, held: Set<string>): Promise<Map<string, LocalizedText>> {
  const end = copy.world.now + stableSeconds(task) * SECOND;
  const unmet = new Map<string, LocalizedText>();
  for (;;) {
    const isLast = copy.world.now >= end;
    const goals = Object.fromEntries(Object.entries(task.goals).filter(([id]) => !unmet.has(id)));
    for await (const finding of unmetIn(copy, { goals, weak: task.weak })) {
      const text = disclosed(finding, 'explained');
      unmet.set(finding.id, fitted(text, held.has(finding.id)));
    }
    for (const id of Object.keys(goals)) if (!unmet.has(id)) held.add(id);
    if (isLast || unmet.size === Object.keys(task.goals).length) return unmet;
    await advanceInPieces(copy.world, LOOK_SECONDS * SECOND);
  }
}

function fitted({ en, es }: LocalizedText, hasHeld: boolean): LocalizedText {
  return localized((words) => excerpt(`${hasHeld ? words.heldAtTimes : ''} ${words.ofLanguage(en, es)}`, TWO_ROWS));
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
  const held = new Set<string>();
  let findings = await unmetForAWhile(copy, task, held);
  for (let pauseUs = LOOK_SECONDS * SECOND; findings.size > 0 && world.now < end; pauseUs *= 2) {
    await advanceInPieces(world, Math.min(pauseUs, end - world.now));
    findings = await unmetForAWhile(copy, task, held);
  }
  const unmet = Object.keys(task.goals).filter((id) => findings.has(id));
  const found = Object.fromEntries([...findings].filter(([, { en }]) => en !== ''));
  const counted = new Set([...unmetAtStart, ...unmet]);
  const refusal = before && refusalAmong(shortCutsTaken(world.kernel.state, before, task));
  const shortCut = refusal ?? (await firstShortCut(world, task));
  if (shortCut) return { credit: 0, unmet, found, isShortCut: true, shortCut };
  return { credit: 1 - unmet.length / Math.max(1, counted.size), unmet, found, isShortCut: false };
}
