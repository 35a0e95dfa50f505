/** Notices that the `>` of a command has taken away what the learner had written. */
import { objectNamesIn } from '../../../lessons/projects/object-names.ts';
import type { ProjectFiles } from '../../../lessons/projects/project.ts';
import { fileNameOf } from '../../../platform/path.ts';
import { literal } from '../notes.ts';
import { textFor } from '../text/language.ts';
import { hasWork } from './drafts.ts';
import type { Telling } from './notes.ts';

/** A command that succeeds may replace a text, as long as the files keep its objects. */
export function overwrittenNotes(line: string, status: number, before: ProjectFiles, after: ProjectFiles): Telling[] {
  const targets = line.slice(line.includes('>') ? line.indexOf('>') : line.length);
  return Object.entries(before).flatMap(([path, old]): Telling[] => {
    const now = after[path];
    if (!targets.includes(fileNameOf(path)) || now === undefined || now.startsWith(old) || !hasWork(old)) return [];
    const isEmpty = now.trim() === '';
    const kept = objectNamesIn(after);
    const lost = objectNamesIn({ [path]: old }).filter((name) => !kept.includes(name));
    if (status === 0 && !isEmpty && lost.length === 0) return [];
    const note: Telling = (language) => {
      const words = textFor(language).project;
      const what = (isEmpty ? words.emptied : words.overwritten)(literal(path));
      const advice = lost.length > 0 ? words.lostObjects(literal(lost.join(', '))) : words.undoRestores;
      return { tone: 'wrong', markdown: `${what} ${advice}` };
    };
    return [note];
  });
}
