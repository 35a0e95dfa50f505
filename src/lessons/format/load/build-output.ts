/** Data that the build precomputes and ships with the program. */
import type { Files } from '../../../platform/files.ts';
import { fileNameOf } from '../../../platform/path.ts';
import { joinLesson, type LessonBody, type LessonHead, splitLesson, type WrittenLesson } from '../lesson/lesson.ts';
import type { SearchIndex } from '../search/search-index.ts';

export const SEARCH_ASSET = 'lesson-search.json';

/** @returns the document; undefined in a source tree without a build, where it is computed at run time */
export function readBuildOutput(files: Files, name: string): unknown {
  const text = files.asset(name);
  return text === undefined ? undefined : JSON.parse(text);
}

/** @returns the data of the built-in lessons for lists */
export function builtInLessonHeads(files: Files): readonly LessonHead[] | undefined {
  return readBuildOutput(files, 'lesson-heads.json') as readonly LessonHead[] | undefined;
}

export function builtInSearchIndex(files: Files): SearchIndex | undefined {
  return readBuildOutput(files, SEARCH_ASSET) as SearchIndex | undefined;
}

/** @returns the built-in lessons, parsed and checked */
export function builtInLessons(files: Files): readonly WrittenLesson[] | undefined {
  return builtInLessonHeads(files)?.map((head) => builtInLesson(files, head));
}

export function builtInLesson(files: Files, head: LessonHead): WrittenLesson {
  return joinLesson(head, readBuildOutput(files, bodyName(head.id)) as LessonBody);
}

/** @returns the files from which the functions above read these lessons, by name. Each lesson has its own, so that a browser loads only the one it opens */
export function lessonAssets(
  lessons: readonly WrittenLesson[],
  builtIn?: readonly LessonHead[],
): Record<string, string> {
  // The author's paths are useless later; only the folder name is needed, for sorting.
  const split = lessons.map((lesson) => splitLesson({ ...lesson, folder: fileNameOf(lesson.folder) }));
  const marked = (head: LessonHead) =>
    builtIn?.every(({ id }) => id !== head.id) ? { ...head, isFromPack: true } : head;
  return {
    'lesson-heads.json': JSON.stringify(split.map(([head]) => marked(head))),
    ...Object.fromEntries(split.map(([{ id }, body]) => [bodyName(id), JSON.stringify(body)])),
  };
}

export const bodyName = (id: string) => `lesson.${id}.json`;
