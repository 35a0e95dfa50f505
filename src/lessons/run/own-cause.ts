/** Asks `why` about each open goal, and finds the learner's own command among the origins that it proves. */
import { runInTurns } from '../../platform/next-turn.ts';
import { originsOf, worldWithout } from '../../shell/why/answer/why.lazy.ts';
import { isTooLargeToFork } from '../../shell/why/core/finding.ts';
import { indexOfInput, type World } from '../../sim/cluster/world.ts';
import { hashText } from '../../sim/kernel/hash.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { goalsUpTo, taskFor, tasksOf } from '../format/lesson/tasks.ts';
import { predicatesOf } from '../goals/goal-check.ts';
import { checkGoalIn } from '../goals/goals.ts';
import { whyQuestionsAbout } from '../goals/why-questions.ts';
import { commandsIn } from '../texts/commands-in.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { commandsEqualTo } from '../texts/same-command.ts';
import type { RecordedCommand } from './activity.ts';
import { focusOf, type RunState, unsolved } from './run-state.ts';
import { opensEditor } from './script/demonstration.ts';

export interface OwnCause {
  /** The key of this hint among the hints that were given. */
  readonly say: string;
  readonly line: string;
  /** The sentence of `why` about what the command has led to. */
  readonly effect: LocalizedText;
  /** The `why` command that shows the whole chain. */
  readonly look: string;
  /** How many times `undo` is needed to take the command back. */
  readonly undos: number;
}

/** After `undo`, another command may follow the same number of inputs. */
function keyOfCause({ inputs, line }: RecordedCommand): string {
  return `cause ${inputs} ${hashText(line)}`;
}

/** @returns the commands that the lesson has not asked for, and that no hint has named yet */
export function suspectsAmong(lesson: Lesson, state: RunState, changes: readonly RecordedCommand[]): RecordedCommand[] {
  const unnamed = changes.filter((command) => !state.hints.includes(keyOfCause(command)));
  const asked = unnamed.length === 0 ? [] : askedCommands(lesson, state);
  return unnamed.filter(({ line }) => commandsEqualTo(line, asked).length === 0);
}

/** The commands in the texts, hints and solutions so far. What the learner types into the editor of the open task is their own. */
function askedCommands(lesson: Lesson, { farthest, hints: given }: RunState): string[] {
  const { hints, steps } = lesson.texts.en;
  const task = taskFor(lesson, farthest);
  const inText = (markdown = '') => [...commandsIn(markdown), ...(markdown.match(/(?<=`)[^`\n]+ [^`\n]+(?=`)/g) ?? [])];
  const withoutEditors = (lines: string[]) => lines.filter((line) => !opensEditor(line));
  return [
    ...lesson.steps
      .slice(0, farthest + 1)
      .flatMap(({ id }, index) => (index === task.step ? withoutEditors(inText(steps[id])) : inText(steps[id]))),
    ...withoutEditors(given.flatMap((say) => inText(hints[say]))),
    ...tasksOf(lesson).flatMap(({ solutions, openFrom }) => (openFrom <= farthest ? solutions.flat() : [])),
  ];
}

/** @returns the goals of the task in focus that will not be met by waiting, and whose reason is not on the screen yet */
export function stuckGoals(lesson: Lesson, state: RunState): string[] {
  return unsolved(Object.keys(focusOf(lesson, state).goals), state).filter((id) => {
    const { expectedAt, reason, since } = state.goals[id] ?? {};
    return since === undefined && expectedAt === undefined && reason === undefined;
  });
}

/**
 * @param changes  the commands that `undo` takes back, oldest first
 */
export async function findOwnCause(
  real: World,
  lesson: Lesson,
  state: RunState,
  changes: readonly RecordedCommand[],
): Promise<OwnCause | undefined> {
  if (isTooLargeToFork(real.kernel.state)) return undefined;
  // The cluster runs on meanwhile.
  const world = real.fork();
  const suspects = suspectsAmong(lesson, state, changes);
  const predicates = stuckGoals(lesson, state).flatMap(
    (id) => predicatesOf(lesson, id)[state.goals[id]?.passed ?? 0] ?? [],
  );
  const questions = predicates.flatMap((predicate) => whyQuestionsAbout(world, predicate));
  // The answer about a request is the longest.
  questions.sort((a, b) => Number(a.about === 'request') - Number(b.about === 'request'));
  for (const question of new Map(questions.map((each) => [each.command, each])).values())
    for (const { input, effect } of await runInTurns(originsOf(world, question))) {
      const command = changes.find(
        ({ inputs, endInput = inputs }) =>
          indexOfInput(world, inputs) <= input && input < indexOfInput(world, endInput),
      );
      if (!command || !suspects.includes(command) || (await meetsGoal(world, lesson, state, input))) continue;
      const undos = changes.length - changes.indexOf(command);
      return { say: keyOfCause(command), line: command.line, effect, look: question.command, undos };
    }
  return undefined;
}

/** A task may ask the learner to break something, in any way that they like. Its goal then holds only because of this input. */
async function meetsGoal(world: World, lesson: Lesson, state: RunState, input: number): Promise<boolean> {
  const holds = async (copy: World, id: string) => (await checkGoalIn(copy, lesson, id)).met;
  const held: string[] = [];
  for (const id of goalsUpTo(lesson, state.farthest))
    if (state.solved.includes(id) && (await holds(world, id))) held.push(id);
  if (held.length === 0) return false;
  const other = await runInTurns(worldWithout(world, input));
  for (const id of held) if (!other || !(await holds(other, id))) return true;
  return false;
}
