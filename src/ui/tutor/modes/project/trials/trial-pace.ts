/** Makes a trial watchable: its time stands still for a moment whenever a pod or a program has changed. */
import type { ProgramCopy } from '../../../../../lessons/format/lesson/project.ts';
import type { Pace } from '../../../../../shell/laptop/gateway/gateway.ts';
import { isTrue } from '../../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import { all } from '../../../../pictures/subject/objects.ts';

/** Each pause is shorter than the one before, so that all of them take about six seconds at most. */
const firstPauseMs = 400;
const shrinking = 0.95;
const shortestPauseMs = 100;
/** Changes within this simulated time share a pause. */
const lookEveryUs = 200_000;

/** It pauses only where the world has stopped anyway, and never shortens a run of it. So it cannot change a verdict. */
export class TrialPace implements Pace {
  readonly #world: World;
  readonly #copies: () => readonly ProgramCopy[];
  readonly #speed: number;
  #pauseMs = firstPauseMs;
  #pause: Promise<void> | undefined;
  #nextLookUs = 0;
  #seen: string;

  /** @param speed  of the tutor's clock, which divides the pauses */
  constructor(world: World, copies: () => readonly ProgramCopy[], speed: number) {
    this.#world = world;
    this.#copies = copies;
    this.#speed = Math.max(1, speed);
    this.#seen = this.#look();
  }

  limit(_from: number, until: number): number {
    if (!this.#pause && this.#pauseMs >= shortestPauseMs && this.#hasChanged()) {
      this.#pause = new Promise((resolve) => setTimeout(resolve, this.#pauseMs / this.#speed)).then(() => {
        this.#pause = undefined;
      });
      this.#pauseMs *= shrinking;
    }
    return this.#pause ? 0 : until;
  }

  async turn(): Promise<void> {
    await this.#pause;
  }

  #hasChanged(): boolean {
    if (this.#world.now < this.#nextLookUs) return false;
    const before = this.#seen;
    this.#nextLookUs = this.#world.now + lookEveryUs;
    this.#seen = this.#look();
    return this.#seen !== before;
  }

  #look(): string {
    const pods = all(this.#world, 'Pod').map((pod) => [pod.metadata.uid, pod.spec.nodeName, isTrue(pod, 'Ready')]);
    return JSON.stringify([pods, this.#copies()]);
  }
}
