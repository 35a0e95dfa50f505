/** What is left to do at a step. The machine's guards and the views ask the same questions. */
import { isSlowly } from '../../lessons/texts/slowly.ts';
import { placeOf, wayTo } from './coach/place.ts';
import type { TutorState } from './state.ts';
import type { LessonView } from './view.ts';
import type { ViewModel } from './view-model.ts';

type AtStep = Pick<TutorState, 'lesson' | 'reading'>;

export function isLastPage({ reading }: AtStep): boolean {
  return reading.page >= reading.pages.length - 1;
}

/** @returns the index of the first command up to this page that has not run; undefined if there is none */
export function dueCommand(state: AtStep): number | undefined {
  const { page, pages, ran } = state.reading;
  const commands = state.lesson?.commands ?? [];
  const [first, end] = [pages[page - 1] ?? 0, isLastPage(state) ? commands.length : (pages[page] ?? 0)];
  // The commands of a solution stand on no page.
  const from = state.lesson?.solution.length ? 0 : first;
  const index = commands.findIndex((_, at) => at >= from && at < end && !ran.includes(at));
  return index < 0 ? undefined : index;
}

/** @returns the index of the step's command that this line runs, if any */
export function commandRunBy({ lesson, reading }: AtStep, line: string): number | undefined {
  const compact = (text: string) => text.trim().replace(/\s+/g, ' ');
  const commands = lesson?.commands ?? [];
  const index = commands.findIndex((each, at) => !reading.ran.includes(at) && compact(each) === compact(line));
  if (index >= 0) return index;
  // An edited command still begins with the same two words.
  const start = (text = '') => compact(text).split(' ', 2).join(' ');
  return reading.offered !== undefined && start(commands[reading.offered]) === start(line)
    ? reading.offered
    : undefined;
}

/** `slowly` and `despacio` are one command, so a change of language does not make it due again. */
export function haveSameCommands(a: LessonView | undefined, b: LessonView | undefined): boolean {
  const textOf = (lesson: LessonView | undefined) =>
    lesson?.commands.map((line) => (isSlowly(line) ? 'slowly' : line)).join('\n');
  return textOf(a) === textOf(b);
}

export function isUnanswered(lesson: LessonView | undefined): boolean {
  return lesson?.question?.isOpen === true && lesson.question.chosen === undefined;
}

/** Whether a goal of this page is not met yet. */
export function hasOpenTask(lesson: LessonView | undefined): boolean {
  if (lesson?.kind === 'do') return !lesson.isStepDone;
  return lesson?.kind === 'debrief' && !lesson.isFinished;
}

/** Whether the open goals will be met without further action. */
export function needsOnlyTime(lesson: LessonView | undefined): boolean {
  if (!lesson || !hasOpenTask(lesson) || lesson.shortCut !== '') return false;
  const coming = lesson.goals.filter(
    ({ comesInSeconds, state }) => state === 'holding' || comesInSeconds !== undefined,
  );
  return coming.length > 0 && lesson.goals.every((goal) => goal.state !== 'open' || coming.includes(goal));
}

/** @returns the command that Enter offers: the step's next one or the way to its machine, or in the sandbox a first one until the user has run any */
export function commandOnOffer({ cluster, lesson, screen, state, terminal }: ViewModel): string | undefined {
  if (screen === 'lesson') {
    const index = dueCommand(state) ?? -1;
    const command = lesson?.commands[index];
    if (command === undefined || command === 'exit' || isSlowly(command) || !terminal || !cluster.facts) return command;
    return wayTo(lesson?.hosts?.[index], placeOf(terminal.prompt, cluster.facts.machines())) ?? command;
  }
  const isFirst = screen === 'sandbox' && terminal?.lastOutput === undefined;
  return isFirst ? (cluster.shell().firstCommand ?? 'kubectl get nodes') : undefined;
}
