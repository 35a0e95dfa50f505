/** Lists the source files, and recognises the dictionaries among them by their names. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const source = join(import.meta.dirname, '../../../src');

/** `words.ts` or `NAME-words.ts` has both languages. A long dictionary is split into `…words-en.ts` and `…words-es.ts`. */
export const DICTIONARY = /(^|[/-])words(-e[ns])?\.ts$/;

/** Below `src`. */
export const sourcePaths = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((path) =>
  /\.tsx?$/.test(path),
);

export function sourceText(path: string): string {
  return readFileSync(join(source, path), 'utf8');
}
