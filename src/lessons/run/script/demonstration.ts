/** The commands an expert types at each step of a lesson, for demonstrations. */

import { hasScriptEnded } from '../../../shell/laptop/prompt/script-end.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { solutionAt, stepsBetween, taskFor } from '../../format/lesson/tasks.ts';
import type { Prepared } from '../../start/prepare.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import { isSlowly } from '../../texts/slowly.ts';
import { passTime } from './pass-time.ts';
import { leaveInputFor, runUnattended } from './unattended.ts';

/** Pause between two commands, for reading the output. */
export const readingSeconds = 3;
/** Give up on a goal after this virtual time: controllers retry after at most 1000 s. */
export const goalLimitUs = 1_200_000_000;

/** Runs a command in the lesson's shell, then lets the time pass in which a person reads its output. @param write  gets the prompt, the command and the output */
export async function demonstrate(prepared: Prepared, line: string, write: (text: string) => void): Promise<void> {
  if (hasScriptEnded(prepared.world.kernel.state)) return;
  await leaveInputFor(prepared, line);
  write(`${prepared.shell.prompt()}${line}\n`);
  if (isSlowly(line)) return;
  write((await runUnattended(prepared, line)).output);
  await passTime(prepared, readingSeconds * 1_000_000);
}

export function textCommandsAt({ steps, texts }: Lesson, index: number, language: Language): readonly string[] {
  return commandsIn(texts[language].steps[steps[index]?.id ?? ''] ?? '');
}

/** The commands of a step's script that must run because its task builds on them. */
export function requiredCommandsAt(lesson: Lesson, index: number, language: Language): readonly string[] {
  return taskFor(lesson, index).needsEarlierSteps ? scriptOf(lesson, index, language) : [];
}

/** The commands of a step's text, without those that open an editor and wait for a person. */
export function scriptOf(lesson: Lesson, index: number, language: Language): readonly string[] {
  return textCommandsAt(lesson, index, language).filter((line) => !opensEditor(line));
}

export function opensEditor(line: string): boolean {
  return /^(ssh (-t )?\S+ )?(nano|vim?|kubectl edit|systemctl edit) /.test(line);
}

/** A fix follows the required commands of its step. Commands that the fix also contains run only once, in the fix's order. */
export function afterText(lesson: Lesson, index: number, fix: readonly string[], language: Language): string[] {
  return [...requiredCommandsAt(lesson, index, language).filter((line) => !fix.includes(line)), ...fix];
}

/** @returns the first solution at a task, otherwise the commands in the step's text */
export function commandsAt(lesson: Lesson, index: number, language: Language): readonly string[] {
  const solution = solutionAt(lesson, index);
  if (taskFor(lesson, index).needsEarlierSteps) return afterText(lesson, index, solution ?? [], language);
  return solution ?? textCommandsAt(lesson, index, language);
}

/** The commands of a learner who follows the step, and solves its task with the first solution. */
export function followedCommandsAt(lesson: Lesson, index: number): readonly string[] {
  // All languages show the same commands.
  return commandsAt(lesson, index, 'en').filter((line) => !opensEditor(line));
}

/** Like `commandsAt`, but before a question with evidence it returns all commands up to the repair, because one of them prints the evidence. */
export function commandsBeforeAnswer(lesson: Lesson, index: number, language: Language): readonly string[] {
  const hasEvidence = (lesson.steps[index]?.ask?.evidence.length ?? 0) > 0;
  const task = taskFor(lesson, index);
  // Commands that the task builds on may change something, so they must not run early.
  const later = hasEvidence && !task.needsEarlierSteps ? stepsBetween(index, task.step) : [];
  return [index, ...later].flatMap((step) => commandsAt(lesson, step, language));
}

/** All commands of a lesson by step, as a presenter plays them: from the texts and speaker notes, and the first solution where a repair is needed. */
export function demonstrationOf(lesson: Lesson, language: Language): readonly (readonly string[])[] {
  const typed = new Set<string>();
  return lesson.steps.map(({ id }, index) => {
    const lines = commandsAt(lesson, index, language);
    // Solutions start from the beginning of the lesson; skip the commands that earlier steps have typed.
    const first = lines === lesson.solutions[0] ? lines.findIndex((line) => !typed.has(line)) : 0;
    const shown = [...lines.slice(Math.max(0, first)), ...commandsIn(lesson.texts[language].notes?.[id] ?? '')];
    for (const line of shown) typed.add(line);
    return shown;
  });
}

/** Whether a line changes only the shell: its machine, its directory, a variable or a function. */
export function movesShell(line: string): boolean {
  return /^(ssh \S+$|sudo -[is]$|(sudo )?(su( -)?|bash)$|exit$|cd\b[^;&|]*$|(alias|export|declare|unset|set --) |[\w:.-]+ \(\) \n|\w+=(\S*|"?\$\(.*\)"?|\$?'[^']*'|"[^"]*")$)/.test(
    line,
  );
}

/** The lines that bring a new shell to where the required commands before this step have led. */
export function shellMovesUpTo(lesson: Lesson, index: number): string[] {
  return stepsBetween(-1, index)
    .flatMap((step) => (lesson.demo ? scriptOf : requiredCommandsAt)(lesson, step, 'en'))
    .filter(movesShell);
}
