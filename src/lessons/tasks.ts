/**
 * A task is a step with goals. In most lessons all goals count from the start. A lesson in which a step has its own `solution` is a sequence: its
 * steps build on each other, a task counts only once it is reached, and it stays solved when a later step breaks it again.
 */
import type { Lesson, Step } from './lesson.ts';

type Steps = Pick<Lesson, 'steps'>;

export function isTask({ goals }: Step): boolean {
  return goals.length > 0;
}

export function isSequence({ steps }: Steps): boolean {
  return steps.some(({ solution }) => solution !== undefined);
}

/** @returns the goals that count for a learner who has come as far as this step */
export function goalsUpTo(lesson: Lesson, farthest: number): readonly string[] {
  return isSequence(lesson)
    ? lesson.steps.slice(0, farthest + 1).flatMap(({ goals }) => goals)
    : Object.keys(lesson.goals);
}

/** @returns the index of the first task from this step on; -1 if there is none */
export function nextTask({ steps }: Steps, from: number): number {
  return steps.findIndex((step, index) => index >= from && isTask(step));
}

/**
 * Narrows a sequence to one of its steps. Any other lesson stays whole.
 * @returns a lesson with only that step's goals, and the solutions, decoys, hints and picture that belong to them
 */
export function focusOn(lesson: Lesson, index: number): Lesson {
  const picture = lesson.steps.slice(0, index + 1).findLast((step) => step.picture !== undefined)?.picture;
  const step = lesson.steps[index];
  if (!isSequence(lesson) || step === undefined) return picture ? { ...lesson, picture } : lesson;
  const isLast = index === lesson.steps.findLastIndex(isTask);
  const isHere = (goal: string | undefined) => (goal === undefined ? isLast : step.goals.includes(goal));
  return {
    ...lesson,
    picture: picture ?? lesson.picture,
    goals: Object.fromEntries(Object.entries(lesson.goals).filter(([id]) => isHere(id))),
    solutions: [...(step.solution ? [step.solution] : []), ...(isLast ? lesson.solutions : [])],
    decoys: [...(step.decoys ?? []), ...(isLast ? lesson.decoys : [])],
    forbid: isLast ? lesson.forbid : [],
    weak: lesson.weak.filter(({ keepsOpen }) => isHere(keepsOpen)),
    hints: lesson.hints.filter(({ goals }) => goals?.some(isHere) ?? isLast),
  };
}

/** @returns the solution that is shown at this step: in a sequence at each task, otherwise at the first */
export function solutionAt(lesson: Lesson, index: number): readonly string[] | undefined {
  return isSequence(lesson) || index === nextTask(lesson, 0) ? focusOn(lesson, index).solutions[0] : undefined;
}

/** Whether the learner is told only the symptom at this step, and so must not see the cause in the picture. */
export function isSymptomAlone({ mode, steps }: Pick<Lesson, 'mode' | 'steps'>, index: number): boolean {
  const asksNothing = steps.every(({ ask }) => ask === undefined);
  if (mode === 'symptom' || (mode === 'incident' && asksNothing)) return true;
  const task = nextTask({ steps }, index);
  // A step before a change of picture is about something else.
  return steps[task]?.symptomOnly === true && !steps.slice(index + 1, task).some(({ picture }) => picture);
}
