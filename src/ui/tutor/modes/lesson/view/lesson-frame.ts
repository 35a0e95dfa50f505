/** Adds to a step the lesson's subject, the focus of its scene, and the text that is left to read at the end. */

import { controlsOfStep } from '../../../../../lessons/format/lesson/controls.ts';
import { isFirstStep } from '../../../../../lessons/format/lesson/course.ts';
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { laterPartsAt, pictureAt, showsMechanism } from '../../../../../lessons/format/lesson/pictures.ts';
import { assignmentAt, hasGoals, lastTask, taskFor, tasksOf } from '../../../../../lessons/format/lesson/tasks.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Moment } from '../../../../../lessons/run/moments/moment.ts';
import { remarksOf } from '../../../../../lessons/run/step-remarks.ts';
import { isDecided, isHypothesis } from '../../../../../lessons/run/verdicts.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { Focus } from '../../../../pictures/subject/focus.ts';
import { learningWords } from '../words/learning-words.ts';
import { type EndFacts, type EndPage, endTextsOf } from './ending.ts';
import { stepAfterRepair, taskOf } from './lesson-view.ts';
import type { LessonView, StepView } from './step-view.ts';
import { explanationOf, textBefore } from './text-before.ts';

/** @param showsMore  the learner has asked for the whole debrief */
export function framed(
  step: StepView,
  run: LessonPlay,
  language: Language,
  showsMore: boolean,
  end: EndFacts,
): Omit<LessonView, 'mode'> {
  const { lesson, state } = run;
  const texts = lesson.texts[language];
  const remarks = remarksOf(step, 'aside').map((remark) => `**${learningWords[language].remark}:** ${remark}`);
  const parts = step.kind === 'debrief' ? endTextsOf(lesson, language, end, remarks) : undefined;
  const [shown = '', more = ''] = [parts?.shown ?? [step.text, end.report, end.route], parts?.more ?? []].map((all) =>
    all.filter((part) => part !== '').join('\n\n'),
  );
  const openStep = lesson.steps.findIndex(({ goals }) => goals.some((goal) => !state.solved.includes(goal)));
  return {
    ...step,
    text: showsMore && more !== '' ? more : shown,
    subject: texts.subject,
    summary: texts.summary,
    ticket: texts.ticket,
    ...(parts && end.page && { endPage: end.page }),
    hasMore: more !== '' && !showsMore,
    showsMore,
    hasExplanation: explanationOf(lesson, state.stepIndex, language) !== undefined,
    plainSlide: plainSlideOf(lesson, state.stepIndex),
    textBefore: textBefore(lesson, state.stepIndex, language),
    allGoals: Object.keys(run.focus().goals).map((id) => texts.goals[id] ?? id),
    taskStep: Math.max(0, openStep),
    stepAfterRepair: stepAfterRepair(run),
    ...(lesson.review && { explainedBy: lesson.review.study }),
    ...(run.resultLine && { result: run.resultLine(language) }),
  };
}

/** A picture lasts until the next one is chosen, but `stage` alone only brings back the default. */
function plainSlideOf(lesson: Lesson, index: number): LessonView['plainSlide'] {
  const { demo, steps } = lesson;
  const step = steps[index];
  if (!demo || !step || step.picture) return undefined;
  if (pictureAt(lesson, index).some((entry) => entry !== 'stage')) return undefined;
  return { hasCommands: (demo.commandLines[step.id]?.length ?? 0) > 0 };
}

/** The focus of the scene at this step: its picture, and the goals of this step or, after the last task, its goals. */
export function focusOf(run: LessonPlay, language: Language, endPage?: EndPage): Focus {
  const { lesson, state } = run;
  const { stepIndex } = state;
  const { goals } = assignmentAt(lesson, Math.min(stepIndex, lastTask(lesson).openTo));
  const { isSecret } = taskOf(run, state.farthest);
  return {
    lesson: { ...lesson, goals, picture: pictureAt(lesson, stepIndex) },
    isFirstStep: isFirstStep(lesson),
    firstPicture: lesson.picture,
    earlierEntries: lesson.steps.slice(0, stepIndex).flatMap((_, index) => pictureAt(lesson, index)),
    laterParts: laterPartsAt(lesson, stepIndex),
    // The last pages have only the controls that their own step lists.
    controls: endPage ? (lesson.steps[stepIndex]?.controls ?? []) : controlsOfStep(lesson, stepIndex),
    isSecret,
    // The goals and the marks were found in the lesson's own cluster.
    goals: run.timeline.isAway || isBetOnMechanism(run) ? {} : state.goals,
    moments: run.timeline.isAway || endPage === 'ending' ? [] : momentsAt(run),
    showsCauses: !isSecret && (run.isSolutionShown() || hasSeenCause(run)),
    stepText: lesson.texts[language].steps[lesson.steps[stepIndex]?.id ?? ''] ?? '',
  };
}

/** The goals send their requests all the time, so `map` would show the outcome that the learner is asked to predict. */
function isBetOnMechanism({ lesson, state }: LessonPlay): boolean {
  const { ask, id = '' } = lesson.steps[state.stepIndex] ?? {};
  const isOpen = ask !== undefined && !isHypothesis(ask) && state.answers[id] === undefined;
  return isOpen && showsMechanism(lesson, state.stepIndex);
}

/** The moments of the open task. The note of a repair ends with its step; only the last one comes back beside the debrief. */
function momentsAt(run: LessonPlay): readonly Moment[] {
  const { lesson, state } = run;
  const task = tasksOf(lesson).findLast(({ openFrom }) => openFrom <= state.stepIndex);
  if (task === undefined) return [];
  const isLast = task === lastTask(lesson);
  if (!isLast && state.stepIndex > task.openTo) return [];
  const comesBack = state.stepIndex === lesson.steps.length - 1;
  const showsRepair = state.stepIndex <= lesson.steps.findLastIndex(hasGoals) || comesBack;
  return run.moments().filter((moment) => moment.task === task.step && (showsRepair || !moment.repair));
}

/** The learner has named a suspect, and the evidence has been printed. Without such a question, finding the cause is the task. */
export function hasSeenCause(run: LessonPlay): boolean {
  const { lesson, state } = run;
  const { leadIn, step, openTo } = taskFor(lesson, state.stepIndex);
  return lesson.steps
    .slice(leadIn[0] ?? step, openTo + 1)
    .some(({ ask, id }) => ask !== undefined && isHypothesis(ask) && isDecided(run, id));
}
