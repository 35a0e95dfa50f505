/** The one way to watch the learner: the events that a watcher hears, and the runner that sends them and drops outdated work. Neither needs a lesson. */
import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import { type Rewind, watchRewinds } from './rewinds.ts';
import type { StepRemark } from './step-remarks.ts';

export interface EndedCommand {
  readonly line: string;
  /** The number of the world's inputs before it. */
  readonly inputsBefore: number;
}

/** @typeParam Ended  what is known about a command that has ended */
export interface Watcher<Ended = EndedCommand> {
  commandBegan?(line: string): void;
  commandEnded?(command: Ended): void;
  stepOpened?(): void;
  timeWentBack?(rewind: Rewind): void;
  goalsChecked?(): void;
  /** Real time has passed. The watcher may do slow work, and gets no further tick until that has ended. */
  tick?(): Promise<unknown> | undefined;
  /** @returns what it has to say about the open step now, in any order */
  remarks?(language: Language): readonly StepRemark[];
}

type WatchedEvent = Exclude<keyof Watcher, 'remarks' | 'tick'>;

interface SlowWork<Result> {
  readonly outdatedBy: readonly WatchedEvent[];
  run(): Promise<Result>;
  /** Is called unless one of those events has happened meanwhile. */
  keep(result: Result): void;
}

/** Sends each event to the watchers in the order in which they were added. */
export class Watchers<Ended = EndedCommand> {
  readonly #watchers = new Set<Watcher<Ended>>();
  readonly #ticking = new Set<Watcher<Ended>>();
  /** The work whose result is still wanted. */
  readonly #awaited = new Set<SlowWork<unknown>>();
  readonly #takeRewind: (() => Rewind | undefined) | undefined;
  readonly #beforeLook: (() => void) | undefined;
  #isCommandRunning = false;
  #revision = 0;
  #reportedRevision = 0;

  /**
   * @param world       without it, time never goes back
   * @param beforeLook  is called before each look for a rewind
   */
  constructor(world?: World, beforeLook?: () => void) {
    this.#beforeLook = beforeLook;
    this.#takeRewind = world && watchRewinds(world);
  }

  get isCommandRunning(): boolean {
    return this.#isCommandRunning;
  }

  get awaitsResult(): boolean {
    return this.#awaited.size > 0;
  }

  /** Grows with each `noteChange` and each rewind. */
  get revision(): number {
    this.noticeRewind();
    return this.#revision;
  }

  add(watcher: Watcher<Ended>): void {
    this.#watchers.add(watcher);
  }

  remove(watcher: Watcher<Ended>): void {
    this.#watchers.delete(watcher);
  }

  commandBegan(line: string): void {
    this.#isCommandRunning = true;
    for (const watcher of this.#announce('commandBegan')) watcher.commandBegan?.(line);
  }

  commandEnded(command: Ended): void {
    this.#isCommandRunning = false;
    for (const watcher of this.#announce('commandEnded')) watcher.commandEnded?.(command);
  }

  stepOpened(): void {
    for (const watcher of this.#announce('stepOpened')) watcher.stepOpened?.();
  }

  goalsChecked(): void {
    for (const watcher of this.#announce('goalsChecked')) watcher.goalsChecked?.();
  }

  /** A world does not report a rewind, so call it before you read what a watcher has found. It is cheap. */
  noticeRewind(): void {
    this.#beforeLook?.();
    const rewind = this.#takeRewind?.();
    if (!rewind) return;
    this.noteChange();
    for (const watcher of this.#announce('timeWentBack')) watcher.timeWentBack?.(rewind);
  }

  /** Call it after the world was replaced by an equal copy, which looks like a rewind. */
  forgetRewind(): void {
    this.#takeRewind?.();
  }

  /** No watcher waits for another. @param onChange  is called as soon as one of them has something new to show */
  async tick(onChange: () => void): Promise<void> {
    const idle = [...this.#watchers].filter((watcher) => watcher.tick && !this.#ticking.has(watcher));
    await Promise.all(idle.map((watcher) => this.#tick(watcher, onChange)));
  }

  async start<Result>(work: SlowWork<Result>): Promise<void> {
    this.noticeRewind();
    this.#awaited.add(work);
    try {
      const result = await work.run();
      this.noticeRewind();
      if (this.#awaited.has(work)) work.keep(result);
    } finally {
      this.#awaited.delete(work);
    }
  }

  /** Drops all work whose result is still to come. */
  dropWork(): void {
    this.#awaited.clear();
  }

  /** Call it when something that the run's view shows has changed. The next tick reports that. */
  noteChange(): void {
    this.#revision++;
  }

  remarks(language: Language): StepRemark[] {
    this.noticeRewind();
    return [...this.#watchers].flatMap((watcher) => watcher.remarks?.(language) ?? []);
  }

  /** Drops the work that this event outdates. @returns the watchers, which have heard of any rewind before it */
  #announce(event: WatchedEvent): Iterable<Watcher<Ended>> {
    this.noticeRewind();
    for (const work of this.#awaited) if (work.outdatedBy.includes(event)) this.#awaited.delete(work);
    return this.#watchers;
  }

  async #tick(watcher: Watcher<Ended>, onChange: () => void): Promise<void> {
    this.noticeRewind();
    this.#ticking.add(watcher);
    try {
      await watcher.tick?.();
    } finally {
      this.#ticking.delete(watcher);
    }
    if (this.#reportedRevision === this.#revision) return;
    this.#reportedRevision = this.#revision;
    onChange();
  }
}
