/** Follows the goals of a lesson on a real cluster. */

import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { type Checker, checkGoal, type GoalResult } from '../../../lessons/goals/goal-check.ts';
import { resultOf } from '../../../lessons/goals/lack.ts';
import { type Kubectl, unmetOn, violationOn } from '../../../lessons/run/real/real-goals.ts';
import type { LocalizedText } from '../../../lessons/texts/localized-text.ts';

export interface GoalWatch {
  /** Checks all goals once. Calls that overlap run one after the other. */
  observe(): Promise<void>;
  /** What was missing at the last check; undefined if the goal held. */
  lackOf(goal: string): LocalizedText | undefined;
  /** All that the unmet goals found at the last check. */
  results(): readonly GoalResult[];
  /** Whether it has held as long as the lesson demands. */
  isMet(goal: string): boolean;
  shortCut(): LocalizedText | undefined;
  /** Whether all goals were met together, without a shortcut. That stays so. */
  isSolved(): boolean;
}

export function watchGoals(lesson: WrittenLesson, kubectl: Kubectl): GoalWatch {
  const { goals, forbid, texts } = lesson;
  const lacks = new Map<string, LocalizedText | undefined>();
  const results = new Map<string, GoalResult>();
  const heldSinceMs = new Map<string, number>();
  const met = new Set<string>();
  let shortCut: LocalizedText | undefined;
  let isSolved = false;
  let observing = Promise.resolve();
  // A cluster that does not answer meets no goal.
  const failure = ({ message }: Error): LocalizedText => ({ en: message, es: message });
  const check: Checker = async (predicate) => resultOf(await unmetOn(kubectl, predicate));
  const lackOf = async (id: string): Promise<LocalizedText | undefined> => {
    const result = await checkGoal(lesson, id, check);
    results.set(id, result);
    const { met: holds, detail, reason } = result;
    if (reason !== undefined) return { en: texts.en.weak[reason] ?? '', es: texts.es.weak[reason] ?? '' };
    return holds ? undefined : detail;
  };

  async function observe(): Promise<void> {
    if (isSolved) return;
    for (const [id, { stableForSeconds }] of Object.entries(goals)) {
      const lack = await lackOf(id).catch(failure);
      const nowMs = performance.now();
      lacks.set(id, lack);
      if (lack !== undefined) heldSinceMs.delete(id);
      else if (!heldSinceMs.has(id)) heldSinceMs.set(id, nowMs);
      if (nowMs - (heldSinceMs.get(id) ?? Number.POSITIVE_INFINITY) >= stableForSeconds * 1_000) met.add(id);
      else met.delete(id);
    }
    let taken: LocalizedText | undefined;
    for (const forbidden of forbid) taken ??= await violationOn(kubectl, forbidden).catch(failure);
    shortCut = taken;
    isSolved = taken === undefined && met.size === Object.keys(goals).length;
  }

  return {
    observe: () => {
      observing = observing.then(observe);
      return observing;
    },
    lackOf: (goal) => lacks.get(goal),
    results: () => [...results.values()].filter((result) => !result.met),
    isMet: (goal) => met.has(goal) && shortCut === undefined,
    shortCut: () => shortCut,
    isSolved: () => isSolved,
  };
}
