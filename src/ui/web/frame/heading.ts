/** What the header says about a lesson, the sandbox, a talk or an exam's task. */
import { clockTime, isUrgent } from '../../ink/parts/exam/exam.ts';
import { headingOfWork } from '../../ink/work/header.ts';
import { type ExamRun, stateOfTask } from '../../tutor/exam/exam-state.ts';
import { positionOf } from '../../tutor/lessons/to-do.ts';
import { withoutColours } from '../../tutor/line.ts';
import type { Chip } from './page-blocks.ts';
import type { PageModel } from './parts.ts';

export interface Heading {
  readonly title: string;
  readonly subject: string;
  readonly step?: { readonly index: number; readonly count: number; readonly label: string } | undefined;
  readonly clock: string;
  readonly exam?: ExamHeading;
}

export interface ExamHeading {
  /** What is left, as `1:59:30`. */
  readonly time: string;
  readonly timeLabel: string;
  readonly isUrgent: boolean;
  readonly label: string;
  readonly chips: readonly Chip[];
}

export function headingOf(model: PageModel): Heading {
  const { exam, screen } = model;
  const { title, subject, clock } = headingOfWork(model);
  if (screen === 'exam' && exam) return { title, subject, clock: '', exam: examHeadingOf(exam, model) };
  return { title, subject, step: positionOf(model), clock: withoutColours(clock) };
}

function examHeadingOf({ leftMs, tasks }: ExamRun, { state, text: { exam } }: PageModel): ExamHeading {
  return {
    time: clockTime(leftMs()),
    timeLabel: exam.timeLeft,
    isUrgent: isUrgent(leftMs()),
    label: exam.tasks,
    chips: tasks.map((task, index) => ({
      number: index + 1,
      state: stateOfTask(task),
      label: `${exam.taskNumber(index + 1)}: ${exam.state[stateOfTask(task)]}`,
      isCurrent: index === state.exam.page,
    })),
  };
}
