/** The learner's settings for a practice exam. */

export const EXAMS = ['CKA', 'CKAD'] as const;
/** As in the real exams: 16 tasks in two hours. */
export const USUAL_TASKS = 16;
const MINUTES_PER_TASK = 7.5;
/** Each task keeps its cluster in memory until the end. */
export const MAX_TASKS = 20;

export interface ExamPlan {
  readonly certificate: (typeof EXAMS)[number];
  readonly tasks: number;
  /** Time limit; by default it follows from the number of tasks. */
  readonly minutes?: number | undefined;
  /** The same seed gives the same exam; by default it follows from the time of the start. */
  readonly seed?: number | undefined;
}

export function minutesOf({ minutes, tasks }: ExamPlan): number {
  return minutes ?? Math.ceil(tasks * MINUTES_PER_TASK);
}

/** @returns the words of the command line for this certificate and size */
export function commandWordsOf({ certificate, tasks }: ExamPlan): string[] {
  return ['exam', certificate.toLowerCase(), ...(tasks === USUAL_TASKS ? [] : ['--tasks', String(tasks)])];
}
