/** Runs the command that had failed once more, in a copy of the cluster, as soon as the lesson is solved. Its last step shows the output. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { type Recheck, runRecheck } from '../../../../../lessons/run/recheck.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import type { Language } from '../../../../../sim/lib/language.ts';

export class RecheckWatch implements Watcher {
  readonly #run: LessonPlay;
  readonly #language: () => Language;
  /** Set once the command has run for this repair. */
  #done: { readonly recheck: Recheck | undefined } | undefined;

  constructor(run: LessonPlay, language: () => Language) {
    this.#run = run;
    this.#language = language;
  }

  get recheck(): Recheck | undefined {
    return this.#done?.recheck;
  }

  timeWentBack(): void {
    if (!this.#run.isSolved()) this.#done = undefined;
  }

  tick(): Promise<void> | undefined {
    const run = this.#run;
    if (this.#done || !run.isSolved() || run.watchers.isCommandRunning) return undefined;
    return run.watchers.start({
      outdatedBy: ['timeWentBack'],
      run: () => runRecheck(run.lesson, run.prepared.world, this.#language()),
      keep: (recheck) => {
        this.#done = { recheck };
        if (recheck) run.watchers.noteChange();
      },
    });
  }
}
