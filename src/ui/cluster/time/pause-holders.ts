/** Pauses that end by themselves, such as that of an open menu. A pause by the user or a talk lasts until they end it with `setPaused`. */

import type { ClockView } from './cluster-clock.ts';

/** An open menu or timeline, the past moment that the page shows, or a lesson's step about a timer. */
export type PauseHolder = 'overlay' | 'past' | 'step';

interface Pausable {
  clock(): Pick<ClockView, 'isPaused'>;
  setPaused(isPaused: boolean): void;
}

/** A holder acts only when its hold begins and ends, so the user can still pause and resume in between. */
export class PauseHolders {
  readonly #cluster: Pausable;
  /** For each holder, whether it found the clock running. Only then does it resume the clock. */
  readonly #hasPaused = new Map<PauseHolder, boolean>();

  constructor(cluster: Pausable) {
    this.#cluster = cluster;
  }

  isPausedBy(holder: PauseHolder): boolean {
    return this.#hasPaused.get(holder) === true && this.#cluster.clock().isPaused;
  }

  /** A command that is running stands still too. */
  hold(holder: PauseHolder): void {
    if (this.#hasPaused.has(holder)) return;
    const isRunning = !this.#cluster.clock().isPaused;
    this.#hasPaused.set(holder, isRunning);
    if (isRunning) this.#cluster.setPaused(true);
  }

  release(holder: PauseHolder): void {
    // Resuming also ends a seek. A step's hold ends without a key, so it leaves a running clock alone.
    const resumes = holder === 'step' ? this.isPausedBy(holder) : this.#hasPaused.get(holder);
    this.#hasPaused.delete(holder);
    if (resumes) this.#cluster.setPaused(false);
  }
}
