/**
 * The one owner of `progress.json`, for every command, the terminal and the page.
 *
 * A change is made in memory and then written. If that fails, it stays in memory, and `save` writes it later. Before each write the file is read
 * again and merged, so a second tutor loses nothing. Each write is followed by one of a copy, from which a damaged file is restored.
 */

import {
  type Attempt,
  attemptsIn,
  keyOf,
  withAttempts,
  withoutFutureAttempts,
} from '../../../../lessons/skills/attempt.ts';
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf, folderOf, joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { readOwnFile, setAside } from '../set-aside.ts';
import { type Advice, withAdvice, withAdviceBefore } from './advice.ts';
import { type ExamScore, scoresIn } from './exam-scores.ts';
import { joinProgress } from './join-progress.ts';
import { withOpenHelp } from './open-help.ts';
import {
  emptyProgress,
  type LessonProgress,
  type Progress,
  parseProgress,
  progressPath,
  progressToJson,
} from './progress-file.ts';
import { salvageProgress } from './salvage-progress.ts';

export interface ReadProgress {
  readonly state: 'new' | 'read' | 'damaged' | 'newer';
  /** If the file is damaged: its intact entries and the entries of its copy. Empty for a newer file. */
  readonly progress: Progress;
}

/** What the learner must be told. */
export type ProgressNotice =
  | { readonly kind: 'damaged' | 'newer'; readonly keptAs: string }
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem }
  | { readonly kind: 'saved' };

/** Each incident has an id of its own. The attempts keep the results of the older ones. */
const KEPT_SOLVED_INCIDENTS = 100;

/** For commands that only look: it changes no file, and never throws. */
export function readProgress(files: Files, directory: string): ReadProgress {
  const path = progressPath(directory);
  return progressIn(readOwnFile(files, path), files, path);
}

function progressIn(text: string | undefined, files: Files, path: string): ReadProgress {
  if (text === undefined) return { state: 'new', progress: emptyProgress };
  const parsed = parseProgress(text);
  if (parsed === 'newer') return { state: parsed, progress: emptyProgress };
  if (parsed !== 'damaged') return { state: 'read', progress: parsed };
  const copyText = files.read(copyPath(path)) ?? '';
  const copy = parseProgress(copyText);
  const earlier = typeof copy === 'string' ? salvageProgress(copyText) : copy;
  return { state: parsed, progress: joinProgress(salvageProgress(text), earlier) };
}

function copyPath(path: string): string {
  return `${path}.bak`;
}

export class ProgressStore {
  readonly #files: Files;
  readonly #path: string;
  readonly #nowMs: () => number;
  #progress = emptyProgress;
  /** The file as it was last read or written. */
  #file: ReadProgress & { readonly text: string | undefined } = {
    state: 'new',
    progress: emptyProgress,
    text: undefined,
  };
  #isUnsaved = false;
  #hasWritten = false;
  #problem: SaveProblem | undefined;
  /** For these lessons our step is newer than the file's. The last opened lesson comes last. */
  readonly #unsavedLessons = new Set<string>();
  readonly #ownIds = new Set<string>();
  readonly #notices: ProgressNotice[] = [];

  /** A damaged or newer file is set aside at once, and a damaged file is restored. */
  constructor(files: Files, directory: string, nowMs: () => number = Date.now) {
    this.#files = files;
    this.#path = progressPath(directory);
    this.#nowMs = nowMs;
    this.save();
  }

  /** With the changes that are not written yet. The same object until something changes. */
  get progress(): Progress {
    return this.#progress;
  }

  /** Set while changes are not written. */
  get problem(): SaveProblem | undefined {
    return this.#problem;
  }

  /** The ids of the lessons and the attempts that were recorded here, and not by another tutor. */
  get ownIds(): ReadonlySet<string> {
    return this.#ownIds;
  }

  /** Takes in what another tutor has saved. */
  refresh(): void {
    const text = readOwnFile(this.#files, this.#path);
    if (text === this.#file.text) return;
    this.#file = { ...progressIn(text, this.#files, this.#path), text };
    const { progress: inFile, state } = this.#file;
    this.#progress = this.#progress === emptyProgress ? inFile : merge(inFile, this.#progress, this.#unsavedLessons);
    // Browser tabs take no lock, so they may have overwritten our last write.
    const isOverwritten = this.#hasWritten && state === 'read' && resultsMissingIn(inFile, this.#progress);
    this.#isUnsaved ||= isOverwritten || isUnusable(state);
  }

  /** Writes the changes that are not written yet, if there are any. */
  save(): void {
    this.refresh();
    if (this.#isUnsaved) this.#update();
  }

  /** The lesson becomes the last opened lesson. */
  changeLesson(id: string, change: Partial<LessonProgress>): void {
    this.#ownIds.add(id);
    this.#update((all) => {
      this.#unsavedLessons.delete(id);
      this.#unsavedLessons.add(id);
      const { [id]: before = { step: 0, done: false, unaided: [] }, ...others } = all.lessons;
      const lessons = { ...others, [id]: { ...before, ...change } };
      return withoutOldIncidents({ ...withAdviceBefore(all, id), lessons });
    });
  }

  record(attempts: readonly Attempt[]): void {
    for (const { id } of attempts) this.#ownIds.add(id);
    // Attempts that were recorded earlier must come before these, whatever the clock showed then.
    const lastMs = Math.min(this.#nowMs(), ...attempts.map(({ at }) => Date.parse(at))) - 1;
    this.#update((before) => withAttempts(notLaterThan(before, this.#nowMs(), lastMs), attempts));
    // Every result that cannot be saved gets a notice.
    if (this.#problem && this.#notices.at(-1)?.kind !== 'unsaved')
      this.#notices.push({ kind: 'unsaved', problem: this.#problem });
  }

  addScore(score: ExamScore): void {
    this.#update((before) => joinProgress(before, { ...emptyProgress, exams: [score] }));
  }

  /** Notes that the learner has taken help in this lesson or exercise, which has no result yet. */
  keepHelp(id: string): void {
    this.#update((before) => withOpenHelp(before, id));
  }

  /** Notes where the placement has sent the learner. */
  advise(advice: Advice): void {
    this.#update((before) => withAdvice(before, advice));
  }

  /** Adds ids to one of the lists. */
  add(list: 'placed' | 'explained', ids: readonly string[]): void {
    this.#update((before) => joinProgress(before, { ...emptyProgress, [list]: ids }));
  }

  /** Merges the progress of another machine. */
  join(other: Progress): void {
    this.#update((own) => joinProgress(notLaterThan(own, this.#nowMs()), notLaterThan(other, this.#nowMs())));
  }

  /** @returns the results that the file lacks */
  unsaved(): Progress {
    const [own, inFile] = [this.#progress, this.#file.progress];
    const saved = new Set(attemptsIn(inFile).map((attempt) => JSON.stringify(attempt)));
    const attempts = attemptsIn(own).filter((attempt) => !saved.has(JSON.stringify(attempt)));
    const lessons = Object.entries(own.lessons).filter(([id, { done }]) => done && this.#unsavedLessons.has(id));
    const placed = own.placed?.filter((id) => !inFile.placed?.includes(id)) ?? [];
    const exams = scoresMissingIn(inFile, own);
    return withAttempts(
      {
        ...emptyProgress,
        lessons: Object.fromEntries(lessons),
        ...(placed.length > 0 && { placed }),
        ...(exams.length > 0 && { exams }),
      },
      attempts,
    );
  }

  /** @returns the notices since the last call */
  takeNotices(): readonly ProgressNotice[] {
    return this.#notices.splice(0);
  }

  #update(change?: (before: Progress) => Progress): void {
    if (this.#files.whileLocked) this.#files.whileLocked(this.#path, () => this.#refreshAndWrite(change));
    else this.#refreshAndWrite(change);
  }

  #refreshAndWrite(change?: (before: Progress) => Progress): void {
    this.refresh();
    if (change) this.#progress = change(this.#progress);
    else if (!this.#isUnsaved) return;
    const failure = this.#write();
    const { state } = this.#file;
    if (failure && !this.#problem) {
      if (isUnusable(state)) this.#notices.push({ kind: state, keptAs: fileNameOf(this.#path) });
      this.#notices.push({ kind: 'unsaved', problem: failure });
    }
    if (!failure && this.#problem) this.#notices.push({ kind: 'saved' });
    this.#problem = failure;
    this.#isUnsaved = failure !== undefined;
    this.#hasWritten = true;
    if (!failure) this.#unsavedLessons.clear();
  }

  #write(): SaveProblem | undefined {
    const text = `${progressToJson(this.#progress, 2)}\n`;
    const { state } = this.#file;
    if (text === this.#file.text) return undefined;
    const failure = isUnusable(state) ? this.#replaceUnusable(state, text) : this.#files.save(this.#path, text, true);
    if (failure) return failure;
    this.#file = { state: 'read', progress: this.#progress, text };
    // If this fails, the earlier copy stays.
    this.#files.save(copyPath(this.#path), text, true);
    return undefined;
  }

  /** The unusable file gets its name back if the new file cannot be written, so that the next start still finds its entries. */
  #replaceUnusable(kind: 'damaged' | 'newer', text: string): SaveProblem | undefined {
    const [files, path] = [this.#files, this.#path];
    const keptAs = setAside(files, path, kind);
    if (keptAs === fileNameOf(path)) return { path, cause: 'forbidden', detail: '' };
    const failure = files.save(path, text, true);
    if (failure) files.rename(joinPath(folderOf(path), keptAs), path);
    else this.#notices.push({ kind, keptAs });
    return failure;
  }
}

function isUnusable(state: ReadProgress['state']): state is 'damaged' | 'newer' {
  return state === 'damaged' || state === 'newer';
}

/** A lesson's step belongs to its saved cluster, so the step that was set last wins, not the farthest. */
function merge(inFile: Progress, inMemory: Progress, unsavedLessons: ReadonlySet<string>): Progress {
  const joined = joinProgress(inFile, inMemory);
  const lessons = new Map(Object.entries(joined.lessons));
  const takeStep = (id: string, from: Progress) => {
    const [lesson, source] = [lessons.get(id), from.lessons[id]];
    if (!lesson || !source) return;
    lessons.delete(id);
    lessons.set(id, { ...lesson, step: source.step, stepId: source.stepId });
  };
  for (const id of Object.keys(inFile.lessons)) takeStep(id, inFile);
  for (const id of unsavedLessons) takeStep(id, inMemory);
  return { ...joined, lessons: Object.fromEntries(lessons) };
}

function resultsMissingIn(part: Progress, whole: Progress): boolean {
  const attempts = new Set(attemptsIn(part).map(keyOf));
  return (
    attemptsIn(whole).some((attempt) => !attempts.has(keyOf(attempt))) ||
    scoresMissingIn(part, whole).length > 0 ||
    Object.entries(whole.lessons).some(([id, { done }]) => done && !part.lessons[id]?.done)
  );
}

function scoresMissingIn(part: Progress, whole: Progress): ExamScore[] {
  const times = new Set(scoresIn(part).map(({ at }) => at));
  return scoresIn(whole).filter(({ at }) => !times.has(at));
}

/** Corrects the times that a wrong clock has left in the future. */
function notLaterThan(progress: Progress, nowMs: number, lastMs = nowMs): Progress {
  const finishedAt = new Date(lastMs).toISOString();
  const lessons = Object.entries(progress.lessons).map(([id, lesson]): [string, LessonProgress] => [
    id,
    Date.parse(lesson.finishedAt ?? '') > nowMs ? { ...lesson, finishedAt } : lesson,
  ]);
  return withoutFutureAttempts({ ...progress, lessons: Object.fromEntries(lessons) }, nowMs, lastMs);
}

function withoutOldIncidents(progress: Progress): Progress {
  const recorded = new Set(attemptsIn(progress).flatMap(({ id, kind }) => (kind === 'incident' ? [id] : [])));
  const entries = Object.entries(progress.lessons);
  const solved = entries.filter(([id, { done }]) => done && recorded.has(id));
  const old = new Set(solved.slice(0, -KEPT_SOLVED_INCIDENTS));
  return { ...progress, lessons: Object.fromEntries(entries.filter((entry) => !old.has(entry))) };
}
