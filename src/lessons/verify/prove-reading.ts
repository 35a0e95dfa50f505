/** Plays a lesson as a learner who follows its steps at a given pace, and proves that each step finds what it assumes. */

import type { Lesson } from '../format/lesson/lesson.ts';
import { hasGoals, solutionAt } from '../format/lesson/tasks.ts';
import { createEvidenceRecorder } from '../goals/evidence.ts';
import { stableSeconds } from '../goals/goals-in-copy.ts';
import { falsePremise, isSolvedByWaiting, lastingPremisesAt, premisesAt, settlePremises } from '../run/premises.ts';
import { awaitedAt, missingOf } from '../run/script/awaited.ts';
import { followedCommandsAt } from '../run/script/demonstration.ts';
import { playStep } from '../run/script/play-step.ts';
import { observedAt } from '../run/verdicts.ts';
import type { Prepared } from '../start/prepare.ts';
import { letPass } from '../start/unseen.ts';
import { type CheckResult, result } from './proving.ts';

/** @param again  gives a new copy of the lesson's start */
export async function provePremises(lesson: Lesson, again: () => Prepared): Promise<CheckResult[]> {
  return lesson.steps.some(({ premise }) => premise) ? proveReading(lesson, again(), 0) : [];
}

/** @param seconds  the time in which the learner reads a step, unless the step holds the clock */
export async function proveReading(lesson: Lesson, prepared: Prepared, seconds: number): Promise<CheckResult[]> {
  const { world } = prepared;
  const recorder = createEvidenceRecorder(lesson);
  const results: CheckResult[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const add = (name: string, ok: boolean, problem: string) =>
      results.push(result(`step ${step.id}: ${name}`, ok, problem));
    const premises = premisesAt(lesson, index);
    const falseOnArrival = await settlePremises(world, lesson, premises);
    if (!step.holdClock) await letPass(world, seconds);
    const name = falseOnArrival ?? (await falsePremise(world, lesson, premises));
    const when = falseOnArrival ? 'when the step opens' : `after ${seconds} s of reading`;
    if (step.premise) add('its premise holds', name === undefined, `${name} is false ${when}`);
    if (solutionAt(lesson, index) && !isSolvedByWaiting(lesson, index))
      add('its task waits for the learner', await isOpen(prepared, lesson, index), 'its goals are met already');
    const lines = followedCommandsAt(lesson, index);
    const lasting = lastingPremisesAt(lesson, index);
    const isReached = await playStep(prepared, lesson, index, lines, async ({ line, output }) => {
      recorder.hear(`${output}\n`);
      const lost =
        (await falsePremise(world, lesson, lasting)) && (await settlePremises(world.fork(), lesson, lasting));
      if (lost) add('a premise that the next step shares lasts', false, `${lost} is false after ${line}`);
    });
    if (hasGoals(step)) add('its solution works after the earlier steps', isReached, 'its goals are not met');
    // Each further step would fail for the same reason.
    if (!isReached) break;
    recorder.predicted(step.ask?.shownBy ?? []);
    for (const [askedAt, { ask, id }] of lesson.steps.entries()) {
      if (!ask?.shownBy.length || observedAt(lesson, askedAt) !== index) continue;
      const isShown = recorder.shown(ask.shownBy) !== undefined;
      add(`it shows how ${id} went`, isShown, `no command prints ${ask.shownBy.join(' or ')}`);
    }
  }
  return results;
}

/** A fault that comes and goes may meet the goals for a moment, so they are watched until they would count. */
async function isOpen({ world }: Prepared, lesson: Lesson, index: number): Promise<boolean> {
  const state = awaitedAt(lesson, index);
  if ((await missingOf(world, state)) !== undefined) return true;
  const later = world.fork();
  for (let waited = 0; waited < stableSeconds(state); waited++) {
    await letPass(later, 1);
    if ((await missingOf(later, state)) !== undefined) return true;
  }
  return false;
}
