/**
 * A file that a second tutor may also save, in another terminal or tab. A tutor replaces only what it has read or written itself.
 * If the file holds another tutor's work, it saves its own cluster in the sandbox's folder instead.
 */
import type { Files } from '../../../../platform/files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { freeMomentPath, momentName } from './sandbox-files.ts';

interface SharedFileOptions {
  readonly files: Files;
  readonly path: string;
  readonly isPrivate: boolean;
  /** The sandbox's folder, and the name for a copy there. */
  readonly copy: { readonly directory: string; readonly name: string };
  /** Called once for each copy, with its name in the sandbox's menu. */
  readonly onCopy: (name: string) => void;
  /** @returns true if another tutor has saved this text without adding any work, so that it may be replaced */
  readonly addsNothing?: (text: string) => boolean;
}

export interface SharedFile {
  /** The name of the copy that the last save went to, if it did. */
  readonly copyName: string | undefined;
  /** Whether the file holds another tutor's work. */
  isTaken(): boolean;
  /** @param text  a session. @returns the problem if saving failed */
  save(text: string): SaveProblem | undefined;
  /** Removes the file, unless it is taken. */
  remove(): void;
  /** Call when this tutor changes to another cluster, which must not replace the copy of the previous one. */
  leaveCopy(): void;
}

/** The file's present content counts as already read by this process. */
export function shareFile({ files, path, isPrivate, copy, onCopy, addsNothing }: SharedFileOptions): SharedFile {
  let known = { text: files.read(path), isTaken: false };
  let copied: { readonly path: string; readonly text: string } | undefined;

  const isTaken = () => {
    const text = files.read(path);
    if (text !== known.text) known = { text, isTaken: text !== undefined && addsNothing?.(text) !== true };
    return known.isTaken;
  };
  const saveCopy = (text: string) => {
    // Another tutor may have opened the copy and saved it again.
    const own = copied && files.read(copied.path) === copied.text ? copied.path : undefined;
    const target = own ?? freeMomentPath(files, copy.directory, copy.name);
    const problem = files.save(target, text, isPrivate);
    if (problem) return problem;
    copied = { path: target, text };
    if (own === undefined) onCopy(momentName(target));
    return undefined;
  };
  const save = (text: string) => {
    if (isTaken()) return saveCopy(text);
    const problem = files.save(path, text, isPrivate);
    if (problem) return problem;
    known = { text, isTaken: false };
    copied = undefined;
    return undefined;
  };

  return {
    get copyName() {
      return copied && momentName(copied.path);
    },
    isTaken,
    save: (text) => (files.whileLocked ? files.whileLocked(path, () => save(text)) : save(text)),
    remove() {
      if (!isTaken()) files.remove(path);
    },
    leaveCopy() {
      copied = undefined;
    },
  };
}
