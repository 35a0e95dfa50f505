/** Reads the pictures of the course's chapters, which the build has taken. */
import type { Files } from '../../../../platform/files.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { ChapterPictures } from '../../frame/page-blocks.ts';

/** Only the course's list loads this file. */
export const CHAPTERS_ASSET = 'chapter-pictures.json';

const last = memoizeLast<Bilingual<ChapterPictures>>();

/** A quick build has none. */
export function chapterPictures(files: Files): Bilingual<ChapterPictures> {
  return last([files], () => JSON.parse(files.asset(CHAPTERS_ASSET) ?? '{"en":{},"es":{}}'));
}
