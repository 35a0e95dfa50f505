/** Notices that the `>` of a command has taken away what the learner had written. */

import type { ProjectFiles } from '../../../lessons/format/lesson/project.ts';
import { objectNamesIn } from '../../../lessons/projects/object-names.ts';
import { fileNameOf } from '../../../platform/path.ts';

export interface OverwrittenFile {
  readonly path: string;
  readonly isEmpty: boolean;
  /** Its objects that no file has any longer. */
  readonly lost: readonly string[];
}

/** A command that succeeds may replace a text, as long as the files keep its objects. */
export function overwrittenFiles(
  line: string,
  hasFailed: boolean,
  before: ProjectFiles,
  after: ProjectFiles,
): OverwrittenFile[] {
  const targets = [...line.matchAll(/>\|?\s*(?:"([^"]*)"|'([^']*)'|([^\s;&|<>)]+))/g)].map(([, ...forms]) =>
    fileNameOf(forms.join('')),
  );
  return Object.entries(before).flatMap(([path, old]) => {
    const now = after[path];
    if (!targets.includes(fileNameOf(path)) || now === undefined || now.startsWith(old) || !hasWork(old)) return [];
    const isEmpty = now.trim() === '';
    const kept = objectNamesIn(after);
    const lost = objectNamesIn({ [path]: old }).filter((name) => !kept.includes(name));
    return hasFailed || isEmpty || lost.length > 0 ? [{ path, isEmpty, lost }] : [];
  });
}

/** Whether the text has more than comments and separators. */
export function hasWork(text = ''): boolean {
  return text.split('\n').some((line) => !/^(#|---$|$)/.test(line.trim()));
}
