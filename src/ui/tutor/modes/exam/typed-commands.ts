/** The command lines that a practice exam handles or refuses, and its answers. */

import { fail, type ShellCommand } from '../../../../shell/laptop/context/command.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { readWord } from '../../core/tutor-words.ts';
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
