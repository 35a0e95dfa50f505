/** Loads the built-in lessons and those of additional folders. */
import type { Files } from '../platform/files.ts';
import { type LoadedLessons, loadLessons } from './load.ts';
import { builtInLessons } from './start/build-output.ts';

export function loadLibrary(files: Files, extra: readonly string[] = []): LoadedLessons {
  const sources = files.lessonSources;
  const own =
    sources === undefined ? { lessons: builtInLessons(files) ?? [], complaints: [] } : loadLessons(files, [sources]);
  const { lessons, complaints } = loadLessons(files, extra, own.lessons);
  return {
    lessons: lessons.map((lesson) => (own.lessons.includes(lesson) ? lesson : { ...lesson, isFromPack: true })),
    complaints: [...own.complaints, ...complaints],
  };
}
