/** What a learner has tried, as `progress.json` keeps it. Everything else about skills is derived from this list, so two lists merge without conflict. */
import { isRecord } from '../../sim/lib/is-record.ts';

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
  readonly outcome: Outcome;
  /** Of an exercise: what it takes of the day's practice. */
  readonly minutes?: number;
  readonly isPlacement?: boolean;
  /** By the id of their step. */
  readonly answers?: Readonly<Record<string, Answer>>;
  /** Keys of the hints that the learner asked for. */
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

/** Enough to schedule a skill, and few enough for an export that older releases accept. */
const KEPT_PER_SKILL = 30;

export function isMiss({ outcome }: Pick<Attempt, 'outcome'>): boolean {
  return outcome === 'wrong' || outcome === 'solution' || outcome === 'skipped';
}

/** @returns the oldest first, without those that are damaged */
export function attemptsIn({ learner }: HasAttempts): Attempt[] {
  const attempts = isRecord(learner) ? learner['attempts'] : undefined;
  return Array.isArray(attempts) ? attempts.filter(isAttempt).sort(byTime) : [];
}

/** Adds attempts to the progress. One with the time and id of another replaces it. */
export function withAttempts<Saved extends HasAttempts>(progress: Saved, added: readonly Attempt[]): Saved {
  if (added.length === 0) return progress;
  const all = new Map([...attemptsIn(progress), ...added].map((attempt) => [`${attempt.at} ${attempt.id}`, attempt]));
  const others = isRecord(progress.learner) ? progress.learner : {};
  return { ...progress, learner: { ...others, attempts: withoutOldRepeats([...all.values()].sort(byTime)) } };
}

/** An old attempt is dropped only if a later one at the same thing had the same outcome. */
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

function byTime(a: Attempt, b: Attempt): number {
  return Date.parse(a.at) - Date.parse(b.at);
}

/** Checks the fields that decisions rest on. */
function isAttempt(value: unknown): value is Attempt {
  if (!isRecord(value)) return false;
  const { id, kind, skills, at, outcome, minutes = 0 } = value;
  return (
    typeof id === 'string' &&
    KINDS.some((each) => each === kind) &&
    OUTCOMES.some((each) => each === outcome) &&
    Array.isArray(skills) &&
    skills.every((skill) => typeof skill === 'string') &&
    typeof at === 'string' &&
    /^\d{4}-/.test(at) &&
    !Number.isNaN(Date.parse(at)) &&
    typeof minutes === 'number' &&
    minutes >= 0
  );
}
