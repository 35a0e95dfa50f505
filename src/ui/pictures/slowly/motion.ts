/** The short motion after a touch: the first steps of the command's film, quickly and without their sentences. The cluster runs on meanwhile. */
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import type { TimedStill } from '../mechanism/stills.ts';
import type { Picture } from '../scene/mechanism-of.ts';

type Stills = readonly TimedStill<Picture>[];

/** The time of the whole motion, and the limits for one of its steps. */
const paceMs = { whole: 2_200, shortest: 200, longest: 700 };

export class Motion {
  /** The step on screen; -1 before the first. */
  index = -1;
  readonly #search: Generator<number, Stills, void>;
  #stills: Stills | undefined;
  #shownMs = 0;

  constructor(search: Generator<number, Stills, void>) {
    this.#search = search;
  }

  get still(): TimedStill<Picture> | undefined {
    return this.#stills?.[this.index];
  }

  get isOver(): boolean {
    return this.#stills !== undefined && this.index >= this.#stills.length;
  }

  /** How long each step is shown. */
  get stepMs(): number {
    const share = Math.round(paceMs.whole / (this.#stills?.length ?? 1));
    return Math.max(paceMs.shortest, Math.min(paceMs.longest, share));
  }

  /** Works until `endMs` at most. @returns whether it has gone on to the next step, or has ended */
  pass(elapsedMs: number, endMs: number): boolean {
    if (!this.#stills) {
      const { done, value } = oneSlice(this.#search, endMs);
      if (!done) return false;
      this.#stills = value;
    }
    this.#shownMs += elapsedMs;
    if (this.index >= 0 && this.#shownMs < this.stepMs) return false;
    this.index++;
    this.#shownMs = 0;
    return true;
  }
}
