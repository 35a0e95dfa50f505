/** The state of the exam's screens, and what they show of an exam. */
import { type ExamPlan, USUAL_TASKS } from '../../lessons/exam-plan.ts';
import type { ExamResult } from '../../lessons/exam-result.ts';
import type { Lesson, LessonLanguage } from '../../lessons/lesson.ts';
import type { ClusterProvider } from '../view.ts';

export interface ExamState {
  /** The next exam, or the one under way. */
  plan: ExamPlan;
  /** The open task, from 0. Of the result, 0 is the score and the debriefs follow. */
  page: number;
  /** First visible line of the page; drawing corrects a value beyond the end. */
  top: number;
}

export function createExamState(): ExamState {
  return { plan: { certificate: 'CKA', tasks: USUAL_TASKS }, page: 0, top: 0 };
}

export interface ExamTaskView {
  readonly lesson: Lesson;
  readonly isBegun: boolean;
  readonly isFlagged: boolean;
}

/** An exam in the tutor, from its start until its result is closed. */
export interface ExamRun {
  readonly tasks: readonly ExamTaskView[];
  /** Real time that is left; 0 when it is up. */
  leftMs(): number;
  toggleFlag(index: number): void;
  /** Starts the task's cluster if necessary. */
  open(index: number): Promise<ClusterProvider>;
  /** @returns undefined until it has started */
  clusterOf(index: number): ClusterProvider | undefined;
  /** @returns the current context of kubectl on the task's laptop; undefined until its cluster has started */
  contextOf(index: number): string | undefined;
  /** Grades the tasks. */
  end(): Promise<void>;
  /** @returns undefined until the tasks are graded */
  result(language: LessonLanguage): ExamResult | undefined;
}

export function stateOfTask({ isBegun, isFlagged }: ExamTaskView): 'flagged' | 'new' | 'open' {
  return isFlagged ? 'flagged' : isBegun ? 'open' : 'new';
}
