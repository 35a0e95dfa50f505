/** The picture with which each chapter's first lesson opens, from that lesson's own cluster. */

import { OPENERS } from '../../../lessons/format/lesson/course.ts';
import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { createRun } from '../../../lessons/run/run.ts';
import { openCluster } from '../../../lessons/start/open-cluster.ts';
import type { Files } from '../../../platform/files.ts';
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import type { PictureControl } from '../../../ui/pictures/controls/control.ts';
import { controlsOf } from '../../../ui/pictures/scene/controls-of.ts';
import type { CloseUpScene } from '../../../ui/pictures/scene/scene.ts';
import { sceneOf } from '../../../ui/pictures/scene/scene-of.ts';
import { subjectOf } from '../../../ui/pictures/subject/subject.ts';
import { focusOf } from '../../../ui/tutor/modes/lesson/view/lesson-frame.ts';

export interface FirstPicture {
  readonly scene: CloseUpScene;
  readonly controls: readonly PictureControl[];
}

/** By lesson id. */
export type FirstPictures = ReadonlyMap<string, Bilingual<FirstPicture | undefined>>;

export async function takeFirstPictures(lessons: readonly WrittenLesson[], files: Files): Promise<FirstPictures> {
  const pictures = new Map<string, Record<Language, FirstPicture | undefined>>();
  for (const lesson of lessons.filter(({ demo, id }) => !demo && OPENERS.includes(id))) {
    const run = createRun(lesson, await openCluster(lesson, lesson.world.seed, {}, files));
    await run.observe();
    const { world } = run.prepared;
    const pictureIn = (language: Language) => {
      const focus = { ...focusOf(run, language), beganAtUs: world.now };
      const scene = sceneOf(subjectOf(world, focus, language));
      if (scene.kind !== 'closeUp') return undefined;
      return { scene, controls: controlsOf(subjectOf(world, focus, language), scene) };
    };
    pictures.set(lesson.id, { en: pictureIn('en'), es: pictureIn('es') });
  }
  return pictures;
}
