/** Keeps the scenes of a running cluster, so that a screen is drawn again only when its scene has changed. */
import type { World } from '../../../sim/cluster/world.ts';
import { createMemo } from '../memo.ts';
import type { Language } from '../text/language.ts';
import type { Focus } from './focus.ts';
import { emptyScene, type Scene } from './scene.ts';
import { sceneOf } from './scene-of.ts';

export class SceneReader {
  readonly #shown: () => World;
  readonly #focus: (language: Language) => Focus | undefined;
  readonly #byInputs = createMemo<Scene>();
  readonly #byContent = createMemo<Scene>();

  /** @param shown  the world on screen, which may be a past one */
  constructor(shown: () => World, focus: (language: Language) => Focus | undefined) {
    this.#shown = shown;
    this.#focus = focus;
  }

  read(language: Language, isSwitched: boolean): Scene {
    const world = this.#shown();
    const focus = this.#focus(language);
    const { kernel, inputCount, now } = world;
    // Heartbeats change nothing that cannot wait for the clock's next second.
    const moment = [kernel, Math.floor(now / 1_000_000), kernel.trace.notableCount, inputCount];
    return this.#byInputs([...moment, focus, language, isSwitched], () => {
      const scene = focus?.isWithheld ? emptyScene(language) : sceneOf(world, focus, language, isSwitched);
      return this.#byContent([JSON.stringify(scene)], () => scene);
    });
  }
}
