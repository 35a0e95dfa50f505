/** Plays a step's `sleep` as a watch: its time passes at a speed that one can follow, while the prompt stays free. */

import { stableSeconds } from '../../../../../lessons/goals/goals-in-copy.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Wait } from '../../../../../lessons/run/line-work.ts';
import { type AwaitedState, missingOf, waitForOf } from '../../../../../lessons/run/script/awaited.ts';
import { goalLimitUs } from '../../../../../lessons/run/script/demonstration.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import { SECOND } from '../../../../../sim/lib/units.ts';
import type { WorldProvider } from '../../../live-cluster/provider.ts';

const longestRealSeconds = 12;
/** After a longer gap between two ticks, as on a busy computer, the picture would jump. */
const longestTickMs = 200;

/** Simulated seconds per real second. A wait of up to 4 s passes in real time, one of 9 s takes 6 s, and none takes more than 12 s. */
export function speedOfWatch(seconds: number): number {
  return Math.max(1, Math.sqrt(seconds) / 2, seconds / longestRealSeconds);
}

interface Watch {
  readonly wait: Wait;
  readonly awaited: AwaitedState | undefined;
  readonly latestUs: number;
  /** As a typed `sleep` does, it passes in a cluster that was paused before. A later pause stops it. */
  readonly wasPaused: boolean;
  tickedAtMs: number;
  checkedAtUs: number;
  holdsSinceUs: number | undefined;
}

export class TimeLapse implements Watcher {
  readonly #run: LessonPlay;
  readonly #cluster: Pick<WorldProvider, 'clock' | 'pauses'>;
  #watch: Watch | undefined;
  /** A tick and a skip take turns. */
  #passing = Promise.resolve();

  constructor(run: LessonPlay, cluster: Pick<WorldProvider, 'clock' | 'pauses'>) {
    this.#run = run;
    this.#cluster = cluster;
  }

  get isPlaying(): boolean {
    return this.#watch !== undefined;
  }

  /** @param index  of the step's command whose `sleep` is next */
  begin(index: number): void {
    const run = this.#run;
    const wait = this.#watch ? undefined : run.beginWait(index);
    if (!wait) return;
    const [{ waitFor }, { now }] = [wait, run.prepared.world];
    const awaited = waitFor && waitForOf({ waitFor });
    this.#watch = {
      wait,
      awaited,
      latestUs: now + (awaited ? goalLimitUs : Math.round(wait.seconds * SECOND)),
      wasPaused: this.#cluster.clock().isPaused,
      tickedAtMs: performance.now(),
      checkedAtUs: now,
      holdsSinceUs: undefined,
    };
    run.watchers.noteChange();
  }

  /** Lets the rest of the time pass at once. */
  skip(): Promise<void> {
    return this.#pass(Number.POSITIVE_INFINITY);
  }

  tick(): Promise<void> | undefined {
    const watch = this.#watch;
    if (!watch) return undefined;
    const elapsedMs = Math.min(longestTickMs, performance.now() - watch.tickedAtMs);
    watch.tickedAtMs = performance.now();
    const { isPaused, speed } = this.#cluster.clock();
    if (isPaused && !watch.wasPaused && !this.#cluster.pauses.isPausedBy('step')) return undefined;
    // A running clock does its share.
    const ownSpeed = Math.max(0, speedOfWatch(watch.wait.seconds) - (isPaused ? 0 : speed));
    return this.#pass(Math.round(elapsedMs * 1_000 * ownSpeed));
  }

  stepOpened(): void {
    this.#end(false);
  }

  timeWentBack(): void {
    this.#end(false);
  }

  #pass(us: number): Promise<void> {
    this.#passing = this.#passing.then(() => this.#passNow(us));
    return this.#passing;
  }

  async #passNow(us: number): Promise<void> {
    const [watch, { prepared, timeline, watchers }] = [this.#watch, this.#run];
    const { gateway, world } = prepared;
    const untilUs = world.now + us;
    // A command lets time pass by itself.
    while (watch && this.#watch === watch && !watchers.isCommandRunning) {
      if (timeline.isAway || !watch.wait.isDue()) return this.#end(false);
      const isOver = world.now >= watch.latestUs || (await this.#hasCome(watch));
      if (this.#watch !== watch) return;
      if (isOver) return this.#end(true);
      if (world.now >= untilUs) return;
      await gateway.skip((Math.min(untilUs, watch.latestUs, world.now + SECOND) - world.now) / 1_000);
    }
  }

  /** A check may cost a copy of the cluster, so it is made once in a simulated second. */
  async #hasCome(watch: Watch): Promise<boolean> {
    const { world } = this.#run.prepared;
    const { now } = world;
    if (!watch.awaited || now < watch.checkedAtUs + SECOND) return false;
    watch.checkedAtUs = now;
    const holds = (await missingOf(world, watch.awaited)) === undefined;
    watch.holdsSinceUs = holds ? (watch.holdsSinceUs ?? now) : undefined;
    return now >= (watch.holdsSinceUs ?? Number.POSITIVE_INFINITY) + stableSeconds(watch.awaited) * SECOND;
  }

  #end(isDone: boolean): void {
    const watch = this.#watch;
    this.#watch = undefined;
    watch?.wait.end(isDone);
  }
}
