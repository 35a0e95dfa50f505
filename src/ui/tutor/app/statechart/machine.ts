/**
 * The tutor as a statechart with parallel regions. `screen`, `overlay` and `window` say what is shown, one above the other. `lesson`, `exam` and `talk`
 * each invoke a machine, and publish its snapshot for the views. `view` has the selections and settings, `input` takes commands, and `loading` blocks
 * other screens while a cluster boots.
 *
 * The machine is pure. It emits the effects on a lesson, a cluster or a shell, and `Tutor` carries them out and reports what changed.
 */

import { castDraft, type Draft, produce } from 'immer';
import { assertEvent, assign, emit, enqueueActions, forwardTo, raise, type SnapshotFrom, setup, stateIn } from 'xstate';
import type { CommandId } from '../../../words/command-id.ts';
import { type EffectEvent, effect } from '../../core/outcomes.ts';
import { policyOf } from '../../core/policy.ts';
import { type ActiveStates, OVERLAYS, type Overlay, SCREENS, type Screen, WINDOWS } from '../../core/screens.ts';
import { examMachine } from '../../modes/exam/exam.machine.ts';
import { lessonMachine, stepStateOf } from '../../modes/lesson/lesson.machine.ts';
import { isLastPage, isOtherText, type StepState } from '../../modes/lesson/step.ts';
import { emptyBigScreen } from '../../modes/talk/big-screen/big-screen-state.ts';
import { bigScreenStateOf, talkMachine } from '../../modes/talk/talk.machine.ts';
import { textFor } from '../text/text.ts';
import { decide } from './decide.ts';
import type { TutorEvent } from './events.ts';
import { isXRayInTheWay, type TutorState } from './state.ts';
import { applyViewEvent, isViewEvent } from './view-events.ts';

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
    children: { exam: 'exam'; lesson: 'lesson'; talk: 'talk' };
  },
  actors: { exam: examMachine, lesson: lessonMachine, talk: talkMachine },
  actions: {
    run: emit((_, name: CommandId) => effect(name)),
    tellExam: forwardTo('exam'),
    turnExamPage: raise(({ context: { exam, reading } }) => ({
      type: 'exam.scrolled' as const,
      top: (exam.top + 1) % reading.pages.length,
    })),
    turnToText: assign({ textTurn: ({ context }) => context.textTurn + 1 }),
    tellLesson: forwardTo('lesson'),
    turnPage: raise(({ context }) => ({ type: 'page.turned' as const, page: context.reading.page + 1 })),
    change: assign(({ context }, recipe: (draft: Draft<TutorState>) => void) =>
      produce(context, (draft) => void recipe(draft)),
    ),
    updateView: assign(({ context, event }) =>
      isViewEvent(event) ? produce(context, (draft) => applyViewEvent(draft, event)) : context,
    ),
  },
  guards: {
    isSlowly: ({ context }) => context.isSlowly,
    hasMorePages: ({ context }) => !isLastPage(context),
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

const toLesson = { actions: 'tellLesson' } as const;
const placeTrace = change<'lesson.changed'>((draft, { lesson, trace }) => {
  if (draft.lesson?.stepIndex !== lesson?.stepIndex) draft.trace = trace;
});

const showProgress = change<'loading.began' | 'loading.progressed'>((draft, { sticky }) => {
  draft.sticky = sticky;
});

/** A request for confirmation does not outlast the next action, or its screen. */
const dropConfirmation = (draft: Draft<TutorState>) => {
  draft.asking = undefined;
};

export const tutorMachine = tutor.createMachine({
  id: 'tutor',
  type: 'parallel',
  context: ({ input }) => input,
  on: {
    'workspace.opened': {
      actions: enqueueActions(({ enqueue, event: { screen } }) => {
        enqueue.raise({ type: 'lesson.changed', lesson: undefined, pages: [0] });
        enqueue.raise({ type: 'screen.opened', screen });
        enqueue.raise({ type: 'part.selected', id: '' });
        enqueue.raise({ type: 'zoom.changed', isZoomed: false });
      }),
    },
    'loading.progressed': { actions: showProgress },
    'effect.requested': { actions: { type: 'run', params: ({ event }) => event.effect } },
  },
  states: {
    screen: {
      initial: 'welcome',
      on: {
        'screen.opened': SCREENS.map((screen) => ({
          ...opens(screen),
          actions: change<'screen.opened'>(dropConfirmation),
        })),
      },
      states: {
        welcome: { description: 'A website whose cluster can be broken, and six entries.' },
        list: { description: 'The course, or another list behind an entry.' },
        skills: { description: 'What the learner can do, and what to do next.' },
        sandbox: {
          description: 'A cluster and a shell without a task.',
          on: { 'enter.pressed': [nextHop, { actions: run('takeCommand') }] },
        },
        lesson: {
          description: 'A step of a lesson or an exercise above the prompt. The lesson decides what Enter does.',
          on: {
            'enter.pressed': toLesson,
            'command.offered': toLesson,
            'command.entered': toLesson,
            'command.failed': toLesson,
            'restart.confirmed': toLesson,
          },
        },
        textPage: {
          description: 'A page of text before or after the exercises of a series.',
          on: {
            'enter.pressed': [nextHop, { guard: 'hasMorePages', actions: 'turnPage' }, { actions: run('nextLesson') }],
            'restart.confirmed': { actions: run('restartLesson') },
          },
        },
        talk: {
          description: 'The big screen. The region `talk` says what it shows.',
          on: {
            'enter.pressed': nextHop,
          },
        },
        examStart: { description: 'The rules and the size of a practice exam.' },
        exam: {
          description: 'A task against the clock.',
          on: { 'enter.pressed': { actions: ['turnToText', 'turnExamPage'] } },
        },
        examResult: { description: 'The score, and an explanation of each task.' },
      },
    },
    lesson: {
      description: 'Runs the lesson, also during a talk, and publishes its step and reading position for the views.',
      invoke: {
        id: 'lesson',
        src: 'lesson',
        onSnapshot: {
          guard: ({ context, event: { snapshot } }) =>
            context.lesson !== snapshot.context.lesson ||
            context.reading !== snapshot.context.reading ||
            context.step !== stepStateOf(snapshot),
          actions: enqueueActions(({ context, enqueue, event: { snapshot } }) => {
            const now = snapshot.context;
            if (isXRayInTheWay(context) && isOtherText(context, now)) enqueue.raise({ type: 'overlays.closed' });
            if (isOtherText(context, now)) enqueue('turnToText');
            enqueue.assign({ ...now, step: stepStateOf(snapshot) });
          }),
        },
      },
      on: {
        'lesson.changed': { actions: [placeTrace, 'tellLesson'] },
        'page.turned': toLesson,
        'slowly.began': toLesson,
        'slowly.ended': toLesson,
        'loading.ended': toLesson,
      },
    },
    exam: {
      description: 'Runs the practice exam, whose result outlasts its screens.',
      invoke: {
        id: 'exam',
        src: 'exam',
        onSnapshot: {
          actions: assign(({ context: { exam, textTurn }, event: { snapshot } }) => ({
            exam: { ...snapshot.context, phase: snapshot.value },
            textTurn: textTurn + Number(exam.page !== snapshot.context.page || exam.phase !== snapshot.value),
          })),
        },
      },
      on: { 'exam.*': { actions: 'tellExam' } },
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
        xray: {
          on: {
            'zoom.changed': {
              guard: ({ context }) => isXRayInTheWay(context),
              actions: raise({ type: 'overlays.closed' }),
            },
          },
        },
        trace: {},
        why: {},
        timeline: { entry: run('holdClock'), exit: run('releaseClock') },
        menu: { entry: run('holdClock'), exit: run('releaseClock') },
        pager: { exit: run('endPaging'), on: { 'terminal.resized': { actions: run('fitPager') } } },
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
                draft.askedBefore = state.asking;
                draft.asking = undefined;
              }),
            );
            const screen = SCREENS.find((screen) => check(stateIn({ screen }))) ?? 'welcome';
            const outcomes = decide(command, argument, {
              screen,
              policy: policyOf(screen, state.lesson),
              isImprovising: screen === 'talk' && state.bigScreen.isImprovising,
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
        'enter.pressed': { actions: change<'enter.pressed'>(dropConfirmation) },
        'command.entered': { actions: change<'command.entered'>(dropConfirmation) },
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
            'loading.previewed': {
              actions: change<'loading.previewed'>((draft, { preview }) => {
                draft.preview = preview;
              }),
            },
            'loading.ended': {
              target: 'idle',
              actions: change<'loading.ended'>((draft) => {
                draft.sticky = '';
                draft.preview = undefined;
              }),
            },
          },
        },
      },
    },
    talk: {
      initial: 'none',
      on: { 'talk.ended': { target: '.none', actions: assign({ bigScreen: emptyBigScreen }) } },
      states: {
        none: {
          on: {
            'talk.requested': {
              target: 'loading',
              actions: change<'talk.requested'>(({ bigScreen }, { cover }) => {
                bigScreen.cover = castDraft(cover);
              }),
            },
          },
        },
        loading: { on: { 'talk.loaded': 'given' } },
        given: {
          description: 'The talk of `learn --present` outlasts its lessons: the speaker may open others from the list.',
          invoke: {
            id: 'talk',
            src: 'talk',
            input({ event }) {
              assertEvent(event, 'talk.loaded');
              return event.talk;
            },
            onSnapshot: { actions: assign({ bigScreen: ({ event }) => bigScreenStateOf(event.snapshot) }) },
          },
          on: { 'screen.opened': { actions: run('updateBigScreen') } },
        },
      },
    },
  },
});

export type TutorSnapshot = SnapshotFrom<typeof tutorMachine>;

export function activeStatesOf({
  context,
  value: { screen, overlay, window, loading },
}: TutorSnapshot): ActiveStates & { readonly step: StepState | undefined } {
  return {
    screen,
    step: screen === 'lesson' ? context.step : undefined,
    isImprovising: screen === 'talk' && context.bigScreen.isImprovising,
    overlay: overlay === 'closed' ? undefined : overlay,
    window: window === 'closed' ? undefined : window,
    isLoading: loading === 'busy',
  };
}
