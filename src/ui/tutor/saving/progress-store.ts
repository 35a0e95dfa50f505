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
} from '../../../lessons/skills/attempt.ts';
import type { Files } from '../../../platform/files.ts';
import { fileNameOf, folderOf, joinPath } from '../../../platform/path.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import { joinProgress } from './join-progress.ts';
import {
  emptyProgress,
  type LessonProgress,
  type Progress,
  parseProgress,
  progressPath,
  progressToJson,
} from './progress-file.ts';
import { salvageProgress } from './salvage-progress.ts';
import { readOwnFile, setAside } from './set-aside.ts';

export interface ReadProgress {
  readonly state: 'new' | 'read' | 'damaged' | 'newer';
  /** Of a damaged file: its whole entries and those of its copy. Empty for a newer file. */
  readonly progress: Progress;
}

/** What the learner must be told. */
export type ProgressNotice =
  | { readonly kind: 'damaged' | 'newer'; readonly keptAs: string }
  | { readonly kind: 'unsaved'; readonly problem: SaveProblem }
  | { readonly kind: 'saved' };

export interface ProgressStore {
  /** With the changes that are not written yet. The same object until something changes. */
  readonly progress: Progress;
  /** Set while changes are not written. */
  readonly problem: SaveProblem | undefined;
  /** Takes in what another tutor has saved. */
  refresh(): void;
  /** The lesson becomes the last opened one. */
  changeLesson(id: string, change: Partial<LessonProgress>): void;
  record(attempts: readonly Attempt[]): void;
  /** Adds ids to one of the lists. */
  add(list: 'placed' | 'explained', ids: readonly string[]): void;
  /** Merges the progress of another machine. */
  join(other: Progress): void;
  /** Writes what is not written yet, if anything. */
  save(): void;
  /** @returns the results that the file lacks */
  unsaved(): Progress;
  /** @returns the notices since the last call */
  takeNotices(): readonly ProgressNotice[];
}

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

/** A damaged or newer file is set aside at once, and a damaged one is restored. */
export function openProgress(files: Files, directory: string, nowMs: () => number = Date.now): ProgressStore {
  const path = progressPath(directory);
  let progress = emptyProgress;
  /** The file as it was last read or written. */
  let file: ReadProgress & { readonly text: string | undefined } = { state: 'new', progress, text: undefined };
  let isUnsaved = false;
  let hasWritten = false;
  let problem: SaveProblem | undefined;
  /** For these lessons our step is newer than the file's. The last opened one comes last. */
  const unsavedLessons = new Set<string>();
  const notices: ProgressNotice[] = [];

  const refresh = () => {
    const text = readOwnFile(files, path);
    if (text === file.text) return;
    file = { ...progressIn(text, files, path), text };
    progress = progress === emptyProgress ? file.progress : merge(file.progress, progress, unsavedLessons);
    // Browser tabs and older releases take no lock, so they may have overwritten our last write.
    const isOverwritten = hasWritten && file.state === 'read' && resultsMissingIn(file.progress, progress);
    isUnsaved ||= isOverwritten || file.state === 'damaged' || file.state === 'newer';
  };
  /** The unusable file gets its name back if the new one cannot be written, so that the next start still finds its entries. */
  const replaceUnusable = (kind: 'damaged' | 'newer', text: string): SaveProblem | undefined => {
    const keptAs = setAside(files, path, kind);
    if (keptAs === fileNameOf(path)) return { path, cause: 'forbidden', detail: '' };
    const failure = files.save(path, text, true);
    if (failure) files.rename(joinPath(folderOf(path), keptAs), path);
    else notices.push({ kind, keptAs });
    return failure;
  };
  const write = () => {
    const text = `${progressToJson(progress, 2)}\n`;
    const { state } = file;
    if (text === file.text) return undefined;
    const failure =
      state === 'damaged' || state === 'newer' ? replaceUnusable(state, text) : files.save(path, text, true);
    if (failure) return failure;
    file = { state: 'read', progress, text };
    // If this fails, the earlier copy stays.
    files.save(copyPath(path), text, true);
    return undefined;
  };
  const refreshAndWrite = (change?: (before: Progress) => Progress) => {
    refresh();
    if (change) progress = change(progress);
    else if (!isUnsaved) return;
    const failure = write();
    if (failure && !problem && (file.state === 'damaged' || file.state === 'newer'))
      notices.push({ kind: file.state, keptAs: fileNameOf(path) });
    if (failure && !problem) notices.push({ kind: 'unsaved', problem: failure });
    if (!failure && problem) notices.push({ kind: 'saved' });
    problem = failure;
    isUnsaved = failure !== undefined;
    hasWritten = true;
    if (!failure) unsavedLessons.clear();
  };
  const update = (change?: (before: Progress) => Progress) =>
    files.whileLocked ? files.whileLocked(path, () => refreshAndWrite(change)) : refreshAndWrite(change);
  const save = () => {
    refresh();
    if (isUnsaved) update();
  };
  save();

  return {
    get progress() {
      return progress;
    },
    get problem() {
      return problem;
    },
    refresh,
    save,
    changeLesson: (id, change) =>
      update((all) => {
        unsavedLessons.delete(id);
        unsavedLessons.add(id);
        const { [id]: before = { step: 0, done: false, unaided: [] }, ...others } = all.lessons;
        return withoutOldIncidents({ ...all, lessons: { ...others, [id]: { ...before, ...change } } });
      }),
    record(attempts) {
      // What was recorded earlier must come before these, whatever the clock showed then.
      const lastMs = Math.min(nowMs(), ...attempts.map(({ at }) => Date.parse(at))) - 1;
      update((before) => withAttempts(notLaterThan(before, nowMs(), lastMs), attempts));
      // Every result that cannot be saved gets a notice.
      if (problem && notices.at(-1)?.kind !== 'unsaved') notices.push({ kind: 'unsaved', problem });
    },
    add: (list, ids) => update((before) => joinProgress(before, { ...emptyProgress, [list]: ids })),
    join: (other) => update((own) => joinProgress(notLaterThan(own, nowMs()), notLaterThan(other, nowMs()))),
    unsaved() {
      const saved = new Set(attemptsIn(file.progress).map((attempt) => JSON.stringify(attempt)));
      const attempts = attemptsIn(progress).filter((attempt) => !saved.has(JSON.stringify(attempt)));
      const lessons = Object.entries(progress.lessons).filter(([id, { done }]) => done && unsavedLessons.has(id));
      const placed = progress.placed?.filter((id) => !file.progress.placed?.includes(id)) ?? [];
      return withAttempts(
        { ...emptyProgress, lessons: Object.fromEntries(lessons), ...(placed.length > 0 && { placed }) },
        attempts,
      );
    },
    takeNotices: () => notices.splice(0),
  };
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
    Object.entries(whole.lessons).some(([id, { done }]) => done && !part.lessons[id]?.done)
  );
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
