/** A project may run the programs of earlier projects. Each has a folder of that project's name; without one, its last solution stands in. */
import type { Program, ProjectFiles, Source } from '../format/lesson/project.ts';

/** @returns its path among the files */
export function pathOf({ file, from }: Program): string {
  return from === undefined ? file : `${from}/${file}`;
}

/** @returns the sources of which the learner has no folder */
export function standIns(sources: readonly Source[], files: ProjectFiles): Source[] {
  const paths = Object.keys(files);
  return sources.filter(({ id }) => !paths.some((path) => path === id || path.startsWith(`${id}/`)));
}

/** Adds the solutions that stand in. */
export function withStandIns(sources: readonly Source[], files: ProjectFiles): ProjectFiles {
  const added = standIns(sources, files).flatMap(({ id, solution }) =>
    Object.entries(solution).map(([path, text]) => [`${id}/${path}`, text]),
  );
  return { ...files, ...Object.fromEntries(added) };
}
