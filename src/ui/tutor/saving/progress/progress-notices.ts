/** Tells the learner what has happened to the progress file. */
import type { Text } from '../../app/text/text.ts';
import { packProgress } from './portable-progress.ts';
import { isEmpty } from './progress-file.ts';
import type { ProgressNotice, ProgressStore } from './progress-store.ts';

export function describeNotice(notice: ProgressNotice, { save }: Text): string {
  if (notice.kind === 'saved') return save.savedNow;
  return notice.kind === 'unsaved' ? save.unsaved(notice.problem) : save[notice.kind](notice.keptAs);
}

/** Writes for the last time. @returns the lines to print: what was set aside, and how to keep what cannot be written */
export function closeProgress(store: ProgressStore, text: Text): string[] {
  store.save();
  const setAside = store.takeNotices().filter((notice) => 'keptAs' in notice);
  const lines = setAside.map((notice) => describeNotice(notice, text));
  if (!store.problem) return lines;
  const unsaved = store.unsaved();
  const rescue = isEmpty(unsaved)
    ? []
    : [text.save.rescue, `k8s-descompuesto progress import ${packProgress(unsaved)}`];
  return [...lines, text.save.problem(store.problem), ...rescue];
}
