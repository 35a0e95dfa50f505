/** Verifies a lesson: its tasks (prove-task.ts) and its texts (prove-texts.ts), with several seeds. */

import type { Files } from '../../platform/files.ts';
import { afterText, movesShell, scriptOf } from '../demonstration.ts';
import type { Lesson } from '../lesson.ts';
import { enter, type Prepared, prepare } from '../start/prepare.ts';
import { focusOn, isSequence, isTask, nextTask } from '../tasks.ts';
import { proveTask, type Stage } from './prove-task.ts';
import { proveTexts } from './prove-texts.ts';
import {
  type Check,
  type CheckResult,
  crashCheck,
  failedStart,
  runScripts,
  typeLine,
  typeLines,
  withSeed,
} from './proving.ts';

export interface LessonProof {
  readonly id: string;
  readonly ok: boolean;
  readonly checks: readonly Check[];
}

/** One lesson with one seed. Trials do not depend on each other. */
export interface Trial {
  readonly lesson: Lesson;
  readonly seed: number;
  /** Also run every command of the texts; whether they are well-formed does not depend on the seed. */
  readonly withTexts: boolean;
}

/** @param seeds  the number of seeds to test, beginning with the lesson's own, or a list of them */
export function trialsOf(lesson: Lesson, seeds: number | readonly number[]): Trial[] {
  const list =
    typeof seeds === 'number' ? Array.from({ length: seeds }, (_, index) => lesson.world.seed + index) : seeds;
  return list.map((seed, index) => ({ lesson, seed, withTexts: index === 0 }));
}

export function proofOf({ id }: Lesson, checks: readonly Check[]): LessonProof {
  return { id, ok: checks.every(({ ok }) => ok), checks };
}

export async function verifyLesson(lesson: Lesson, seeds: number | readonly number[]): Promise<LessonProof> {
  const checks: Check[] = [];
  for (const trial of trialsOf(lesson, seeds)) checks.push(...(await runTrial(trial)));
  return proofOf(lesson, checks);
}

/** @param files  see `bootedWorld` */
export async function runTrial({ lesson, seed, withTexts }: Trial, files?: Files): Promise<readonly Check[]> {
  let start: Prepared;
  try {
    start = await prepare(lesson, seed, {}, files);
  } catch (problem) {
    return withSeed(seed, [failedStart(problem)]);
  }
  // Each world adds to its list; the worlds themselves need not stay in memory.
  const crashLists = [start.world.crashes];
  const copyOf = ({ world }: Prepared) => {
    const prepared = enter(world.fork());
    crashLists.push(prepared.world.crashes);
    return prepared;
  };
  const again = () => copyOf(start);
  const results = isSequence(lesson)
    ? await proveSequence(lesson, again(), copyOf)
    : await proveSingleTask(lesson, start, copyOf);
  results.push(...(await proveTexts(lesson, again, withTexts)));
  return withSeed(seed, [...results, ...crashCheck(crashLists.flat())]);
}

/** Solutions run from the start of the lesson. If that fails, they may need what the commands of the earlier steps did. */
async function proveSingleTask(lesson: Lesson, start: Prepared, copyOf: Copier): Promise<CheckResult[]> {
  const alone = await proveTask(lesson, { start, copy: async () => copyOf(start), type: runScripts });
  const before = Array.from({ length: nextTask(lesson, 0) }, (_, index) => scriptOf(lesson, index, 'en')).flat();
  if (alone.every(({ ok }) => ok) || before.length === 0) return alone;
  const played = copyOf(start);
  await typeLines(played, before);
  const after = await proveTask(lesson, { start: played, copy: () => copyAt(played, copyOf), type: typeLines });
  return after.every(({ ok }) => ok) ? after : alone;
}

/** Plays the steps in order, in one shell, and proves each task where it stands. */
async function proveSequence(lesson: Lesson, played: Prepared, copyOf: Copier): Promise<CheckResult[]> {
  const results: CheckResult[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    if (!isTask(step)) {
      await typeLines(played, scriptOf(lesson, index, 'en'));
      continue;
    }
    const arrival = await copyAt(played, copyOf);
    const stage: Stage = {
      start: arrival,
      first: played,
      copy: () => copyAt(arrival, copyOf),
      type: (prepared, fix) => typeLines(prepared, afterText(lesson, index, fix, 'en')),
    };
    // The command of success belongs to the last task.
    const proved = await proveTask(withRepeats(lesson, index), stage, nextTask(lesson, index + 1) < 0);
    results.push(...proved.map((each) => ({ ...each, name: `step ${step.id}: ${each.name}` })));
  }
  return results;
}

/** A learner may run all commands of a step before asking for its solution, which then repeats some of them. That must work too. */
function withRepeats(lesson: Lesson, index: number): Lesson {
  const task = focusOn(lesson, index);
  const [shown, [solution = []]] = [scriptOf(lesson, index, 'en'), task.solutions];
  const isMixed = solution.some((line) => shown.includes(line)) && solution.some((line) => !shown.includes(line));
  return isMixed ? { ...task, solutions: [...task.solutions, [...shown, ...solution]] } : task;
}

type Copier = (prepared: Prepared) => Prepared;

/** A copy of a world has a new shell. This one goes to the same machine and directory, and sets the same variables. */
async function copyAt(played: Prepared, copyOf: Copier): Promise<Prepared> {
  const copy = copyOf(played);
  for (const line of played.shell.history().filter(movesShell)) await typeLine(copy, line, 0);
  return copy;
}
