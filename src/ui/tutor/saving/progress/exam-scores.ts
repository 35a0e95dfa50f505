/** The scores of practice exams, as `progress.json` keeps them. */

import type { ExamResult } from '../../../../lessons/exam/result.ts';
import {
  between,
  count,
  fields,
  listOf,
  optional,
  satisfying,
  text,
} from '../../../../shell/laptop/sessions/json-shape.ts';
import type { Progress } from './progress-file.ts';

export interface ExamScore extends Omit<ExamResult, 'competences' | 'skills' | 'tasks'> {
  /** When the exam was handed in, RFC 3339. */
  readonly at: string;
  readonly tasks: number;
}

export const timestamp = satisfying((value) => typeof value === 'string' && !Number.isNaN(Date.parse(value)));
export const domainWord = satisfying((value) => typeof value === 'string' && /^[a-z-]{1,40}$/.test(value));
const percentage = between(0, 100);
const shape = fields<ExamScore>({
  at: timestamp,
  certificate: text,
  domain: optional(domainWord),
  seed: count,
  tasks: count,
  minutes: count,
  percent: percentage,
  needed: percentage,
  domains: listOf(fields({ name: text, percent: percentage })),
  interruptions: optional(count),
});

export function examScoreOf({ competences: _, skills: __, tasks, ...score }: ExamResult, at: string): ExamScore {
  return { at, tasks: tasks.length, ...score };
}

/** @returns the entries that this version understands, the newest first */
export function scoresIn({ exams }: Progress): ExamScore[] {
  return Array.isArray(exams) ? exams.filter(isExamScore).sort((a, b) => Date.parse(b.at) - Date.parse(a.at)) : [];
}

export function isExamScore(value: unknown): value is ExamScore {
  return shape(value) === undefined;
}
