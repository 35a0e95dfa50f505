/** Learners that follow a script, over the real skills and exercises. */
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { type Attempt, type Outcome, withAttempts } from '../../../src/lessons/skills/attempt.ts';
import { type PlannedExercise, planDay } from '../../../src/lessons/skills/day.ts';
import { learnerOf, standingsOf } from '../../../src/lessons/skills/learner.ts';
import { nextPlacementTask } from '../../../src/lessons/skills/placement.ts';
import { readSkills } from '../../../src/lessons/skills/read-skills.ts';
import type { ExerciseHead } from '../../../src/lessons/skills/skill.ts';
import type { Progress } from '../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../all-lessons.ts';

export const skills = readSkills(nodeFiles, lessons, []);
export const firstSteps = ['first-look', ...lessons.filter(({ track }) => track === 'basics').map(({ id }) => id)];
export const NO_PROGRESS: Progress = { version: 1, lessons: {} };

export type Script = (exercise: PlannedExercise) => Outcome;

export const knowsAll: Script = () => 'unaided';
export const onlyPressesEnter: Script = () => 'skipped';
/** Is right in one prediction of three, and cannot type a fix. */
export const guesses: Script = ({ kind, seed }) =>
  kind !== 'prediction' ? 'solution' : seed % 3 === 0 ? 'unaided' : 'wrong';

/** In the machine's time zone, as days are counted. */
export function timeOf(day: number, minute = 0): number {
  return new Date(2027, 0, 4 + day, 9, minute).getTime();
}

export function attemptAt({ id, kind, minutes, skill }: ExerciseHead, outcome: Outcome, nowMs: number): Attempt {
  return { id, kind, minutes, skills: [skill], outcome, at: new Date(nowMs).toISOString() };
}

/** @param earlier  how many lessons were solved before it on that day */
export function afterLesson(
  progress: Progress,
  id: string,
  day: number,
  outcome: Outcome = 'offered',
  earlier = 0,
): Progress {
  const at = new Date(timeOf(day, 120 + earlier)).toISOString();
  const own = lessons.find((lesson) => lesson.id === id)?.skills ?? [];
  const done = { ...progress.lessons, [id]: { step: 0, done: true, unaided: [], finishedAt: at } };
  return withAttempts({ ...progress, lessons: done }, [{ id, kind: 'lesson', skills: own, at, outcome }]);
}

export function afterLessons(ids: readonly string[], day = 0): Progress {
  return ids.reduce((progress, id, index) => afterLesson(progress, id, day, 'offered', index), NO_PROGRESS);
}

export function planOn(progress: Progress, day: number): PlannedExercise[] {
  return planDay(learnerOf(progress, skills, timeOf(day, 600)), timeOf(day, 60));
}

export function standingsOn(progress: Progress, day: number) {
  return standingsOf(learnerOf(progress, skills, timeOf(day, 600)), timeOf(day, 600));
}

export interface Day {
  readonly plan: readonly PlannedExercise[];
  /** At the end of the day. */
  readonly progress: Progress;
}

/** Each day: today's plan, then the next of these lessons. */
export function live(start: Progress, script: Script, days: number, course: readonly string[] = []): Day[] {
  let progress = start;
  return Array.from({ length: days }, (_, index) => {
    const [day, lesson] = [index + 1, course[index]];
    const plan = planOn(progress, day);
    const attempts = plan.map((exercise, minute) => attemptAt(exercise, script(exercise), timeOf(day, minute)));
    progress = withAttempts(progress, attempts);
    if (lesson) progress = afterLesson(progress, lesson, day);
    return { plan, progress };
  });
}

export function takePlacement(script: Script): Attempt[] {
  const done: Attempt[] = [];
  for (;;) {
    const nowMs = timeOf(0, done.length);
    const drill = nextPlacementTask(skills, done, nowMs);
    if (!drill) return done;
    done.push({ ...attemptAt(drill, script(drill), nowMs), isPlacement: true });
  }
}
