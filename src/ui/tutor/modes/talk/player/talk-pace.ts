/** Decides how fast time passes while a command of a talk waits. */
import type { Gateway, Pace } from '../../../../../shell/laptop/gateway/gateway.ts';
import type { Outlook } from '../../../../../sim/lib/linux/outlook.ts';
import type { Stop } from '../talk-state.ts';

const UNKNOWN_END = Number.MAX_SAFE_INTEGER;

/** The cluster's clock skips each pause whose end is known. In a talk that holds only for a command that ends, so a blocked drain does not race. */
export class TalkPace implements Pace {
  readonly #gateway: Gateway;
  readonly #usual: Pace | undefined;
  readonly #outlook: () => Outlook;
  #rush: { readonly untilUs: number; readonly onEnd: () => void } | undefined;

  /** Takes the place of the gateway's pace. */
  constructor(gateway: Gateway, outlook: () => Outlook) {
    this.#gateway = gateway;
    this.#usual = gateway.pace;
    this.#outlook = outlook;
    gateway.pace = this;
  }

  limit(from: number, until: number): number {
    const rushUs = this.#rush?.untilUs ?? 0;
    if (!this.#usual || rushUs >= until) return until;
    const isRepeatedPause = until < UNKNOWN_END && this.#outlook() !== 'ends';
    const usualUs = isRepeatedPause ? this.#usual.limit(-UNKNOWN_END, UNKNOWN_END) : this.#usual.limit(from, until);
    return Math.max(usualUs, rushUs);
  }

  async turn(): Promise<void> {
    this.#rush?.onEnd();
    await this.#usual?.turn();
  }

  /** Lets this much time pass as fast as possible. @param onEnd  is called if a command still has to wait then */
  rush(us = UNKNOWN_END, onEnd = () => {}): Stop {
    const rush = { untilUs: Math.min(UNKNOWN_END, this.#gateway.world.now + us), onEnd };
    this.#rush = rush;
    return () => {
      if (this.#rush === rush) this.#rush = undefined;
    };
  }
}
