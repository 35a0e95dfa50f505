/** Checks the goals of a run as often as their cost allows, and marks on the timeline when one is met. */
import type { CheckProgress } from '../../../../../lessons/format/task/goal.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { RunState } from '../../../../../lessons/run/run-state.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { History } from '../../../../cluster/time/history.ts';

export interface GoalWatchHost {
  language(): Language;
  /** False once another run has taken the place of this one. A long check that ends after that must record nothing. */
  isCurrent(): boolean;
  /** @returns whether the lesson's files have changed since the last call */
  takeReload(): boolean;
}

/** A check of the goals may run a copy of the cluster. Afterwards, wait this many times as long before the next check. */
const restingShare = 4;
/** The night of an incident is one long check, and the learner's next repair must not wait four times as long. */
const longestRestMs = 3_000;

export class GoalWatch implements Watcher {
  /** Shows how far a long check is, during which this watcher gets no tick. */
  readonly progress: Watcher = { tick: async () => this.#hasCheckAdvanced() && this.#run.watchers.noteChange() };
  readonly #run: LessonPlay;
  readonly #history: History;
  readonly #host: GoalWatchHost;
  /** The goals that have a mark on the timeline. */
  readonly #marked: Set<string>;
  /** Infinite while the goals are being checked. */
  #restUntilMs = 0;
  /** The state at the end of the last check, and the progress of the long checks when it was last reported. */
  #observed: RunState;
  #percents = '';

  constructor(run: LessonPlay, history: History, host: GoalWatchHost) {
    this.#run = run;
    this.#history = history;
    this.#host = host;
    this.#observed = run.state;
    this.#marked = new Set(run.state.solved);
  }

  async tick(): Promise<void> {
    if (await this.check()) this.#run.watchers.noteChange();
  }

  /** @returns whether the view has changed */
  async check(): Promise<boolean> {
    const [run, beganMs] = [this.#run, performance.now()];
    if (beganMs < this.#restUntilMs) return this.#hasCheckAdvanced();
    this.#restUntilMs = Number.POSITIVE_INFINITY;
    try {
      await run.observe();
      if (!this.#host.isCurrent()) return false;
      run.watchers.goalsChecked();
      // A skip to the goals also checks them, so compare with the last observed state.
      const hasChanged = run.state !== this.#observed;
      this.#observed = run.state;
      if (hasChanged) this.#markGoals();
      return this.#host.takeReload() || hasChanged || this.#hasCheckAdvanced();
    } finally {
      const nowMs = performance.now();
      this.#restUntilMs = nowMs + Math.min(restingShare * (nowMs - beganMs), longestRestMs);
    }
  }

  #hasCheckAdvanced(): boolean {
    const before = this.#percents;
    this.#percents = checkedPercents(this.#run);
    return this.#percents !== before;
  }

  #markGoals(): void {
    const { goals: texts } = this.#run.lesson.texts[this.#host.language()];
    for (const [id, { met }] of Object.entries(this.#run.state.goals)) {
      if (met && !this.#marked.has(id)) this.#history.note('goal', (texts[id] ?? id).replaceAll('`', ''));
      if (met) this.#marked.add(id);
      else this.#marked.delete(id);
    }
  }
}

/** Differs whenever a long check of a goal has advanced. */
export function checkedPercents(run: LessonPlay): string {
  return Object.keys(run.lesson.goals)
    .flatMap((id) => progressOfCheck(run, id)?.percent ?? [])
    .join();
}

export function progressOfCheck({ lesson, prepared, state }: LessonPlay, goal: string): CheckProgress | undefined {
  const predicate = lesson.goals[goal]?.predicate;
  return predicate?.kind === 'judged' ? predicate.progress?.(prepared.world, state.goals[goal]?.repair) : undefined;
}
