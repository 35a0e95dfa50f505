/** What a learner can do, derived from the progress: the state of each skill, and when it is due. */
import { type Attempt, attemptsIn, type HasAttempts, isMiss, withoutFutureAttempts } from './attempt.ts';
import { afterAttempt, dayOf, isProved, type Memory, metOn } from './memory.ts';
import type { Skill } from './skill.ts';

export interface Learner {
  readonly skills: readonly Skill[];
  /** The oldest first. */
  readonly attempts: readonly Attempt[];
  /** Ids of the lessons that were solved. */
  readonly done: readonly string[];
  /** Ids of the lessons that the placement allows to skip. */
  readonly placed: readonly string[];
  /** By the id of their skill. A new skill has none. */
  readonly memories: ReadonlyMap<string, Memory>;
}

export type SkillState = 'new' | 'learning' | 'solid' | 'due';

export interface SkillStanding {
  readonly skill: Skill;
  readonly state: SkillState;
  /** 0 or less when it is due; undefined for a new skill. */
  readonly dueInDays: number | undefined;
  /** The start of that day, RFC 3339; the start of today if an older release recorded no time. */
  readonly dueAt: string | undefined;
  /** Misses since the last task that was solved at the prompt. */
  readonly misses: number;
  /** Only for sorting: the weakest skill has the most. 0 for a new or a solid skill, and for one that the placement vouches for. */
  readonly weakness: number;
}

interface SavedProgress extends HasAttempts {
  readonly lessons: Readonly<Record<string, { readonly done: boolean; readonly finishedAt?: string | undefined }>>;
  readonly placed?: readonly string[];
}

/** Older releases did not always keep the time, and a wrong clock leaves a time in the future. A skill with such a time is due. */
const UNKNOWN_DAY = Number.NEGATIVE_INFINITY;
/** A skill that the placement has only implied is first practised after this many days. */
const DAYS_ON_TRUST = 30;

/** Lessons that were solved or may be skipped mark their skills as met, also in the progress of releases that kept no attempts. */
export function learnerOf(progress: SavedProgress, skills: readonly Skill[], nowMs: number): Learner {
  const { lessons, placed = [] } = progress;
  const attempts = attemptsIn(withoutFutureAttempts(progress, nowMs));
  const today = dayOf(nowMs);
  const knownDay = (at = '') => (dayOf(at) <= today ? dayOf(at) : UNKNOWN_DAY);
  const done = Object.keys(lessons).filter((id) => lessons[id]?.done);
  const placedAt = attempts.find(({ isPlacement }) => isPlacement)?.at;
  const daysMet = (lesson: string) => [
    ...(done.includes(lesson) ? [knownDay(lessons[lesson]?.finishedAt)] : []),
    ...(placed.includes(lesson) ? [knownDay(placedAt) + DAYS_ON_TRUST] : []),
  ];
  const memories = new Map<string, Memory>();
  for (const skill of skills) {
    const own = attempts.filter((attempt) => attempt.skills.includes(skill.id));
    const memory = memoryOf(own, skill.lessons.flatMap(daysMet), today);
    if (memory) memories.set(skill.id, memory);
  }
  return { skills, attempts, done, placed, memories };
}

function memoryOf(attempts: readonly Attempt[], daysMet: readonly number[], today: number): Memory | undefined {
  const firstMet = Math.min(...daysMet);
  let memory: Memory | undefined;
  let last: Attempt | undefined;
  let day = UNKNOWN_DAY;
  for (const attempt of attempts) {
    day = Math.max(day, dayOf(attempt.at));
    // The placement asks for skills that no lesson has taught yet. A miss there calls for the lesson, not for practice.
    if (attempt.isPlacement && isMiss(attempt) && !memory && firstMet >= day) continue;
    // A success with a corrected time may in truth be older than the help.
    const isInDoubt = attempt.clockAt !== undefined && last?.clockAt === undefined;
    if (isInDoubt && memory?.needsHelp && attempt.outcome !== 'hint' && !isMiss(attempt)) continue;
    memory = afterAttempt(memory ?? metOn(Math.min(firstMet, day)), attempt, day);
    last = attempt;
  }
  // Until the next result fixes its time in the file, an attempt from the future moves with today, and so would the due day.
  if (memory && last && day === today && dayOf(last.clockAt ?? last.at) > today)
    return { ...memory, dueDay: UNKNOWN_DAY };
  return memory ?? (daysMet.length > 0 ? metOn(firstMet) : undefined);
}

/** @returns the standing of each skill, in the order of the skills */
export function standingsOf(learner: Learner, nowMs: number): SkillStanding[] {
  const { memories, skills } = learner;
  const today = dayOf(nowMs);
  return skills.map((skill) => {
    const memory = memories.get(skill.id);
    if (!memory) return { skill, state: 'new', dueInDays: undefined, dueAt: undefined, misses: 0, weakness: 0 };
    const dueInDays = memory.dueDay === UNKNOWN_DAY ? 0 : memory.dueDay - today;
    const state = dueInDays <= 0 ? 'due' : isProved(memory) ? 'solid' : 'learning';
    const weakness = state === 'solid' || isVouchedFor(skill, state, learner) ? 0 : weaknessOf(memory);
    return { skill, state, dueInDays, dueAt: startOfDay(nowMs, dueInDays), misses: memory.misses, weakness };
  });
}

/** Whether only the placement vouches for the skill: it has inferred the skill, or has seen it solved and no review is due yet. */
function isVouchedFor({ id, lessons }: Skill, state: SkillState, { attempts, done }: Learner): boolean {
  if (lessons.some((lesson) => done.includes(lesson))) return false;
  return attempts.every(
    ({ isPlacement, outcome, skills }) =>
      !skills.includes(id) || (isPlacement === true && outcome === 'unaided' && state !== 'due'),
  );
}

function startOfDay(nowMs: number, inDays: number): string {
  const now = new Date(nowMs);
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() + inDays).toISOString();
}

/** From the weakest: missed, never solved unaided, solved with a hint this time, solved once, proved and due. */
function weaknessOf(memory: Memory): number {
  const { misses, needsHelp, proofs } = memory;
  if (misses > 0) return 4 + misses;
  if (proofs.length === 0) return 3;
  if (needsHelp) return 2;
  return isProved(memory) ? 0.5 : 1;
}
