/** Tells the learner what has happened to the progress file. */
import type { Language } from '../../../../sim/lib/language.ts';
import { saveWords } from '../save-words.ts';
import { packProgress } from './portable-progress.ts';
import { isEmpty } from './progress-file.ts';
import type { ProgressNotice, ProgressStore } from './progress-store.ts';

export function describeNotice(notice: ProgressNotice, language: Language): string {
  const words = saveWords[language];
  if (notice.kind === 'saved') return words.savedNow;
  return notice.kind === 'unsaved' ? words.unsaved(notice.problem) : words[notice.kind](notice.keptAs);
}

/** Writes for the last time. @returns the lines to print: what was set aside, and how to keep what cannot be written */
export function closeProgress(store: ProgressStore, language: Language): string[] {
  store.save();
  const setAside = store.takeNotices().filter((notice) => 'keptAs' in notice);
  const lines = setAside.map((notice) => describeNotice(notice, language));
  if (!store.problem) return lines;
  const words = saveWords[language];
  const unsaved = store.unsaved();
  const rescue = isEmpty(unsaved) ? [] : [words.rescue, `k8s-descompuesto progress import ${packProgress(unsaved)}`];
  return [...lines, words.problem(store.problem), ...rescue];
}
