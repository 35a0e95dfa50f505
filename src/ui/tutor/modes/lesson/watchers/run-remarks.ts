/** Puts into words what the goals have recorded in the state of a run, which is saved without words. */

import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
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
  const remarks = asides.map((markdown): StepRemark => ({ kind: 'aside', markdown }));
  if (shortCut) remarks.push({ kind: 'shortCut', markdown: literal(shortCut) });
  return remarks;
}

/** While another cluster than the lesson's own is shown, this is the only remark. */
export function remarksWhileAway({ lesson, timeline }: LessonPlay, language: Language): StepRemark[] {
  const [{ experiment, lacksCluster }, words] = [timeline, learningWords[language].timeline];
  if (!experiment) return lacksCluster ? [{ kind: 'aside', markdown: words.lacksCluster }] : [];
  const { goals, premises } = lesson.texts[language];
  const assumed =
    experiment.premise === undefined ? undefined : (premises?.[experiment.premise] ?? goals[experiment.premise]);
  const own = experiment.isRepair ? words.repair : words.experiment;
  return [{ kind: 'experiment', markdown: assumed === undefined ? own : words.premise(assumed) }];
}
