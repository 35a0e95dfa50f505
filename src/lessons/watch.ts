/** Reloads a lesson when one of its files changes, for authors. */
import type { Files } from '../platform/files.ts';
import { formatSchemaError, type SchemaError } from '../sim/lib/schema/yaml-position.ts';
import type { WrittenLesson } from './lesson.ts';
import { loadLesson } from './load.ts';
import type { Start } from './task/task.ts';

/** Debounce, because editors write a file in several steps. */
const settleMs = 120;

/** @param onRead  receives the lesson, or the first error */
export function watchLesson(
  files: Files,
  folder: string,
  onRead: (read: WrittenLesson | string) => void,
  others: readonly Start[] = [],
): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  files.watch?.(folder, () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const complaints: SchemaError[] = [];
      const lesson = loadLesson(files, folder, complaints, others);
      onRead(lesson ?? (complaints[0] ? formatSchemaError(complaints[0]) : folder));
    }, settleMs);
  });
}
