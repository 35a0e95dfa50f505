/** Makes the cluster that a step expects, and fits the learner's run to another cluster. */
import { HOME } from '../../../shell/laptop/home/real-files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { stepsBetween, tasksOf } from '../../format/lesson/tasks.ts';
import { forgetting } from '../../goals/evidence.ts';
import { type GoalState, unseen } from '../../goals/goal-state.ts';
import { enter } from '../../start/prepare.ts';
import { type SavedRun, unsolved } from '../run-state.ts';
import { followedCommandsAt, textCommandsAt } from '../script/demonstration.ts';
import { playStep } from '../script/play-step.ts';
import { observedAt } from '../verdicts.ts';
import { premisesAt, settlePremises } from './check-premises.ts';

export const MET: GoalState = { ...unseen, since: 0, met: true, wasOpen: true };

/**
 * Plays the steps before this one, and then adds the files that the learner has written.
 * @param world  the lesson's start, which becomes the expected cluster
 * @param own    the learner's cluster, which stays as it is
 */
export async function playUpTo(lesson: Lesson, index: number, world: World, own: World): Promise<void> {
  const atStart = filesOf(world);
  await playStepsBefore(lesson, index, world);
  copyFiles(own, world, (name, text) => text !== atStart.get(name)?.text);
}

/** @param world  the lesson's start, which becomes the cluster that this step expects */
export async function playStepsBefore(lesson: Lesson, index: number, world: World): Promise<void> {
  const prepared = enter(world);
  for (const step of stepsBetween(-1, index)) {
    await settlePremises(world, lesson, premisesAt(lesson, step));
    await playStep(prepared, lesson, step, followedCommandsAt(lesson, step));
  }
  await settlePremises(world, lesson, premisesAt(lesson, index));
}

/** Adds the learner's files without replacing any. After an edit of the lesson, nobody knows which of the others the learner has written. */
export function addOwnFiles(world: World, own: World): void {
  const present = filesOf(world);
  copyFiles(own, world, (name) => !present.has(name));
}

function filesOf(world: World) {
  return enter(world.fork()).shell.home().content().files;
}

function copyFiles(from: World, to: World, isWanted: (name: string, text: string) => boolean): void {
  for (const [name, { mode, text }] of filesOf(from)) {
    if (!isWanted(name, text)) continue;
    const [host, path] = ['laptop', `${HOME}${name}`];
    to.inject({ type: 'write-file', host, path, content: text });
    to.inject({ type: 'set-file-status', host, path, kind: 'file', mode, uid: 0, gid: 0 });
  }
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
    witness: forgetting(
      witness,
      undecided.flatMap(({ ask }) => ask?.shownBy ?? []),
      later.flatMap((index) => textCommandsAt(lesson, index, 'en')),
    ),
    state: {
      ...state,
      farthest: stepIndex,
      solved,
      goals: Object.fromEntries(solved.map((goal) => [goal, MET])),
      standings: Object.fromEntries(earlier.map(({ id }) => [id, state.standings?.[id] ?? {}])),
      overtaken: state.overtaken.filter((id) => !undecided.some((step) => step.id === id)),
      remarks: [],
      weak: [],
      shortCut: undefined,
      shortCutRemarks: [],
      isMirrorDeleted: false,
    },
  };
}

/** The script has solved the tasks that the learner skipped, which counts as having seen their solutions. */
export function withSkippedTasks(lesson: Lesson, run: SavedRun): SavedRun {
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
      goals: { ...goals, ...Object.fromEntries(open.map((goal) => [goal, MET])) },
      isSolutionShown: isSolutionShown || skipped.length > 0,
      solutionsShown: [...solutionsShown, ...skipped.flatMap(({ stepId }) => stepId ?? [])],
    },
  };
}
