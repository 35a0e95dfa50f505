/** Plays a lesson's script up to a step, for a lesson that has no cluster for that step, and fits the learner's run to that cluster. */

import { HOME } from '../../../shell/laptop/home/real-files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { stepsBetween, tasksOf } from '../../format/lesson/tasks.ts';
import { forgetting } from '../../goals/evidence.ts';
import { MET_GOAL } from '../../goals/goal-state.ts';
import { enter } from '../../start/prepare.ts';
import { isSlowly } from '../../texts/slowly.ts';
import { premisesAt, settlePremises } from '../premises.ts';
import type { ClusterMoment } from '../rewinds.ts';
import { type KeptTimeline, type SavedRun, unsolved } from '../run-state.ts';
import { followedCommandsAt, textCommandsAt } from '../script/demonstration.ts';
import { playStep } from '../script/play-step.ts';
import { momentOf, type Past, type TypedAt } from '../timeline/branch.ts';
import { observedAt } from '../verdicts.ts';

/** The past of a cluster in which the script was played. */
export interface Played extends Past {
  readonly timeline: KeptTimeline;
  readonly settings: string;
}

/** @param world  the lesson's start, which becomes the cluster that this step expects */
export async function playStepsBefore(lesson: Lesson, index: number, world: World): Promise<Played> {
  const prepared = enter(world);
  const commands: TypedAt[] = [];
  const ends: Record<string, ClusterMoment> = {};
  for (const [step, { id }] of lesson.steps.slice(0, index).entries()) {
    await settlePremises(world, lesson, premisesAt(lesson, step));
    let before = momentOf(world);
    await playStep(prepared, lesson, step, followedCommandsAt(lesson, step), async ({ line }) => {
      if (!isSlowly(line)) commands.push({ line, ...before });
      before = momentOf(world);
    });
    ends[id] = momentOf(world);
  }
  await settlePremises(world, lesson, premisesAt(lesson, index));
  return { commands, settings: prepared.shell.settings(), timeline: { start: momentOf(world), ends } };
}

/** Adds the learner's files without replacing any. After an edit of the lesson, nobody knows which of the others the learner has written. */
export function addOwnFiles(world: World, own: World): void {
  const present = filesOf(world);
  for (const [name, { mode, text }] of filesOf(own)) {
    if (present.has(name)) continue;
    const [host, path] = ['laptop', `${HOME}${name}`];
    world.inject({ type: 'write-file', host, path, content: text });
    world.inject({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
  }
}

function filesOf(world: World) {
  return enter(world.fork()).shell.home().content().files;
}

/**
 * The learner keeps their place, their answers and the help that they have had. The open step and all later ones begin anew.
 * @returns the run without all that describes its present cluster
 */
export function runInOtherCluster(lesson: Lesson, { state, stepIds, typed, witness }: SavedRun): SavedRun {
  const { stepIndex } = state;
  const earlier = lesson.steps.slice(0, stepIndex);
  const solved = state.solved.filter((goal) => earlier.some(({ goals }) => goals.includes(goal)));
  const undecided = lesson.steps.filter(({ ask }, index) => ask && observedAt(lesson, index) >= stepIndex);
  const later = stepsBetween(stepIndex - 1, lesson.steps.length);
  return {
    ...(stepIds && { stepIds }),
    typed,
    activity: { commands: [] },
    done: [],
    witness: forgetting(
      witness,
      undecided.flatMap(({ ask }) => ask?.shownBy ?? []),
      later.flatMap((index) => textCommandsAt(lesson, index, 'en')),
    ),
    state: {
      ...state,
      farthest: stepIndex,
      solved,
      goals: Object.fromEntries(solved.map((goal) => [goal, MET_GOAL])),
      overtaken: state.overtaken.filter((id) => !undecided.some((step) => step.id === id)),
      remarks: [],
      weak: [],
      shortCut: undefined,
      shortCutRemarks: [],
      isMirrorDeleted: false,
    },
  };
}

/** The script has solved the tasks before the open step. @param isHelp  the learner has skipped them, which counts as having seen their solutions */
export function withEarlierTasks(lesson: Lesson, run: SavedRun, isHelp: boolean): SavedRun {
  const { goals, isSolutionShown, solutionsShown = [], solved, stepIndex } = run.state;
  const skipped = tasksOf(lesson).filter(
    (task) => task.step < stepIndex && unsolved(Object.keys(task.goals), run.state).length > 0,
  );
  const open = skipped.flatMap((task) => unsolved(Object.keys(task.goals), run.state));
  return {
    ...run,
    state: {
      ...run.state,
      solved: [...solved, ...open],
      goals: { ...goals, ...Object.fromEntries(open.map((goal) => [goal, MET_GOAL])) },
      ...(isHelp && {
        isSolutionShown: isSolutionShown || skipped.length > 0,
        solutionsShown: [...solutionsShown, ...skipped.flatMap(({ stepId }) => stepId ?? [])],
      }),
    },
  };
}
