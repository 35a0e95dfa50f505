/** Keeps a picture of a running cluster, so that it is made and drawn again only when it may have changed. */
import type { World } from '../../sim/cluster/world.ts';
import { memoizeLast } from '../../sim/lib/memoize-last.ts';
import { SECOND } from '../../sim/lib/units.ts';
import { type Watch, watchesOf } from './watched.ts';

export class DrawingMemo<Drawing> {
  readonly #byInputs = memoizeLast<Drawing>();
  readonly #byContent = memoizeLast<Drawing>();
  #watches: readonly Watch[] = [];
  #checkedSecond = 0;
  /** How often a watch has found a change. */
  #changes = 0;

  /** @param inputs  what `make` depends on besides the world */
  read(world: World, inputs: readonly unknown[], make: () => Drawing): Drawing {
    const { inputCount, kernel, now } = world;
    // Heartbeats change nothing that cannot wait for the clock's next second.
    const second = Math.floor(now / SECOND);
    if (second !== this.#checkedSecond && !this.#watches.every((isSame) => isSame())) this.#changes++;
    this.#checkedSecond = second;
    return this.#byInputs([kernel, kernel.trace.notableCount, inputCount, this.#changes, ...inputs], () => {
      const drawing = make();
      this.#watches = watchesOf(world);
      return this.#byContent([JSON.stringify(drawing)], () => drawing);
    });
  }
}
