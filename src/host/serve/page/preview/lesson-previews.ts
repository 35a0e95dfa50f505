/** The preview images of a lesson's pages. */
import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import { shortVersionOf } from '../../../../lessons/format/lesson/short-version.ts';
import type { Files } from '../../../../platform/files.ts';
import { LANGUAGES, type Language } from '../../../../sim/lib/language.ts';
import type { ClusterScene } from '../../../../ui/pictures/scene/cluster-scene.ts';
import { addressOf, type Link } from '../../../../ui/web/site/link.ts';
import { drawPreview } from './image.ts';
import type { Fonts } from './letters.ts';

export function previewPath(place: Link): string {
  return addressOf(place).replace(/html$/, 'png');
}

export function readFonts(files: Files): Fonts {
  return JSON.parse(files.asset('letters.json') ?? '');
}

/** @returns the images by their paths, in both languages, also for the lesson's short version */
export function drawLessonPreviews(
  lesson: WrittenLesson,
  sceneIn: (language: Language) => ClusterScene,
  fonts: Fonts,
): (readonly [string, Uint8Array])[] {
  return LANGUAGES.flatMap((lang) => {
    const image = drawPreview(lesson.texts[lang], sceneIn(lang), fonts);
    return [lesson, shortVersionOf(lesson) ?? []]
      .flat()
      .map(({ id }) => [previewPath({ lesson: id, lang }), image] as const);
  });
}
