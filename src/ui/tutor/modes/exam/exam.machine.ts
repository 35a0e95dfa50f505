/**
 * How a practice exam goes: the learner plans it, works on its tasks in any order until the time is up, and then reads the result.
 *
 * The tutor invokes this machine. It is pure: `OpenExam` carries out the effects that it asks for, and reports their results as events.
 */
import { castDraft, produce } from 'immer';
import { assertEvent, assign, sendParent, setup } from 'xstate';
import type { ExamPlan } from '../../../../lessons/exam/plan.ts';
import type { Channel } from '../../core/channel.ts';
import type { EventOf } from '../../core/common-events.ts';
import { requestEffect } from '../../core/effect-request.ts';
import type { PromptEvents } from '../../prompt/prompt-state.ts';
import { type ExamContext, type ExamModel, NO_EXAM } from './exam-view.ts';

export type ExamEvent =
  | { readonly type: 'exam.planned'; readonly plan: ExamPlan }
  | { readonly type: 'exam.started' }
  | { readonly type: 'exam.prepared'; readonly taskCount: number }
  /** The learner asks for the saved sitting. */
  | { readonly type: 'exam.reopened' }
  | { readonly type: 'exam.restored'; readonly saved: Omit<ExamContext, 'top'>; readonly isHandedIn: boolean }
  /** Another tutor has continued or replaced the sitting. */
  | { readonly type: 'exam.taken' }
  /** The learner has left the page meanwhile, or there are no tasks for the plan. */
  | { readonly type: 'exam.cancelled' }
  /** After the last page comes the first. */
  | { readonly type: 'exam.turned'; readonly page: number }
  | { readonly type: 'exam.scrolled'; readonly top: number }
  | { readonly type: 'exam.flagged' }
  | { readonly type: 'exam.handedIn' }
  | { readonly type: 'exam.timedOut' }
  | { readonly type: 'exam.graded' }
  | { readonly type: 'exam.closed' };

export type ExamChannel = Channel<ExamModel, ExamEvent | EventOf<PromptEvents>>;

/** The commands of `commands.ts` that the exam asks the tutor for. */
export type ExamEffect = 'examDiscard' | 'examGrade' | 'examOpenTask' | 'examPrepare' | 'examRestore';

const request = requestEffect<ExamEffect>;

function turned(context: ExamContext, page: number, pageCount: number): ExamContext {
  return produce(context, (draft) => {
    draft.page = (page + pageCount) % pageCount;
    draft.top = 0;
  });
}

const exam = setup({
  types: {} as { context: ExamContext; events: ExamEvent },
  guards: { isHandedIn: ({ event }) => event.type === 'exam.restored' && event.isHandedIn },
  actions: {
    takePlan: assign(({ context, event }) => {
      assertEvent(event, 'exam.planned');
      return produce(context, (draft) => {
        draft.plan = castDraft(event.plan);
      });
    }),
    takeTasks: assign(({ context, event }) => {
      assertEvent(event, 'exam.prepared');
      return produce(context, (draft) => {
        draft.marks = Array.from({ length: event.taskCount }, () => ({ isBegun: false, isFlagged: false }));
      });
    }),
    takeSaved: assign(({ event }) => {
      assertEvent(event, 'exam.restored');
      return { ...event.saved, top: 0 };
    }),
    turnToFirstPage: assign(({ context }) => turned(context, 0, 1)),
    turnToTask: assign(({ context, event }) => {
      assertEvent(event, 'exam.turned');
      return turned(context, event.page, context.marks.length);
    }),
    turnToDebrief: assign(({ context, event }) => {
      assertEvent(event, 'exam.turned');
      return turned(context, event.page, context.marks.length + 1);
    }),
    scroll: assign(({ context, event }) => {
      assertEvent(event, 'exam.scrolled');
      return produce(context, (draft) => {
        draft.top = event.top;
      });
    }),
    markBegun: assign(({ context }) =>
      produce(context, ({ marks, page }) => {
        if (marks[page]) marks[page].isBegun = true;
      }),
    ),
    toggleFlag: assign(({ context }) =>
      produce(context, ({ marks, page }) => {
        if (marks[page]) marks[page].isFlagged = !marks[page].isFlagged;
      }),
    ),
    forgetTasks: assign(({ context }) =>
      produce(context, (draft) => {
        // The next exam has other tasks.
        if (draft.marks.length > 0) draft.plan.seed = undefined;
        draft.marks = [];
      }),
    ),
    drawTasks: sendParent(request('examPrepare')),
    readSaved: sendParent(request('examRestore')),
    openTaskCluster: sendParent(request('examOpenTask')),
    gradeTasks: sendParent(request('examGrade')),
    dropClusters: sendParent(request('examDiscard')),
  },
});

const closed = { target: 'planning', actions: ['forgetTasks', 'turnToFirstPage', 'dropClusters'] } as const;

export const examMachine = exam.createMachine({
  id: 'exam',
  context: NO_EXAM,
  initial: 'planning',
  on: { 'exam.scrolled': { actions: 'scroll' } },
  states: {
    planning: {
      description: 'The learner reads the rules, and chooses the certificate and the number of tasks.',
      on: {
        'exam.planned': { actions: 'takePlan' },
        'exam.started': 'preparing',
        'exam.reopened': 'restoring',
        'exam.closed': { actions: closed.actions },
      },
    },
    preparing: {
      description: 'The tasks are chosen at random.',
      entry: 'drawTasks',
      on: {
        'exam.prepared': { target: 'working', actions: ['takeTasks', 'turnToFirstPage'] },
        'exam.cancelled': 'planning',
        'exam.closed': closed,
      },
    },
    restoring: {
      description: 'The saved sitting is read. Its clusters open when they are needed.',
      entry: 'readSaved',
      on: {
        'exam.restored': [
          { guard: 'isHandedIn', target: 'grading', actions: 'takeSaved' },
          { target: 'working', actions: 'takeSaved' },
        ],
        'exam.cancelled': 'planning',
        'exam.closed': closed,
      },
    },
    working: {
      description: 'The clock runs. One task is open, with its own cluster and shell; the other clusters stand still.',
      entry: ['markBegun', 'openTaskCluster'],
      on: {
        'exam.turned': { target: 'working', reenter: true, actions: 'turnToTask' },
        'exam.flagged': { actions: 'toggleFlag' },
        'exam.handedIn': 'grading',
        'exam.timedOut': 'grading',
        'exam.taken': closed,
      },
    },
    grading: {
      description: 'The goals of each task are checked, and the attempts are recorded.',
      entry: ['turnToFirstPage', 'gradeTasks'],
      on: { 'exam.graded': 'result', 'exam.turned': { actions: 'turnToDebrief' }, 'exam.closed': closed },
    },
    result: {
      description: 'The score, and a debrief for each task. The result stays while the learner repeats a lesson.',
      on: { 'exam.turned': { actions: 'turnToDebrief' }, 'exam.closed': closed },
    },
  },
});
