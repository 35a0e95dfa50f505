/** The screen of a lesson, the sandbox and an exam's task: the text, and what to do now. */

import { hasRemark, remarksOf } from '../../../lessons/run/step-remarks.ts';
import { plainText } from '../../../sim/lib/schema/plain-text.ts';
import { mentionsOf } from '../../tutor/app/views/mentions.ts';
import { markdownOf, nextActionOf } from '../../tutor/app/views/next-action.ts';
import { shownAs, type WordCommand } from '../../tutor/core/tutor-words.ts';
import { openGoals } from '../../tutor/modes/lesson/open-goals.ts';
import { goalSigns, termsToExplain } from '../../tutor/modes/lesson/step-markdown.ts';
import {
  adviceOfMode,
  decliningWordOf,
  isCommandInPrompt,
  obstaclesOf,
  statusOf,
  successOf,
  usualQuestion,
} from '../../tutor/modes/lesson/to-do.ts';
import { splitQuestion } from '../../tutor/modes/lesson/view/sentences.ts';
import type { LessonView } from '../../tutor/modes/lesson/view/step-view.ts';
import type { QuestionView } from '../../tutor/modes/lesson/view/task-view.ts';
import type { ProjectView } from '../../tutor/modes/project/project-view.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { asArgument } from '../../tutor/modes/project/to-do.ts';
import { firstLineOf } from '../../tutor/prompt/shell/long-commands.ts';
import { capitalized } from '../../words/capitalized.ts';
import type { Button } from '../frame/controls.ts';
import type { Goal, Option, Question, Verdict, Work } from '../frame/frame.ts';
import { element, inlineOf, type Rich, richOf } from '../frame/rich.ts';
import { pageWords } from '../words/page-words.ts';
import { confirmButton } from './confirmation.ts';
import { storyCaption } from './figure.ts';
import { withImages } from './images.ts';
import { examEndButton, flagButton } from './menu.ts';
import { commandButton, type PageModel, widePixels, wordButton } from './parts.ts';
import { withMentions, withTask, withTerms, withTicks } from './step-marks.ts';

export function workOf(model: PageModel, screen: Work['screen']): Work {
  const { lesson, state, text } = model;
  const terms = new Set(termsToExplain(model).map(text.glossary.nameOf));
  const prose = withTask(withMentions(richOf(markdownOf(model)), mentionsOf(model)), lesson?.taskText);
  const marked = withTicks(withTerms(prose, terms), lesson?.commands ?? [], state.reading.ran);
  const task = lesson && taskOf(lesson, model);
  return {
    screen,
    id: [
      lesson?.id ?? model.textPage?.series,
      lesson?.stepIndex,
      lesson?.endPage,
      lesson?.showsMore,
      state.exam.page,
    ].join(),
    text: lesson?.images ? withImages(marked, lesson.images) : marked,
    ...task,
    question: task?.question ? { ...task.question, text: withTerms(task.question.text, terms) } : choicesOf(model),
    changes: changesOf(lesson, text.lesson.changeLog),
    needsKeyboard: lesson?.needsKeyboard === true && model.step === 'task',
    buttons: [...otherButtons(model), ...mainButton(model)],
    isZoomed: state.isZoomed && !state.isSlowly,
    isPictureFirst: model.policy.isPictureFirst,
    isReplaying: state.isSlowly,
    story: storyCaption(model),
  };
}

function changesOf(lesson: LessonView | undefined, title: string): Rich[] {
  const items = (lesson?.changeLog ?? []).map((change, index) => {
    const when = lesson?.changeTimes?.[index];
    const time = when ? `${when} ` : '';
    return element('li', element('time', plainText(time)), element('span', plainText(change.slice(time.length))));
  });
  return items.length === 0 ? [] : [element('strong', title), element('ul', ...items)];
}

function taskOf(lesson: LessonView, model: PageModel): Pick<Work, 'goals' | 'question' | 'verdicts'> {
  const [experiment] = remarksOf(lesson, 'experiment');
  const { question, stepAfterRepair } = lesson;
  const success = successOf(model);
  return {
    question: question && stepAfterRepair === undefined ? questionOf(lesson, question, model) : undefined,
    goals: goalsOf(lesson, model),
    verdicts: [
      ...(experiment ? [{ tone: 'remark', text: richOf(experiment) } as const] : []),
      ...obstaclesOf(lesson, model).map((reason): Verdict => ({ tone: 'wrong', text: richOf(`✗ ${reason}`) })),
      ...(success ? [{ tone: 'right', text: richOf(`**${success}**`) } as const] : []),
    ],
  };
}

/** A goal is an aim, and the first open one also has its finding. A project has no goals, so what to do stands in their place. */
function goalsOf({ goals }: LessonView, model: PageModel): Goal[] {
  const project = projectOf(model.lesson);
  const advice = project && adviceOfMode(model);
  const state = project?.trying ? 'holding' : 'open';
  if (advice !== undefined) return [{ state, sign: goalSigns[state], text: inlineOf(advice), status: '' }];
  const [first] = openGoals(model);
  return goals
    .filter(({ state }) => state !== 'kept')
    .map((goal) => ({
      state: goal.state,
      sign: goalSigns[goal.state],
      text: inlineOf(`${model.text.lesson.aim} ${goal.text.replace(/\.$/, '')}`),
      status: goal === first ? statusOf(goal, model).replace(/\.$/, '') : '',
    }));
}

function questionOf(lesson: LessonView, question: QuestionView, model: PageModel): Question {
  const { answer, chosen, isOpen } = question;
  const options = question.options.map(({ id, text }, index): Option => {
    const how = String(index + 1);
    const state = id === answer ? 'right' : id !== chosen ? 'open' : answer === undefined ? 'chosen' : 'wrong';
    return {
      sign: { right: '✓', wrong: '✗', open: how, chosen: how }[state],
      text: inlineOf(text),
      state,
      action: isOpen ? { kind: 'command', command: 'answer', how } : undefined,
    };
  });
  return {
    text: inlineOf(splitQuestion(lesson.text)[1] || usualQuestion(question, model)),
    options,
    isDue: model.step === 'question',
  };
}

function choicesOf({ textPage }: PageModel): Question | undefined {
  if (!textPage?.choices) return undefined;
  const options = textPage.choices.options.map(({ title }, index): Option => {
    const how = String(index + 1);
    return { sign: how, text: [title], state: 'open', action: { kind: 'command', command: 'answer', how } };
  });
  return { text: [textPage.choices.question], options, isDue: textPage.following === undefined };
}

/** Does what Enter does, but runs a command at once. If the tutor has asked to give a command again, it does that. */
function mainButton(model: PageModel): Button[] {
  const { state, step, text } = model;
  const words = pageWords[state.language];
  const main = (label: string, action: Button['action']) => [{ label: capitalized(label), action, isPrimary: true }];
  const confirm = confirmButton(state);
  if (confirm) return [confirm];
  const next = nextActionOf(model);
  const project = projectOf(model.lesson);
  // The waiting command is mostly the editor, from which the learner wants to try. The prompt has a button that stops it.
  const keepsTry = project !== undefined && model.terminal?.isBusy === true;
  if (next?.kind === 'wayOut' && !keepsTry)
    return main(withKey(next.label, shownAs(next.key), model), { kind: 'key', name: next.key });
  if (isCommandInPrompt(model) || isComposing(model) || (state.isSlowly && model.terminal?.editor.line))
    return main(words.run, { kind: 'key', name: 'enter' });
  // Unlike Enter, this command does nothing if the replay has ended before the press arrives.
  if (next?.kind === 'enter' && next.onEsc !== undefined)
    return main(next.label, { kind: 'command', command: 'nextHop' });
  if (next?.kind === 'command')
    return main(`${words.run}: ${firstLineOf(next.line)}`, { kind: 'line', line: next.line });
  if (project?.isLooking) return main(text.project.endLook, { kind: 'command', command: 'endLook' });
  if (project?.trying) return main(text.project.stopTry, { kind: 'command', command: 'stopTry' });
  if (project && step === 'task') return [{ ...wordButton('try', model), isPrimary: true }];
  // A follower who taps “Next step” after a vote would leave the speaker.
  if ((step === 'read' || step === 'solved') && model.follower?.isFollowing()) return [];
  if (next?.kind !== 'enter') return [];
  // The terminal's label for an answered question names the keys that change the answer.
  const isAnswered = step === 'read' && model.lesson?.question?.isOpen === true;
  return main(isAnswered ? text.prompt.step.read : next.label, { kind: 'enter' });
}

/** A phone has no such key, and no room for its name. */
function withKey(label: string, key: string, { pixels }: PageModel): string {
  return pixels < widePixels ? label : `${label} (${key})`;
}

function isComposing({ terminal }: PageModel): boolean {
  return terminal?.choices !== undefined && terminal.editor.line !== '';
}

function otherButtons(model: PageModel): Button[] {
  const { lesson, policy, state, step, text } = model;
  const words = (...commands: readonly (WordCommand | false)[]) =>
    commands.flatMap((command) => (command ? wordButton(command, model) : []));
  if (state.isSlowly) return [commandButton('endSlowly', withKey(text.prompt.skipReplay, 'Esc', model))];
  if (policy.grading === 'atEnd') return [...words('back', 'next'), flagButton(model), examEndButton(model)];
  if (model.textPage) return [];
  if (!lesson) return words('faults', 'slowly', 'undo');
  const { hasMore, isSolved, needsHelp = !isSolved } = lesson;
  // A phone has room for one row of buttons.
  if (isComposing(model)) return words(needsHelp && 'hint');
  if (policy.isAfterExam) return reviewButtons(model);
  if (policy.canSkip) return exerciseButtons(lesson, model);
  const declining = decliningWordOf(model);
  if (declining)
    return [...words('back', hasMore && 'more'), commandButton(declining, text.project.instead[declining])];
  const project = projectOf(lesson);
  if (project && lesson.kind === 'do') return projectButtons(project, model);
  return words(
    (lesson.stepIndex > 0 || lesson.showsMore === true) && 'back',
    needsHelp && 'hint',
    step === 'task' && state.asking !== 'solution' && 'solution',
    lesson.isRepairedInExperiment === true && 'next',
    hasMore && 'more',
  );
}

function projectButtons(project: ProjectView, model: PageModel): Button[] {
  const { canLook, file, isLooking, isSolutionShown, trying } = project;
  const { lesson, step, text } = model;
  const edit: Button[] =
    file === undefined
      ? []
      : [{ label: text.project.edit, action: { kind: 'line', line: `nano ${asArgument(file)}` } }];
  const output = project.hasPrograms ? [wordButton('output', model)] : [];
  if (isLooking) return [...output, wordButton('slowly', model), ...edit];
  const look = canLook ? [wordButton('look', model)] : [];
  if (trying) return look;
  const tryIt = step === 'task' ? [] : [wordButton('try', model)];
  if (!lesson?.needsHelp) return [wordButton('back', model), ...look, ...output, ...tryIt];
  // A phone has no room for this button. The menu has it.
  const show = model.pixels < widePixels ? [] : [wordButton('solution', model)];
  const solution = isSolutionShown ? [commandButton('useSolution', text.project.useSolution)] : show;
  return [wordButton('hint', model), ...solution, ...look, ...output, ...edit, ...tryIt];
}

function reviewButtons(model: PageModel): Button[] {
  const { lesson, step, text } = model;
  const solution = wordButton('solution', model);
  // At the end, the main button leads back.
  if (step === 'finished') return [solution];
  const isStuck = (hasRemark(lesson, 'setback') || hasRemark(lesson, 'shortCut')) && model.state.asking !== 'restart';
  return [
    commandButton('endReview', text.review.toResult),
    ...(isStuck ? [wordButton('restart', model)] : []),
    solution,
  ];
}

function exerciseButtons({ explainedBy, kind, stepIndex }: LessonView, model: PageModel): Button[] {
  const { policy, state, step, text } = model;
  if (explainedBy) return [commandButton('study', text.practice.studyButton)];
  if (step !== 'task' && step !== 'question')
    return kind !== 'debrief' && stepIndex > 0 ? [wordButton('back', model)] : [];
  if (!policy.offersHelp) return [commandButton('skip', text.practice.placement.dontKnow)];
  // Beside a question, a phone has no room for this button. The menu has it.
  const solution = step === 'task' && state.asking !== 'solution' ? [wordButton('solution', model)] : [];
  return [wordButton('hint', model), ...solution, wordButton('skip', model)];
}
