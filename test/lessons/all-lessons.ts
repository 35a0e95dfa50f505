/** The lessons of `lessons-content`, parsed once for all test files of a worker. */
import { fileURLToPath } from 'node:url';
import { nodeFiles } from '../../src/host/nodejs/files.ts';
import { loadLessons } from '../../src/lessons/format/load/load.ts';

export const { lessons, complaints } = loadLessons(nodeFiles, [
  fileURLToPath(new URL('../../lessons-content', import.meta.url)),
]);
