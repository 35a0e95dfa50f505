/** Records in the learner's progress at which step an open lesson is, and counts its success once. */

import { afterSuccess } from '../../../../lessons/format/lesson/review.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import type { SavedRun } from '../../../../lessons/run/run-state.ts';
import { type Attempt, attemptsIn, keyOf } from '../../../../lessons/skills/attempt.ts';
import type { SavedLesson } from '../clusters/saved-lesson.ts';
import type { Progress } from './progress-file.ts';
import type { ProgressStore } from './progress-store.ts';

interface Play {
  readonly run: LessonPlay;
  readonly seed: number;
  readonly attempt: Attempt | undefined;
  /** The step in the progress belongs to the cluster in the lesson's file, which may be that of another tutor. */
  readonly ownsFile: boolean;
}

export class ProgressRecorder {
  /** Whether this success is already in the progress. */
  isCounted: boolean;
  /** Whether the lesson was read to its end; next time, it starts from the beginning. */
  #isOver = false;
  readonly #id: string;
  /** Undefined if this lesson has no entry in the progress. */
  readonly #store: ProgressStore | undefined;
  readonly #now: () => string;

  /** @param left  the saved lesson that is continued */
  constructor(id: string, store: ProgressStore | undefined, now: () => string, left: SavedLesson | undefined) {
    this.#id = id;
    this.#store = store;
    this.#now = now;
    this.isCounted = left !== undefined && store !== undefined && isSuccessIn(store.progress, id, left);
  }

  /** The solved cluster is needed until the success is saved, because the next start can count the success from there. */
  get needsCluster(): boolean {
    return !this.#isOver || this.#store?.problem !== undefined;
  }

  record({ attempt, ownsFile, run, seed }: Play): void {
    this.#isOver ||= run.isFinished();
    const isNew = !this.isCounted && (this.#isOver || run.isSolved());
    this.isCounted ||= isNew;
    const step = this.#isOver ? 0 : run.state.stepIndex;
    const place = ownsFile && { step, stepId: run.lesson.steps[step]?.id };
    this.#store?.changeLesson(this.#id, { ...place, ...(isNew && this.#success(seed, attempt)) });
  }

  restart(): void {
    this.isCounted = false;
    this.#isOver = false;
  }

  #success(seed: number, attempt: Attempt | undefined) {
    const before = progressOf(this.#store, this.#id);
    return afterSuccess(
      before?.done ? before : undefined,
      seed,
      attempt?.outcome === 'unaided',
      attempt?.at ?? this.#now(),
    );
  }
}

/** @returns the lesson's entry as it is on disk now, because another tutor may have changed it */
export function progressOf(store: ProgressStore | undefined, id: string) {
  store?.refresh();
  return store?.progress.lessons[id];
}

/** The cluster may have been saved while the progress could not be. */
function isSuccessIn(progress: Progress, id: string, { run, solvedAt }: SavedLesson): boolean {
  if (!wasSolved(run) || progress.lessons[id]?.done !== true) return false;
  return (
    solvedAt === undefined || attemptsIn(progress).some((attempt) => keyOf(attempt) === keyOf({ id, at: solvedAt }))
  );
}

/** Whether the lesson was solved with the goals that it had then. */
function wasSolved({ state: { goals, solved } }: SavedRun): boolean {
  return solved.length > 0 && Object.keys(goals).every((id) => solved.includes(id));
}
