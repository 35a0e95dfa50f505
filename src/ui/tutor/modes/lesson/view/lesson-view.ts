/** Creates the `StepView` of the current step for the screens. */

import { optionOrder } from '../../../../../lessons/format/lesson/option-order.ts';
import {
  goalsUpTo,
  hasGoals,
  isSymptomAlone,
  solutionAt,
  taskAhead,
  taskFor,
} from '../../../../../lessons/format/lesson/tasks.ts';
import type { GoalState } from '../../../../../lessons/goals/goal-state.ts';
import { type Disclosure, disclosed, localized } from '../../../../../lessons/goals/lack.ts';
import { lackWithout } from '../../../../../lessons/goals/unstated.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { textCommandsAt } from '../../../../../lessons/run/script/demonstration.ts';
import { orderRemarks } from '../../../../../lessons/run/step-remarks.ts';
import {
  hasExperiment,
  hasShown,
  isDecided,
  isHypothesis,
  observedAt,
  type Verdict,
  verdictOn,
  verdictsAt,
} from '../../../../../lessons/run/verdicts.ts';
import { commandsIn } from '../../../../../lessons/texts/commands-in.ts';
import type { LocalizedText } from '../../../../../lessons/texts/localized-text.ts';
import { timeOfChange } from '../../../../../lessons/texts/logged-change.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { TaskView } from '../../../../cluster/parts-view.ts';
import { clip } from '../../../../words/line.ts';
import { literal, quoted } from '../../../../words/markdown.ts';
import { nameOf } from '../../../core/tutor-words.ts';
import { hostAfter } from '../../../prompt/shell/place.ts';
import { progressOfCheck } from '../watchers/goal-watch.ts';
import { remarksOfRun, remarksWhileAway } from '../watchers/run-remarks.ts';
import { learningWords } from '../words/learning-words.ts';
import { splitQuestion } from './sentences.ts';
import type { StepView } from './step-view.ts';
import type { GoalView, QuestionView, VerdictView } from './task-view.ts';

/** Enough of a command to recognise it. */
const longestCommand = 70;
const microsecondsPerSecond = 1_000_000;

/**
 * @param farthest  index of the last step reached so far
 * @param fitted    takes the place of the task's solution. If it is empty, the learner only has to wait
 */
export function viewOf(run: LessonPlay, farthest: number, language: Language, fitted?: readonly string[]): StepView {
  const { lesson, state } = run;
  const text = lesson.texts[language];
  const step = lesson.steps[state.stepIndex];
  if (!step) throw new Error(`${lesson.id}: no step ${state.stepIndex}`);
  const isLast = state.stepIndex === lesson.steps.length - 1;
  // If the learner moved on early, keep showing the goals of the unfinished task.
  const passed = isLast
    ? Object.keys(lesson.goals)
    : lesson.steps.slice(0, state.stepIndex).flatMap(({ goals }) => goals);
  const due = hasGoals(step) ? step.goals : passed.filter((goal) => !state.solved.includes(goal));
  // An incident may be repaired on the page of its ticket, which has no goals of its own.
  const goals = text.ticket && state.stepIndex === 0 && isRepairUnderWay(run) ? Object.keys(lesson.goals) : due;
  // Hints disappear when the task is done; the solution stays on the task's page, to compare.
  const task = run.focus();
  const isExercise = !lesson.demo && Object.keys(lesson.goals).length === 0;
  const needsHelp = Object.keys(task.goals).some((goal) => !state.solved.includes(goal)) || isExercise;
  const lines = fitted?.length ? fitted : (task.solutions[0] ?? []);
  const solution = run.isSolutionShown() && (needsHelp || hasGoals(step)) ? lines : [];
  const hintInMs = run.hintInMs();
  const commands = solution.length > 0 ? solution : commandsIn(text.steps[step.id] ?? '');
  // The run follows the step's own commands and its own solution, but not one that was fitted or belongs to a skipped task.
  const isFitted = solution.length > 0 && solution.join('\n') !== solutionAt(lesson, state.stepIndex)?.join('\n');
  // A solution that needs no earlier step begins on the laptop.
  const isFromStart = solution.length > 0 && !taskFor(lesson, state.stepIndex).needsEarlierSteps;
  const typedBefore = lesson.steps
    .slice(0, isFromStart ? 0 : state.stepIndex + Number(solution.length > 0))
    .flatMap((_, index) => textCommandsAt(lesson, index, language))
    .filter((line) => !solution.includes(line));
  const isRevisited = state.stepIndex < farthest && solution.length === 0;
  // The changes came before the lesson, so they say nothing about a task that opens later.
  const showsChangeLog = state.stepIndex === 0 || (hasGoals(step) && taskFor(lesson, state.stepIndex).openFrom === 0);
  const changes = showsChangeLog ? (lesson.changeLog ?? []) : [];
  const ofRun = remarksOfRun(run, language, needsHelp || goals.length > 0);
  const { experiment, isAway } = run.timeline;
  const remarks = isAway
    ? remarksWhileAway(run, language)
    : orderRemarks([...ofRun, ...run.watchers.remarks(language)]);
  const setback = remarks.find((remark) => remark.kind === 'setback');
  // After a setback, Enter offers the solution once the learner is back.
  const offersNothing = setback ? solution.length > 0 : fitted?.length === 0;
  const offersRestart = offersNothing && setback?.needsRestart === true && lesson.review !== undefined;
  return {
    id: lesson.id,
    title: text.title,
    stepIndex: state.stepIndex,
    stepCount: lesson.steps.length,
    text: text.steps[step.id] ?? '',
    ...(lesson.demo?.images && { images: lesson.demo.images }),
    taskText: text.tasks?.[step.id],
    kind: step.ask ? 'predict' : hasGoals(step) ? 'do' : isLast ? 'debrief' : 'read',
    question: step.ask && questionOf(run, step.id, farthest, language),
    verdicts: verdictsAt(run, state.stepIndex).map((verdict) => verdictView(run, verdict, language)),
    goals: (experiment ? [] : goals).map((id) => (id === setback?.loss?.goal ? lostGoalOf : goalOf)(run, id, language)),
    remarks,
    changeLog: changes.map((change) => change[language]),
    changeTimes: changes.map((change) => timeOfChange(change, language)),
    catalogueMark: lesson.catalogueMark,
    hints: needsHelp ? run.currentHints().flatMap((key) => text.hints[key] ?? ownCauseHint(run, language)) : [],
    solution,
    commands: offersNothing ? [] : commands,
    hosts: commands.map((_, index) => hostAfter([...typedBefore, ...commands.slice(0, index)])),
    ...(offersRestart && { offersRestart, commands: [nameOf('restart', language)], hosts: [] }),
    isSecret: taskOf(run, farthest).isSecret,
    hasQuestionAhead: lesson.steps
      .slice(state.stepIndex)
      .some(({ ask, id }, ahead) => ask && !state.answers[id] && (ahead < 2 || isHypothesis(ask))),
    ranBefore: isRevisited
      ? commands.flatMap((line, index) => (run.holds([{ kind: 'run', text: line }]) ? [index] : []))
      : [],
    progress: isFitted ? [] : commands.map((_, index) => run.progressOf(index)),
    readTexts: lesson.steps.slice(0, farthest + 1).map(({ id }) => lesson.texts.en.steps[id] ?? ''),
    ...(experiment?.isRepair && { isRepairedInExperiment: true }),
    canHint: hintInMs === 0,
    hintInSeconds: Number.isFinite(hintInMs) ? Math.ceil(hintInMs / 1_000) : undefined,
    show: step.show,
    playsSlowly: step.slowly,
    isToWatch: step.slowly === true || step.waitFor !== undefined,
    isStepDone: run.isStepDone(),
    isSolved: run.isSolved(),
    needsHelp,
    isFinished: run.isFinished(),
  };
}

/** A follower learns the answer to a question when the speaker shows it to the room. An experiment proves no answer. */
export function withoutAnswers(step: StepView): StepView {
  const { question } = step;
  return { ...step, verdicts: [], question: question && { ...question, answer: undefined } };
}

/** @returns the index of the step after the last task, if the learner has solved the lesson before reaching that task */
export function stepAfterRepair(run: LessonPlay): number | undefined {
  const { steps } = run.lesson;
  const task = steps.findLastIndex(hasGoals);
  return run.isSolved() && run.state.farthest < task ? Math.min(task + 1, steps.length - 1) : undefined;
}

/** The map must not reveal the cause while the learner can still choose another suspect, or until the learner has repaired what was given as a symptom alone. */
export function taskOf(run: LessonPlay, farthest: number): TaskView {
  const { lesson, state } = run;
  const until = taskAhead(lesson, farthest)?.openTo ?? -1;
  const isOpen = goalsUpTo(lesson, until).some((id) => !state.solved.includes(id));
  const isUndecided = lesson.steps
    .slice(farthest, until + 1)
    .some(({ id, ask }) => ask !== undefined && isHypothesis(ask) && !isDecided(run, id));
  return { isOpen, isSecret: isOpen && (isUndecided || isSymptomAlone(lesson, farthest)) && !run.isSolutionShown() };
}

function questionOf(run: LessonPlay, stepId: string, farthest: number, language: Language): QuestionView | undefined {
  const { lesson, state } = run;
  const index = state.stepIndex;
  const ask = lesson.steps[index]?.ask;
  if (!ask) return undefined;
  const verdict = verdictOn(run, stepId);
  // A hypothesis gets its verdict once its evidence was printed; a prediction once its result can be seen.
  const at = observedAt(lesson, index);
  const isShown = isHypothesis(ask)
    ? isDecided(run, stepId)
    : at <= index || farthest > at || (farthest === at && hasShown(run, index));
  const isRevealed = verdict !== undefined && (isShown || run.isSolved());
  const seen = isHypothesis(ask) ? (verdict?.seen ?? run.seen(ask) ?? '') : undefined;
  return {
    options: optionOrder(lesson, { id: stepId, ask }, run.prepared.world.seed).map((id) => ({
      id,
      text: optionOf(run, stepId, id, language),
      place: ask.options.indexOf(id),
    })),
    chosen: state.answers[stepId],
    answer: isRevealed ? verdict.answer : undefined,
    reply: lesson.texts[language].replies?.[`${stepId}/${state.answers[stepId]}`],
    isOpen: state.answers[stepId] === undefined || (seen !== undefined && !isRevealed),
    seen,
  };
}

function verdictView(run: LessonPlay, verdict: Verdict, language: Language): VerdictView {
  const { stepId, chosen, answer, isRight, seen, unmarked } = verdict;
  const step = run.lesson.steps.findIndex(({ id }) => id === stepId);
  const isLate = run.state.stepIndex > step + 1;
  return {
    step,
    isPrediction: hasExperiment(run.lesson, step),
    chosen: optionOf(run, stepId, chosen, language),
    answer: optionOf(run, stepId, answer, language),
    isRight,
    reply: run.lesson.texts[language].replies?.[`${stepId}/${chosen}`],
    seen,
    ...(isLate && { question: askedIn(run.lesson.texts[language].steps[stepId] ?? '') }),
    ...(unmarked ? { unmarked } : { shownAt: observedAt(run.lesson, step) }),
  };
}

/** @returns undefined for a step whose text does not end in a question */
function askedIn(markdown: string): string | undefined {
  const [, asked] = splitQuestion(markdown);
  return asked.includes('?') ? asked : undefined;
}

function optionOf({ lesson }: LessonPlay, stepId: string, option: string, language: Language): string {
  return lesson.texts[language].options[`${stepId}/${option}`] ?? option;
}

/** Markdown. */
function ownCauseHint(run: LessonPlay, language: Language): string[] {
  const cause = run.ownCause();
  if (!cause) return [];
  const { ownCause, undo } = learningWords[language].setback;
  const named = ownCause(
    quoted(clip(cause.line, longestCommand)),
    literal(cause.effect[language].replace(/[.:]$/, '')),
    quoted(cause.look),
  );
  return [`${named} ${undo(cause.undos)}`];
}

/** A goal names only the symptom while the learner has to find the cause, and the wanted value only to a beginner. */
function disclosureOf(run: LessonPlay, { passed = 0, passedAtFirst = passed }: GoalState): Disclosure {
  const { mode, review } = run.lesson;
  if (review) return 'explained';
  // A beginner whose fix has removed the first symptom learns what else is wrong with it.
  if (taskOf(run, run.state.farthest).isSecret) return mode === 'learn' && passed > passedAtFirst ? 'found' : 'detail';
  if (mode === 'incident') return 'detail';
  return mode === 'learn' ? 'compared' : 'found';
}

function lackOf(run: LessonPlay, goal: GoalState): LocalizedText {
  const [{ unstated }, disclosure] = [run.lesson, disclosureOf(run, goal)];
  if (!unstated) return disclosed(goal, disclosure);
  // The field that an object lacks may be the answer, so an exercise names it only after the learner has tried something.
  return lackWithout(unstated, goal, disclosure === 'detail' || !run.hasOwnChange());
}

function isRepairUnderWay(run: LessonPlay): boolean {
  const hasEffect = ([id, { expectedAt, since }]: [string, GoalState]) =>
    (since ?? expectedAt ?? progressOfCheck(run, id)) !== undefined;
  return run.hasOwnChange() && !run.isSolved() && Object.entries(run.state.goals).some(hasEffect);
}

function lostGoalOf(run: LessonPlay, id: string, language: Language): GoalView {
  const goal = goalOf(run, id, language);
  const text = learningWords[language].setback.goal(goal.text.replace(/\.$/, ''));
  return goal.state === 'open' ? { text, state: 'open', detail: '' } : goal;
}

function goalOf(run: LessonPlay, id: string, language: Language): GoalView {
  const { lesson, prepared, state } = run;
  const { goals, weak } = lesson.texts[language];
  const text = goals[id] ?? id;
  const goal = state.goals[id];
  const detail = goal ? lackOf(run, goal)[language] : '';
  // Nothing counts while a short cut is taken, and waiting does not help.
  if (state.shortCut !== undefined) return { text, state: 'open', detail };
  // The outcome of an experiment must be read whole, like the remark on a weak fix.
  const isRefused = goal?.repair === 'refused' && lesson.goals[id]?.predicate.kind !== 'judged' && detail !== '';
  const reason = isRefused ? literal(detail) : goal?.reason === undefined ? undefined : weak?.[goal.reason];
  if (goal?.since === undefined) {
    const progress = progressOfCheck(run, id);
    if (progress) return { text, state: 'open', detail: progress.detail[language], checkedPercent: progress.percent };
    const comesInSeconds = Math.ceil(((goal?.expectedAt ?? 0) - prepared.world.now) / microsecondsPerSecond);
    // A correct repair may pass through a state that looks like a weak one.
    if (comesInSeconds > 0) return { text, state: 'open', detail, comesInSeconds };
    return { text, state: 'open', ...(reason === undefined ? { detail } : { detail: '', reason }) };
  }
  const together = lesson.steps.find(({ goals }) => goals.includes(id))?.goals ?? [id];
  const isCondition = !goal.wasOpen && !state.solved.includes(id);
  if (isCondition && together.some((other) => state.goals[other]?.wasOpen)) return { text, state: 'kept', detail: '' };
  if (goal.met) return { text, state: 'met', detail: '' };
  // A fault that comes and goes meets a goal for a while; waiting does not repair it.
  if (!run.hasOwnChange()) return { text, state: 'open', detail: localized((words) => words.unsteady)[language] };
  const wantedUs = (lesson.goals[id]?.stableForSeconds ?? 0) * microsecondsPerSecond;
  // The time may be up before the next check has confirmed the goal.
  const leftSeconds = Math.max(1, Math.ceil((wantedUs - (prepared.world.now - goal.since)) / microsecondsPerSecond));
  return { text, state: 'holding', detail: `${leftSeconds} s` };
}
