/** The starters for `--run`. Each is the one file in `starters/LANGUAGE/` of a built-in project. A pack has none, because it must bring no real program. */
import { readBuildOutput } from '../../../lessons/start/build-output.ts';
import type { Files } from '../../../platform/files.ts';
import { fileNameOf, joinPath } from '../../../platform/path.ts';
import { text } from '../../../sim/lib/fields.ts';

export const STARTERS_ASSET = 'starters.json';

interface Starter {
  readonly file: string;
  readonly content: string;
}

/** @returns the starters by keys such as `02-my-scheduler/python` */
export function readStarters(files: Files, lessonSources: string): Record<string, Starter> {
  const starters: Record<string, Starter> = {};
  const projects = joinPath(lessonSources, 'projects');
  for (const project of files.list(projects) ?? []) {
    const folder = joinPath(projects, project, 'starters');
    for (const language of files.list(folder) ?? []) {
      const file = files.list(joinPath(folder, language))?.find((name) => /^\w+\.\w+$/.test(name));
      const content = file && files.read(joinPath(folder, language, file));
      if (file && content) starters[`${project}/${language}`] = { file, content };
    }
  }
  return starters;
}

export function starterOf(files: Files, lessonFolder: string, language: string): Starter | undefined {
  const all =
    readBuildOutput(files, STARTERS_ASSET) ?? (files.lessonSources && readStarters(files, files.lessonSources));
  const key = `${fileNameOf(lessonFolder)}/${language}`;
  const file = text(all, key, 'file');
  return file === '' ? undefined : { file, content: text(all, key, 'content') };
}
