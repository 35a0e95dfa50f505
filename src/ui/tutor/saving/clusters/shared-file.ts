/**
 * A file that a second tutor may also save, in another terminal or tab. A tutor replaces only what it has read or written itself.
 * If the file holds another tutor's work, it saves its own cluster in the sandbox's folder instead.
 */
import type { Files } from '../../../../platform/files.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { OwnMoment } from './own-moment.ts';
import { momentName } from './sandbox-files.ts';

interface SharedFileOptions {
  readonly files: Files;
  readonly path: string;
  /** The sandbox's folder, and the name for a copy there. */
  readonly copy: { readonly directory: string; readonly name: string };
  /** Called once for each copy, with its name in the sandbox's menu. */
  readonly onCopy: (name: string) => void;
  /** @returns true if another tutor has saved this text without adding any work, so that it may be replaced */
  readonly addsNothing?: (text: string) => boolean;
}

export interface SharedFile {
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
export function shareFile({ files, path, copy, onCopy, addsNothing }: SharedFileOptions): SharedFile {
  let known = { text: files.read(path), isTaken: false };
  const newCopy = () => new OwnMoment(files, copy.directory, copy.name);
  let copied = newCopy();

  const isTaken = () => {
    const text = files.read(path);
    if (text !== known.text) known = { text, isTaken: text !== undefined && addsNothing?.(text) !== true };
    return known.isTaken;
  };
  const saveCopy = (text: string) => {
    const before = copied.path;
    const problem = copied.save(text);
    if (copied.path !== undefined && copied.path !== before) onCopy(momentName(copied.path));
    return problem;
  };
  const save = (text: string) => {
    if (isTaken()) return saveCopy(text);
    const problem = files.save(path, text, true);
    if (problem) return problem;
    known = { text, isTaken: false };
    copied = newCopy();
    return undefined;
  };

  return {
    isTaken,
    save: (text) => (files.whileLocked ? files.whileLocked(path, () => save(text)) : save(text)),
    remove() {
      if (!isTaken()) files.remove(path);
    },
    leaveCopy() {
      copied = newCopy();
    },
  };
}
