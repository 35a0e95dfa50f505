/** The commands an expert types at each step of a lesson, for demonstrations. */

import type { Lesson, LessonLanguage } from './lesson.ts';
import type { Prepared } from './start/prepare.ts';
import { isSequence, nextTask, solutionAt } from './tasks.ts';
import { commandsIn } from './texts/commands-in.ts';

/** Pause between two commands, for reading the output. */
export const readingSeconds = 3;
/** Give up on a goal after this virtual time: controllers retry after at most 1000 s. */
export const goalLimitUs = 1_200_000_000;

/** Runs a command in the lesson's shell, then lets the time pass in which a person reads its output. @param write  gets the prompt, the command and the output */
export async function demonstrate(
  { shell, world }: Prepared,
  line: string,
  write: (text: string) => void,
): Promise<void> {
  write(`${shell.prompt()}${line}\n`);
  await shell.run(line, write, new AbortController().signal);
  world.advance(readingSeconds * 1_000_000);
}

/** The commands of a step's text, without those that open an editor and wait for a person. */
export function scriptOf({ steps, texts }: Lesson, index: number, language: LessonLanguage): readonly string[] {
  const opensEditor = /^(ssh (-t )?\S+ )?(nano|vim?|kubectl edit|systemctl edit) /;
  return commandsIn(texts[language].steps[steps[index]?.id ?? ''] ?? '').filter((line) => !opensEditor.test(line));
}

/** In a sequence, a fix follows the commands of its step's text. Those that it has itself run only once, in its order. */
export function afterText(lesson: Lesson, index: number, fix: readonly string[], language: LessonLanguage): string[] {
  return [...scriptOf(lesson, index, language).filter((line) => !fix.includes(line)), ...fix];
}

/** @returns the first solution at a task, otherwise the commands in the step's text */
export function commandsAt(lesson: Lesson, index: number, language: LessonLanguage): readonly string[] {
  const solution = solutionAt(lesson, index);
  if (isSequence(lesson)) return afterText(lesson, index, solution ?? [], language);
  return solution ?? commandsIn(lesson.texts[language].steps[lesson.steps[index]?.id ?? ''] ?? '');
}

/** Like `commandsAt`, but before a question with evidence it returns all commands up to the repair, because one of them prints the evidence. */
export function commandsBeforeAnswer(lesson: Lesson, index: number, language: LessonLanguage): readonly string[] {
  const hasEvidence = (lesson.steps[index]?.ask?.evidence.length ?? 0) > 0;
  // In a sequence, the commands of later steps may change something.
  if (!hasEvidence || isSequence(lesson)) return commandsAt(lesson, index, language);
  const repair = nextTask(lesson, 0);
  const last = repair > index ? repair : index + 1;
  return Array.from({ length: last - index }, (_, step) => commandsAt(lesson, index + step, language)).flat();
}

/** All commands of a lesson by step, as a presenter plays them: from the texts and speaker notes, and the first solution where a repair is needed. */
export function demonstrationOf(lesson: Lesson, language: LessonLanguage): readonly (readonly string[])[] {
  const typed = new Set<string>();
  return lesson.steps.map(({ id }, index) => {
    const lines = commandsAt(lesson, index, language);
    // Solutions start from the beginning of the lesson; skip the commands that earlier steps have typed.
    const first = lines === lesson.solutions[0] ? lines.findIndex((line) => !typed.has(line)) : 0;
    const shown = [...lines.slice(Math.max(0, first)), ...commandsIn(lesson.texts[language].notes[id] ?? '')];
    for (const line of shown) typed.add(line);
    return shown;
  });
}

/** Whether a line changes only the shell: its machine, its directory or a variable. */
export function movesShell(line: string): boolean {
  return /^(ssh \S+$|exit$|cd\b[^;&|]*$|alias |export |\w+=(\S*|\$\(.*\))$)/.test(line);
}

/** The lines that bring a new shell to where the steps of a sequence before this one have led. */
export function shellMovesUpTo(lesson: Lesson, index: number): string[] {
  const earlier = isSequence(lesson) ? lesson.steps.slice(0, index) : [];
  return earlier.flatMap((_, at) => scriptOf(lesson, at, 'en')).filter(movesShell);
}
