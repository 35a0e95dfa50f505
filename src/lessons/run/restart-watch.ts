/** Decides when the tutor tries a repair with a restart, and keeps the result until the learner changes something. */
import type { World } from '../../sim/cluster/world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { type LessonTask, tasksOf } from '../format/lesson/tasks.ts';
import type { Ruling } from '../format/task/rulings.ts';
import type { Work } from '../format/task/task.ts';
import type { GoalResult } from '../goals/goal-check.ts';
import { unseen, updatedGoal } from '../goals/goal-state.ts';
import { lastChange } from '../goals/last-change.ts';
import { type Situation, weakFixRemarks } from './hints.ts';
import { isAchieved, type RunState } from './run-state.ts';
import type { TakenShortCut } from './short-cuts/notice.ts';
import { type FailedRestart, tryRestart } from './short-cuts/try-restart.ts';

/** Only written lessons have a default. Exercises, incidents and the review of an exam keep their own rules. */
export function restartRuling(lesson: Lesson, { shortCuts }: Work): Ruling {
  if (lesson.review !== undefined) return 'right';
  const byDefault = lesson.isFromPack ? 'remark' : 'refuse';
  return shortCuts?.untilRestart ?? (lesson.folder === undefined ? 'right' : byDefault);
}

export interface UntilRestart extends TakenShortCut {
  readonly task: LessonTask;
}

/** A complete check of the goals, before it is recorded. */
interface Check {
  readonly lesson: Lesson;
  readonly state: RunState;
  readonly results: ReadonlyMap<string, GoalResult>;
  readonly nowUs: number;
  readonly situation: Situation;
}

interface Attempt {
  readonly change: ReturnType<typeof lastChange>;
  readonly failure: Promise<FailedRestart | undefined>;
}

/** @returns a function that finds the tasks whose goals hold only until a restart */
export function watchRestarts(world: World): (check: Check) => Promise<UntilRestart[]> {
  const attempts = new WeakMap<LessonTask, Attempt>();

  function failureOf(task: LessonTask, { state, results, nowUs, situation }: Check) {
    const [change, last] = [lastChange(world), attempts.get(task)];
    const known = last !== undefined && last.change === change ? last.failure : undefined;
    if (isAchieved(task, state)) return known;
    const met = Object.entries(task.goals).filter(([id, { stableForSeconds }]) => {
      const result = results.get(id);
      return result && updatedGoal(state.goals[id] ?? unseen, result, nowUs, stableForSeconds).met;
    });
    const goals = Object.fromEntries(met);
    if (!Object.keys(task.goals).every((id) => id in goals || state.solved.includes(id))) return undefined;
    if (known) return known;
    // A remark of the lesson accepts this fix, and says more exactly what is wrong with it.
    const failure = weakFixRemarks(task, situation).then((remarks) =>
      remarks.length > 0 ? undefined : tryRestart(world, { goals, weak: task.weak }),
    );
    attempts.set(task, { change, failure });
    return failure;
  }

  return async (check) => {
    const found: UntilRestart[] = [];
    for (const task of tasksOf(check.lesson)) {
      const ruling = restartRuling(check.lesson, task);
      if (ruling === 'right') continue;
      const failure = await failureOf(task, check);
      if (failure)
        found.push({
          task,
          kind: 'untilRestart',
          ruling: failure.hasOtherCause ? 'remark' : ruling,
          text: failure.text,
        });
    }
    return found;
  };
}
