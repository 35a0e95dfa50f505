/** The command lines that a practice exam handles or refuses, and its answers. */

import type { ReviewRequest } from '../../../../lessons/exam/review.ts';
import { fail, type ShellCommand } from '../../../../shell/laptop/command.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { literal } from '../../../words/markdown.ts';
import { readWord } from '../../core/tutor-words.ts';
import type { ExamNotice } from '../../saving/exam/exam-store.ts';
import type { SavedSitting } from '../../saving/exam/sitting-file.ts';
import { saveWords } from '../../saving/save-words.ts';
import { reviewWords } from '../lesson/review-words.ts';
import { type ExamTaskView, stateOfTask } from './exam-view.ts';
import { type ExamWords, examWords } from './words.ts';

/**
 * @param isOutermost  whether the line is typed at the prompt of the first shell, where `exit` asks to end the exam
 * @returns what follows `exam` in a command line such as `exam next`, which the word `next` also means; undefined for any other command
 */
export function examWordOf(line: string, isOutermost: boolean): string | undefined {
  if (isOutermost && /^\s*(exit( +\d+)?|logout)\s*$/.test(line)) return 'end';
  const command = readWord(line)?.word.command;
  if (command === 'next' || command === 'back') return command;
  return /^\s*exam(\s.*|)$/.exec(line)?.[1]?.trim();
}

/** The simulator's own commands that reveal or remove a fault. */
const AIDS = ['why', 'explain', 'trace', 'fault', 'rewind', 'fork'];

/** @param language  by default, that of the shell. @returns commands that take the place of the aids in the exam's shell */
export function disabledAids(language?: Language): ShellCommand[] {
  return AIDS.map((name) => ({
    name,
    run: (_args, io) => fail(io, examWords[language ?? io.memory.language()].noAid(name)),
  }));
}

/** @returns all that a task tells, as Markdown: where to work, the situation and what to do, but not its title */
export function taskMarkdown(
  { task, weight }: Pick<ExamTaskView, 'task' | 'weight'>,
  language: Language,
  { withGoals = true } = {},
): string {
  const exam = examWords[language];
  const { situation, goals, changes } = task.texts[language];
  const place = exam.place(weight, task.host, task.namespace ?? '');
  const parts = withGoals ? Object.values(goals).map((goal) => `- ${goal}`) : [];
  const lately = changes.length === 0 ? '' : `**${exam.lately}** ${changes.map(literal).join('  \n')}`;
  return [`${place}  \n${situation}`.trim(), parts.join('\n'), lately].join('\n\n').trim();
}

/** The answer to the command `exam`. */
export function taskListLines(tasks: readonly ExamTaskView[], at: number, exam: ExamWords): string[] {
  return tasks.map(
    (task, index) => `${index === at ? '▸' : ' '} ${String(index + 1).padStart(2)}  ${exam.state[stateOfTask(task)]}`,
  );
}

/** @returns the command to type again, after a line that has asked to end the exam */
export const endCommandOf = (line: string): string => /^\s*(exit|logout)/.exec(line)?.[1] ?? 'exam end';

/** @param how  the key or command that ends the exam when it is used again */
export function endWarning(tasks: readonly ExamTaskView[], how: string, exam: ExamWords): string {
  const untouched = tasks.filter(({ isBegun }) => !isBegun);
  return exam.endAgain(untouched.length, tasks.filter(({ isFlagged }) => isFlagged).length, how);
}

/** @returns a sentence that names the last sitting, with its score or the time that is left */
export function describeSitting({ certificate, leftMs, percent, tasks }: SavedSitting, exam: ExamWords): string {
  const name = exam.shortSize(certificate, tasks.length);
  return percent === undefined ? exam.unfinished(name, Math.ceil(leftMs / 60_000)) : exam.lastResult(name, percent);
}

export function describeExamNotice(notice: ExamNotice, language: Language): string {
  const [exam, save] = [examWords[language], saveWords[language]];
  switch (notice.kind) {
    case 'unopened':
      return `${notice.task === undefined ? exam.unopened : exam.taskUnopened(notice.task)} ${save.keptAside(notice.aside)}`;
    case 'lost':
      return save.notCarriedOver(notice.lost);
    case 'unsaved':
      return save.unsaved(notice.problem);
    case 'saved':
      return save.savedNow;
  }
}

/** The header and the text of a graded task whose cluster is opened again. @param number  from 1 */
export function reviewTexts(sat: ReviewRequest['sat'], number: number): ReviewRequest['words'] {
  return (language) => ({
    title: reviewWords[language].title(number),
    subject: sat.task.texts[language].title,
    // The screen shows the goals itself, each with its state.
    text: taskMarkdown(sat, language, { withGoals: false }),
  });
}
