/** An open lesson as an exercise: it offers no command before it has a result, can be skipped, and ends with how it counted. */
import type { Lesson } from '../../../lessons/lesson.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import type { OpenLesson } from '../lessons/open-lesson.ts';
import { createMemo } from '../memo.ts';
import { type Language, textFor } from '../text/language.ts';
import type { LessonRun, LessonView } from '../view.ts';
import type { PracticeView } from './practice-view.ts';

/** What the series says about its open exercise. */
export interface ExerciseFrame extends Pick<PracticeView, 'explainedBy' | 'series'> {
  readonly place: NonNullable<PracticeView['place']>;
  /** The last step begins with how the result counted, and ends with the way to the lesson. Both are Markdown. */
  end(result: Attempt, language: Language): { counted: string; study: string } & Pick<PracticeView, 'following'>;
}

export function createExerciseRun(lesson: Lesson, open: OpenLesson, frame: ExerciseFrame): LessonRun {
  const { run } = open;
  const { explainedBy, place, series } = frame;
  const ask = lesson.steps[0]?.ask;
  /** The open lesson takes the language of the last view for that of its shell. */
  let spoken: Language = 'en';
  const isAtEnd = ({ kind }: LessonView) => kind === 'debrief';
  const rightAnswer = (language: Language) =>
    textFor(language).practice.answer(lesson.texts[language].options[`task/${ask?.answer}`] ?? '');

  const framed = (view: LessonView, result: Attempt | undefined, language: Language): LessonView => {
    const practice = { series, place, canSkip: !isAtEnd(view) };
    if (!result) return { ...view, commands: [], practice };
    const settled = { ...view, ...(ask && { needsHelp: false, canHint: false }), practice };
    if (!isAtEnd(view)) {
      const showsAnswer = ask !== undefined && result.outcome === 'solution' && view.stepIndex > 0;
      return showsAnswer ? { ...settled, text: `${rightAnswer(language)}\n\n${view.text}` } : settled;
    }
    const { counted, following, study } = frame.end(result, language);
    const hasMissed = ask !== undefined && result.outcome !== 'unaided' && result.outcome !== 'hint';
    return {
      ...settled,
      text: [counted, `${hasMissed ? `${rightAnswer(language)} ` : ''}${view.text}`, study].join('\n\n').trim(),
      ...{ goals: [], shortCut: '', isFinished: true },
      practice: { ...practice, explainedBy, following },
    };
  };
  const skip = () => {
    open.giveUp();
    for (let step = run.view(spoken).stepIndex + 1; step < lesson.steps.length; step++) run.next();
  };

  const lastView = createMemo<LessonView>();
  const own: Partial<LessonRun> = {
    id: series,
    view(language) {
      spoken = language;
      const [view, result] = [run.view(language), open.attempt()];
      // The glossary's sentence on a term may be the very thing that is to be recalled.
      return lastView([view, result], () => framed({ ...view, newTerms: [] }, result, language));
    },
    skip,
    // The step after a question shows its commands, so nobody gets there and back without a result.
    next: () => (open.attempt() || run.view(spoken).kind === 'read' ? run.next() : skip()),
    peek() {
      run.peek();
      if (run.view(spoken).kind === 'predict') run.next();
    },
  };
  // The run has getters, which spreading would freeze.
  const exerciseRun: LessonRun = Object.assign(Object.create(run), own);
  return Object.defineProperty(exerciseRun, 'isFinished', { get: () => isAtEnd(run.view(spoken)) });
}
