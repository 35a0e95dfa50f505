/** The view of an exercise: it offers no command before it has a result, its goals report nothing before the first command, and it ends with how the result counted. */

import type { Attempt } from '../../../../lessons/skills/attempt.ts';
import type { ExerciseHead } from '../../../../lessons/skills/skill.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { POLICIES } from '../../core/policy.ts';
import type { Following } from '../course/text-page.ts';
import type { Mode } from '../lesson/mode.ts';
import type { PlayedExercise } from '../lesson/open/attempt-keeper.ts';
import type { Extension, PlayFacts } from '../lesson/open/options.ts';
import type { LessonView } from '../lesson/view/step-view.ts';
import type { SeriesMode, SeriesPlace } from './practice-view.ts';
import { practiceWords } from './words.ts';

/** The words of a series about its open exercise. */
export interface ExerciseFrame {
  readonly place: SeriesPlace;
  /** The id of the lesson that explains the exercise. */
  readonly explainedBy: string | undefined;
  /** The last step begins with how the result counted, and ends with the way to the lesson. Both are Markdown. */
  end(result: Attempt, language: Language): { counted: string; study: string; following: Following };
}

export class OpenExercise implements Extension {
  readonly id: string;
  readonly mode: Mode;
  readonly exercise: PlayedExercise;
  readonly frame: ExerciseFrame;

  constructor(exercise: ExerciseHead, frame: ExerciseFrame) {
    const { mode, series } = frame.place;
    this.id = series;
    this.mode = { kind: 'exercise', policy: POLICIES[mode] };
    this.exercise = { ...exercise, mode };
    this.frame = frame;
  }

  viewOf(step: LessonView, language: Language, play: PlayFacts): LessonView {
    return exerciseView(step, play, this.frame, language);
  }
}

function exerciseView(
  step: LessonView,
  { hasBegun, hasUsedView, lesson, result }: PlayFacts,
  { end, explainedBy, place }: ExerciseFrame,
  language: Language,
): LessonView {
  const goals = hasBegun ? step.goals : step.goals.map((goal) => ({ ...goal, detail: '' }));
  const words = practiceWords[language];
  const { policy } = step.mode;
  const mode: SeriesMode = { kind: 'exercise', policy, place, areViewsHelp: !result && !hasUsedView };
  const wording = {
    yourTurn: policy.offersHelp ? words.yourTurn : words.placement.yourTurn,
    position: { index: place.index, count: place.count, label: words.place(place.index + 1, place.count) },
    noSolution: words.settled,
  };
  const view = { ...step, goals, mode, wording };
  if (!result) return { ...view, commands: [] };
  const ask = lesson.steps[0]?.ask;
  const settled = ask ? { ...view, needsHelp: false, canHint: false } : view;
  const answer = words.answer(lesson.texts[language].options[`task/${ask?.answer}`] ?? '');
  if (view.kind !== 'debrief') {
    const showsAnswer = ask !== undefined && result.outcome === 'solution' && view.stepIndex > 0;
    return showsAnswer ? { ...settled, text: `${answer}\n\n${view.text}` } : settled;
  }
  const { counted, following, study } = end(result, language);
  const atEnd: SeriesMode = { ...mode, following };
  const hasMissed = ask !== undefined && result.outcome !== 'unaided' && result.outcome !== 'hint';
  const text = [counted, hasMissed ? `${answer} ${view.text}` : view.text, study].join('\n\n').trim();
  const remarks = view.remarks.filter(({ kind }) => kind !== 'shortCut' && kind !== 'setback');
  return {
    ...settled,
    text,
    goals: [],
    remarks,
    isFinished: true,
    explainedBy,
    mode: atEnd,
    wording: { ...wording, atEnd: following.title },
  };
}
