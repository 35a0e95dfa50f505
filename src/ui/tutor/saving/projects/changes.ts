/** A change to one of the learner's files, and what it takes to make it without losing a text. */
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { FolderRefusal, SharedFile, SharedFiles } from '../../../../platform/shared-folder.ts';

export interface FileChange {
  readonly path: string;
  /** The file that the change was made to; undefined if there was none. */
  readonly before?: SharedFile | undefined;
  /** Undefined for a removal. */
  readonly after?: SharedFile | undefined;
  /** Undefined for an edit of the learner. */
  readonly cause?: 'starter' | 'solution' | 'undo' | undefined;
}

/** Why a file can never be kept. `hidden` and `binary` apply only without a folder. */
export type Refusal = FolderRefusal | 'hidden' | 'binary' | 'special';

export interface Outcome {
  readonly change: FileChange;
  /** Where the replaced text is now. */
  readonly keptAs?: string | undefined;
  /** Set if the change was not made. */
  readonly problem?: SaveProblem | Refusal | undefined;
}

/** The place that owns the files: the learner's folder, or else the record beside the progress. */
export interface FileOwner {
  read(): SharedFiles;
  apply(changes: readonly FileChange[]): Outcome[];
}

export interface Plan {
  readonly file: SharedFile | undefined;
  /** The ending of the copy that must keep the present text. */
  readonly copy?: 'mine' | 'other' | undefined;
}

/** Removals come first, because a new file may need the name of a folder, or one that differs only in its case. */
export function changesBetween(before: SharedFiles, after: SharedFiles): FileChange[] {
  const removed = [...before.keys()].filter((path) => !after.has(path));
  return [...removed, ...after.keys()]
    .map((path) => ({ path, before: before.get(path), after: after.get(path) }))
    .filter((change) => !isSameFile(change.before, change.after));
}

/** @param present  what the owner holds now @returns undefined if that stays */
export function planOf({ after, before, cause }: FileChange, present: SharedFile | undefined): Plan | undefined {
  if (isSameFile(present, after)) return undefined;
  if (present === undefined || present.text === after?.text) return { file: after };
  if (cause === 'starter') return undefined;
  if (present.text === before?.text) return { file: after, copy: cause && present.text !== '' ? 'mine' : undefined };
  // Another editor or another tutor has changed the file meanwhile.
  if (after === undefined) return undefined;
  return after.text === before?.text ? { file: { ...present, mode: after.mode } } : { file: after, copy: 'other' };
}

function isSameFile(one: SharedFile | undefined, other: SharedFile | undefined): boolean {
  return one?.text === other?.text && one?.mode === other?.mode;
}
