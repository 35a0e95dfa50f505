/**
 * The proof of every task: it is open at its start and stays so without action, every solution passes, no decoy does, and weak fixes bring their
 * remarks. A `Grader` decides what passes.
 */

import { InputError } from '../../platform/input-error.ts';
import type { World } from '../../sim/cluster/world.ts';
import { LANGUAGES } from '../../sim/lib/language.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { WeakFix } from '../format/task/goal.ts';
import type { Work } from '../format/task/task.ts';
import { recheckProblem } from '../run/recheck.ts';
import type { Prepared } from '../start/prepare.ts';
import { commandsIn } from '../texts/commands-in.ts';
import { type GeneralTrial, proveGeneral } from './general/prove-general.ts';
import { type Arrival, afterFix, type Grader } from './grader.ts';
import { type CheckResult, result } from './proving.ts';
import {
  metWithin,
  PATIENCE_SECONDS,
  passingCluster,
  remarksAfter,
  shortCut,
  showsReason,
  unmet,
} from './watch-goals.ts';

export interface TaskProof {
  readonly results: readonly CheckResult[];
  readonly start: World;
  /** The cluster after the first solution, if that passes. */
  readonly solved: World | undefined;
  /** Runs the general checks. Call it before the lesson's play goes on. @param text  what the learner is asked to do */
  general(text: string): Promise<CheckResult[]>;
}

const checkOf = (name: string, problem: string | undefined) => result(name, problem === undefined, problem);

/** @param texts  their command of success must show what the first solution has repaired */
export async function proveTask(
  task: Work,
  arrival: Arrival,
  grader: Grader,
  texts?: Lesson['texts'],
): Promise<TaskProof> {
  const { names } = grader;
  const hasGoals = Object.keys(task.goals).length > 0;
  const results = hasGoals
    ? [checkOf(names.start, await grader.problemAtStart()), checkOf(names.idle, await grader.problemWhenIdle())]
    : [];
  const solved: (World | undefined)[] = [];
  for (const [index, solution] of task.solutions.entries()) {
    const name = `solution ${index + 1}`;
    const prepared = (index === 0 && arrival.first) || (await arrival.copy());
    const { areGoalsMet, problem } = await grader.gradeSolution(prepared, await arrival.type(prepared, solution));
    solved.push(problem === undefined ? prepared.world : undefined);
    results.push(checkOf(`${name} ${names.passes}`, problem));
    if (!areGoalsMet) continue;
    if (index === 0 && texts) results.push(...(await proveSuccess(texts, arrival, prepared)));
    if (!task.weak?.length) continue;
    const remarks = await remarksAfter(prepared, task, solution);
    results.push(result(`${name} needs no remark`, remarks.length === 0, remarks.join(', ')));
  }
  for (const fix of task.weak ?? []) results.push(...(await proveWeakFix(task, arrival, fix)));
  for (const [index, decoy] of (task.decoys ?? []).entries())
    results.push(result(`decoy ${index + 1} ${names.fails}`, !(await grader.acceptsDecoy(decoy)), decoy.join('; ')));
  const general = (text: string) =>
    proveGeneral({
      task,
      text,
      solved,
      start: arrival.start,
      play: playerOf(task, arrival),
      objection: grader.objection,
      hidesRemarks: grader.hidesRemarks,
      problemAfterRestart: grader.problemAfterRestart,
    });
  return { results, start: arrival.start, solved: solved[0], general: async (text) => (hasGoals ? general(text) : []) };
}

/** The checks for which a learner waits. */
export interface QuickGrader
  extends Pick<Grader, 'gradeSolution'>,
    Partial<Pick<Grader, 'problemAtStart' | 'problemWhenIdle'>> {
  /** The word for the solution in error messages. */
  readonly solutionName: string;
}

/**
 * The short proof that a task with drawn values gets before each play. It tries only the first solution.
 * @returns the cluster after that solution
 * @throws  InputError with the first problem
 */
export async function proveBeforePlay(task: Work, arrival: Arrival, grader: QuickGrader): Promise<World> {
  const needless = (await grader.problemAtStart?.()) ?? (await grader.problemWhenIdle?.());
  if (needless !== undefined) throw new InputError(needless);
  const prepared = await arrival.copy();
  const { problem } = await grader.gradeSolution(prepared, await arrival.type(prepared, task.solutions[0] ?? []));
  if (problem !== undefined) throw new InputError(`after the ${grader.solutionName}: ${problem}`);
  return prepared.world;
}

async function proveSuccess(texts: Lesson['texts'], { start }: Arrival, solved: Prepared): Promise<CheckResult[]> {
  if (LANGUAGES.every((language) => commandsIn(texts[language].success ?? '').length === 0)) return [];
  return [checkOf('the command of success shows the repair', await recheckProblem({ texts }, start, solved.world))];
}

function playerOf(task: Work, arrival: Arrival): GeneralTrial['play'] {
  return async (fix, prepare) => {
    const prepared = await arrival.copy();
    prepare?.(prepared.world);
    await arrival.type(prepared, typeof fix === 'number' ? (task.solutions[fix] ?? []) : fix);
    return prepared.world;
  };
}

/** A weak fix must bring its remark, and pass unless it keeps a goal open. */
async function proveWeakFix(task: Work, arrival: Arrival, { say, run, keepsOpen }: WeakFix): Promise<CheckResult[]> {
  const prepared = await arrival.copy();
  const output = await arrival.type(prepared, run);
  const name = `weak fix ${say}`;
  if (keepsOpen !== undefined) {
    const isTriggered = await showsReason(prepared, task, keepsOpen, say);
    const detail = isTriggered ? '' : `${(await unmet(prepared, task)) || 'every goal is met'}; ${output}`;
    const passing = await passingCluster(prepared, task, async () => {
      const again = await afterFix(arrival, run);
      await showsReason(again, task, keepsOpen, say);
      return again;
    });
    return [
      result(`${name} brings its remark`, isTriggered, detail),
      result(`${name} does not pass`, passing === undefined, run.join('; ')),
    ];
  }
  const cut = await shortCut(prepared, task);
  const met = await metWithin(prepared, task, PATIENCE_SECONDS);
  const detail = met ? cut : `${await unmet(prepared, task)}; ${output}`;
  const left = await remarksAfter(prepared, task, run);
  return [
    result(`${name} passes`, met && cut === undefined, detail),
    result(`${name} brings its remark`, left.includes(say), `brings ${left.join(', ') || 'none'}`),
  ];
}
