/** Compares the learner's files with the solution of a stage, and puts the solution in their place. */

import type { PlacedText, ProjectFiles, Stage } from '../../../../lessons/format/lesson/project.ts';
import { textsOf } from '../../../../lessons/projects/files.ts';
import { hasManifestEnding, isManifest } from '../../../../lessons/projects/manifests.ts';
import { fileOfText, type SharedFiles } from '../../../../platform/shared-folder.ts';
import { withoutByteOrderMark } from '../../../../sim/lib/bytes.ts';
import { unifiedDiff } from '../../../../sim/lib/unified-diff.ts';
import { hasWork } from '../../prompt/overwritten.ts';
import type { FileChange } from '../../saving/projects/changes.ts';

const contextLines = 2;

/** @returns the lines of a unified diff from the learner's files to the solution; none if they are the same */
export function differenceOf(files: ProjectFiles, solution: ProjectFiles): string[] {
  const plain = (text = '') => withoutByteOrderMark(text).replaceAll('\r\n', '\n');
  return differingPaths(files, solution).flatMap((path) => {
    const hunks = unifiedDiff(plain(files[path]), plain(solution[path]), contextLines);
    return hunks === ''
      ? []
      : hunks
          .replace(/^@@.*@@$/gm, `${path} $&`)
          .trimEnd()
          .split('\n');
  });
}

/** @param own  the project's files. A file that is replaced keeps its mode */
export function changesToSolution(own: SharedFiles, solution: ProjectFiles): FileChange[] {
  return differingPaths(textsOf(own), solution).map((path) => {
    const before = own.get(path);
    const text = solution[path];
    const after = text === undefined ? undefined : { ...(before ?? fileOfText(text)), text };
    return { path, before, after, cause: 'solution' };
  });
}

/**
 * @param failure  of the last trial
 * @param task     the stage's text
 * @returns the file that the failure names, or an empty one, or else one that this stage adds or changes, first as its task names them. If the learner has renamed that, one of theirs
 */
export function fileToEdit(
  files: ProjectFiles,
  stages: readonly Stage[],
  failure: PlacedText | undefined,
  task = '',
): string {
  const [stage, before] = [stages.at(-1), stages.at(-2)?.solution ?? {}];
  const { solution = {}, starters = {} } = stage ?? {};
  const own = Object.keys(files);
  // A scratch file called `pods` is not meant by that word.
  const nameable = own.filter((path) => path in solution || /[./]/.test(path));
  const mentioned = (failure?.mentions ?? []).map((mention) =>
    'file' in mention ? mention.file : firstPathIn(mention.foreignText, nameable),
  );
  const named = [failure?.place?.file, ...mentioned].find((path) => path !== undefined && own.includes(path));
  const changed = Object.keys(solution).filter((path) => solution[path] !== before[path]);
  const isNew = (path: string) => before[path] === undefined && starters[path] === undefined;
  const likely = changed.find((path) => own.includes(path) && solution[path] !== starters[path]) ?? changed.find(isNew);
  const empty = own.find((path) => hasWork(solution[path]) && !hasWork(files[path]));
  const asked = task
    .split('`')
    .find((span) => own.includes(span) && changed.includes(span) && solution[span] !== starters[span]);
  return named ?? empty ?? asked ?? likely ?? own.find(hasManifestEnding) ?? changed[0] ?? '';
}

/** The author of a stage and the programs of a trial name files only in their text. */
function firstPathIn(text: string, paths: readonly string[]): string | undefined {
  const longestFirst = paths.toSorted((a, b) => b.length - a.length);
  const words = text.match(/[\p{L}\w./-]*[\p{L}\w]/gu) ?? [];
  return words.flatMap((word) => longestFirst.filter((path) => `/${word}`.endsWith(`/${path}`)))[0];
}

/** The learner's other manifests would be applied together with the solution's, so they differ too. Notes and scripts do not. */
function differingPaths(files: ProjectFiles, solution: ProjectFiles): string[] {
  const paths = Object.keys(solution);
  const hasManifests = paths.some(hasManifestEnding);
  const others = Object.keys(files).filter(
    (path) => hasManifests && isManifest(path, files[path] ?? '') && !paths.includes(path),
  );
  return [...others, ...paths.filter((path) => files[path] !== solution[path])];
}
