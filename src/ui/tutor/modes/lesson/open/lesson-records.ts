/** Keeps what the policy of an open lesson asks for: its cluster in a file, its step and success in the progress, and its result for the skills. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import type { Policy } from '../../../core/policy.ts';
import { ClusterSaver } from '../../../saving/clusters/cluster-saver.ts';
import type { OpenedLesson, SavedLesson } from '../../../saving/clusters/saved-lesson.ts';
import { ProgressRecorder } from '../../../saving/progress/progress-recorder.ts';
import { describeEnd, describeRoute, NO_REPORT, type PlayReport } from '../view/lesson-end.ts';
import { type AttemptKeeper, createAttemptKeeper } from './attempt-keeper.ts';
import type { Beginning } from './beginning.ts';
import type { OpenLessonOptions } from './options.ts';

export class LessonRecords implements Watcher {
  seed: number;
  readonly attempts: AttemptKeeper;
  readonly saver: ClusterSaver;
  #run: LessonPlay;
  readonly #progress: ProgressRecorder;
  readonly #policy: Policy;
  readonly #options: OpenLessonOptions;
  readonly #commands: () => SavedLesson['commands'];
  readonly #lastEnding = memoizeLast<PlayReport>();

  /** @param commands  gives the commands in the history of the lesson's own cluster */
  constructor(
    { file, known, left, run, seed }: Beginning,
    lesson: Lesson,
    policy: Policy,
    options: OpenLessonOptions,
    commands: () => SavedLesson['commands'],
  ) {
    const { extension, now, store } = options;
    this.seed = seed;
    this.#run = run;
    this.#policy = policy;
    this.#options = options;
    this.#commands = commands;
    this.saver = new ClusterSaver(file, run, left?.lesson);
    const progressStore = policy.recordsProgress ? store : undefined;
    this.#progress = new ProgressRecorder(savedNameOf(lesson), progressStore, now, left?.lesson);
    const { isCounted } = this.#progress;
    this.attempts = createAttemptKeeper(lesson, {
      exercise: extension?.exercise,
      now,
      solvedAt: left?.lesson.solvedAt ?? (isCounted ? known?.finishedAt : undefined),
      isRecorded: isCounted,
      store: policy.ratesSkills ? store : undefined,
    });
  }

  commandEnded(): void {
    this.saver.noticeCommand();
    this.noticeHelp();
  }

  goalsChecked(): void {
    this.#recordResult();
    if (this.saver.isDue()) this.saveCluster();
  }

  /** Call before and after the learner gets help or answers. */
  noticeHelp(): void {
    this.attempts.notice(this.#run);
  }

  recordProgress(): void {
    const run = this.#run;
    this.noticeHelp();
    if (this.#policy.succeedsOnce && this.#options.store?.progress.lessons[run.lesson.id]?.done)
      this.#progress.isCounted = true;
    this.#progress.record({ run, seed: this.seed, attempt: this.attempts.attempt, ownsFile: !this.saver.isTaken() });
    if (!this.#progress.needsCluster) this.saver.remove();
  }

  saveCluster(): void {
    if (this.#progress.needsCluster)
      this.saver.save({ seed: this.seed, solvedAt: this.attempts.attempt?.at }, this.#commands());
  }

  /** Saves the result and the cluster now. */
  keep(): void {
    this.#recordResult();
    this.#options.store?.save();
    this.saveCluster();
    if (!this.#progress.needsCluster) this.saver.remove();
  }

  continueIn(run: LessonPlay, left: OpenedLesson | undefined): void {
    this.#run = run;
    this.saver.restart(run, left?.lesson);
  }

  /** Call after `continueIn` if the lesson is played anew. */
  restart(): void {
    this.attempts.restart();
    this.#progress.restart();
  }

  /** @returns what the last step says about this play; the same object until that changes */
  ending(language: Language): PlayReport {
    const { attempt } = this.attempts;
    const { list, standings } = this.#options;
    if (!this.#policy.isSaved || !attempt || !this.#run.isFinished()) return NO_REPORT;
    return this.#lastEnding([attempt, language], () => ({
      report: describeEnd(this.#run.lesson, attempt, standings?.() ?? [], language),
      route: this.#run.lesson.demo ? '' : describeRoute(list?.(language) ?? [], attempt.id, language),
    }));
  }

  /** An exercise may have a result before it is solved. */
  #recordResult(): void {
    if (this.#options.extension?.exercise || (!this.#progress.isCounted && this.#run.isSolved())) this.recordProgress();
  }
}
