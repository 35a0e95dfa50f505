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
}

/** A check of the goals may run a copy of the cluster. Afterwards, wait this many times as long before the next check. */
const restingShare = 4;
/** The night of an incident is one long check, and the learner's next repair must not wait four times as long. */
export const longestRestMs = 3_000;

export class GoalWatch implements Watcher {
  readonly #run: LessonPlay;
  readonly #history: History;
  readonly #host: GoalWatchHost;
  /** The goals that have a mark on the timeline. */
  readonly #marked: Set<string>;
  #restUntilMs = 0;
  /** The state at the end of the last check. */
  #observed: RunState;

  constructor(run: LessonPlay, history: History, host: GoalWatchHost) {
    this.#run = run;
    this.#history = history;
    this.#host = host;
    this.#observed = run.state;
    this.#marked = new Set(run.state.solved);
  }

  async tick(): Promise<void> {
    const [run, beganMs] = [this.#run, performance.now()];
    if (beganMs < this.#restUntilMs) return;
    try {
      await run.observe();
      if (this.#host.isCurrent()) run.watchers.goalsChecked();
      // A skip to the goals also checks them, so compare with the last observed state.
      if (run.state === this.#observed) return;
      this.#observed = run.state;
      this.#markGoals();
      run.watchers.noteChange();
    } finally {
      const nowMs = performance.now();
      this.#restUntilMs = nowMs + Math.min(restingShare * (nowMs - beganMs), longestRestMs);
    }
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

/** Reports each advance of a long check, during which `GoalWatch` gets no tick. */
export function watchLongChecks(run: LessonPlay): Watcher {
  let reported = '';
  return {
    async tick() {
      const percents = Object.keys(run.lesson.goals)
        .flatMap((id) => progressOfCheck(run, id)?.percent ?? [])
        .join();
      if (percents !== reported) run.watchers.noteChange();
      reported = percents;
    },
  };
}

export function progressOfCheck({ lesson, prepared, state }: LessonPlay, goal: string): CheckProgress | undefined {
  const predicate = lesson.goals[goal]?.predicate;
  return predicate?.kind === 'judged' ? predicate.progress?.(prepared.world, state.goals[goal]?.repair) : undefined;
}
