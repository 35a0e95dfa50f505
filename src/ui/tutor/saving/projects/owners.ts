/** The two places that can own a project's files. */
import { copyPathOf, joinPath } from '../../../../platform/path.ts';
import {
  isHidden,
  MAX_BINARY_BYTES,
  type SharedFile,
  type SharedFiles,
  type SharedFolder,
} from '../../../../platform/shared-folder.ts';
import { FolderReader } from '../../../../shell/laptop/home/folder-reader.ts';
import { byteLength, isBinary } from '../../../../sim/lib/bytes.ts';
import { type FileChange, type FileOwner, type Outcome, planOf } from './changes.ts';
import { STARTER_MS, type StoredFile } from './project-file.ts';
import type { Notify } from './project-notices.ts';
import type { RecordFile } from './record-file.ts';

export function recordOwner(file: RecordFile): FileOwner {
  return {
    read: () => file.read().files,
    apply(changes) {
      let outcomes: Outcome[] = [];
      const problem = file.update((record) => {
        const files = new Map(record.files);
        outcomes = changes.map((change) => changeStored(files, change));
        return outcomes.every((outcome) => outcome.problem) ? record : { ...record, files };
      });
      return problem
        ? outcomes.map((outcome) => ({ change: outcome.change, problem: outcome.problem ?? problem }))
        : outcomes;
    },
  };
}

function changeStored(files: Map<string, StoredFile>, change: FileChange): Outcome {
  const { cause, path } = change;
  const present = files.get(path);
  const plan = planOf(change, present);
  if (plan === undefined) return { change };
  const { copy, file } = plan;
  if (isHidden(path)) return { change, problem: 'hidden' };
  if (file && isBinary(file.text) && byteLength(file.text) > MAX_BINARY_BYTES) return { change, problem: 'binary' };
  const keptAs = present && copy && copyPathOf(path, copy, present.text, (each) => files.get(each)?.text);
  if (present && keptAs) files.set(keptAs, present);
  const changedAtMs = cause === 'starter' ? STARTER_MS : Date.now();
  if (file) files.set(path, { ...file, isPrivate: file.isPrivate ?? present?.isPrivate, changedAtMs });
  else files.delete(path);
  return { change, keptAs };
}

export function folderOwner(folder: SharedFolder, notify: Notify): FileOwner {
  const reader = new FolderReader(folder, notify);
  return {
    read: () => reader.read(),
    apply(changes) {
      const files = reader.read();
      if (reader.problem === undefined) return changeFolder(folder, files, changes);
      const cause = reader.problem.cause === 'missing' ? 'noFolder' : 'other';
      const detail = 'its folder cannot be read';
      return changes.map((change) => ({
        change,
        problem: { path: joinPath(folder.path, change.path), cause, detail },
      }));
    },
  };
}

function changeFolder(folder: SharedFolder, files: SharedFiles, changes: readonly FileChange[]): Outcome[] {
  // `mv` of a link would leave a copy of the file behind it, which may be private.
  const removedLinks = changes.filter(({ after, path }) => !after && files.get(path)?.isLink);
  const isMovedLink = ({ after }: FileChange) =>
    after && removedLinks.some(({ before }) => before?.text === after.text);
  return changes.map((change) =>
    isMovedLink(change) ? { change, problem: 'link' } : changeFile(folder, files, change),
  );
}

function changeFile(folder: SharedFolder, files: SharedFiles, change: FileChange): Outcome {
  const { path } = change;
  const present = files.get(path);
  const plan = planOf(change, present);
  if (plan === undefined) return { change };
  if (present?.isLink) return { change, problem: 'link' };
  const kept = present && plan.copy ? keepCopy(folder, files, change, present, plan.copy) : { change };
  if (kept.problem) return kept;
  if (plan.file) return { ...kept, problem: folder.write(path, plan.file, present) };
  const moved = folder.setAside(path, 'move');
  return typeof moved === 'string' ? kept : { change, problem: moved };
}

function keepCopy(
  folder: SharedFolder,
  files: SharedFiles,
  change: FileChange,
  present: SharedFile,
  ending: string,
): Outcome {
  // Git would not ignore the copy of a secret beside its file, and after `undo` it should show no change at all.
  if (present.isPrivate || change.cause === 'undo') {
    const keptAs = folder.setAside(change.path, 'copy');
    return typeof keptAs === 'string' ? { change, keptAs } : { change, problem: keptAs };
  }
  const keptAs = copyPathOf(change.path, ending, present.text, (each) => files.get(each)?.text);
  return { change, keptAs, problem: folder.write(keptAs, present, files.get(keptAs)) };
}
