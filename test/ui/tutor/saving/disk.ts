import type { Files } from '../../../../src/platform/files.ts';
import { memoryFiles } from '../../../support/memory-platform.ts';

/** These files, none of which can be saved while `isFull` is set. */
export function diskThatFills(files: Files = memoryFiles()): Files & { isFull: boolean } {
  const save: Files['save'] = (path, text) =>
    disk.isFull ? { path, cause: 'full', detail: '' } : files.save(path, text);
  const disk = { ...files, isFull: false, save };
  return disk;
}
