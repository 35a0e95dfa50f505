/** Tells `verify` whether the scene of a step offers a control. */

import { pictureAt } from '../../../lessons/format/lesson/pictures.ts';
import type { OfferedLines } from '../../../lessons/verify/prove-controls.ts';
import { buttonsOf } from '../controls/control.ts';
import { subjectOf } from '../subject/subject.ts';
import { controlsOf } from './controls-of.ts';
import { sceneOf } from './scene-of.ts';

export const offeredLines: OfferedLines = (lesson, stepIndex, control, world) => {
  const focus = {
    lesson: { ...lesson, picture: pictureAt(lesson, stepIndex) },
    firstPicture: lesson.picture,
    controls: [control],
    isSecret: false,
    goals: {},
  };
  const subject = subjectOf(world, focus, 'en');
  return controlsOf(subject, sceneOf(subject))
    .flatMap(buttonsOf)
    .map(({ line }) => line);
};
