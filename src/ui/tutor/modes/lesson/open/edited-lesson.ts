/** Continues a saved lesson that may have been edited since: in the learner's cluster if that still fits the steps, else in the one that they expect. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { stepIdsOf } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import { addOwnFiles, playStepsBefore } from '../../../../../lessons/run/premises/expected-cluster.ts';
import { runAfterEdit } from '../../../../../lessons/run/premises/run-after-edit.ts';
import { hashOfSteps } from '../../../../../lessons/run/script/hash-of-steps.ts';
import { addNewFiles } from '../../../../../lessons/start/new-files.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import { copyToSandbox, type OpenedLesson, type SavedLesson } from '../../../saving/clusters/saved-lesson.ts';
import type { LessonEdit } from './arrival.ts';
import { inExpectedCluster } from './cluster-exchange.ts';
import type { OpenLessonOptions } from './options.ts';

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
  if (isKept || !(hasOldCluster || (await hasOtherSteps(lesson, left.lesson))))
    return { left, edit: { hasOldCluster } };

  const { fitsStep } = await import('../../../../../lessons/run/premises/cluster-fit.ts');
  const { isAhead, isMoved, openStep, run } = runAfterEdit(lesson, left.lesson.run);
  const { world: expected } = (await begin(lesson, left.lesson.seed)).prepared;
  await playStepsBefore(lesson, openStep, expected);
  if (!isAhead && (await fitsStep(lesson, openStep, expected, left.world))) {
    const own = { ...left.lesson, describedAs: hashOfWorld(lesson), run };
    return { left: { ...left, lesson: own }, edit: { hasOldCluster, isMoved } };
  }
  const movedTo = copyToSandbox(files, progressPath, savedNameOf(lesson));
  if (movedTo === undefined) return { left, edit: { hasOldCluster: true } };
  addOwnFiles(expected, left.world);
  const atOpenStep = { ...left.lesson, run: { ...run, state: { ...run.state, stepIndex: openStep } } };
  return { left: inExpectedCluster(lesson, atOpenStep, expected), edit: { hasOldCluster: false, movedTo } };
}

async function hasOtherSteps(lesson: Lesson, { run: { stepIds }, stepsAs }: SavedLesson): Promise<boolean> {
  if (stepsAs !== undefined) return stepsAs !== hashOfSteps(lesson);
  if (stepIds !== undefined && stepIds.join() !== stepIdsOf(lesson).join()) return true;
  const former = (await import('../../../../../lessons/format/lesson/former-steps.ts')).formerStepsOf(lesson);
  return former !== undefined && former.hash !== hashOfSteps(lesson);
}
