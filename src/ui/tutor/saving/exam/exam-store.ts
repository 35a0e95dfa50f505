/** What is saved of practice exams: the last sitting and the earlier scores. It opens no task, so the first screen can use it. */

import type { Files } from '../../../../platform/files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { type KeptAside, keepAside } from '../clusters/unopened-session.ts';
import { type ExamScore, scoresIn } from '../progress/exam-scores.ts';
import type { ProgressStore } from '../progress/progress-store.ts';
import { readOwnFile } from '../set-aside.ts';
import {
  parseSitting,
  readUnfinishedExam,
  type SavedSitting,
  sittingPath,
  type UnfinishedExam,
} from './sitting-file.ts';

/** What the learner must be told. */
export type ExamNotice =
  /** @param task  its number; without it, the whole sitting cannot be opened */
  | { readonly kind: 'unopened'; readonly aside: KeptAside; readonly task?: number }
  | { readonly kind: 'lost'; readonly lost: readonly string[] }
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem }
  | { readonly kind: 'saved' };

export interface SavedExams {
  readonly last: SavedSitting | undefined;
  /** The newest first. */
  readonly scores: readonly ExamScore[];
}

export class ExamStore {
  readonly files: Files;
  readonly directory: string;
  readonly progress: ProgressStore;
  /** Whoever shows a notice removes it. */
  readonly notices: ExamNotice[] = [];
  /** Saves the open sitting at once. */
  keep: () => SaveProblem | undefined = () => undefined;
  #last: SavedSitting | undefined;
  readonly #lastUnfinished = memoizeLast<{ readonly exam: UnfinishedExam | undefined }>();

  constructor(files: Files, directory: string, progress: ProgressStore) {
    this.files = files;
    this.directory = directory;
    this.progress = progress;
  }

  /** As of the last `refresh`. */
  get saved(): SavedExams {
    return { last: this.#last, scores: scoresIn(this.progress.progress) };
  }

  /** Every frame of a list asks, so the file is read again only after `refresh` or new progress. */
  get unfinished(): UnfinishedExam | undefined {
    const read = () => ({ exam: readUnfinishedExam(this.files, this.directory) });
    return this.#lastUnfinished([this.#last, this.progress.progress], read).exam;
  }

  /** Reads the last sitting again. A damaged or newer file is set aside. */
  refresh(): SavedSitting | undefined {
    const path = sittingPath(this.directory);
    const text = readOwnFile(this.files, path);
    const read = text === undefined ? undefined : parseSitting(text);
    if (read?.ok === false) this.notices.push({ kind: 'unopened', aside: keepAside(this.files, path, read) });
    this.#last = read?.ok ? read.saved : undefined;
    return this.#last;
  }
}
