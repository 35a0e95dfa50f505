/** The cluster of a project with its real components, for the close-up on the last page. It starts when it is first asked for. */
import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import { setUp } from '../../../../lessons/start/set-up.ts';
import type { Files } from '../../../../platform/files.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Focus } from '../../../pictures/subject/focus.ts';

export class RealCluster {
  readonly #files: Files;
  readonly #onReady: () => void;
  #isAskedFor = false;
  #world: World | undefined;

  constructor(files: Files, onReady: () => void) {
    this.#files = files;
    this.#onReady = onReady;
  }

  /** The lesson's world, without the backstory's commands that name a replaced component. @returns undefined if no component is replaced */
  of({ id, project, world }: Lesson): Focus['real'] {
    const names = project?.programs.flatMap(({ replaces }) => replaces ?? []) ?? [];
    if (names.length === 0) return undefined;
    if (!this.#isAskedFor) {
      this.#isAskedFor = true;
      const timeline = world.timeline.filter(({ run = '' }) => !names.some((name) => run.includes(name)));
      setUp({ id, world: { ...world, timeline }, isWorldShared: true }, this.#files).then(
        (started) => {
          this.#world = started.world;
          this.#onReady();
        },
        // The page may be offline. The step then keeps the scene of the learner's own cluster.
        () => {},
      );
    }
    return { names, world: this.#world };
  }
}
