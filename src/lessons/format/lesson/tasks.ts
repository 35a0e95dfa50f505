/**
 * Divides a lesson into tasks. Most lessons are one task, which is open on every step. If steps have their own `solution`, each step with goals
 * is a task: it opens when the learner reaches it, and stays solved when a later step breaks it again. All other code asks a task for its
 * properties, never the lesson for its kind.
 */

import type { Mark } from '../task/mark.ts';
import { overridden } from '../task/rulings.ts';
import type { Work } from '../task/task.ts';
import type { Lesson, Step } from './lesson.ts';
import type { Stage } from './project.ts';

/** The work that concerns the learner at one step. */
export interface Assignment extends Work {
  /** Names it in saved runs and in the checks of `verify`; undefined if it is the whole lesson. */
  readonly stepId?: string | undefined;
}

/** A task with its place among the steps of a lesson, which are given by their index. */
export interface LessonTask extends Assignment {
  /** The step that sets it and shows its solution; -1 in a lesson without goals. */
  readonly step: number;
  readonly marks: readonly Mark[];
  /** The steps between the previous task and `step`. */
  readonly leadIn: readonly number[];
  /** The task's goals count once the learner has reached this step. */
  readonly openFrom: number;
  /** The last step that offers its help, unless the learner has skipped it. */
  readonly openTo: number;
  /**
   * The task's solution builds on the commands of the texts and from the earlier solutions, so all of them run, in order and in one shell.
   * Otherwise it can be solved in the cluster as the lesson opens it.
   */
  readonly needsEarlierSteps: boolean;
}

const noAssignment: Assignment = { goals: {}, solutions: [] };

/** A cache, because the tutor asks for the tasks at every frame. */
const derived = new WeakMap<Lesson, readonly LessonTask[]>();

/** @returns at least one task, in the order of the steps */
export function tasksOf(lesson: Lesson): readonly LessonTask[] {
  const tasks = derived.get(lesson) ?? deriveTasks(lesson);
  derived.set(lesson, tasks);
  return tasks;
}

function deriveTasks(lesson: Lesson): readonly LessonTask[] {
  if (lesson.project) return lesson.project.stages.map((stage) => taskOfStage(lesson, stage));
  const setting = [...lesson.steps.entries()].filter(([, step]) => hasGoals(step));
  if (setting.every(([, { solution }]) => solution === undefined)) return [wholeLesson(lesson)];
  return setting.map(([index, step], number) => ({
    ...assignmentOf(lesson, step, number === setting.length - 1),
    step: index,
    marks: marksOf(lesson, step, number === setting.length - 1),
    leadIn: stepsBetween(setting[number - 1]?.[0] ?? -1, index),
    openFrom: index,
    openTo: index,
    needsEarlierSteps: true,
  }));
}

/** A trial judges a stage, so its task has only hints. */
function taskOfStage({ steps }: Lesson, { id, hints }: Stage): LessonTask {
  const step = steps.findIndex((each) => each.id === id);
  const place = { step, leadIn: [], openFrom: step, openTo: step };
  return {
    ...noAssignment,
    ...place,
    stepId: id,
    hints,
    marks: [],
    needsEarlierSteps: true,
  };
}

function wholeLesson(lesson: Lesson): LessonTask {
  const { goals, solutions, decoys, forbid, shortCuts, weak, hints, steps } = lesson;
  const step = steps.findIndex(hasGoals);
  return {
    goals,
    solutions,
    decoys,
    forbid,
    weak,
    hints,
    step,
    marks: [lesson, ...steps].flatMap(({ marks = [] }) => marks),
    shortCuts: overridden(shortCuts, steps[step]?.shortCuts),
    leadIn: stepsBetween(-1, step),
    openFrom: 0,
    openTo: steps.length - 1,
    needsEarlierSteps: false,
  };
}

/** Hints, weak fixes and solutions that name no goal belong to the last task. */
function assignmentOf(lesson: Lesson, step: Step, isLast: boolean): Assignment {
  const isHere = (goal: string | undefined) => (goal === undefined ? isLast : step.goals.includes(goal));
  return {
    stepId: step.id,
    goals: Object.fromEntries(Object.entries(lesson.goals).filter(([id]) => isHere(id))),
    solutions: [...(step.solution ? [step.solution] : []), ...(isLast ? lesson.solutions : [])],
    decoys: [...(step.decoys ?? []), ...((isLast && lesson.decoys) || [])],
    forbid: isLast ? lesson.forbid : [],
    shortCuts: overridden(lesson.shortCuts, step.shortCuts),
    weak: lesson.weak?.filter(({ keepsOpen }) => isHere(keepsOpen)),
    hints: lesson.hints?.filter(({ goals }) => goals?.some(isHere) ?? isLast),
  };
}

/** A mark of the lesson belongs to the task of its goal, or else to the last task. */
function marksOf({ marks = [] }: Lesson, step: Step, isLast: boolean): Mark[] {
  const ofLesson = marks.filter(({ goal }) => (goal === undefined ? isLast : step.goals.includes(goal)));
  return [...ofLesson, ...(step.marks ?? [])];
}

/** @returns the indexes between these two, without them */
export function stepsBetween(after: number, before: number): number[] {
  return Array.from({ length: Math.max(0, before - after - 1) }, (_, offset) => after + 1 + offset);
}

export function hasGoals({ goals }: Step): boolean {
  return goals.length > 0;
}

export function lastTask(lesson: Lesson): LessonTask {
  return tasksOf(lesson).at(-1)!;
}

/** @returns the task that is open at this step or opens next; undefined after the last one */
export function taskAhead(lesson: Lesson, index: number): LessonTask | undefined {
  return tasksOf(lesson).find(({ openTo }) => index <= openTo);
}

/** @returns the task that this step belongs to: the next task, or else the last task */
export function taskFor(lesson: Lesson, index: number): LessonTask {
  return taskAhead(lesson, index) ?? lastTask(lesson);
}

/** @returns the task that is open at this step; between two tasks, an empty assignment */
export function assignmentAt(lesson: Lesson, index: number): Assignment {
  const task = taskAhead(lesson, index);
  return task && task.openFrom <= index ? task : { ...noAssignment, stepId: lesson.steps[index]?.id };
}

/** @returns the lesson's task, if it can be solved without the commands of the steps */
export function standaloneTask(lesson: Lesson): LessonTask | undefined {
  return tasksOf(lesson).find(({ needsEarlierSteps }) => !needsEarlierSteps);
}

/** @returns the goals that count for a learner who has come as far as this step */
export function goalsUpTo(lesson: Lesson, farthest: number): readonly string[] {
  return tasksOf(lesson).flatMap(({ goals, openFrom }) => (openFrom <= farthest ? Object.keys(goals) : []));
}

/** @returns the solution that this step shows */
export function solutionAt(lesson: Lesson, index: number): readonly string[] | undefined {
  return tasksOf(lesson).find(({ step }) => step === index)?.solutions[0];
}

/** Whether the learner is told only the symptom at this step, and so must not see the cause in the picture. */
export function isSymptomAlone({ mode, steps }: Pick<Lesson, 'mode' | 'steps'>, index: number): boolean {
  const asksNothing = steps.every(({ ask }) => ask === undefined);
  if (mode === 'symptom' || (mode === 'incident' && asksNothing)) return true;
  const next = steps.findIndex((step, at) => at >= index && hasGoals(step));
  // A step before a change of picture is about something else.
  return steps[next]?.symptomOnly === true && !steps.slice(index + 1, next).some(({ picture }) => picture);
}
