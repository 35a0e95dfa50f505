/** Proves an exam task or an exercise with the exam's own grading. */

import type { Files } from '../../platform/files.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { StatedTask } from '../format/load/task-file.ts';
import type { Work } from '../format/task/task.ts';
import { inventoryOf } from '../run/short-cuts/inventory.ts';
import { GENERAL_WATCH_SECONDS } from '../verify/general/prove-general.ts';
import { type Arrival, afterFix, type Grader } from '../verify/grader.ts';
import { proveTask } from '../verify/prove-task.ts';
import {
  type Check,
  type CheckResult,
  result,
  type Seeds,
  seedList,
  typeScript,
  WATCH_SECONDS,
  withSeed,
} from '../verify/proving.ts';
import { inCopiesOf } from '../verify/trial.ts';
import { type Grade, grade, unmetGoals } from './grade.ts';
import type { TaskTemplate } from './task.ts';

/** One task with the values of one seed. */
export interface TaskTrial {
  readonly task: StatedTask;
  readonly seed: number;
  /** Also try the general wrong fixes and other spellings; they do not depend on the seed. */
  readonly withGeneral?: boolean;
  /** Also prove that every failed goal says what was found, as the result of an exam needs it. */
  readonly withLacks?: boolean;
  /** A further check, which must not change the cluster of the start. */
  readonly proveStart?: (start: World) => Promise<CheckResult>;
}

export function taskTrialsOf(template: TaskTemplate, seeds: Seeds): TaskTrial[] {
  return seedList(seeds, 1).map((seed, index) => ({
    task: template.draw(seed),
    seed,
    withGeneral: index === 0,
    withLacks: true,
  }));
}

/** @param files  see `bootedWorld` */
export async function runTaskTrial(trial: TaskTrial, files?: Files): Promise<readonly Check[]> {
  const { task, seed, withGeneral, withLacks, proveStart } = trial;
  const { situation, goals } = task.texts.en;
  const checks = await inCopiesOf(task, files, async (start, copyOf) => {
    const arrival: Arrival = { start, copy: async () => copyOf(start), type: typeScript };
    const atStart = proveStart ? [await proveStart(start)] : [];
    const wrong: Grade[] = [];
    const { results, general } = await proveTask(task, arrival, await examGrader(task, arrival, wrong));
    return [
      ...results,
      ...(withLacks ? [proveLacks(wrong)] : []),
      ...atStart,
      ...(withGeneral ? await general([situation, ...Object.values(goals)].join('\n')) : []),
    ];
  });
  return withSeed(seed, checks);
}

function proveLacks(grades: readonly Grade[]): CheckResult {
  const silent = grades.flatMap(({ unmet, found }) => unmet.filter((id) => !found[id]?.en || !found[id].es));
  return result(
    'every failed goal says what was found',
    silent.length === 0,
    `no finding for ${[...new Set(silent)].join(', ')}`,
  );
}

/**
 * A fix passes if its final state earns full credit. No command of a solution may fail.
 * @param wrong  collects the grades of doing nothing and of the decoys
 */
export async function examGrader(task: Work, arrival: Arrival, wrong: Grade[] = []): Promise<Grader> {
  const { start } = arrival;
  const open = await unmetGoals(start, task);
  const before = inventoryOf(start.kernel.state);
  const gradeFix = (world: World, patienceSeconds?: number) => grade(world, task, open, { patienceSeconds, before });
  return {
    names: {
      start: 'unsolved at the start',
      idle: 'doing nothing earns nothing',
      passes: 'earns full credit',
      fails: 'does not earn full credit',
    },
    // Only exercises may have this ruling.
    hidesRemarks: !Object.values(task.shortCuts ?? {}).includes('remark'),
    problemAtStart: async () => (open.length > 0 ? undefined : 'every goal is met at the start'),
    async problemWhenIdle() {
      const idle = await grade(start, task, open, { patienceSeconds: WATCH_SECONDS });
      wrong.push(idle);
      const changed = Object.keys(task.goals).filter((id) => open.includes(id) !== idle.unmet.includes(id));
      return changed.length === 0 ? undefined : `these goals change by themselves: ${changed.join(', ')}`;
    },
    async gradeSolution({ world }, errors) {
      const { credit, unmet } = await gradeFix(world);
      const problems = [...unmet.map((id) => `${id} is not met`), ...(errors === '' ? [] : [errors])];
      const isPassed = credit === 1 && errors === '';
      return { areGoalsMet: unmet.length === 0, problem: isPassed ? undefined : problems.join('; ') };
    },
    async acceptsDecoy(decoy) {
      const graded = await gradeFix((await afterFix(arrival, decoy)).world, WATCH_SECONDS);
      wrong.push(graded);
      return graded.credit === 1;
    },
    async objection(world, _typed, isRight) {
      const { credit, unmet } = await grade(
        world,
        task,
        open,
        isRight ? {} : { patienceSeconds: GENERAL_WATCH_SECONDS },
      );
      return credit === 1 ? undefined : `${unmet.join(', ')} not met`;
    },
  };
}
