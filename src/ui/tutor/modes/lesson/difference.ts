/** The line that says how the learner's cluster differs from the one that the open step expects. */

import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { differenceOf } from '../../../../lessons/run/premises/premise-watch.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { learningWords } from './learning-words.ts';

/** @returns Markdown; undefined if nothing differs */
export function describeDifference(run: LessonPlay, language: Language): string | undefined {
  const difference = differenceOf(run);
  if (!difference) return undefined;
  const { steps, texts } = run.lesson;
  const { goals, premises } = texts[language];
  const words = learningWords[language].difference;
  if (difference.kind === 'ahead') return words.ahead(goals[steps[run.state.stepIndex]?.goals[0] ?? ''] ?? '');
  // The lesson may have lost this premise since the run was saved.
  const assumed = premises?.[difference.name] ?? goals[difference.name];
  return assumed && words.premise(assumed);
}
