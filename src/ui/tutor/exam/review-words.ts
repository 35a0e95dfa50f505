/** The header and the text of a graded task whose cluster is opened again. */
import type { ReviewRequest } from '../../../lessons/exam/review.ts';
import type { SittingTask } from '../../../lessons/exam/sitting.ts';
import { textFor } from '../text/language.ts';
import { taskMarkdown } from './exam-commands.ts';

/** @param number  of the task, from 1 */
export function reviewWords(sat: SittingTask, number: number): ReviewRequest['words'] {
  return (language) => {
    const text = textFor(language);
    return {
      title: text.review.title(number),
      subject: sat.task.texts[language].title,
      // The screen shows the goals itself, each with its state.
      text: taskMarkdown(sat, language, text, { withGoals: false }),
    };
  };
}
