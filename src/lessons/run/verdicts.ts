/**
 * Verdicts on answers: whether an answer was right given what the learner had seen, and when to show that. Never before the learner can see
 * the outcome, and at the latest where the lesson explains it. If the commands that test a prediction did not run, or the learner
 * repaired the cluster before them, the learner is told what the script leads to, and the prediction gets no mark.
 */

import type { Lesson, Question } from '../format/lesson/lesson.ts';
import { hasGoals } from '../format/lesson/tasks.ts';
import { commandsIn } from '../texts/commands-in.ts';
import { isSlowly } from '../texts/slowly.ts';
import type { LessonPlay } from './lesson-play.ts';
import { unsolved } from './run-state.ts';

export interface Verdict {
  /** Id of the question's step. */
  readonly stepId: string;
  readonly chosen: string;
  readonly answer: string;
  readonly isRight: boolean;
  /** The printed line that shows it; '' if there is none. */
  readonly seen: string;
  /** Why a prediction gets no mark: its commands did not run, or they did not show the outcome. */
  readonly unmarked?: 'overtaken' | 'untried' | undefined;
}

/** @returns the verdict on this step's answer; undefined without an answer, or if it gets no mark */
export function verdictOn(run: LessonPlay, stepId: string): Verdict | undefined {
  const index = run.lesson.steps.findIndex(({ id }) => id === stepId);
  const ask = run.lesson.steps[index]?.ask;
  const chosen = run.state.answers[stepId];
  if (ask === undefined || chosen === undefined || whyUnmarked(run, index)) return undefined;
  const other = ask.also.find(({ answer }) => answer === chosen);
  const seenEarlier = other && run.saw(other.evidence);
  const isRight = chosen === ask.answer || seenEarlier !== undefined;
  const seen = seenEarlier ?? (isHypothesis(ask) ? run.seen(ask) : run.shown(ask)) ?? '';
  return { stepId, chosen, answer: isRight ? chosen : ask.answer, isRight, seen };
}

/** A hypothesis gets its verdict once the evidence has been printed. Until then, the learner may choose again. */
export function isDecided(run: LessonPlay, stepId: string): boolean {
  return (verdictOn(run, stepId)?.seen ?? '') !== '';
}

/** @returns the verdict by the script, for an answer that has none in this cluster */
function verdictByScript(run: LessonPlay, askedAt: number): Verdict | undefined {
  const { ask, id = '' } = run.lesson.steps[askedAt] ?? {};
  const chosen = run.state.answers[id];
  if (ask === undefined || chosen === undefined) return undefined;
  const { answer } = ask;
  return { stepId: id, chosen, answer, isRight: chosen === answer, seen: '', unmarked: whyUnmarked(run, askedAt) };
}

function whyUnmarked(run: LessonPlay, askedAt: number): Verdict['unmarked'] {
  const { lesson, state } = run;
  const { id = '', ask } = lesson.steps[askedAt] ?? {};
  if (ask === undefined || !hasExperiment(lesson, askedAt)) return undefined;
  const at = observedAt(lesson, askedAt);
  if (state.overtaken.includes(id)) return 'overtaken';
  if (ask.testedBy !== undefined) return run.holds(ask.testedBy) ? undefined : 'untried';
  const command = showingCommand(lesson, askedAt);
  const isUnseen = ask.shownBy.length > 0 && run.shown(ask) === undefined;
  if (isUnseen && command !== undefined && run.hasRun(command)) return 'overtaken';
  const isPassed =
    at === lesson.steps.length - 1 ? state.farthest === at && isUnseen : state.farthest > at && !hasShown(run, askedAt);
  return isPassed ? 'untried' : undefined;
}

/** False for a hypothesis, and for a question for thought, which the last step answers in words. */
export function hasExperiment(lesson: Lesson, askedAt: number): boolean {
  const ask = lesson.steps[askedAt]?.ask;
  if (ask === undefined || isHypothesis(ask)) return false;
  const at = observedAt(lesson, askedAt);
  return ask.shownBy.length > 0 || ask.testedBy !== undefined || at < lesson.steps.length - 1;
}

/** @returns the ids of the predictions about the broken cluster whose outcome the learner has not seen yet */
export function awaitedPredictions(run: LessonPlay): readonly string[] {
  const { steps } = run.lesson;
  const repair = steps.findIndex(hasGoals);
  return steps.flatMap(({ id, ask }, index) => {
    if (ask === undefined || isHypothesis(ask) || observedAt(run.lesson, index) >= repair) return [];
    return run.state.answers[id] !== undefined && hasShown(run, index) ? [] : [id];
  });
}

/** A prediction whose experiment is the commands of a step. */
export interface Experiment {
  readonly ask: Question;
  readonly step: number;
  /** The last of those commands. */
  readonly command: string;
}

/** @returns the experiments of the predictions that the learner has made, and whose outcome they have not seen */
export function openExperiments(run: LessonPlay): Experiment[] {
  const { lesson, state } = run;
  return lesson.steps.flatMap(({ ask, id }, askedAt) => {
    if (ask === undefined || state.answers[id] === undefined || isHypothesis(ask)) return [];
    const [step, command] = [observedAt(lesson, askedAt), showingCommand(lesson, askedAt)];
    return command === undefined || hasGoals(lesson.steps[step]!) || hasShown(run, askedAt)
      ? []
      : { ask, step, command };
  });
}

/** @returns the verdicts on earlier answers to show on this page. The last page has all, because the learner may have skipped a verdict's own page */
export function verdictsAt(run: LessonPlay, index: number): readonly Verdict[] {
  const { steps } = run.lesson;
  return steps.slice(0, index).flatMap(({ id, ask }, from) => {
    if (ask === undefined) return [];
    const at = observedAt(run.lesson, from);
    const isOut = hasShown(run, from);
    const isLast = index === steps.length - 1;
    // Without having seen the outcome, the learner gets the verdict on the next page, or with an open task on the last one.
    const isLate = !isOut && index === at + 1 && unsolved(steps[at]?.goals ?? [], run.state).length === 0;
    const isDue = (index === at && isOut) || isLate || isLast;
    return isDue ? (verdictOn(run, id) ?? verdictByScript(run, from) ?? []) : [];
  });
}

/** @param askedAt  index of the question's step @returns the index of the step that shows its outcome */
export function observedAt({ steps }: Pick<Lesson, 'steps'>, askedAt: number): number {
  const ask = steps[askedAt]?.ask;
  const at = steps.findIndex(({ id }) => id === ask?.observeAt);
  return at >= 0 ? at : ask !== undefined && isHypothesis(ask) ? steps.length - 1 : askedAt;
}

/** @returns by step, the indexes of the questions that a talk or a printed lesson answers after that step's commands */
export function answeredQuestionsOf(lesson: Lesson): number[][] {
  const questions = lesson.steps.map((): number[] => []);
  for (const [askedAt, { ask }] of lesson.steps.entries())
    if (ask) questions[answeredAt(lesson, askedAt, ask)]?.push(askedAt);
  return questions;
}

/** The repair gives the cause away, so a hypothesis waits only for commands before it. */
function answeredAt(lesson: Lesson, askedAt: number, ask: Question): number {
  const { steps } = lesson;
  const at = Math.max(askedAt, observedAt(lesson, askedAt));
  if (!isHypothesis(ask)) return at;
  const isBeforeRepair = at < steps.length - 1 && !steps.slice(askedAt, at + 1).some(hasGoals);
  return isBeforeRepair && showingCommand(lesson, askedAt) !== undefined ? at : askedAt;
}

export function isHypothesis({ evidence }: Question): boolean {
  return evidence.length > 0;
}

/** True if the learner has seen the outcome by now. */
export function hasShown(run: LessonPlay, askedAt: number): boolean {
  const { steps } = run.lesson;
  const index = observedAt(run.lesson, askedAt);
  const [ask, step] = [steps[askedAt]?.ask, steps[index]];
  if (ask === undefined || step === undefined || index === steps.length - 1) return true;
  const command = showingCommand(run.lesson, askedAt);
  // A task may begin with the command that shows the outcome.
  if (command !== undefined && ask.shownBy.length > 0 && run.shown(ask) !== undefined) return true;
  if (hasGoals(step)) return step.goals.every((goal) => run.state.solved.includes(goal));
  if (isHypothesis(ask)) return run.seen(ask) !== undefined;
  if (ask.shownBy.length > 0) return run.shown(ask) !== undefined;
  return command === undefined || run.hasRun(command);
}

/** The last command of the step that shows the outcome of a question. */
export function showingCommand(lesson: Lesson, askedAt: number): string | undefined {
  const id = lesson.steps[observedAt(lesson, askedAt)]?.id ?? '';
  // All languages show the same commands.
  return commandsIn(lesson.texts.en.steps[id] ?? '').findLast((line) => !isSlowly(line));
}
