/** Puts into words what the goals and the premises have recorded in the state of a run, which is saved without words. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { differenceOf } from '../../../../../lessons/run/premises/premise-watch.ts';
import type { StepRemark } from '../../../../../lessons/run/step-remarks.ts';
import { isHypothesis } from '../../../../../lessons/run/verdicts.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { literal } from '../../../../words/markdown.ts';
import { learningWords } from '../words/learning-words.ts';

/** @param showsGoals  a short cut matters only beside goals, or while a task is open */
export function remarksOfRun(run: LessonPlay, language: Language, showsGoals: boolean): StepRemark[] {
  const { lesson, state } = run;
  const text = lesson.texts[language];
  const { ask, id = '' } = lesson.steps[state.stepIndex] ?? {};
  // A remark about what the learner did must not answer the question beside it.
  const asksForCause = ask !== undefined && isHypothesis(ask) && state.answers[id] === undefined;
  const asides = [
    ...(state.isMirrorDeleted && !asksForCause ? [learningWords[language].mirrorDeleted] : []),
    ...state.remarks.flatMap((key) => text.hints[key] ?? []),
    ...state.weak.flatMap((key) => text.weak?.[key] ?? []),
    ...(state.shortCutRemarks ?? []).map((remark) => literal(remark[language])),
  ];
  const shortCut = showsGoals ? state.shortCut?.[language] : undefined;
  const difference = describeDifference(run, language);
  const remarks = asides.map((markdown): StepRemark => ({ kind: 'aside', markdown }));
  if (shortCut) remarks.push({ kind: 'shortCut', markdown: literal(shortCut) });
  if (difference) remarks.push({ kind: 'difference', markdown: difference });
  return remarks;
}

function describeDifference(run: LessonPlay, language: Language): string | undefined {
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
