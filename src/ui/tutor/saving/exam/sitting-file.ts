/** The format of `exam/sitting.json`: the clock, the flags and the grades of the last sitting. It is small, because it is saved every few seconds. */

import type { Grade } from '../../../../lessons/exam/grade.ts';
import { EXAMS, type ExamPlan, MAX_TASKS } from '../../../../lessons/exam/plan.ts';
import type { SittingState } from '../../../../lessons/exam/sitting.ts';
import type { Files } from '../../../../platform/files.ts';
import { joinPath } from '../../../../platform/path.ts';
import {
  and,
  between,
  count,
  fields,
  flag,
  invalidPath,
  listOf,
  mapOf,
  oneOf,
  optional,
  text,
  texts,
} from '../../../../shell/laptop/sessions/json-shape.ts';
import type { OpenFailure } from '../../../../shell/laptop/sessions/session-text.ts';
import { domainWord, timestamp } from '../progress/exam-scores.ts';
import { progressPath } from '../progress/progress-file.ts';

export const SITTING_VERSION = 1;

export interface SavedSitting extends SittingState {
  /** It also covers `tasks.json` and the files of the clusters. */
  readonly version: number;
  /** The name of the folder with its tasks and clusters. */
  readonly id: number;
  /** Of the text of `tasks.json`. */
  readonly tasksHash: number;
  readonly tasks: readonly (SittingState['tasks'][number] & { readonly grade?: Grade | undefined })[];
  /** When it was handed in, RFC 3339. Its attempts and its score have this time. */
  readonly endedAt?: string | undefined;
  /** Set once it is graded. A sitting with only `endedAt` is graded when it is opened. */
  readonly percent?: number | undefined;
}

/** A sitting without a result, for the first screen and the lists. */
export interface UnfinishedExam extends Pick<SavedSitting, 'certificate' | 'domain' | 'leftMs'> {
  /** The learner has done nothing else since. */
  readonly isLatest: boolean;
}

const localized = fields({ en: text, es: text });
const grade = fields<Grade>({
  credit: between(0, 1),
  unmet: texts,
  found: mapOf(localized),
  isShortCut: flag,
  shortCut: optional(localized),
});
const shape = and<SavedSitting>(
  fields<SavedSitting>({
    version: oneOf(SITTING_VERSION),
    id: count,
    tasksHash: count,
    certificate: oneOf(...EXAMS),
    domain: optional(domainWord),
    plannedTasks: optional(between(1, MAX_TASKS)),
    seed: count,
    minutes: count,
    leftMs: count,
    interruptions: count,
    openIndex: count,
    shellSettings: optional(text),
    tasks: listOf(fields({ isBegun: flag, isFlagged: flag, shellSettings: optional(text), grade: optional(grade) })),
    endedAt: optional(timestamp),
    percent: optional(between(0, 100)),
  }),
  ({ openIndex, tasks }) => (openIndex < tasks.length && tasks.length <= MAX_TASKS ? undefined : ['tasks']),
);

export function sittingPath(directory: string): string {
  return joinPath(directory, 'exam', 'sitting.json');
}

export function parseSitting(content: string): { readonly ok: true; readonly saved: SavedSitting } | OpenFailure {
  try {
    const saved: SavedSitting = JSON.parse(content);
    if (saved.version > SITTING_VERSION) return { ok: false, problem: 'newer' };
    const place = invalidPath(shape, saved);
    return place === undefined ? { ok: true, saved } : { ok: false, problem: 'damaged', place: place || undefined };
  } catch {
    return { ok: false, problem: 'damaged' };
  }
}

/** Changes no file. @returns undefined if there is none that this version can open */
export function readSitting(files: Files, directory: string): SavedSitting | undefined {
  const read = parseSitting(files.read(sittingPath(directory)) ?? '');
  return read.ok ? read.saved : undefined;
}

export function readUnfinishedExam(files: Files, directory: string): UnfinishedExam | undefined {
  const saved = readSitting(files, directory);
  if (!saved || isGraded(saved)) return undefined;
  const changedAtMs = (path: string) => files.stat(path)?.changedAtMs ?? 0;
  const isLatest = changedAtMs(sittingPath(directory)) >= changedAtMs(progressPath(directory));
  return { certificate: saved.certificate, domain: saved.domain, leftMs: saved.leftMs, isLatest };
}

export function isGraded({ percent }: SavedSitting): boolean {
  return percent !== undefined;
}

/** Whether the sitting is unfinished, and the plan asks for nothing else. */
export function isContinuedBy(saved: SavedSitting, plan: ExamPlan): boolean {
  const { certificate, domain, minutes = saved.minutes, seed = saved.seed, tasks } = plan;
  const isSameKind = certificate === saved.certificate && domain === saved.domain;
  const isSameSize = (tasks === saved.tasks.length || tasks === saved.plannedTasks) && minutes === saved.minutes;
  return !isGraded(saved) && isSameKind && seed === saved.seed && isSameSize;
}

/** @returns the shortest plan that continues it */
export function planToContinue({ certificate, domain, tasks }: SavedSitting): ExamPlan {
  return { certificate, domain, tasks: tasks.length };
}
