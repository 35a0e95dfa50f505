/** The headings and texts of a lesson's steps in print. */

import type { WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { partStepsOf } from '../../../lessons/format/lesson/parts.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { textFor } from '../../../ui/tutor/app/text/text.ts';

export interface PrintedStep {
  /** Such as `step 2 of 6`. */
  readonly place: string;
  /** False if it continues the step before, under the same place. */
  readonly isHeaded: boolean;
  readonly markdown: string;
}

/** A demo is numbered by its headings, as its audience has seen it, although a vote or a preparation splits a heading into several steps. */
export function printedStepsOf({ demo, presenter, steps, texts }: WrittenLesson, language: Language): PrintedStep[] {
  const headed = partStepsOf(steps, demo ? presenter.checkpoints : []);
  let number = 0;
  return steps.map(({ id }) => {
    const isHeaded = headed.includes(id);
    if (isHeaded) number++;
    const text = texts[language].steps[id] ?? '';
    const place = textFor(language).lesson.step(number, headed.length);
    return { place, isHeaded, markdown: isHeaded ? text : text.replace(/^### .*\n*/, '') };
  });
}
