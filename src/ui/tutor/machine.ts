/**
 * The tutor as a statechart, with six regions: the screen, the overlay above it, the reference window above both, whether something is loading, the
 * view's selections and settings, and the input, which takes commands.
 * In a lesson, the state of the step says what Enter does; views name that in the line above the prompt.
 *
 * The machine is pure. It emits the effects on a lesson, a cluster or a shell, and `Tutor` carries them out and reports what changed.
 */

import { castDraft, type Draft, produce } from 'immer';
import { assertEvent, assign, emit, enqueueActions, raise, type SnapshotFrom, setup, stateIn } from 'xstate';
import type { TraceTop } from './cluster/trace-scroll.ts';
import type { CommandId } from './commands/commands.ts';
import { decide } from './decisions/decide.ts';
import { effect } from './decisions/outcome.ts';
import { applyViewEvent, isViewEvent, type ViewEvent } from './input/view-events.ts';
import { policyOf } from './policy.ts';
import { stageStateOf, talkMachine } from './present/talk.machine.ts';
import type { TalkInput } from './present/talk-state.ts';
import { OVERLAYS, type Overlay, type StageState, type TutorState, WINDOWS, type Window } from './state.ts';
import {
  commandRunBy,
  dueCommand,
  hasOpenTask,
  haveSameCommands,
  isLastPage,
  isUnanswered,
  needsOnlyTime,
} from './step.ts';
import { textFor } from './text/language.ts';
import type { LessonView } from './view.ts';

const SCREENS = ['welcome', 'list', 'skills', 'sandbox', 'lesson', 'talk', 'examStart', 'exam', 'examResult'] as const;
export type Screen = (typeof SCREENS)[number];

export type TutorEvent =
  /** `how` is the word, or the key as the keymap names it; `argument` is what followed the word. */
  | { readonly type: 'command.given'; readonly command: CommandId; readonly how: string; readonly argument: string }
  | { readonly type: 'loading.began' | 'loading.progressed'; readonly sticky: string }
  | { readonly type: 'loading.ended' }
  | { readonly type: 'screen.opened'; readonly screen: Screen }
  /** Opens a screen with another cluster and shell. */
  | { readonly type: 'workspace.opened'; readonly screen: Screen }
  /** `trace` is where the trace begins, if this is another step. */
  | {
      readonly type: 'lesson.change';
      readonly lesson: LessonView | undefined;
      readonly pages: readonly number[];
      readonly trace?: TraceTop | undefined;
    }
  | { readonly type: 'enter.pressed' }
  | { readonly type: 'page.turn'; readonly page: number }
  | { readonly type: 'command.offer' }
  | { readonly type: 'command.run'; readonly line: string }
  /** The step's command with this index has failed by accident, so it is due again. */
  | { readonly type: 'command.fail'; readonly index: number }
  | { readonly type: 'slowly.began' | 'slowly.ended' }
  /** `cover` hides the screen until the talk's code is loaded. */
  | { readonly type: 'talk.requested'; readonly cover: StageState['cover'] }
  | { readonly type: 'talk.loaded'; readonly talk: TalkInput }
  | { readonly type: 'overlay.closed' | 'overlays.closed' | 'window.closed' }
  | ViewEvent;

/** Asks `Tutor` to carry out a command of `commands/`, or of the view. */
export interface EffectEvent {
  readonly type: 'effect';
  readonly effect: CommandId;
  readonly how: string;
  readonly argument: string;
}

type EventOf<Type> = TutorEvent extends infer Each
  ? Each extends { type: infer Own }
    ? Type extends Own
      ? Each
      : never
    : never
  : never;

const tutor = setup({
  types: {} as {
    context: TutorState;
    input: TutorState;
    events: TutorEvent;
    emitted: EffectEvent;
    children: { talk: 'talk' };
  },
  actors: { talk: talkMachine },
  actions: {
    run: emit((_, name: CommandId) => effect(name)),
    change: assign(({ context }, recipe: (draft: Draft<TutorState>) => void) =>
      produce(context, (draft) => void recipe(draft)),
    ),
    updateView: assign(({ context, event }) =>
      isViewEvent(event) ? produce(context, (draft) => applyViewEvent(draft, event)) : context,
    ),
  },
  guards: {
    isSlowly: ({ context }) => context.isSlowly,
    isSlowlyOver: ({ context }) => !context.isSlowly,
    isRepairedEarly: ({ context }) => context.lesson?.stepAfterRepair !== undefined,
    // The first command of a solution may meet the goals only for a while, so the others come before any wait.
    needsOnlyTime: ({ context }) =>
      isLastPage(context) &&
      needsOnlyTime(context.lesson) &&
      !(context.lesson?.solution.length && dueCommand(context) !== undefined),
    hasDueCommand: ({ context: state }) =>
      dueCommand(state) !== undefined &&
      state.lesson?.kind !== 'debrief' &&
      !(state.lesson?.kind === 'do' && state.lesson.isStepDone),
    hasMorePages: ({ context }) => !isLastPage(context),
    isUnanswered: ({ context }) => isUnanswered(context.lesson),
    isFinished: ({ context }) => context.lesson?.isFinished === true,
    hasSkippedTask: ({ context }) => context.lesson?.kind === 'debrief',
    hasOpenTask: ({ context }) => hasOpenTask(context.lesson),
    isTask: ({ context }) => context.lesson?.kind === 'do',
    isScreen: ({ event }, screen: Screen) => event.type === 'screen.opened' && event.screen === screen,
    isViewEvent: ({ event }) => isViewEvent(event),
    comesOnTop: ({ context, event }, overlay: Overlay) =>
      event.type === 'overlay.opened' && event.overlay === overlay && context.overlays.at(-1) !== overlay,
    liesBelow: ({ context }, overlay: Overlay) => context.overlays.at(-2) === overlay,
  },
});

/** An action that changes the context with Immer. */
function change<Type extends TutorEvent['type']>(recipe: (draft: Draft<TutorState>, event: EventOf<Type>) => void) {
  return {
    type: 'change',
    params:
      ({ event }: { readonly event: EventOf<Type> }) =>
      (draft: Draft<TutorState>) =>
        recipe(draft, event),
  } as const;
}

const run = (name: CommandId) => ({ type: 'run', params: name }) as const;
const opens = (screen: Screen) => ({ guard: { type: 'isScreen', params: screen }, target: `.${screen}` }) as const;

/** Returning to an open overlay drops those above it, so that closing does not loop. */
const pushOverlay = change<'overlay.opened'>((draft, { overlay }) => {
  const at = draft.overlays.indexOf(overlay);
  draft.overlays = [...draft.overlays.slice(0, at < 0 ? undefined : at), overlay];
});
const popOverlay = change<'overlay.closed'>(({ overlays }) => overlays.pop());
const dropOverlays = change<'overlays.closed' | 'screen.opened'>(({ overlays }) => overlays.splice(0));
const covers = (overlay: Overlay) =>
  ({ guard: { type: 'comesOnTop', params: overlay }, target: `.${overlay}`, actions: pushOverlay }) as const;
const uncovers = (overlay: Overlay) =>
  ({ guard: { type: 'liesBelow', params: overlay }, target: `.${overlay}`, actions: popOverlay }) as const;

const nextHop = { guard: 'isSlowly', actions: run('nextHop') } as const;
const endSlowly = { guard: 'isSlowly', actions: run('endSlowly') } as const;

const takeLesson = change<'lesson.change'>((draft, { lesson, pages, trace }) => {
  const before = draft.lesson;
  if (before?.stepIndex !== lesson?.stepIndex) draft.trace = trace;
  const isOtherStep = before?.id !== lesson?.id || before?.stepIndex !== lesson?.stepIndex;
  if (isOtherStep || !haveSameCommands(before, lesson)) draft.reading.ran = [...(lesson?.ranBefore ?? [])];
  // A command of a solution stays in the prompt when the goals are met without it.
  if (isOtherStep) draft.reading.offered = undefined;
  // The commands of a solution, and goals that were just met, are pinned on the last page.
  const isDecided =
    lesson?.kind === 'do' &&
    (lesson.solution.length !== before?.solution.length || (lesson.isStepDone && !before.isStepDone));
  const last = pages.length - 1;
  // Stay on the last page, with its question, when the terminal shrinks and the text needs more pages.
  const wasAtEnd =
    before?.text === lesson?.text && isLastPage(draft) && lesson?.kind !== 'read' && lesson?.kind !== 'debrief';
  draft.reading.page = isOtherStep ? 0 : isDecided || wasAtEnd ? last : Math.min(draft.reading.page, last);
  draft.reading.pages = [...pages];
  draft.lesson = castDraft(lesson);
});

const turnPage = change<'page.turn'>(({ reading }, { page }) => {
  reading.page = Math.max(0, Math.min(page, reading.pages.length - 1));
});

const showProgress = change<'loading.began' | 'loading.progressed'>((draft, { sticky }) => {
  draft.sticky = sticky;
});

const offerCommand = (draft: Draft<TutorState>) => {
  draft.reading.offered = dueCommand(draft);
};

/** A question for confirmation does not outlast the next action. */
const dropQuestion = (draft: Draft<TutorState>) => {
  draft.asking = undefined;
};

export const tutorMachine = tutor.createMachine({
  id: 'tutor',
  type: 'parallel',
  context: ({ input }) => input,
  on: {
    'workspace.opened': {
      actions: enqueueActions(({ enqueue, event: { screen } }) => {
        enqueue.raise({ type: 'lesson.change', lesson: undefined, pages: [0] });
        enqueue.raise({ type: 'screen.opened', screen });
        enqueue.raise({ type: 'part.selected', id: '' });
        enqueue.raise({ type: 'closeUp.chosen', node: '' });
        enqueue.raise({ type: 'zoom.changed', isZoomed: false });
      }),
    },
    'loading.progressed': { actions: showProgress },
  },
  states: {
    screen: {
      initial: 'welcome',
      on: {
        'screen.opened': SCREENS.map(opens),
        'lesson.change': { actions: takeLesson },
      },
      states: {
        welcome: { description: 'One sentence, the running cluster, and Enter to begin.' },
        list: { description: 'One thing to do, and the ways to all lessons, the exam and the sandbox.' },
        skills: { description: 'What the learner can do, and what to do next.' },
        sandbox: {
          description: 'A cluster and a shell without a task.',
          on: { 'enter.pressed': [nextHop, { actions: run('takeCommand') }] },
        },
        lesson: {
          initial: 'choosing',
          on: {
            'lesson.change': { target: '.choosing', actions: takeLesson },
            'page.turn': { target: '.choosing', actions: turnPage },
            'slowly.began': '.slowly',
            'command.offer': { actions: change<'command.offer'>(offerCommand) },
            'command.run': {
              target: '.choosing',
              actions: change<'command.run'>((draft, { line }) => {
                const index = commandRunBy(draft, line);
                if (index !== undefined) draft.reading.ran.push(index);
                draft.reading.offered = undefined;
              }),
            },
            'command.fail': {
              target: '.choosing',
              actions: change<'command.fail'>(({ reading }, { index }) => {
                reading.ran = reading.ran.filter((each) => each !== index);
              }),
            },
          },
          states: {
            choosing: {
              always: [
                { guard: 'isSlowly', target: 'slowly' },
                { guard: 'isRepairedEarly', target: 'repairedEarly' },
                { guard: 'needsOnlyTime', target: 'waiting' },
                { guard: 'hasDueCommand', target: 'command' },
                { guard: 'hasMorePages', target: 'page' },
                { guard: 'isUnanswered', target: 'question' },
                { guard: 'isFinished', target: 'finished' },
                { guard: 'hasSkippedTask', target: 'skippedTask' },
                { guard: 'hasOpenTask', target: 'task' },
                { guard: 'isTask', target: 'solved' },
                { target: 'read' },
              ],
            },
            slowly: {
              description: 'The consequences of the last change are being played.',
              always: { guard: 'isSlowlyOver', target: 'choosing' },
              on: { 'enter.pressed': nextHop },
            },
            command: {
              description: 'A command of this page has not run.',
              on: { 'enter.pressed': { actions: [change<'enter.pressed'>(offerCommand), run('takeCommand')] } },
            },
            page: {
              description: 'The step has another page.',
              on: {
                'enter.pressed': {
                  target: 'choosing',
                  actions: change<'enter.pressed'>(({ reading }) => reading.page++),
                },
              },
            },
            question: { description: 'A digit answers; Enter does not skip the question.' },
            task: { description: 'A goal is open; Enter does not skip it.' },
            waiting: {
              description: 'The goals will be met by waiting.',
              on: { 'enter.pressed': { actions: run('fastForward') } },
            },
            solved: {
              description: 'The goals of this step are met.',
              on: { 'enter.pressed': { actions: run('nextStep') } },
            },
            read: { description: 'Nothing is left to do here.', on: { 'enter.pressed': { actions: run('nextStep') } } },
            repairedEarly: {
              description: 'The lesson was solved before it asked for that.',
              on: { 'enter.pressed': { actions: run('skipRepaired') } },
            },
            skippedTask: {
              description: 'The last step, with a goal still open.',
              on: { 'enter.pressed': { actions: run('goToTask') } },
            },
            finished: {
              description: 'The last page of a solved lesson.',
              on: { 'enter.pressed': { actions: run('nextLesson') } },
            },
          },
        },
        talk: {
          description: 'The stage. The region `talk` says what it shows.',
          on: {
            'page.turn': { actions: turnPage },
            'enter.pressed': nextHop,
          },
        },
        examStart: { description: 'The rules and the size of a practice exam.' },
        exam: {
          description: 'A task against the clock.',
          on: {
            'enter.pressed': {
              actions: change<'enter.pressed'>(({ exam, reading }) => {
                exam.top = (exam.top + 1) % reading.pages.length;
              }),
            },
          },
        },
        examResult: { description: 'The score, and an explanation of each task.' },
      },
    },
    overlay: {
      initial: 'closed',
      on: {
        'overlay.opened': OVERLAYS.map(covers),
        'overlay.closed': [...OVERLAYS.map(uncovers), { target: '.closed', actions: popOverlay }],
        'overlays.closed': { target: '.closed', actions: dropOverlays },
        'screen.opened': { target: '.closed', actions: dropOverlays },
      },
      states: {
        closed: {},
        map: {},
        xray: {},
        trace: {},
        why: {},
        timeline: { entry: run('holdClock'), exit: run('releaseClock') },
        menu: { entry: run('holdClock'), exit: run('releaseClock') },
        editor: {
          exit: run('endEditing'),
          on: {
            'document.changed': {
              guard: ({ event }) => event.document.closed !== undefined,
              actions: raise({ type: 'overlay.closed' }),
            },
          },
        },
      },
    },
    window: {
      initial: 'closed',
      on: {
        'window.opened': [{ guard: ({ event }) => event.window === 'help', target: '.help' }, { target: '.glossary' }],
        'window.closed': '.closed',
        'screen.opened': '.closed',
      },
      states: { closed: {}, help: {}, glossary: {} },
    },
    view: { on: { '*': { guard: 'isViewEvent', actions: 'updateView' } } },
    input: {
      on: {
        'command.given': {
          actions: enqueueActions(({ check, context: state, enqueue, event: { argument, command, how } }) => {
            const isConfirmed = state.asking === command;
            enqueue(
              change<'command.given'>((draft) => {
                draft.asking = undefined;
                draft.isConfirmed = isConfirmed;
              }),
            );
            const screen = SCREENS.find((screen) => check(stateIn({ screen }))) ?? 'welcome';
            const outcomes = decide(command, argument, {
              screen,
              policy: policyOf(screen, state.lesson),
              isImprovising: screen === 'talk' && state.stage.isImprovising,
              overlay: state.overlays.at(-1),
              window: WINDOWS.find((window) => check(stateIn({ window }))),
              state,
              text: textFor(state.language),
              how,
              isConfirmed,
            });
            for (const outcome of outcomes) {
              if (outcome.type === 'effect') enqueue.emit(outcome);
              else enqueue.raise(outcome);
            }
          }),
        },
        'enter.pressed': { actions: change<'enter.pressed'>(dropQuestion) },
        'command.run': { actions: change<'command.run'>(dropQuestion) },
        'slowly.began': {
          actions: change<'slowly.began'>((draft) => {
            draft.isSlowly = true;
          }),
        },
        'slowly.ended': {
          actions: change<'slowly.ended'>((draft) => {
            draft.isSlowly = false;
          }),
        },
        'screen.opened': endSlowly,
        'overlay.opened': endSlowly,
      },
    },
    loading: {
      initial: 'idle',
      states: {
        idle: {
          on: {
            'loading.began': {
              target: 'busy',
              actions: showProgress,
            },
          },
        },
        busy: {
          description: 'A cluster boots or a file opens; nothing else can be opened meanwhile.',
          on: {
            'loading.ended': {
              target: 'idle',
              actions: change<'loading.ended'>((draft) => {
                draft.sticky = '';
              }),
            },
          },
        },
      },
    },
    talk: {
      initial: 'none',
      states: {
        none: {
          on: {
            'talk.requested': {
              target: 'loading',
              actions: change<'talk.requested'>(({ stage }, { cover }) => {
                stage.cover = castDraft(cover);
              }),
            },
          },
        },
        loading: { on: { 'talk.loaded': 'given' } },
        given: {
          description: 'A talk outlasts its lessons: the speaker may open others from the list.',
          invoke: {
            id: 'talk',
            src: 'talk',
            input({ event }) {
              assertEvent(event, 'talk.loaded');
              return event.talk;
            },
            onSnapshot: { actions: assign({ stage: ({ event }) => stageStateOf(event.snapshot) }) },
          },
          on: { 'screen.opened': { actions: run('updateStage') } },
        },
      },
    },
  },
});

export type TutorSnapshot = SnapshotFrom<typeof tutorMachine>;

/** The states of a step. */
export type StepState = Exclude<Extract<TutorSnapshot['value']['screen'], { lesson: unknown }>['lesson'], 'choosing'>;

/** Where the machine is, by region. */
export interface ActiveStates {
  readonly screen: Screen;
  /** Set in a lesson that is not being presented. */
  readonly step: StepState | undefined;
  readonly isImprovising: boolean;
  readonly overlay: Overlay | undefined;
  readonly window: Window | undefined;
  readonly isLoading: boolean;
}

export function activeStatesOf({ context, value: { screen, overlay, window, loading } }: TutorSnapshot): ActiveStates {
  const step = typeof screen === 'string' ? undefined : screen.lesson;
  return {
    screen: typeof screen === 'string' ? screen : 'lesson',
    step: step === 'choosing' ? undefined : step,
    isImprovising: screen === 'talk' && context.stage.isImprovising,
    overlay: overlay === 'closed' ? undefined : overlay,
    window: window === 'closed' ? undefined : window,
    isLoading: loading === 'busy',
  };
}
