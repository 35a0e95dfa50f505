/** A stage begins with drafts: its starters, and its commands that end in `> FILE`. No draft may replace or double the learner's work. */

import type { ProjectFiles } from '../../../../../lessons/format/lesson/project.ts';
import { objectNamesIn } from '../../../../../lessons/projects/object-names.ts';
import { hasWork } from '../../../prompt/overwritten.ts';

/** @returns the indexes of the commands whose file is written, or whose objects are in another file */
export function writtenDrafts(commands: readonly string[], files: ProjectFiles, solution: ProjectFiles): number[] {
  return commands.flatMap((line, index) => {
    const path = / > (\S+)$/.exec(line)?.[1];
    if (path === undefined) return [];
    return hasWork(files[path]) || hasAnyOf(files, { [path]: solution[path] ?? '' }) ? [index] : [];
  });
}

/** @param isNew  the learner has not been at this stage before. Later, a starter comes only if the files lack one of its kinds of object */
export function dueStarters(starters: ProjectFiles, files: ProjectFiles, isNew: boolean): ProjectFiles {
  const kindsIn = (some: ProjectFiles) => objectNamesIn(some).map((name) => name.split('/')[0]);
  const kinds = kindsIn(files);
  const isDue = (starter: ProjectFiles) =>
    !hasAnyOf(files, starter) && (isNew || kindsIn(starter).some((kind) => !kinds.includes(kind)));
  return Object.fromEntries(Object.entries(starters).filter(([path, text]) => isDue({ [path]: text })));
}

function hasAnyOf(files: ProjectFiles, draft: ProjectFiles): boolean {
  const names = objectNamesIn(files);
  return objectNamesIn(draft).some((name) => names.includes(name));
}
