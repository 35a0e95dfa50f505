/**
 * The starters and the solutions for `--run`. A built-in project has them in `starters/LANGUAGE/` and `solutions/LANGUAGE/`.
 * A pack has none, because it must bring no real program.
 */
import type { ProjectFiles } from '../../../lessons/format/lesson/project.ts';
import { readBuildOutput } from '../../../lessons/format/load/build-output.ts';
import type { Files } from '../../../platform/files.ts';
import { fileNameOf, joinPath } from '../../../platform/path.ts';
import { record, text } from '../../../sim/lib/fields.ts';

export const STARTERS_ASSET = 'starters.json';

export interface Starter {
  /** The name of the file in which the learner writes. */
  readonly file: string;
  readonly files: ProjectFiles;
  /** The text that `file` has in a program that passes all stages. Empty if there is none. */
  readonly solution: string;
}

/** @returns the starters by keys such as `02-my-scheduler/python` */
export function readStarters(files: Files, lessonSources: string): Record<string, Starter> {
  const starters: Record<string, Starter> = {};
  const projects = joinPath(lessonSources, 'projects');
  for (const project of files.list(projects) ?? []) {
    for (const language of files.list(joinPath(projects, project, 'starters')) ?? []) {
      const given = textsIn(files, joinPath(projects, project, 'starters', language));
      const solved = textsIn(files, joinPath(projects, project, 'solutions', language));
      const [file] = [...Object.keys(solved), ...Object.keys(given)];
      if (file) starters[`${project}/${language}`] = { file, files: given, solution: solved[file] ?? '' };
    }
  }
  return starters;
}

export function starterOf(files: Files, lessonFolder: string, language: string): Starter | undefined {
  const all =
    readBuildOutput(files, STARTERS_ASSET) ?? (files.lessonSources && readStarters(files, files.lessonSources));
  const key = `${fileNameOf(lessonFolder)}/${language}`;
  const file = text(all, key, 'file');
  const given = Object.entries(record(all, key, 'files')).map(([name, content]) => [name, text(content)]);
  return file === '' ? undefined : { file, files: Object.fromEntries(given), solution: text(all, key, 'solution') };
}

/** Leaves out caches, backups and binaries. */
function textsIn(files: Files, folder: string): ProjectFiles {
  const names = (files.list(folder) ?? []).filter((name) => /^\w+\.\w+$/.test(name));
  return Object.fromEntries(names.map((name) => [name, files.read(joinPath(folder, name)) ?? '']));
}
