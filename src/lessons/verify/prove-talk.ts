/** Plays a lesson as its presenter does, and proves each `waitFor` and, with `freshParts`, each part from the lesson's start. */

import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { shortVersionOf } from '../format/lesson/short-version.ts';
import { awaitedAt, missingOf, waitForOf } from '../run/script/awaited.ts';
import { demonstrationOf } from '../run/script/demonstration.ts';
import { playStep } from '../run/script/play-step.ts';
import type { Prepared } from '../start/prepare.ts';
import { type CheckResult, result } from './proving.ts';

/** @param again  gives a new copy of the lesson's start */
export async function proveTalk(lesson: WrittenLesson, again: () => Prepared): Promise<CheckResult[]> {
  if (!lesson.presenter.freshParts && lesson.steps.every(({ waitFor }) => !waitFor)) return [];
  const results: CheckResult[] = [];
  const played = new Set<string>();
  for (const version of [lesson, shortVersionOf(lesson) ?? lesson]) {
    const commands = demonstrationOf(version, 'en');
    for (const steps of runsOf(version)) {
      // A short version often leaves out only steps that do nothing.
      const acts = steps.map((index) => [commands[index] ?? [], Object.values(awaitedAt(version, index).goals)].flat());
      const key = JSON.stringify(acts.filter((act) => act.length > 0));
      if (played.has(key)) continue;
      played.add(key);
      const checks = await proveSteps(version, steps, again());
      const prefix = version === lesson ? 'presented' : 'presented in short';
      results.push(...checks.map((each) => ({ ...each, name: `${prefix}, ${each.name}` })));
    }
  }
  return results;
}

/** @returns the indexes of the steps, in groups that each begin at the lesson's start */
function runsOf({ presenter: { checkpoints, freshParts }, steps }: WrittenLesson): number[][] {
  const runs: number[][] = [];
  for (const [index, { id }] of steps.entries()) {
    if (index === 0 || (freshParts && checkpoints.includes(id))) runs.push([]);
    runs.at(-1)?.push(index);
  }
  return runs;
}

async function proveSteps(lesson: WrittenLesson, steps: readonly number[], prepared: Prepared): Promise<CheckResult[]> {
  const { world } = prepared;
  const commands = demonstrationOf(lesson, 'en');
  const results: CheckResult[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    if (!steps.includes(index)) continue;
    const lines = commands[index] ?? [];
    if (step.waitFor) {
      const isOpen = (await missingOf(world, waitForOf(step))) !== undefined;
      results.push(result(`step ${step.id}: waitFor is false before it`, isOpen, 'it holds already'));
    }
    const isReached = await playStep(prepared, lesson, index, lines);
    const state = awaitedAt(lesson, index);
    if (Object.keys(state.goals).length === 0) continue;
    const missing = isReached ? '' : await missingOf(world, state);
    results.push(result(`step ${step.id}: what it waits for comes true`, isReached, missing ?? 'it does not last'));
    // Each further step would wait in vain as well.
    if (!isReached) break;
  }
  return results;
}
