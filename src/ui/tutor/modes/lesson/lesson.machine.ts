/**
 * How a lesson goes. At each step the learner reads its pages and runs their commands, then answers its question or meets its goals, and Enter opens
 * the next step. The state says what Enter does, and the line above the prompt is drawn from the same state, so the two cannot disagree.
 *
 * The tutor invokes this machine. It is pure: it asks the tutor for effects on the `LessonRun`, and the tutor reports the run's new view.
 */

import { castDraft, produce } from 'immer';
import { assertEvent, assign, enqueueActions, type SnapshotFrom, sendParent, setup } from 'xstate';
import { hasRemark } from '../../../../lessons/run/step-remarks.ts';
import { requestEffect } from '../../core/effect-request.ts';
import { type LessonNews, newsBetween, readingAfter } from './lesson-news.ts';
import {
  type AtStep,
  commandRunBy,
  dueCommand,
  duePart,
  hasOpenTask,
  isLastPage,
  isUnanswered,
  NO_LESSON,
  needsOnlyTime,
  type StepState,
} from './step.ts';
import type { LessonView } from './view/step-view.ts';

/** The events that the tutor passes on to the lesson. */
export type LessonEvent =
  /** The run has a new view, or its text has other pages. Without a lesson, the pages are those of an exam's task or of a page of text. */
  | { readonly type: 'lesson.changed'; readonly lesson: LessonView | undefined; readonly pages: readonly number[] }
  | { readonly type: 'page.turned'; readonly page: number }
  /** The due command was put into the prompt. */
  | { readonly type: 'command.offered' }
  | { readonly type: 'command.entered'; readonly line: string }
  /** The step's command with this index has failed by accident or was undone, so it is due again. */
  | { readonly type: 'command.failed'; readonly index: number }
  | { readonly type: 'restart.confirmed' };

type SharedEvent = { readonly type: 'enter.pressed' | 'loading.ended' | 'slowly.began' | 'slowly.ended' };

/** The commands of `commands/` that the lesson asks the tutor for. */
export type LessonEffect =
  | 'fastForward'
  | 'goOn'
  | 'goToTask'
  | 'nextHop'
  | 'nextLesson'
  | 'nextStep'
  | 'restartLesson'
  | 'returnToLesson'
  | 'skipRepaired'
  | 'skipWatch'
  | 'takeCommand'
  | 'try'
  | 'watch';

const request = requestEffect<LessonEffect>;

const lesson = setup({
  types: {} as { context: AtStep; events: LessonEvent | SharedEvent | { readonly type: LessonNews } },
  guards: {
    isRepairedEarly: ({ context }) => context.lesson?.stepAfterRepair !== undefined,
    // The first command of a solution may meet the goals only for a while, so the other commands come before any wait.
    needsOnlyTime: ({ context }) =>
      isLastPage(context) &&
      needsOnlyTime(context.lesson) &&
      !(context.lesson?.solution.length && dueCommand(context) !== undefined),
    isExperiment: ({ context }) => hasRemark(context.lesson, 'experiment'),
    hasDueCommand: ({ context }) =>
      dueCommand(context) !== undefined &&
      context.lesson?.kind !== 'debrief' &&
      !(context.lesson?.kind === 'do' && context.lesson.isStepDone),
    isWatching: ({ context }) => context.lesson?.isWatching === true,
    isSleepNext: ({ context }) => duePart(context)?.length !== undefined,
    hasMorePages: ({ context }) => !isLastPage(context),
    isUnanswered: ({ context }) => isUnanswered(context.lesson),
    isFinished: ({ context }) => context.lesson?.isFinished === true,
    isBeforeEnding: ({ context }) => context.lesson?.endPage === 'cause',
    isDebrief: ({ context }) => context.lesson?.kind === 'debrief',
    hasOpenGoal: ({ context }) => hasOpenTask(context.lesson),
    isBeforeTry: ({ context }) => context.lesson?.isBeforeTry === true,
    isTask: ({ context }) => context.lesson?.kind === 'do',
  },
  actions: {
    raiseNews: enqueueActions(({ context, enqueue, event }) => {
      assertEvent(event, 'lesson.changed');
      for (const type of newsBetween(context, event)) enqueue.raise({ type });
    }),
    takeView: assign(({ context, event }) => {
      assertEvent(event, 'lesson.changed');
      return produce(context, (draft) => {
        draft.reading = castDraft(readingAfter(context, event));
        draft.lesson = castDraft(event.lesson);
      });
    }),
    turnPage: assign(({ context, event }) =>
      produce(context, ({ reading }) => {
        const page = event.type === 'page.turned' ? event.page : reading.page + 1;
        reading.page = Math.max(0, Math.min(page, reading.pages.length - 1));
      }),
    ),
    offerCommand: assign(({ context }) =>
      produce(context, ({ reading }) => {
        reading.offered = dueCommand(context);
      }),
    ),
    markCommandRun: assign(({ context, event }) => {
      assertEvent(event, 'command.entered');
      const index = hasRemark(context.lesson, 'experiment') ? undefined : commandRunBy(context, event.line);
      return produce(context, ({ reading }) => {
        if (index !== undefined) reading.ran.push(index);
        reading.offered = undefined;
      });
    }),
    markCommandDue: assign(({ context, event }) => {
      assertEvent(event, 'command.failed');
      return produce(context, ({ reading }) => {
        reading.ran = reading.ran.filter((index) => index !== event.index);
      });
    }),
    putCommandInPrompt: sendParent(request('takeCommand')),
    watch: sendParent(request('watch')),
    skipWatch: sendParent(request('skipWatch')),
    returnToLesson: sendParent(request('returnToLesson')),
    startTry: sendParent(request('try')),
    fastForward: sendParent(request('fastForward')),
    openNextStep: sendParent(request('nextStep')),
    goOn: sendParent(request('goOn')),
    openStepAfterTask: sendParent(request('skipRepaired')),
    openSkippedTask: sendParent(request('goToTask')),
    openNextLesson: sendParent(request('nextLesson')),
    showNextHop: sendParent(request('nextHop')),
    bootNewCluster: sendParent(request('restartLesson')),
  },
});

const step = lesson.createStateConfig({
  description:
    'The open step. After an event that its state does not handle, the lesson chooses the next thing to do again.',
  initial: 'looking',
  on: {
    'step.opened': '.looking',
    'step.rewritten': '.looking',
    'experiment.changed': '.looking',
    'solution.shown': '.looking',
    'goals.expected': '.looking',
    'goals.met': '.looking',
    'goals.reopened': '.looking',
    'lesson.finished': '.looking',
    'lesson.repaired': '.repairedEarly',
    'page.turned': { target: '.looking', actions: 'turnPage' },
    'command.entered': { target: '.looking', actions: 'markCommandRun' },
    'command.failed': { target: '.looking', actions: 'markCommandDue' },
    'slowly.began': 'slowly',
  },
  states: {
    looking: {
      description: 'Chooses the first thing that is left to do on this page.',
      always: [
        { guard: 'isExperiment', target: 'experiment' },
        { guard: 'isRepairedEarly', target: 'repairedEarly' },
        { guard: 'needsOnlyTime', target: 'waiting' },
        { guard: 'hasDueCommand', target: 'command' },
        { guard: 'hasMorePages', target: 'reading' },
        { guard: 'isUnanswered', target: 'question' },
        { guard: 'isBeforeEnding', target: 'read' },
        { guard: 'isFinished', target: 'finished' },
        { guard: 'isDebrief', target: 'skippedTask' },
        { guard: 'hasOpenGoal', target: 'task' },
        { guard: 'isTask', target: 'solved' },
        { target: 'read' },
      ],
    },
    experiment: {
      description: 'The learner has changed the cluster of a step that shows something. Enter returns to the lesson.',
      on: { 'enter.pressed': { actions: 'returnToLesson' } },
    },
    command: {
      description:
        'A command of this page has not run. Enter puts it into the prompt. It plays a `sleep` as a watch, and then skips the rest of that.',
      on: {
        'enter.pressed': [
          { guard: 'isWatching', actions: 'skipWatch' },
          { guard: 'isSleepNext', actions: 'watch' },
          { actions: ['offerCommand', 'putCommandInPrompt'] },
        ],
      },
    },
    reading: {
      description: 'The step has another page.',
      on: { 'enter.pressed': { target: 'looking', actions: 'turnPage' } },
    },
    question: {
      description: 'A digit answers. Enter does not skip the question.',
      on: {
        'answer.chosen': [
          { guard: 'isBeforeEnding', target: 'read' },
          { guard: 'isFinished', target: 'finished' },
          { target: 'read' },
        ],
      },
    },
    read: {
      description: 'The learner has read the step, and has answered its question if it has one.',
      on: { 'enter.pressed': { actions: 'openNextStep' } },
    },
    task: {
      description:
        'A goal is open. Enter does not skip it. After the introduction of a stage, Enter starts the first try.',
      on: {
        'enter.pressed': { guard: 'isBeforeTry', actions: 'startTry' },
        'goals.expected': 'waiting',
        'goals.met': 'solved',
        'lesson.finished': 'finished',
      },
    },
    waiting: {
      description: 'The goals will be met without further action. Enter lets the time pass at once.',
      on: { 'enter.pressed': { actions: 'fastForward' }, 'goals.met': 'solved', 'lesson.finished': 'finished' },
    },
    solved: {
      description: 'The goals of this step are met. After the stage of a project, Enter may lead back to the lessons.',
      on: { 'enter.pressed': { actions: 'goOn' }, 'lesson.finished': 'finished' },
    },
    repairedEarly: {
      description: 'The learner solved the lesson before reaching its task.',
      on: { 'enter.pressed': { actions: 'openStepAfterTask' } },
    },
    skippedTask: {
      description: 'The last step, with a goal still open.',
      on: {
        'enter.pressed': { actions: 'openSkippedTask' },
        'goals.expected': { guard: 'needsOnlyTime', target: 'waiting' },
        'lesson.finished': 'finished',
      },
    },
    finished: {
      description: 'The last page of a solved lesson.',
      on: { 'enter.pressed': { actions: 'openNextLesson' } },
    },
  },
});

export const lessonMachine = lesson.createMachine({
  id: 'lesson',
  context: NO_LESSON,
  initial: 'closed',
  on: {
    'lesson.changed': { actions: ['raiseNews', 'takeView'] },
    'page.turned': { actions: 'turnPage' },
    'command.offered': { actions: 'offerCommand' },
    'command.entered': { actions: 'markCommandRun' },
    'command.failed': { actions: 'markCommandDue' },
  },
  states: {
    closed: { description: 'No lesson is open.', on: { 'step.opened': 'open' } },
    open: {
      description: 'A lesson, an incident or an exercise is open.',
      type: 'parallel',
      on: { 'lesson.closed': 'closed' },
      states: {
        learner: {
          initial: 'step',
          states: {
            step,
            slowly: {
              description:
                'A replay plays the consequences of the last command. Enter goes to its next hop, and Esc skips it.',
              on: { 'enter.pressed': { actions: 'showNextHop' }, 'slowly.ended': 'step' },
            },
          },
        },
        cluster: {
          initial: 'running',
          states: {
            running: { description: "The lesson's cluster runs.", on: { 'restart.confirmed': 'restarting' } },
            restarting: {
              description: 'A new cluster boots. The old step stays on the screen until the lesson opens again.',
              entry: 'bootNewCluster',
              on: { 'loading.ended': 'running' },
            },
          },
        },
      },
    },
  },
});

/** @returns undefined while no lesson is open */
export function stepStateOf({ value }: SnapshotFrom<typeof lessonMachine>): StepState | undefined {
  if (value === 'closed') return undefined;
  const { learner } = value.open;
  if (learner === 'slowly') return learner;
  return learner.step === 'looking' ? undefined : learner.step;
}
