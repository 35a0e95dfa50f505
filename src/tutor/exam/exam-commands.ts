/** The command lines that a practice exam handles before the shell sees them, and its answers. */
import type { Lesson, LessonLanguage, Predicate } from '../../lessons/lesson.ts';
import type { Text } from '../text/en.ts';
import { readWord } from '../words.ts';
import { type ExamTaskView, stateOfTask } from './exam-state.ts';

/** @returns what follows `exam` in a command line such as `exam next`, which the word `next` also means; undefined for any other command */
export function examWordOf(line: string): string | undefined {
  const command = readWord(line)?.word.command;
  if (command === 'next' || command === 'back') return command;
  return /^\s*exam(\s.*|)$/.exec(line)?.[1]?.trim();
}

/** Where a command can begin: also in a substitution, and behind a keyword or a wrapper. */
const aid =
  /(^|[;&|({`!])\s*((\w+=\S*|if|then|else|do|while|until|time|sudo|env|command|exec|watch|eval|fork|(ba)?sh -c)\s+)*(why|fault|trace)($|[\s;&|)`<>])/m;

/** Whether the line uses one of the simulator's own commands that reveal or remove a fault. */
export function isForbiddenAid(line: string): boolean {
  // Quoted text is no command, unless it is a script or has a substitution.
  const commands = line.replace(/(sh -c |eval |fork )?('[^']*'|"[^"]*")/g, (_, runner, quoted: string) =>
    runner || /^".*(\$\(|`)/s.test(quoted) ? `;${quoted.slice(1, -1)};` : "''",
  );
  return aid.test(commands);
}

/** @returns the goals of a task, as Markdown */
export function goalsOfTask({ goals, texts }: Lesson, language: LessonLanguage): string[] {
  return Object.entries(goals).map(
    ([id, { predicate }]) => `${texts[language].goals[id] ?? id}${requestOf(predicate)}`,
  );
}

/** A goal speaks of its story, such as a door that opens. Without the lesson's pages, the learner needs the request that tests it. */
function requestOf(predicate: Predicate): string {
  const isRequest = predicate.kind === 'reach' || predicate.kind === 'share';
  return isRequest ? ` (\`${predicate.from}\` → \`${predicate.to}\`)` : '';
}

/** The answer to the command `exam`. */
export function taskListLines(tasks: readonly ExamTaskView[], at: number, { exam }: Text): string[] {
  return tasks.map(
    (task, index) => `${index === at ? '▸' : ' '} ${String(index + 1).padStart(2)}  ${exam.state[stateOfTask(task)]}`,
  );
}

/** @param how  the key or command that ends the exam when it is used again */
export function endQuestion(tasks: readonly ExamTaskView[], how: string, { exam }: Text): string {
  const untouched = tasks.filter(({ isBegun }) => !isBegun);
  return exam.endAgain(untouched.length, tasks.filter(({ isFlagged }) => isFlagged).length, how);
}
