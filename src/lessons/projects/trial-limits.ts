/** Ends a trial that would keep the learner waiting. It counts events and the cluster's time, so the verdict is the same on any machine. */
import type { Outside } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { PlacedText } from '../format/lesson/project.ts';
import { said } from './words.ts';

/** A trial of a few minutes with a few pods takes a tenth of this. */
const MAX_EVENTS = 300_000;
/** Within `BURST_US`, so that a flood ends a trial long before `MAX_EVENTS`. */
const MAX_BURST_EVENTS = 30_000;
const BURST_US = 10 * SECOND;
const MAX_MINUTES = 60;

export class TrialLimits implements Outside {
  /** Says which limit has ended the trial. */
  exceeded: PlacedText | undefined;
  readonly #world: World;
  readonly #ending = new AbortController();
  readonly #lastStep: number;
  readonly #endUs: number;
  #burst = { endUs: 0, lastStep: 0 };

  constructor(world: World) {
    this.#world = world;
    this.#lastStep = world.kernel.state.steps + MAX_EVENTS;
    this.#endUs = world.now + MAX_MINUTES * 60 * SECOND;
  }

  get signal(): AbortSignal {
    return this.#ending.signal;
  }

  exceed(reason: PlacedText | undefined): void {
    this.exceeded ??= reason;
    if (reason) this.#ending.abort();
  }

  isDue(): boolean {
    const { now, kernel } = this.#world;
    const { steps } = kernel.state;
    if (now >= this.#burst.endUs) this.#burst = { endUs: now + BURST_US, lastStep: steps + MAX_BURST_EVENTS };
    return !this.exceeded && (steps > Math.min(this.#lastStep, this.#burst.lastStep) || now > this.#endUs);
  }

  nextUs(): number {
    return Number.MAX_SAFE_INTEGER;
  }

  async catchUp(): Promise<void> {
    this.exceed(said((words) => (this.#world.now > this.#endUs ? words.tooLong(MAX_MINUTES) : words.tooMuchWork)));
  }
}
