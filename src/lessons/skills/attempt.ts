/** A learner's attempts, as `progress.json` keeps them. Everything else about skills is derived from this list, so two lists merge without conflict. */

import { isRecord } from '../../sim/lib/is-record.ts';
import type { Grade } from '../exam/grade.ts';
import type { Sitting } from '../exam/sitting.ts';
import { requestedHints } from '../run/advice-keys.ts';

const KINDS = ['drill', 'prediction', 'repair', 'incident', 'lesson', 'exam'] as const;
const OUTCOMES = ['unaided', 'hint', 'offered', 'solution', 'wrong', 'skipped'] as const;

/** `offered`: the commands that Enter offered did the work. `wrong`: a wrong answer, or a task of an exam that was not solved. */
export type Outcome = (typeof OUTCOMES)[number];

export interface Answer {
  readonly option: string;
  /** Absent if the cluster did not bear out any option. */
  readonly isRight?: boolean;
}

export interface Attempt {
  /** Of the exercise, the lesson, the incident or the exam's task. */
  readonly id: string;
  readonly kind: (typeof KINDS)[number];
  readonly skills: readonly string[];
  /** RFC 3339. */
  readonly at: string;
  /** The original time, if it turned out to be in the future and `at` was corrected. */
  readonly clockAt?: string;
  readonly outcome: Outcome;
  /** Only for an exercise: the minutes that it counts towards the day's practice. */
  readonly minutes?: number;
  readonly isPlacement?: boolean;
  /** By the id of their step. */
  readonly answers?: Readonly<Record<string, Answer>>;
  /** Keys of the hints that the learner asked for, and of the remarks that count as hints. */
  readonly hints?: readonly string[];
  /** `why` named the cause. */
  readonly isCauseNamed?: boolean;
  /** Absent if nothing was solved. */
  readonly fix?: 'typed' | 'offered' | 'solution';
}

/** The part of the progress that holds the attempts. It comes from a file, so nothing about it is certain. */
export interface HasAttempts {
  readonly learner?: unknown;
}

/** Enough to schedule a skill. */
const KEPT_PER_SKILL = 30;

export function isMiss({ outcome }: Pick<Attempt, 'outcome'>): boolean {
  return outcome === 'wrong' || outcome === 'solution' || outcome === 'skipped';
}

/** Whether its only recorded help is remarks that the learner did not ask for. */
export function hasOnlyRemarks({ hints = [], isCauseNamed }: Pick<Attempt, 'hints' | 'isCauseNamed'>): boolean {
  return hints.length > 0 && requestedHints(hints).length === 0 && !isCauseNamed;
}

/** @returns the oldest first, without the entries that this version does not understand */
export function attemptsIn(progress: HasAttempts): Attempt[] {
  return entriesIn(progress).filter(isAttempt).sort(byTime);
}

/** Identifies an attempt on every machine, also after its time was corrected. */
export function keyOf({ at, clockAt = at, id }: Pick<Attempt, 'at' | 'clockAt' | 'id'>): string {
  return `${clockAt} ${id}`;
}

/** Adds attempts to the progress. An attempt replaces an earlier attempt with the same key. */
export function withAttempts<Saved extends HasAttempts>(progress: Saved, added: readonly Attempt[]): Saved {
  return added.length === 0 ? progress : withEntries(progress, [...entriesIn(progress), ...added]);
}

/** Adds the attempts and the unknown fields that the other progress has about its learner. */
export function joinAttempts<Saved extends HasAttempts>(own: Saved, other: HasAttempts): Saved {
  if (other.learner === undefined) return own;
  const learner = { ...fieldsOf(other), ...fieldsOf(own) };
  return withEntries({ ...own, learner }, [...entriesIn(own), ...entriesIn(other)]);
}

/**
 * Moves the attempts that are later than now back, so that the last of them is at `lastMs`. They keep their distances where there is room after the other
 * attempts, because it may be today's clock that is wrong, and then the whole history is in the future.
 */
export function withoutFutureAttempts<Saved extends HasAttempts>(
  progress: Saved,
  nowMs: number,
  lastMs = nowMs,
): Saved {
  const attempts = attemptsIn(progress);
  const future = attempts.filter((attempt) => timeOf(attempt) > nowMs);
  if (future.length === 0) return progress;
  const aheadMs = timeOf(future.at(-1)) - lastMs;
  const earliestMs = Math.max(0, timeOf(attempts.at(-future.length - 1)));
  const corrected = future.map((attempt) => ({
    ...attempt,
    at: new Date(Math.max(earliestMs, timeOf(attempt) - aheadMs)).toISOString(),
    clockAt: attempt.clockAt ?? attempt.at,
  }));
  return withAttempts(progress, corrected);
}

function entriesIn({ learner }: HasAttempts): readonly unknown[] {
  return isRecord(learner) && Array.isArray(learner['attempts']) ? learner['attempts'] : [];
}

/** A learner in another form is kept as the field `unknown`. */
function fieldsOf({ learner }: HasAttempts): Readonly<Record<string, unknown>> {
  if (!isRecord(learner)) return learner === undefined || learner === null ? {} : { unknown: learner };
  const { attempts = [], ...others } = learner;
  return Array.isArray(attempts) ? others : { ...others, unknown: attempts };
}

/** Entries that this version does not understand stay as they are: a later version may have written them. */
function withEntries<Saved extends HasAttempts>(progress: Saved, entries: readonly unknown[]): Saved {
  const known = new Map<string, Attempt>();
  const unknown = new Map<string, unknown>();
  for (const entry of entries) {
    if (isAttempt(entry)) known.set(keyOf(entry), joinCopies(known.get(keyOf(entry)) ?? entry, entry));
    else unknown.set(JSON.stringify(entry), entry);
  }
  const attempts = [...withoutOldRepeats([...known.values()].sort(byTime)), ...unknown.values()].sort(byTime);
  return { ...progress, learner: { ...fieldsOf(progress), attempts } };
}

/** A lesson's attempt is recorded again after each later answer, and a correction makes its time only earlier. */
function joinCopies(first: Attempt, second: Attempt): Attempt {
  const answerCount = ({ answers }: Attempt) => Object.keys(answers ?? {}).length;
  const [older, newer] = answerCount(first) > answerCount(second) ? [second, first] : [first, second];
  return { ...older, ...newer, at: byTime(first, second) < 0 ? first.at : second.at };
}

/** An old attempt is dropped only if a later attempt with the same id had the same outcome. */
function withoutOldRepeats(attempts: readonly Attempt[]): Attempt[] {
  const counts = new Map<string | undefined, number>();
  const later = new Set<string>();
  const isKept = ({ id, outcome, skills: [skill] }: Attempt) => {
    const count = counts.get(skill) ?? 0;
    const isRepeated = later.has(`${outcome} ${id}`);
    counts.set(skill, count + 1);
    later.add(`${outcome} ${id}`);
    return count < KEPT_PER_SKILL || !isRepeated;
  };
  return attempts.toReversed().filter(isKept).reverse();
}

function byTime(a: unknown, b: unknown): number {
  return timeOf(a) - timeOf(b);
}

/** @returns epoch milliseconds; 0 for an entry without a time */
function timeOf(entry: unknown): number {
  return (isRecord(entry) && typeof entry['at'] === 'string' && Date.parse(entry['at'])) || 0;
}

/** Checks the fields that decisions rest on. */
function isAttempt(value: unknown): value is Attempt {
  if (!isRecord(value)) return false;
  const { id, kind, skills, at, clockAt = '', outcome, minutes = 0 } = value;
  return (
    typeof id === 'string' &&
    KINDS.some((each) => each === kind) &&
    OUTCOMES.some((each) => each === outcome) &&
    Array.isArray(skills) &&
    skills.every((skill) => typeof skill === 'string') &&
    typeof at === 'string' &&
    /^\d{4}-/.test(at) &&
    !Number.isNaN(Date.parse(at)) &&
    typeof clockAt === 'string' &&
    typeof minutes === 'number' &&
    minutes >= 0
  );
}

/** A task that was never opened says nothing about its skills. @param at  RFC 3339 */
export function attemptsOfExam({ tasks }: Sitting, grades: readonly (Grade | undefined)[], at: string): Attempt[] {
  return tasks.flatMap(({ task: { id, skills } }, index): Attempt[] => {
    const credit = grades[index]?.credit;
    return credit === undefined ? [] : [{ id, kind: 'exam', skills, at, outcome: credit === 1 ? 'unaided' : 'wrong' }];
  });
}
