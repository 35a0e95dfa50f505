/** One run of the player, which a key can hurry or cancel, and the pace of a talk. */
import type { Ending, Phase, Stop } from '../talk-state.ts';

const tickMs = 50;

/** Calls a function at every tick. */
export function everyTick(look: () => void): Stop {
  const timer = setInterval(look, tickMs);
  return () => clearInterval(timer);
}

export class Take {
  readonly #cancellation = new AbortController();
  readonly #sleepers = new Set<() => void>();
  readonly #onPhase: ((phase: Phase) => void) | undefined;
  #phase: Phase | undefined;
  #isHurried: boolean;
  #ending: Ending | undefined;

  constructor(isHurried: boolean, onPhase?: (phase: Phase) => void) {
    this.#isHurried = isHurried;
    this.#onPhase = onPhase;
  }

  get signal(): AbortSignal {
    return this.#cancellation.signal;
  }

  get isHurried(): boolean {
    return this.#isHurried;
  }

  /** Set once the shell's command has been asked to end. */
  get ending(): Ending | undefined {
    return this.#ending;
  }

  /** Resolves after a tick, or as soon as the take is hurried or cancelled. */
  tick(): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#sleepers.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, tickMs);
      this.#sleepers.add(wake);
    });
  }

  enter(phase: Phase): void {
    if (phase === this.#phase) return;
    this.#phase = phase;
    // The key that completes the typing does not hurry what follows.
    if (phase === 'command.submitted') this.#isHurried = false;
    this.#onPhase?.(phase);
  }

  hurry(): void {
    this.#isHurried = true;
    this.#wakeAll();
  }

  endCommand(ending: Ending): void {
    this.#ending = ending;
    this.#wakeAll();
  }

  cancel(): void {
    this.#cancellation.abort();
    this.#wakeAll();
  }

  #wakeAll(): void {
    for (const wake of this.#sleepers) wake();
  }
}
