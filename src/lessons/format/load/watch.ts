/** Reloads a lesson when one of its files changes, for authors. */
import type { Files } from '../../../platform/files.ts';
import { formatSchemaError, type SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { loadDemo } from '../demo/load-demo.ts';
import type { Lesson, WrittenLesson } from '../lesson/lesson.ts';
import type { Start } from '../task/task.ts';
import { loadLesson } from './load.ts';

/** Debounce, because editors write a file in several steps. */
const settleMs = 120;

/** @param onRead  receives the lesson, or the first error */
export function watchLesson(
  files: Files,
  { demo, folder, id, isFromPack }: Pick<Lesson, 'demo' | 'folder' | 'id' | 'isFromPack'>,
  onRead: (read: WrittenLesson | string) => void,
  others: readonly Start[] = [],
): void {
  if (folder === undefined) return;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let known = demo && files.read(demo.file);
  const read = () => {
    const text = demo && files.read(demo.file);
    // The folder of a demo has other files too, such as a recording.
    if (demo && text === known) return;
    known = text;
    const complaints: SchemaError[] = [];
    const lesson = demo ? loadDemo(files, demo.file, complaints) : loadLesson(files, folder, complaints, others);
    if (lesson) onRead({ ...lesson, ...(demo && { id }), ...(isFromPack && { isFromPack }) });
    else onRead(complaints[0] ? formatSchemaError(complaints[0]) : folder);
  };
  files.watch?.(folder, () => {
    // A file that changes all the time must not put the reading off for ever.
    if (demo && timer !== undefined) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      timer = undefined;
      read();
    }, settleMs);
  });
}
