/** Runs the command that had failed once more, in a copy of the cluster, as soon as the lesson is solved. Its last step shows the output. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { type Recheck, runRecheck } from '../../../../../lessons/run/recheck.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { SECOND } from '../../../../../sim/lib/units.ts';

/** Old pods may outlast the repair. So the command runs again after each of these pauses, until the last step opens and its text must hold still. */
const pausesUs = [5, 5, 10, 20, 20].map((seconds) => seconds * SECOND);

export class RecheckWatch implements Watcher {
  readonly #run: LessonPlay;
  readonly #language: () => Language;
  /** Set once the command has run for this repair. */
  #done: { readonly recheck: Recheck | undefined; readonly repeats: number; readonly atUs: number } | undefined;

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
    const [done, { now }] = [this.#done, run.prepared.world];
    const pauseUs = done && !run.isFinished() ? pausesUs[done.repeats] : undefined;
    const isDue = !done || (pauseUs !== undefined && now >= done.atUs + pauseUs);
    if (!isDue || !run.isSolved() || run.watchers.isCommandRunning) return undefined;
    return run.watchers.start({
      outdatedBy: ['timeWentBack'],
      run: () => runRecheck(run.lesson, run.prepared.world, this.#language()),
      keep: (recheck) => {
        if (done && run.isFinished()) return;
        this.#done = { recheck: recheck ?? done?.recheck, repeats: done ? done.repeats + 1 : 0, atUs: now };
        if (recheck) run.watchers.noteChange();
      },
    });
  }
}
