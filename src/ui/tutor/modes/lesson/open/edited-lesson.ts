/** Continues a saved lesson that may have been edited since: in the learner's cluster if that still fits the steps, else in the one that they expect. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { stepIdsOf } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import { addOwnFiles, withEarlierTasks } from '../../../../../lessons/run/resume/expected-cluster.ts';
import { runAfterEdit } from '../../../../../lessons/run/resume/run-after-edit.ts';
import { hashOfSteps } from '../../../../../lessons/run/script/hash-of-steps.ts';
import { taskAt } from '../../../../../lessons/run/timeline/task-steps.ts';
import { addNewFiles } from '../../../../../lessons/start/new-files.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import { copyToSandbox, type OpenedLesson, type SavedLesson } from '../../../saving/clusters/saved-lesson.ts';
import type { LessonEdit } from './arrival.ts';
import type { OpenLessonOptions } from './options.ts';
import { playedLesson } from './played-lesson.ts';

export async function continueAfterEdit(
  lesson: Lesson,
  left: OpenedLesson,
  { begin, files, progressPath }: Pick<OpenLessonOptions, 'begin' | 'files' | 'progressPath'>,
): Promise<{ readonly left: OpenedLesson; readonly edit: LessonEdit }> {
  const hasOldCluster = left.lesson.describedAs !== hashOfWorld(lesson);
  // Once the run has begun, a new file would count as the learner's change.
  if (hasOldCluster) addNewFiles(lesson, left.world);
  // An incident is saved with its steps, and the author of a demo edits it all the time.
  const isKept = left.lesson.run.incident !== undefined || lesson.demo !== undefined;
  if (isKept || !(hasOldCluster || mayHaveStrayed(lesson, left.lesson) || (await hasOtherSteps(lesson, left.lesson))))
    return { left, edit: { hasOldCluster } };

  const { fitsStep } = await import('../../../../../lessons/run/resume/cluster-fit.ts');
  const { isAhead, isMoved, openStep, run } = runAfterEdit(lesson, left.lesson.run);
  const atOpenStep = withEarlierTasks(lesson, { ...run, state: { ...run.state, stepIndex: openStep } }, true);
  const expected = (await begin(lesson, left.lesson.seed)).timeline.shown;
  const played = await playedLesson(lesson, { ...left.lesson, run: atOpenStep }, expected);
  if (!isAhead && (await fitsStep(lesson, openStep, expected, left.world))) {
    const own = { ...left.lesson, describedAs: hashOfWorld(lesson), run };
    return { left: { ...left, lesson: own }, edit: { hasOldCluster, isMoved } };
  }
  const movedTo = copyToSandbox(files, progressPath, savedNameOf(lesson), left);
  if (movedTo === undefined) return { left, edit: { hasOldCluster: true } };
  addOwnFiles(expected, left.world);
  return { left: played, edit: { hasOldCluster: false, movedTo } };
}

/** Older releases had no timeline, so their learners may have changed the cluster of a step that shows something. */
function mayHaveStrayed(lesson: Lesson, { run: { activity, done, state } }: SavedLesson): boolean {
  const isBeforeEnd = state.farthest < lesson.steps.length - 1;
  return !done && activity?.ownChange !== undefined && isBeforeEnd && !taskAt(lesson, state, state.farthest);
}

async function hasOtherSteps(lesson: Lesson, { run: { stepIds }, stepsAs }: SavedLesson): Promise<boolean> {
  if (stepsAs !== undefined) return stepsAs !== hashOfSteps(lesson);
  if (stepIds !== undefined && stepIds.join() !== stepIdsOf(lesson).join()) return true;
  const former = (await import('../../../../../lessons/format/lesson/former-steps.ts')).formerStepsOf(lesson);
  return former !== undefined && former.hash !== hashOfSteps(lesson);
}
