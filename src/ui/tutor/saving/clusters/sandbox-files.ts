/** Files of the sandbox: saved sessions and shared texts beside the progress file, and demos in the user's own folder. */
import type { Files } from '../../../../platform/files.ts';
import { fileNameOf, folderOf, joinPath } from '../../../../platform/path.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';

export interface SavedMoment {
  readonly name: string;
  readonly path: string;
  /** Epoch milliseconds. */
  readonly changedAtMs: number;
}

const ending = '.k8sd';

/** @returns the sandbox's directory, beside the progress file */
export function sandboxDirectory(progressPath: string): string {
  return joinPath(folderOf(progressPath), 'sandbox');
}

/** @returns the path, or the problem if saving failed */
export function saveMoment(files: Files, directory: string, name: string, text: string): string | SaveProblem {
  const path = freeMomentPath(files, directory, name);
  return files.save(path, `${text}\n`, true) ?? path;
}

export function momentPath(directory: string, name: string): string {
  return joinPath(directory, `${name}${ending}`);
}

/** The page keeps the shell's last output of a cluster in this file. */
export function outputPath(progressPath: string, name: string): string {
  return joinPath(folderOf(progressPath), 'output', `${name}.json`);
}

/** @returns the name that the sandbox's menu shows for a file */
export function momentName(path: string): string {
  return fileNameOf(path).slice(0, -ending.length);
}

/** @returns the text as a valid file name, which may be empty */
export function fileName(text: string): string {
  return text
    .replace(/[\s\p{Cc}/\\:*?"<>|]+/gu, '-')
    .replace(/^[.-]+/, '')
    .slice(0, 100);
}

/** Numbers the name if it is taken. @returns the path, or the problem if saving failed */
export function saveDemo(files: Files, folder: string, name: string, markdown: string): string | SaveProblem {
  const path = freePath(files, name, (each) => joinPath(folder, `${each}.md`));
  return files.save(path, markdown) ?? path;
}

/** @returns the saved sessions, newest first */
export function savedMoments(files: Files, directory: string): readonly SavedMoment[] {
  return (files.list(directory) ?? [])
    .filter((name) => name.endsWith(ending))
    .map((name) => ({ name: momentName(name), path: joinPath(directory, name) }))
    .map((moment) => ({ ...moment, changedAtMs: files.stat(moment.path)?.changedAtMs ?? 0 }))
    .sort((a, b) => b.changedAtMs - a.changedAtMs);
}

/** @returns a path with this name, numbered if necessary, at which there is no file yet */
export function freeMomentPath(files: Files, directory: string, name: string): string {
  return freePath(files, name, (each) => momentPath(directory, each));
}

function freePath(files: Files, name: string, pathOf: (name: string) => string): string {
  for (let number = 1; ; number++) {
    const candidate = pathOf(number === 1 ? name : `${name}-${number}`);
    if (files.stat(candidate) === undefined) return candidate;
  }
}
