/** The learner's settings for a practice exam. */

export const EXAMS = ['CKA', 'CKAD'] as const;
/** As in the real exams: 16 tasks in two hours. */
export const USUAL_TASKS = 16;
/** A drill has the tasks of only one domain. Each domain has at least this many. */
export const DRILL_TASKS = 4;
const MINUTES_PER_TASK = 7.5;
/** Each task keeps its cluster in memory until the end. */
export const MAX_TASKS = 20;

export interface ExamPlan {
  readonly certificate: (typeof EXAMS)[number];
  /** Makes the exam a drill: the first word of the only domain that it has. */
  readonly domain?: string | undefined;
  /** A domain may have fewer. */
  readonly tasks: number;
  /** Time limit; by default it follows from the number of tasks. */
  readonly minutes?: number | undefined;
  /** The same seed gives the same exam; by default it follows from the time of the start. */
  readonly seed?: number | undefined;
}

export function minutesOf({ minutes, tasks }: ExamPlan): number {
  return minutes ?? Math.ceil(tasks * MINUTES_PER_TASK);
}

export function usualTasksOf(domain: ExamPlan['domain']): number {
  return domain === undefined ? USUAL_TASKS : DRILL_TASKS;
}

/** @returns `CKA`, or for a drill `CKA (storage)` */
export function examNameOf({ certificate, domain }: { certificate: string; domain?: string | undefined }): string {
  return domain === undefined ? certificate : `${certificate} (${domain})`;
}

/** @returns the words of the command line for this certificate, domain and size */
export function commandWordsOf({ certificate, domain, tasks }: ExamPlan): string[] {
  return [
    'exam',
    certificate.toLowerCase(),
    ...(domain === undefined ? [] : ['--domain', domain]),
    ...(tasks === usualTasksOf(domain) ? [] : ['--tasks', String(tasks)]),
  ];
}
