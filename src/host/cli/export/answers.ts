/** The right answers in a printed lesson. As in a talk, each comes after its experiment. */

import type { Question, WrittenLesson } from '../../../lessons/format/lesson/lesson.ts';
import { answeredQuestionsOf } from '../../../lessons/run/verdicts.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { printedStepsOf } from './printed-steps.ts';

interface PrintedAnswer {
  readonly ask: Question;
  /** It answers the question of this same step. */
  readonly isOwn: boolean;
  /** Markdown. */
  readonly text: string;
}

/** @returns by step, the answers that follow its commands */
export function answersOf(lesson: WrittenLesson, language: Language): PrintedAnswer[][] {
  const { steps, texts } = lesson;
  const printed = printedStepsOf(lesson, language);
  return answeredQuestionsOf(lesson).map((questions, index) =>
    questions.flatMap((askedAt) => {
      const { ask, id } = steps[askedAt] ?? {};
      if (!ask) return [];
      const option = texts[language].options[`${id}/${ask.answer}`] ?? ask.answer;
      // Below a later question, the answer must say to which step it belongs.
      const isAmbiguous = steps.slice(askedAt + 1, index + 1).some((step) => step.ask);
      const origin = isAmbiguous ? `${printed[askedAt]?.place}: ` : '';
      return { ask, isOwn: askedAt === index, text: `✓ ${origin}${option}` };
    }),
  );
}
