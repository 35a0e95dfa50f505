/** Adds the command `exam` to the shell of a task. */

import { isOutermost } from '../../../../shell/laptop/terminals/place.ts';
import type { TutorShell } from '../../../cluster/tutor-shell.ts';
import type { ExamChannel } from './exam.machine.ts';
import type { ExamView } from './exam-view.ts';
import { endCommandOf, endWarning, examWordOf, taskListLines } from './typed-commands.ts';
import { examWords } from './words.ts';

/** @param onCommand  is called after each line that the shell has run itself */
export function withExamCommand(shell: TutorShell, tutor: ExamChannel, onCommand: () => void): TutorShell {
  /** `exam end` asks first, and ends the exam when it is the next line too. */
  let hasAskedToEnd = false;
  return {
    ...shell,
    async run(line, write, signal) {
      const word = examWordOf(line, isOutermost(shell.place()));
      const isConfirmed = hasAskedToEnd;
      hasAskedToEnd = word === 'end';
      if (word === undefined) return shell.run(line, write, signal).finally(onCommand);
      const { exam, state } = tutor.model();
      if (!exam) return 0;
      const words = examWords[state.language];
      const answers =
        word === 'end' && !isConfirmed ? [endWarning(exam.tasks, endCommandOf(line), words)] : obey(word, exam, tutor);
      for (const answer of answers) write(`${answer}\n`);
      return 0;
    },
  };
}

/** @returns the lines to print */
function obey(word: string, { tasks }: ExamView, tutor: ExamChannel): readonly string[] {
  const { page } = tutor.state.exam;
  const words = examWords[tutor.state.language];
  if (word === '') return taskListLines(tasks, page, words);
  if (word === 'end') tutor.send({ type: 'exam.handedIn' });
  else if (word === 'flag') tutor.send({ type: 'exam.flagged' });
  else if (word === 'task') tutor.send({ type: 'zoom.changed', isZoomed: false });
  else if (word === 'next') tutor.send({ type: 'exam.turned', page: page + 1 });
  else if (word === 'back') tutor.send({ type: 'exam.turned', page: page - 1 });
  else if (tasks[Number(word) - 1]) tutor.send({ type: 'exam.turned', page: Number(word) - 1 });
  else return [words.noTask(tasks.length)];
  return [];
}
