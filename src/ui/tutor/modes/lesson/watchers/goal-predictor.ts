/** After each change, predicts whether the open goals will be met by waiting, and lets that time pass on request. */

import { goalsUpTo } from '../../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { EndedCommand, Watcher } from '../../../../../lessons/run/watchers.ts';
import { isChange } from '../../../../../sim/cluster/world.ts';
import { longestRestMs } from './goal-watch.ts';

/** A goal that is not met within this virtual time will not be met without further action. */
const longestWaitUs = 600_000_000;
/**
 * A prediction pauses this long after the last check of the goals. That of a lesson that was left would run on, in an incident for a minute.
 * The costly checks of an open incident are further apart than the rest between them.
 */
const pauseAfterMs = 2 * longestRestMs;

export class GoalPredictor implements Watcher {
  /** Gives the current run, which a restart replaces. */
  readonly #currentRun: () => LessonPlay;
  /** Counts the commands that may have changed something, and the rewinds. Each makes the last prediction obsolete. */
  #changes = 0;
  #predicted = { changes: 0, step: 0 };
  #lastSeenUs = 0;
  #checkedAtMs = 0;
  /** Each continues a paused prediction. */
  readonly #paused: (() => void)[] = [];

  constructor(currentRun: () => LessonPlay) {
    this.#currentRun = currentRun;
  }

  commandEnded({ inputsBefore }: EndedCommand): void {
    const { inputCount, inputsSince } = this.#currentRun().prepared.world;
    if (inputCount < inputsBefore || inputsSince(inputsBefore).some(({ input }) => isChange(input))) this.#changes++;
  }

  /** Begins a prediction in a copy of the cluster, unless the last prediction still holds. */
  goalsChecked(): void {
    this.#checkedAtMs = performance.now();
    for (const resume of this.#paused.splice(0)) resume();
    const run = this.#currentRun();
    const { now } = run.prepared.world;
    if (now < this.#lastSeenUs) this.#changes++;
    this.#lastSeenUs = now;
    const { farthest: step, goals, solved } = run.state;
    const isWaiting = goalsUpTo(run.lesson, step).some((id) => !solved.includes(id) && goals[id]?.since === undefined);
    const isPredicted = () => this.#predicted.changes === this.#changes && this.#predicted.step === step;
    if (this.#changes === 0 || !isWaiting || isPredicted()) return;
    const own = { changes: this.#changes, step };
    this.#predicted = own;
    void run.lookAhead(async () => {
      if (performance.now() - this.#checkedAtMs > pauseAfterMs)
        await new Promise<void>((resume) => this.#paused.push(resume));
      // An older prediction must end: its copy has another repair, whose night would displace that of the learner's.
      return this.#currentRun() === run && this.#predicted === own && isPredicted();
    });
  }

  /** Runs at full speed until the goals that are on their way are met. */
  async skipToGoals(): Promise<void> {
    const run = this.#currentRun();
    const { world, gateway } = run.prepared;
    const latestUs = world.now + longestWaitUs;
    const isComing = () =>
      Object.entries(run.state.goals).some(
        ([id, { expectedAt, since }]) =>
          !run.state.solved.includes(id) && (since !== undefined || expectedAt !== undefined),
      );
    while (
      this.#currentRun() === run &&
      !run.timeline.isAway &&
      run.state.shortCut === undefined &&
      isComing() &&
      world.now < latestUs
    ) {
      await gateway.skip(1_000);
      await run.observe();
    }
  }
}
