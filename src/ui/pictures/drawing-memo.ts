/** Keeps a picture of a running cluster, so that a screen is drawn again only when it has changed. */
import type { World } from '../../sim/cluster/world.ts';
import { memoizeLast } from '../../sim/lib/memoize-last.ts';

export class DrawingMemo<Drawing> {
  readonly #byInputs = memoizeLast<Drawing>();
  readonly #byContent = memoizeLast<Drawing>();

  /** @param inputs  what `make` depends on besides the world */
  read({ inputCount, kernel, now }: World, inputs: readonly unknown[], make: () => Drawing): Drawing {
    // Heartbeats change nothing that cannot wait for the clock's next second.
    const moment = [kernel, Math.floor(now / 1_000_000), kernel.trace.notableCount, inputCount];
    return this.#byInputs([...moment, ...inputs], () => {
      const drawing = make();
      return this.#byContent([JSON.stringify(drawing)], () => drawing);
    });
  }
}
