/** Lets real time pass in a simulated world: at a speed, paused, in slow motion, during the boot, or up to the next mark of the timeline. */

import { isUp } from '../../../shell/boot/booted-world.ts';
import type { Gateway } from '../../../shell/laptop/gateway/gateway.ts';
import { wordsFor } from '../../../sim/cluster/observe/trace.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { History } from './history.ts';
import type { MarkView } from './history-view.ts';
import type { Traffic } from './traffic.ts';

/** Virtual time that a command may use at once; ordinary commands finish within it. */
const freeUs = 2_000_000;
/** Minimum speed while a command waits, so that a paused clock does not block it. */
const slowestWaitingSpeed = 1;
/** A single step runs to the next event worth showing, but at most this far. */
const longestStepUs = 1_000_000;
/** `seek` gives up after this virtual time without a mark: nothing more will happen. */
const longestSeekUs = 600_000_000;
/** Take a keyframe for rewinding after this virtual time, and after `keyframeShare` times the real time that the last keyframe took. */
const keyframeEveryUs = 10_000_000;
const keyframeShare = 30;
/** A boot, a seek or a replay may use this many times the normal time budget, because there are few keys to handle. */
export const hurriedShare = 2;
/** Virtual time after which a boot counts as failed. */
const bootLimitUs = 300_000_000;
/** Virtual time between two checks while a command waits for the boot. */
const bootStepMs = 250;

interface ClockParts {
  readonly world: World;
  readonly gateway: Gateway;
  readonly history: History;
  readonly traffic: Traffic;
}

/** What the clock was last told to do. `timed` and `seeking` end in `paused`. */
type Mode =
  | { readonly kind: 'running' }
  | { readonly kind: 'paused' }
  | { readonly kind: 'timed'; readonly untilUs: number }
  | Seeking;

interface Seeking {
  readonly kind: 'seeking';
  readonly untilUs: number;
  readonly onArrival: (mark: MarkView | undefined) => void;
  /** After a single step the clock counts as paused, but the seek still goes on to its mark. */
  readonly hasStepped?: true;
}

const paused: Mode = { kind: 'paused' };

export class ClusterClock {
  readonly #parts: ClockParts;
  readonly #world: World;
  #speed: number;
  #mode: Mode = { kind: 'running' };
  /** Until then, every mode but a pause runs at full speed. */
  #hasBooted: boolean;
  #runningCommands = 0;
  /** The clock was paused while they ran, so they wait too, also through a seek. Commands typed during a pause get the time they need. */
  #areCommandsHeld = false;
  /** Up to this virtual time, every mode but a pause runs at full speed. */
  #skipToUs = 0;
  /** Target of the virtual clock; a busy world may lag behind it. A skipped wait takes the world past it, and the clock then counts from there. */
  #targetUs: number;
  #keyframeAtUs = 0;
  #untilKeyframeMs = 0;
  #revision = 0;
  #hasBackground = false;
  /** Set while the gateway runs the world to the target. */
  #runningOn: AbortController | undefined;

  constructor(parts: ClockParts, speed: number, hasBooted: boolean) {
    this.#parts = parts;
    this.#world = parts.world;
    this.#speed = speed;
    this.#hasBooted = hasBooted;
    this.#targetUs = parts.world.now;
    parts.gateway.pace = {
      // In slow motion, commands run slowly too, so that their messages are visible.
      limit: (from, until) => {
        if (this.#isSlowMotion || this.#areCommandsHeld) return 0;
        // An interrupted command leaves the world at this time, which must be a whole number of microseconds.
        return until < Number.MAX_SAFE_INTEGER ? until : Math.max(from + freeUs, Math.floor(this.#targetUs));
      },
      turn: () => new Promise((resolve) => setTimeout(resolve, 15)),
    };
  }

  get speed(): number {
    return this.#speed;
  }

  get isPaused(): boolean {
    const mode = this.#mode;
    return mode.kind === 'paused' || (mode.kind === 'seeking' && mode.hasStepped === true);
  }

  get isSeeking(): boolean {
    return this.#mode.kind === 'seeking';
  }

  /** Paused, but running for a command that needs time. */
  get isLent(): boolean {
    return this.isPaused && this.hasCommand && !this.#areCommandsHeld;
  }

  get hasCommand(): boolean {
    return this.#runningCommands > 0;
  }

  /** Counts the changes of the clock that a screen may show. */
  get revision(): number {
    return this.#revision;
  }

  /** A user who has paused the boot wants to look at it, so commands then run at once. */
  get mustWaitForBoot(): boolean {
    return !this.isPaused && this.#isBooting();
  }

  async finishBoot(signal: AbortSignal): Promise<void> {
    while (this.mustWaitForBoot && !signal.aborted) await this.#parts.gateway.skip(bootStepMs, signal);
  }

  /** Runs a command of the shell, which advances the world itself. */
  async lendTo<Result>(command: () => Promise<Result>): Promise<Result> {
    this.#runningOn?.abort();
    this.#skipToUs = 0;
    this.#runningCommands++;
    try {
      return await command();
    } finally {
      this.#runningCommands--;
      this.#areCommandsHeld &&= this.hasCommand;
      // A paused clock stops where the command has ended.
      if (this.isPaused) this.#targetUs = this.#world.now;
    }
  }

  /** @param startMs  when this pass began, by `performance.now()`; the budget counts from there */
  pass(elapsedMs: number, startMs: number, budgetMs: number): void {
    const world = this.#world;
    const mark = this.#parts.history.catchUp();
    const hurriedEndMs = startMs + budgetMs * hurriedShare;
    this.#hasBackground = this.#parts.gateway.wakeBackground();
    if (this.#isBooting() && !this.isPaused) {
      // A booting cluster is shown at full speed.
      runFor(world, Number.MAX_SAFE_INTEGER, hurriedEndMs, () => world.now - this.#targetUs > 1_000_000);
      this.#targetUs = world.now;
      return;
    }
    this.#takeKeyframe(elapsedMs);
    if (this.#mode.kind === 'seeking') this.#seekOn(this.#mode, hurriedEndMs, mark);
    else if (this.#isSlowMotion) {
      this.#parts.traffic.live(elapsedMs, this.#speed);
      this.#pauseIfArrived();
      this.#continueFromNow();
    } else this.#runAtSpeed(elapsedMs, startMs + budgetMs);
  }

  setPaused(isPaused: boolean): void {
    this.#areCommandsHeld = isPaused && this.hasCommand && !this.isLent;
    this.#enter(isPaused ? paused : { kind: 'running' });
  }

  setSpeed(speed: number): void {
    this.#speed = speed;
    this.#continueFromNow();
  }

  /** Runs to the next event and pauses there. */
  step(): void {
    const world = this.#world;
    this.#mode = this.#mode.kind === 'seeking' ? { ...this.#mode, hasStepped: true } : paused;
    const beforeUs = world.now;
    while ((world.kernel.nextAt() ?? Number.POSITIVE_INFINITY) <= beforeUs + longestStepUs && world.step()) {
      const newest = world.kernel.trace.rows.at(-1);
      if (this.#parts.traffic.hasArrived() || (newest && wordsFor(newest, world.kernel.state))) break;
    }
    if (world.now === beforeUs) world.advance(longestStepUs);
    this.#continueFromNow();
  }

  /** Runs at full speed to the next mark and pauses there, or after ten simulated minutes without one. */
  seek(onArrival: Seeking['onArrival']): void {
    this.#parts.history.catchUp();
    this.#mode = { kind: 'seeking', untilUs: this.#world.now + longestSeekUs, onArrival };
  }

  /** Runs for this much virtual time at the current speed, then pauses. */
  letPass(us: number): void {
    this.#enter({ kind: 'timed', untilUs: this.#world.now + us });
  }

  /** Asks for the time until then to pass at once, unless the clock is paused. `skipOn` does the work. */
  skipTo(atUs: number): void {
    this.#skipToUs = atUs;
  }

  /** Works until `endMs` at most. @returns false if no time is left to skip */
  skipOn(endMs: number): boolean {
    if (this.isPaused) this.#skipToUs = 0;
    if (this.#skipToUs <= this.#world.now) return false;
    if (this.#parts.gateway.wakeBackground()) void this.#runWithBackground(this.#skipToUs);
    else runFor(this.#world, this.#skipToUs, endMs, () => false);
    return true;
  }

  get isSkipping(): boolean {
    return !this.isPaused && this.#skipToUs > this.#world.now;
  }

  /** Lets the rest of the time of `skipTo` pass, before a command. */
  async finishSkip(signal: AbortSignal): Promise<void> {
    const ms = (this.#skipToUs - this.#world.now) / 1_000;
    await this.lendTo(() => this.#parts.gateway.skip(ms, signal));
  }

  /** Finishes `letPass` immediately. */
  arrive(): void {
    if (this.#mode.kind !== 'timed') return;
    this.#world.runUntil(this.#mode.untilUs);
    this.#pauseIfArrived();
    this.#continueFromNow();
  }

  /** Call after the world was rewound or replaced. */
  pauseAfterJump(): void {
    this.#skipToUs = 0;
    this.#keyframeAtUs = this.#world.now;
    this.#enter(paused);
  }

  get #isSlowMotion(): boolean {
    return !this.isPaused && this.#speed < 1;
  }

  #isBooting(): boolean {
    this.#hasBooted ||= this.#world.now >= bootLimitUs || isUp(this.#world);
    return !this.#hasBooted;
  }

  #enter(mode: Mode): void {
    this.#mode = mode;
    this.#continueFromNow();
  }

  /** Drops the time that the world still had to catch up. */
  #continueFromNow(): void {
    this.#runningOn?.abort();
    this.#targetUs = this.#world.now;
    this.#revision++;
  }

  #runAtSpeed(elapsedMs: number, endMs: number): void {
    const world = this.#world;
    const rate = this.isPaused ? (this.isLent ? slowestWaitingSpeed : 0) : this.#speed;
    // If the cluster is busy, let it fall behind instead of blocking the screen.
    this.#targetUs = Math.min(
      Math.max(this.#targetUs, world.now) + elapsedMs * 1_000 * rate,
      world.now + 1_000_000 * Math.max(1, rate),
      this.#mode.kind === 'timed' ? this.#mode.untilUs : Number.POSITIVE_INFINITY,
    );
    if (this.hasCommand || this.#targetUs <= world.now) return;
    if (this.#hasBackground) void this.#runWithBackground(this.#targetUs);
    else {
      runFor(world, Math.floor(this.#targetUs), endMs, () => false);
      this.#afterRun();
    }
  }

  /** Only the gateway stops the world each time that a program in the background has something to do. */
  async #runWithBackground(untilUs: number): Promise<void> {
    if (this.#runningOn) return;
    this.#runningOn = new AbortController();
    await this.#parts.gateway.skip((untilUs - this.#world.now) / 1_000, this.#runningOn.signal);
    this.#runningOn = undefined;
    this.#afterRun();
  }

  #afterRun(): void {
    this.#pauseIfArrived();
    if (this.isPaused) this.#revision++;
  }

  /** @param found  the first new mark since the last pass */
  #seekOn({ untilUs, onArrival }: Seeking, endMs: number, found: MarkView | undefined): void {
    let mark = found;
    const hasMark = () => {
      mark ??= this.#parts.history.catchUp();
      return mark !== undefined;
    };
    if (!hasMark()) {
      if (this.#hasBackground) void this.#runWithBackground(this.#world.now + longestStepUs);
      else runFor(this.#world, untilUs, endMs, hasMark);
    }
    this.#revision++;
    if (mark === undefined && this.#world.now < untilUs) return;
    this.#enter(paused);
    onArrival(mark);
  }

  #pauseIfArrived(): void {
    if (this.#mode.kind === 'timed' && this.#world.now >= this.#mode.untilUs) this.#mode = paused;
  }

  /** Takes keyframes regularly, so that a rewind has little to replay. */
  #takeKeyframe(elapsedMs: number): void {
    this.#untilKeyframeMs -= elapsedMs;
    if (this.#world.now - this.#keyframeAtUs < keyframeEveryUs || this.#untilKeyframeMs > 0) return;
    const startMs = performance.now();
    this.#world.keyframe();
    this.#keyframeAtUs = this.#world.now;
    this.#untilKeyframeMs = keyframeShare * (performance.now() - startMs);
  }
}

function runFor(world: World, untilUs: number, endMs: number, isEnough: () => boolean): void {
  world.runUntil(untilUs, () => performance.now() > endMs || isEnough());
}

/** What the tutor may tell the clock. */
export type ClockControls = Pick<ClusterClock, 'arrive' | 'letPass' | 'seek' | 'setPaused' | 'setSpeed' | 'step'>;

export interface ClockView {
  readonly atUs: number;
  readonly isPaused: boolean;
  /** Running at full speed to the next mark. */
  readonly isSeeking?: boolean;
  /** Paused, but temporarily running for a command. */
  readonly isLent?: boolean;
  /** Simulated seconds per real second. */
  readonly speed: number;
  /** Earliest time to rewind to. */
  readonly earliestUs: number;
}
