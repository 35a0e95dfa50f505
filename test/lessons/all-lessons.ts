/** The lessons of `lessons-content`, parsed once for all test files of a worker. */
import { fileURLToPath } from 'node:url';
import { loadLessons } from '../../src/lessons/load.ts';
import { nodeFiles } from '../../src/node/files.ts';

export const { lessons, complaints } = loadLessons(nodeFiles, [
  fileURLToPath(new URL('../../lessons-content', import.meta.url)),
]);
