/** Tells the learner about a file that they have just written as a manifest, and that the project does not apply. */

import type { ProjectFiles } from '../../../../../lessons/format/lesson/project.ts';
import { documentsIn, hasManifestEnding, isManifest } from '../../../../../lessons/projects/manifests.ts';
import { literal } from '../../../../words/markdown.ts';
import { hasWork } from '../../../prompt/overwritten.ts';
import { remark, type Telling } from '../notes.ts';

/** @returns a note on the first such file. A backup, which is a copy of another file, gets none */
export function unappliedNote(before: ProjectFiles, after: ProjectFiles): Telling | undefined {
  const known = new Set(Object.values(before));
  for (const [path, text] of Object.entries(after)) {
    if (known.has(text) || !hasWork(text) || documentsIn(path, text).length > 0) continue;
    if (/\.ya?ml$/.test(path)) return remark((words) => words.noManifest(literal(path)));
    if (!hasManifestEnding(path) && !/\.(md|sh)$/.test(path) && isManifest(`${path}.yaml`, text))
      return remark((words) => words.noEnding(literal(path)));
  }
  return undefined;
}
