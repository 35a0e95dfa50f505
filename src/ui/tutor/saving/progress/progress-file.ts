/** The format of `progress.json`. Only `progress-store.ts` reads and writes the file. */

import type { Success } from '../../../../lessons/format/lesson/review.ts';
import { joinPath } from '../../../../platform/path.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';

export const progressVersion = 1;

export interface LessonProgress extends Success {
  /** The step to continue with, counted from 0. */
  readonly step: number;
  /** The step's id, to find the step again after the lesson was edited. Without it, `step` counts the steps of 0.1.0. */
  readonly stepId?: string | undefined;
  /** Only for a project: the ids of the stages that were passed. Read it with `passedIn`. */
  readonly passed?: unknown;
  /** Only for a project: true from a try with `--run` until a script passes. The command itself is never stored. */
  readonly usesCommand?: unknown;
}

/** A symbol, because any name may be a field of a later version. */
export const unknownEntries = Symbol('unknown entries');

/** The entries of `lessons` and `placed` that this version does not understand. They are written back as they were. */
interface UnknownEntries {
  readonly lessons: Readonly<Record<string, unknown>>;
  readonly placed: readonly unknown[];
}

export interface Progress {
  readonly version: number;
  /** By id. The lesson that was opened last comes last. */
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  /** Lessons that may be skipped after the placement test. */
  readonly placed?: readonly string[];
  /** Where the placement has sent the learner; read it with `adviceIn`. */
  readonly advice?: unknown;
  /** The learner's attempts and their results. Read them with `attemptsIn`, which skips entries that it does not understand. */
  readonly learner?: unknown;
  /** The ids of the errors and states that the tutor has explained; read it with `explainedIn`. */
  readonly explained?: unknown;
  /** Marks of the tasks in which help was taken before they had a result; see open-help.ts. */
  readonly helped?: unknown;
  /** The scores of practice exams; read them with `scoresIn`. */
  readonly exams?: unknown;
  readonly [unknownEntries]?: UnknownEntries;
  /** Fields of other versions are kept. */
  readonly [field: string]: unknown;
}

export const emptyProgress: Progress = { version: progressVersion, lessons: {} };

export function isEmpty({ exams, lessons, placed, learner, projects }: Progress): boolean {
  return Object.keys(lessons).length === 0 && !placed && !learner && !projects && !exams;
}

export function explainedIn({ explained }: Progress): readonly string[] {
  return Array.isArray(explained) ? explained.filter((id) => typeof id === 'string') : [];
}

export function passedIn(lesson: LessonProgress | undefined): readonly string[] {
  return Array.isArray(lesson?.passed) ? lesson.passed.filter((id) => typeof id === 'string') : [];
}

export function progressPath(directory: string): string {
  return joinPath(directory, 'progress.json');
}

export function parseProgress(content: string): Progress | 'damaged' | 'newer' {
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch {
    return 'damaged';
  }
  if (!isRecord(value) || typeof value['version'] !== 'number') return 'damaged';
  if (value['version'] > progressVersion) return 'newer';
  const { lessons, placed, ...others } = value;
  if (!isRecord(lessons)) return 'damaged';
  const entries = Object.entries(lessons);
  const otherLessons = entries.filter(([, lesson]) => !isLessonProgress(lesson));
  const otherPlaced = Array.isArray(placed) ? placed.filter((id) => typeof id !== 'string') : [];
  return {
    version: progressVersion,
    lessons: Object.fromEntries(entries.flatMap(([id, lesson]) => (isLessonProgress(lesson) ? [[id, lesson]] : []))),
    ...(Array.isArray(placed) && { placed: placed.filter((id) => typeof id === 'string') }),
    ...others,
    ...(otherLessons.length + otherPlaced.length > 0 && {
      [unknownEntries]: { lessons: Object.fromEntries(otherLessons), placed: otherPlaced },
    }),
  };
}

export function progressToJson(progress: Progress, indent = 0): string {
  const { lessons, placed, [unknownEntries]: unknown } = progress;
  const whole = unknown && {
    lessons: { ...unknown.lessons, ...lessons },
    placed: placed && [...placed, ...unknown.placed],
  };
  return JSON.stringify({ ...progress, ...whole }, undefined, indent);
}

export function isLessonProgress(value: unknown): value is LessonProgress {
  return (
    isRecord(value) &&
    Number.isInteger(value['step']) &&
    typeof value['done'] === 'boolean' &&
    Array.isArray(value['unaided']) &&
    value['unaided'].every((seed) => typeof seed === 'number')
  );
}
