/** Finds where a lesson begins: in its saved cluster, at the step of a link, or in a new cluster. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { seedOf } from '../../../../../lessons/format/lesson/seeds.ts';
import { savedStep } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import { lastTask, standaloneTask } from '../../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { withEarlierTasks } from '../../../../../lessons/run/resume/expected-cluster.ts';
import type { Policy } from '../../../core/policy.ts';
import {
  type LessonFile,
  type OpenedLesson,
  openSavedLesson,
  shareLessonFile,
} from '../../../saving/clusters/saved-lesson.ts';
import type { KeptAside } from '../../../saving/clusters/unopened-session.ts';
import { progressOf } from '../../../saving/progress/progress-recorder.ts';
import type { Arrival, LessonEdit } from './arrival.ts';
import { continueAfterEdit } from './edited-lesson.ts';
import type { OpenLessonOptions } from './options.ts';
import { playedLesson } from './played-lesson.ts';

export interface Beginning {
  readonly run: LessonPlay;
  readonly seed: number;
  /** The lesson's entry in the progress. */
  readonly known: ReturnType<typeof progressOf>;
  /** Undefined if the cluster is not saved. */
  readonly file: LessonFile | undefined;
  /** The saved lesson that is continued, or else the saved file that could not be opened. */
  readonly left: OpenedLesson | undefined;
  readonly keptAside: KeptAside | undefined;
  readonly arrival: Arrival;
  readonly edit: LessonEdit;
}

export async function beginLesson(lesson: Lesson, policy: Policy, options: OpenLessonOptions): Promise<Beginning> {
  const name = savedNameOf(lesson);
  const { files, linkedStep, onCopy, onShare, progressPath, startsAnew } = options;
  const store = policy.isSaved ? options.store : undefined;
  const known = progressOf(store, name);
  // The file counts as read from now on, so a save of another tutor during the opening is noticed.
  const file = store && shareLessonFile(files, progressPath, name, onCopy);
  const saved = store && !startsAnew ? await openSavedLesson(files, progressPath, name, onShare) : undefined;
  // The progress may know a step whose cluster is not here, as after an import.
  const isUnfinished = !(saved && 'world' in saved) && !startsAnew && known && !known.done;
  const knownStep = isUnfinished && !lesson.demo ? savedStep(lesson, known) : 0;
  const playedStep = linkedStep ?? (policy.hasTimeline ? beforeLastSolution(lesson, knownStep) : 0);
  const played = await playedUpTo(lesson, playedStep, options.begin, linkedStep !== undefined);
  const { edit, left } =
    saved && 'world' in saved
      ? await continueAfterEdit(lesson, saved, options)
      : { edit: { hasOldCluster: false }, left: played };
  const keptAside = saved && 'file' in saved ? saved : undefined;
  const seed = left?.lesson.seed ?? seedOf(lesson, startsAnew ? undefined : known);
  const run = await options.begin(lesson, seed, left);
  const resumeAt = !policy.hasTimeline && standaloneTask(lesson) ? knownStep : 0;
  for (let step = 0; step < resumeAt; step++) run.next();
  // A project goes on with the learner's files.
  const anew = known?.done && !startsAnew && !lesson.project ? 'again' : 'new';
  const arrival = policy.isVisit
    ? 'linked'
    : left && !played
      ? 'back'
      : keptAside || played || resumeAt > 0
        ? 'lost'
        : anew;
  // A file that does not open because of our bug stays, so that a later version can continue from it.
  return { run, seed, known, file: keptAside?.bug === undefined ? file : undefined, left, keptAside, arrival, edit };
}

/** The script never solves the last task for the learner. */
function beforeLastSolution(lesson: Lesson, index: number): number {
  const { step } = lastTask(lesson);
  return step < 0 ? index : Math.min(index, step);
}

/**
 * @param isHelp  the learner has not solved the earlier tasks
 * @returns       the lesson as if saved by a learner who has followed the script up to this step; undefined for the first, which needs only a new cluster
 */
export async function playedUpTo(
  lesson: Lesson,
  index: number,
  begin: (lesson: Lesson, seed: number) => Promise<LessonPlay>,
  isHelp = true,
): Promise<OpenedLesson | undefined> {
  if (index === 0) return undefined;
  const { seed } = lesson.world;
  const run = await begin(lesson, seed);
  for (let step = 0; step < index; step++) run.next();
  return playedLesson(lesson, { seed, run: withEarlierTasks(lesson, run.keep(), isHelp) }, run.timeline.shown);
}
