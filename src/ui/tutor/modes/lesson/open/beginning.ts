/** Finds where a lesson begins: in its saved cluster, at the step of a link, or in a new cluster. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { seedOf } from '../../../../../lessons/format/lesson/seeds.ts';
import { savedStep } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import { standaloneTask } from '../../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Policy } from '../../../core/policy.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import {
  type LessonFile,
  type OpenedLesson,
  openSavedLesson,
  shareLessonFile,
} from '../../../saving/clusters/saved-lesson.ts';
import type { KeptAside } from '../../../saving/clusters/unopened-session.ts';
import { progressOf } from '../../../saving/progress/progress-recorder.ts';
import type { Arrival, LessonEdit } from './arrival.ts';
import { ClusterExchange } from './cluster-exchange.ts';
import { continueAfterEdit } from './edited-lesson.ts';
import type { OpenLessonOptions } from './options.ts';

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
  const played = linkedStep === undefined ? undefined : await playedUpTo(lesson, linkedStep, options.begin);
  const { edit, left } =
    saved && 'world' in saved
      ? await continueAfterEdit(lesson, saved, options)
      : { edit: { hasOldCluster: false }, left: played };
  const keptAside = saved && 'file' in saved ? saved : undefined;
  const seed = left?.lesson.seed ?? seedOf(lesson, startsAnew ? undefined : known);
  const run = await options.begin(lesson, seed, left);
  // Without its cluster, a task that needs the earlier steps has nothing to build on.
  const isUnfinished = !left && !startsAnew && known && !known.done;
  const resumeAt = isUnfinished && !lesson.demo && standaloneTask(lesson) ? savedStep(lesson, known) : 0;
  for (let step = 0; step < resumeAt; step++) run.next();
  // A project goes on with the learner's files.
  const anew = known?.done && !startsAnew && !lesson.project ? 'again' : 'new';
  const arrival = policy.isVisit ? 'linked' : left ? 'back' : keptAside || resumeAt > 0 ? 'lost' : anew;
  // A file that does not open because of our bug stays, so that a later version can continue from it.
  return { run, seed, known, file: keptAside?.bug === undefined ? file : undefined, left, keptAside, arrival, edit };
}

/** @returns the lesson as if saved by a learner who has followed the script up to this step; undefined for the first, which needs only a new cluster */
export async function playedUpTo(
  lesson: Lesson,
  index: number,
  begin: (lesson: Lesson, seed: number) => Promise<LessonPlay>,
): Promise<OpenedLesson | undefined> {
  if (index === 0) return undefined;
  const { seed } = lesson.world;
  const run = await begin(lesson, seed);
  const { world } = run.prepared;
  for (let step = 0; step < index; step++) run.next();
  const beginning = { beganAtUs: world.now, inputsBefore: world.inputCount, describedAs: hashOfWorld(lesson) };
  return new ClusterExchange().toExpected(run, { ...beginning, seed, run: run.keep(), commands: [] }, world);
}
