/** Loads the built-in lessons and those of additional folders. */
import type { Files } from '../../../platform/files.ts';
import type { WrittenLesson } from '../lesson/lesson.ts';
import { builtInLessons } from './build-output.ts';
import { type LoadedLessons, loadLessons } from './load.ts';

export interface Library extends LoadedLessons {
  /** The projects with `needsRun`. They are not among the lessons, because only `try --run` can use them. */
  readonly runOnly: readonly WrittenLesson[];
}

export function loadLibrary(files: Files, extra: readonly string[] = []): Library {
  const sources = files.lessonSources;
  const own =
    sources === undefined ? { lessons: builtInLessons(files) ?? [], complaints: [] } : loadLessons(files, [sources]);
  const { lessons, complaints } = loadLessons(files, extra, own.lessons);
  const all = lessons.map(
    (lesson): WrittenLesson => (own.lessons.includes(lesson) ? lesson : { ...lesson, isFromPack: true }),
  );
  return {
    lessons: all.filter(({ project }) => !project?.needsRun),
    runOnly: all.filter(({ project }) => project?.needsRun),
    complaints: [...own.complaints, ...complaints],
  };
}
