/** Gives the hints of a run, one after the other and with a pause between them. */

import { currentHints, nextHint } from './hints.ts';
import { findOwnCause, type OwnCause, stuckGoals, suspectsAmong } from './own-cause.ts';
import type { RunCore } from './run-core.ts';
import { isAchieved } from './run-state.ts';

const hintPauseMs = 15_000;

/** `LessonPlay` describes the public methods. */
export class HintGiver {
  readonly #core: RunCore;
  readonly #clock: () => number;
  /** The result of the last search for the learner's own mistake, and their last change before it. */
  #examined: { readonly after: string; readonly cause: OwnCause | undefined } | undefined;
  #lastHint: { readonly atMs: number; readonly typed: number } | undefined;

  constructor(core: RunCore, clock: () => number) {
    this.#core = core;
    this.#clock = clock;
  }

  currentHints(): readonly string[] {
    const cause = this.ownCause()?.say;
    const written = currentHints(this.#core.play.focus(), this.#core.situation());
    return [...new Set(this.#core.play.state.hints)].filter((say) => say === cause || written.includes(say));
  }

  ownCause(): OwnCause | undefined {
    return this.#examined?.after === this.#lastChange() ? this.#examined.cause : undefined;
  }

  prepareHint(): Promise<void> | undefined {
    if (!this.#hasSuspects()) return undefined;
    const [after, changes] = [this.#lastChange(), this.#core.activity.changingCommands()];
    return findOwnCause(this.#core.prepared.world, this.#core.lesson, this.#core.play.state, changes).then((cause) => {
      this.#examined = { after, cause: cause ?? this.ownCause() };
    });
  }

  /** @param hasComing  whether a further hint exists, which a subclass of the run may know better */
  hintInMs(hasComing: () => boolean): number {
    if (this.#core.play.isSolutionShown() || isAchieved(this.#core.play.focus(), this.#core.play.state) || !hasComing())
      return Number.POSITIVE_INFINITY;
    if (this.#lastHint === undefined || this.#core.prepared.shell.history().length > this.#lastHint.typed) return 0;
    return Math.max(0, this.#lastHint.atMs + hintPauseMs - this.#clock());
  }

  endHintPause(): void {
    this.#lastHint = undefined;
  }

  hint(): boolean {
    const hint = this.#core.play.hintInMs() > 0 ? undefined : this.#comingHint();
    if (hint === undefined) return false;
    const { stepId } = this.#core.play.focus();
    this.#lastHint = { atMs: this.#clock(), typed: this.#core.prepared.shell.history().length };
    this.#core.change((draft) => {
      draft.hints.push(hint.say);
      if (stepId !== undefined) draft.hintTasks = { ...this.#core.state.hintTasks, [hint.say]: stepId };
    });
    return true;
  }

  hasComing(): boolean {
    return this.#comingHint() !== undefined || (this.#examined?.after !== this.#lastChange() && this.#hasSuspects());
  }

  #comingHint(): { readonly say: string } | undefined {
    const cause = this.ownCause();
    return cause && !this.#core.play.state.hints.includes(cause.say)
      ? cause
      : nextHint(this.#core.play.focus(), this.#core.situation());
  }

  /** Differs after each change or `undo`, and in each task. */
  #lastChange(): string {
    this.#core.watchers.noticeRewind();
    return `${this.#core.taskInHand()} ${this.#core.activity.changedAtUs()} ${this.#core.activity.changingCommands().length}`;
  }

  #hasSuspects(): boolean {
    const { lesson, state } = this.#core.play;
    if (stuckGoals(lesson, state).length === 0) return false;
    const suspects = suspectsAmong(lesson, state, this.#core.activity.changingCommands());
    const inHand = this.#core.taskInHand();
    // The search is slow and the work on an earlier task is seldom the cause, so that work waits until no other hint is left.
    return suspects.some(({ task = inHand }) => task === inHand) || (suspects.length > 0 && !this.#comingHint());
  }
}
