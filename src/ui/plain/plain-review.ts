/** The result of an exam in the plain tutor. The plain exam has printed its pages, so this only offers the clusters of its tasks. */

import type { AppChannel, ViewModel } from '../tutor/app/views/view-model.ts';
import { readWord } from '../tutor/core/tutor-words.ts';
import { examResultOf } from '../tutor/modes/exam/pages.ts';
import { plainTexts } from './words.ts';

export function reviewLines(model: ViewModel): string[] {
  const tasks = examResultOf(model).tasks.map(({ number, percent, title }) => `${number}. ${title}, ${percent} %.`);
  return [...tasks, plainTexts[model.state.language].chooseTask];
}

/** A number opens the cluster of that task. */
export function atResult(line: string, tutor: AppChannel): void {
  const task = examResultOf(tutor.model()).tasks[Number(line) - 1];
  if (task) {
    tutor.send({ type: 'exam.turned', page: task.number });
    tutor.give('examReview');
  } else if (line === 'q' || line === 'exit' || readWord(line)?.word.command === 'quit') tutor.give('quit');
  else tutor.say(plainTexts[tutor.state.language].chooseTask);
}
