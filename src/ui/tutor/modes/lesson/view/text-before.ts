/** The text that the big screen shows before a step's own. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { namesMechanism } from '../../../../../lessons/format/lesson/pictures.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { splitQuestion } from './sentences.ts';

/** @returns the step's `## before`, or else its explanation */
export function textBefore(lesson: Lesson, step: number, language: Language): string | undefined {
  return lesson.texts[language].before?.[lesson.steps[step]?.id ?? ''] ?? explanationOf(lesson, step, language);
}

/**
 * A vote fills the screen. So in a lesson on a mechanism, the text before the question is shown first, beside the picture that it explains.
 * @returns undefined if the step has no such text, or has a `## before`
 */
export function explanationOf({ picture, steps, texts }: Lesson, step: number, language: Language): string | undefined {
  const { ask, id = '' } = steps[step] ?? {};
  if (!ask || !picture.some(namesMechanism) || texts[language].before?.[id] !== undefined) return undefined;
  return splitQuestion(texts[language].steps[id] ?? '')[0] || undefined;
}
