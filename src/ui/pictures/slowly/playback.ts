/** The place in one replay. */
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { followInPieces, type World } from '../../../sim/cluster/world.ts';
import type { Replay } from './replay.ts';

export class Playback {
  readonly replay: Replay;
  /** The hop on screen; -1 before the first. */
  index = -1;
  shownMs = 0;
  /** The user has chosen a hop, so even a replay that plays by itself waits for the next key. */
  isStepped = false;
  /** Only for a story: the world at the hop on screen. */
  world: World | undefined;
  /** The hop to go to. It is the number of hops when the replay is over. */
  #wanted = -1;
  #travel: Generator<number, void, void> | undefined;

  constructor(replay: Replay) {
    this.replay = replay;
  }

  get isOver(): boolean {
    return this.#wanted === this.replay.hops.length && this.index === this.#wanted - 1;
  }

  get isMoving(): boolean {
    return this.index !== this.#wanted && !this.isOver;
  }

  /** @returns false if there is no hop on that side */
  move(by: -1 | 1): boolean {
    const { length } = this.replay.hops;
    const wanted = Math.min(this.#wanted, length - 1) + by;
    this.#wanted = Math.max(0, wanted);
    return wanted >= 0 && wanted < length;
  }

  moveTo(index: number): void {
    this.#wanted = Math.max(0, Math.min(index, this.replay.hops.length - 1));
  }

  /** Takes back a move that is under way, and the end. */
  stay(): void {
    this.#wanted = this.index;
  }

  /** Works until `endMs` at most. @returns whether another hop is on screen now */
  travel(endMs: number): boolean {
    if (this.isMoving) this.#travel ??= this.#goTo(Math.min(this.#wanted, this.replay.hops.length - 1));
    if (!this.#travel || oneSlice(this.#travel, endMs).done !== true) return false;
    this.#travel = undefined;
    return true;
  }

  /** A world runs only forwards, so a story goes back in a new fork. */
  *#goTo(index: number): Generator<number, void, void> {
    const { replay } = this;
    if (replay.kind === 'story') {
      const world = this.world && index > this.index ? this.world : replay.start.fork();
      world.stopKeyframes();
      yield* followInPieces(world, replay.inputs, replay.hops[index]?.atUs ?? 0);
      this.world = world;
    }
    this.index = index;
    this.shownMs = 0;
  }
}
