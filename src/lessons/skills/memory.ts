/** How well one skill is remembered: its card in `ts-fsrs`, and the unaided successes. Both follow from the attempts at the skill. */
import { type Card, createEmptyCard, fsrs, type Grade, Rating } from 'ts-fsrs';
import { type Attempt, isMiss } from './attempt.ts';

export interface Memory {
  /** Absent until something has rated the skill. */
  readonly card?: Card;
  readonly dueDay: number;
  /** Misses since the last task that was solved at the prompt. */
  readonly misses: number;
  /** A hint or a miss, and no task solved unaided since. */
  readonly needsHelp: boolean;
  /** The tasks that were solved unaided at the prompt. */
  readonly proofs: readonly Proof[];
}

interface Proof {
  readonly id: string;
  readonly day: number;
}

const DAY_MS = 86_400_000;
const MINUTE_MS = 60_000;
/** A skill comes back this many days after a hint, or after one day if it needed help before too. */
const DAYS_AFTER_HINT = 2;
/** Intervals are whole days, and the same history always gives the same ones. */
const scheduler = fsrs({ enable_short_term: false, enable_fuzz: false, maximum_interval: 365 });

/** The number of the day in the learner's time zone, so that an evening's practice is not split at midnight in UTC. */
export function dayOf(time: number | string): number {
  const date = new Date(time);
  return Math.floor((date.getTime() - date.getTimezoneOffset() * MINUTE_MS) / DAY_MS);
}

/** A skill is first practised on the day after it was met. */
export function metOn(day: number): Memory {
  return { dueDay: day + 1, misses: 0, needsHelp: false, proofs: [] };
}

/**
 * @param day       of the attempt; never before that of the previous one
 * @param hasTasks  false while the learner's lessons have taught only predictions of the skill
 */
export function afterAttempt(before: Memory, attempt: Attempt, day: number, hasTasks: boolean): Memory {
  const { id, kind, outcome } = attempt;
  // A lesson shows the way, so solving it proves nothing and postpones nothing. Only its mistakes count.
  const isLesson = kind === 'lesson';
  if (isMiss(attempt)) {
    const dueDay = isLesson ? Math.min(before.dueDay, day + 1) : day + 1;
    return { ...rated(before, Rating.Again, day), dueDay, misses: before.misses + 1, needsHelp: true };
  }
  if (isLesson || outcome === 'offered') return before;
  const isTyped = kind !== 'prediction';
  // A right answer may be a guess. It proves nothing, and only keeps up a skill that is proved or has no other exercise.
  if (!isTyped && hasTasks && !isProved(before))
    return { ...before, dueDay: before.needsHelp ? day + 1 : Math.max(before.dueDay, day + 1) };
  const proofs = isTyped ? [...before.proofs, { id, day }] : before.proofs;
  if (outcome === 'unaided') return { ...rated(before, Rating.Good, day), proofs, misses: 0, needsHelp: false };
  const latestDay = day + (before.needsHelp ? 1 : DAYS_AFTER_HINT);
  const dueDay = before.dueDay > day ? Math.min(before.dueDay, latestDay) : latestDay;
  // ts-fsrs counts Hard as a successful recall, which would lengthen the next intervals.
  return { ...rated(before, Rating.Again, day), dueDay, misses: 0, needsHelp: true };
}

/** Two different exercises solved unaided at the prompt, on different days, and no help since. */
export function isProved({ needsHelp, proofs }: Memory): boolean {
  const hasSecond = (first: Proof) => proofs.some(({ id, day }) => id !== first.id && day !== first.day);
  return !needsHelp && proofs.some(hasSecond);
}

function rated(memory: Memory, grade: Grade, day: number): Memory {
  const date = new Date(day * DAY_MS);
  const { card } = scheduler.next(memory.card ?? createEmptyCard(date), date, grade);
  return { ...memory, card, dueDay: day + card.scheduled_days };
}
