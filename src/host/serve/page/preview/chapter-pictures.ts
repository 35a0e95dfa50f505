/** The pictures of the course's list: the highlight of one lesson of each chapter, as a rule its first. The build makes them. */
import { CHAPTERS, inCourse } from '../../../../lessons/format/lesson/course.ts';
import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { Files } from '../../../../platform/files.ts';
import type { Bilingual } from '../../../../sim/lib/language.ts';
import type { ChapterPicture, ChapterPictures } from '../../../../ui/web/frame/page-blocks.ts';
import { findHighlight, type Highlight } from './highlight.ts';
import { stillDrawingOf } from './still-drawing.ts';

/** As wide as a close-up on a phone. */
const room = { width: 360, height: 250 };
/** The very first lesson has no pod until it is solved. */
const ofFirstSteps = 'rolling-update';

export async function takeChapterPictures(
  lessons: readonly WrittenLesson[],
  files: Files,
): Promise<Bilingual<ChapterPictures>> {
  const pictures: Bilingual<Record<string, ChapterPicture>> = { en: {}, es: {} };
  for (const chapter of CHAPTERS) {
    const own = inCourse(lessons, chapter);
    const lesson = own.find(({ id }) => id === ofFirstSteps) ?? own[0];
    const highlight = lesson && (await findHighlight(lesson, files));
    if (!highlight) continue;
    pictures.en[chapter.id] = pictureOf(highlight.en);
    pictures.es[chapter.id] = pictureOf(highlight.es);
  }
  return pictures;
}

function pictureOf({ closeUp, scene }: Highlight): ChapterPicture {
  return closeUp ? { kind: 'closeUp', closeUp } : { kind: 'drawing', drawing: stillDrawingOf(scene, room) };
}
