/** What a learner can do, derived from the progress: the state of each skill, and when it is due. */
import { type Attempt, attemptsIn, type HasAttempts, isMiss, withoutFutureAttempts } from './attempt.ts';
import { afterAttempt, dayOf, isProved, type Memory, metOn } from './memory.ts';
import type { ExerciseHead, Skill } from './skill.ts';
import { type FreshIdea, freshIdeasOf, type LearnerHistory, promisedIdeas, taughtExercises } from './taught.ts';

export interface Learner extends LearnerHistory {
  readonly skills: readonly Skill[];
  /** The exercises that the daily practice may bring, by the id of their skill. */
  readonly taught: ReadonlyMap<string, readonly ExerciseHead[]>;
  /** In the order in which the lessons were solved. */
  readonly fresh: readonly FreshIdea[];
  /** By the id of their skill. A new skill has none. */
  readonly memories: ReadonlyMap<string, Memory>;
}

export type SkillState = 'new' | 'learning' | 'solid' | 'due';

export interface SkillStanding {
  readonly skill: Skill;
  readonly state: SkillState;
  /** 0 or less when it is due; undefined for a new skill, and for one whose exercises no lesson has taught yet. */
  readonly dueInDays: number | undefined;
  /** The start of that day, RFC 3339; the start of today if an older release recorded no time. */
  readonly dueAt: string | undefined;
  /** Ids of the lessons whose exercise of this skill tomorrow's plan is sure to have. */
  readonly promisedBy: readonly string[];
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
  const history = { attempts, done, placed };
  const builtIn = new Set(skills.flatMap((skill) => skill.lessons));
  const memories = new Map<string, Memory>();
  const taught = new Map<string, readonly ExerciseHead[]>();
  const fresh: FreshIdea[] = [];
  for (const skill of skills) {
    // A saved attempt may name a skill that its lesson no longer claims.
    const isClaimed = ({ id, kind }: Attempt) => kind !== 'lesson' || !builtIn.has(id) || skill.lessons.includes(id);
    const own = attempts.filter((attempt) => attempt.skills.includes(skill.id) && isClaimed(attempt));
    const exercises = taughtExercises(skill, history);
    const hasTasks = exercises.some(({ kind }) => kind !== 'prediction');
    const memory = memoryOf(own, skill.lessons.flatMap(daysMet), today, hasTasks);
    if (!memory) continue;
    const ideas = freshIdeasOf(skill, exercises, history, today);
    const dueDay = Math.min(memory.dueDay, ...ideas.map(({ atMs }) => dayOf(atMs) + 1));
    memories.set(skill.id, { ...memory, dueDay });
    taught.set(skill.id, exercises);
    fresh.push(...ideas);
  }
  return { ...history, skills, memories, taught, fresh: fresh.sort((a, b) => a.atMs - b.atMs) };
}

function memoryOf(
  attempts: readonly Attempt[],
  daysMet: readonly number[],
  today: number,
  hasTasks: boolean,
): Memory | undefined {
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
    memory = afterAttempt(memory ?? metOn(Math.min(firstMet, day)), attempt, day, hasTasks);
    last = attempt;
  }
  // Until the next result fixes its time in the file, an attempt from the future moves with today, and so would the due day.
  if (memory && last && day === today && dayOf(last.clockAt ?? last.at) > today)
    return { ...memory, dueDay: UNKNOWN_DAY };
  return memory ?? (daysMet.length > 0 ? metOn(firstMet) : undefined);
}

/** @returns the standing of each skill, in the order of the skills */
export function standingsOf(learner: Learner, nowMs: number): SkillStanding[] {
  const { memories, skills, taught } = learner;
  const today = dayOf(nowMs);
  const promised = promisedIdeas(learner.fresh, today + 1);
  return skills.map((skill) => {
    const promisedBy = promised.flatMap((idea) => (idea.skill === skill ? idea.lesson : []));
    const memory = memories.get(skill.id);
    if (!memory)
      return { skill, state: 'new', dueInDays: undefined, dueAt: undefined, promisedBy, misses: 0, weakness: 0 };
    const inDays = memory.dueDay === UNKNOWN_DAY ? 0 : memory.dueDay - today;
    const dueInDays = taught.get(skill.id)?.length ? inDays : undefined;
    const state = dueInDays !== undefined && dueInDays <= 0 ? 'due' : isProved(memory) ? 'solid' : 'learning';
    const dueAt = dueInDays === undefined ? undefined : startOfDay(nowMs, dueInDays);
    const weakness = state === 'solid' || isVouchedFor(skill, state, learner) ? 0 : weaknessOf(memory);
    return { skill, state, dueInDays, dueAt, promisedBy, misses: memory.misses, weakness };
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
