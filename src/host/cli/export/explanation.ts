/** A lesson's steps as HTML, with their answers and solutions, for a handout and for the lesson's page. It needs no cluster. */
import { sentenceToKeep } from '../../../lessons/cure.ts';
import type { WrittenLesson } from '../../../lessons/lesson.ts';
import { optionOrder } from '../../../lessons/option-order.ts';
import { solutionAt } from '../../../lessons/tasks.ts';
import { escaped } from '../../../sim/lib/schema/plain-text.ts';
import { type Language, textFor } from '../../../ui/tutor/text/language.ts';
import { commands, html, inline } from './html.ts';

export function explanationOf(lesson: WrittenLesson, language: Language): string {
  const words = lesson.texts[language];
  const { learning, lesson: text } = textFor(language);
  const steps = lesson.steps.map(({ id, ask }, index) => {
    const solution = solutionAt(lesson, index);
    const options = optionOrder(lesson, { id, ask }, lesson.world.seed).map((option) => {
      const isAnswer = option === ask?.answer;
      const reply = words.replies?.[`${id}/${option}`];
      const why = reply === undefined ? '' : `<br><small>✗ ${inline(reply)}</small>`;
      return `<li${isAnswer ? ' class="answer"' : ''}>${isAnswer ? '✓ ' : ''}${inline(words.options[`${id}/${option}`] ?? option)}${why}</li>`;
    });
    return [
      `<h2>${escaped(text.step(index + 1, lesson.steps.length))}</h2>`,
      html(words.steps[id] ?? ''),
      options.length === 0 ? '' : `<ol>${options.join('')}</ol>`,
      solution ? `<p>${escaped(learning.solution)}:</p>${commands(solution)}` : '',
    ].join('\n');
  });
  return [...steps, html(sentenceToKeep(words))].join('\n');
}
