/** Says which exercises the daily practice may bring, and which lessons it has not brought back yet. */
import { OPENERS } from '../format/lesson/course.ts';
import { type Attempt, isMiss } from './attempt.ts';
import { dayOf } from './memory.ts';
import type { ExerciseHead, Skill } from './skill.ts';

export interface LearnerHistory {
  /** The oldest first. */
  readonly attempts: readonly Attempt[];
  /** Ids of the lessons that were solved. */
  readonly done: readonly string[];
  /** Ids of the lessons that the placement allows to skip. */
  readonly placed: readonly string[];
}

/** One skill of a recent lesson that no exercise of a later day has brought back. */
export interface FreshIdea {
  readonly lesson: string;
  readonly skill: Skill;
  /** When the lesson was solved, in epoch milliseconds. */
  readonly atMs: number;
  /** Those of the lesson itself, or else the taught exercises of the skill. */
  readonly exercises: readonly ExerciseHead[];
}

/** After this many days, a lesson waits for its skill to be due. */
const FRESH_DAYS = 7;
/** Besides the openers, this many ideas of a day are sure to come back on the next, each with an exercise of at most `IDEA_MINUTES`. */
const PROMISED_IDEAS = 2;
export const IDEA_MINUTES = 3;

export function isTaughtBy({ lesson, alsoTaughtBy = [] }: ExerciseHead, lessons: readonly string[]): boolean {
  return [lesson, ...alsoTaughtBy].some((id) => lessons.includes(id));
}

/**
 * @returns the exercises whose lesson was solved or may be skipped, and those that the learner has played. Without such a lesson, a learner who has
 *          asked for the skill by name or has shown it elsewhere gets all exercises but the incidents.
 */
export function taughtExercises({ exercises, id, lessons }: Skill, history: LearnerHistory): ExerciseHead[] {
  const { done, placed } = history;
  const own = history.attempts.filter(
    (attempt) => attempt.kind !== 'lesson' && attempt.skills.includes(id) && !(attempt.isPlacement && isMiss(attempt)),
  );
  const short = exercises.filter(({ kind }) => kind !== 'incident');
  const ofLessons = short.filter((exercise) => isTaughtBy(exercise, [...done, ...placed]));
  const opensAll = ({ id: played, kind, outcome }: Attempt) =>
    kind === 'exam' || kind === 'incident'
      ? outcome === 'unaided' && !exercises.some((exercise) => exercise.id === played)
      : !short.some((exercise) => exercise.id === played && exercise.hardening);
  const getsAll = ofLessons.length === 0 && (own.some(opensAll) || lessons.some((lesson) => placed.includes(lesson)));
  const taught = short.filter(
    (exercise) => getsAll || ofLessons.includes(exercise) || own.some((attempt) => attempt.id === exercise.id),
  );
  const incidents = exercises.filter((exercise) => exercise.kind === 'incident' && isTaughtBy(exercise, done));
  return [...taught, ...incidents];
}

/** @param taught  the skill's taught exercises. @returns also the lessons of today */
export function freshIdeasOf(
  skill: Skill,
  taught: readonly ExerciseHead[],
  { attempts, done }: LearnerHistory,
  today: number,
): FreshIdea[] {
  const short = taught.filter(({ hardening, kind }) => kind !== 'incident' && !hardening);
  return skill.lessons.flatMap((lesson) => {
    const at = done.includes(lesson) ? attempts.findLast(({ id }) => id === lesson)?.at : undefined;
    if (at === undefined || today - dayOf(at) > FRESH_DAYS) return [];
    const own = short.filter((exercise) => isTaughtBy(exercise, [lesson]));
    const exercises = own.length > 0 ? own : short;
    const isBack = attempts.some((later) => exercises.some(({ id }) => id === later.id) && dayOf(later.at) > dayOf(at));
    return isBack || exercises.length === 0 ? [] : [{ lesson, skill, atMs: Date.parse(at), exercises }];
  });
}

/**
 * The ideas that the plan of this day has whatever else the learner does on the day before, so that the end of a lesson can promise them: those of
 * the openers, and the first others of that day. Together they take less than the ten minutes of a day.
 */
export function promisedIdeas(fresh: readonly FreshIdea[], day: number): FreshIdea[] {
  const ideas = fresh.filter(({ atMs }) => dayOf(atMs) < day);
  const isShort = ({ minutes }: ExerciseHead) => minutes <= IDEA_MINUTES;
  const others = ideas.filter(
    (idea) => !isOfOpener(idea) && dayOf(idea.atMs) === day - 1 && idea.exercises.some(isShort),
  );
  return [...ideas.filter(isOfOpener), ...others.slice(0, PROMISED_IDEAS)];
}

export function isOfOpener({ lesson }: FreshIdea): boolean {
  return OPENERS.includes(lesson);
}
