/**
 * The tutor as a statechart, with five regions: the screen, the overlay above it, the reference window above both, whether something is loading, and
 * the input, which takes commands. In a lesson, the state of the step says what Enter does; views name that in the line above the prompt.
 *
 * The machine is pure. It emits the effects on a lesson, a cluster or a shell, and `Tutor` carries them out and reports what changed.
 */
import { castDraft, type Draft, produce } from 'immer';
import { assign, emit, enqueueActions, type SnapshotFrom, setup, stateIn } from 'xstate';
import type { TraceTop } from './cluster/trace-scroll.ts';
import type { CommandId } from './commands/commands.ts';
import { decide } from './decisions/decide.ts';
import { effect } from './decisions/outcome.ts';
import { policyOf } from './policy.ts';
import {
  beginning,
  type Overlay,
  type Positions,
  type Settings,
  type StageState,
  type TutorState,
  WINDOWS,
  type Window,
} from './state.ts';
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
import type { TextDocument } from './text-editor/document.ts';
import type { LessonView } from './view.ts';

const SCREENS = ['welcome', 'list', 'skills', 'sandbox', 'lesson', 'talk', 'examStart', 'exam', 'examResult'] as const;
export type Screen = (typeof SCREENS)[number];

/** What is selected in a view when it opens. */
interface Opening {
  readonly to?: Partial<Positions>;
}

export type TutorEvent =
  /** `how` is the word, or the key as the keymap names it; `argument` is what followed the word. */
  | { readonly type: 'command'; readonly command: CommandId; readonly how: string; readonly argument: string }
  | { readonly type: 'frame' }
  | { readonly type: 'set'; readonly settings: Partial<Settings> }
  | { readonly type: 'move'; readonly to: Partial<Positions> }
  | { readonly type: 'say'; readonly message: string }
  | { readonly type: 'ask'; readonly command: string | undefined }
  | { readonly type: 'loading.begin' | 'loading.progress'; readonly sticky: string }
  | { readonly type: 'loading.end' }
  | ({ readonly type: 'screen.open'; readonly screen: Screen } & Opening)
  /** Opens a screen with another cluster and shell. */
  | { readonly type: 'workspace.open'; readonly screen: Screen }
  /** `trace` is where the trace begins, if this is another step. */
  | {
      readonly type: 'lesson.change';
      readonly lesson: LessonView | undefined;
      readonly pages: readonly number[];
      readonly trace?: TraceTop | undefined;
    }
  | { readonly type: 'enter' }
  | { readonly type: 'page.turn'; readonly page: number }
  | { readonly type: 'command.offer' }
  | { readonly type: 'command.run'; readonly line: string }
  /** The step's command with this index has failed by accident, so it is due again. */
  | { readonly type: 'command.fail'; readonly index: number }
  | { readonly type: 'slowly.begin' | 'slowly.end' }
  | { readonly type: 'stage.change'; readonly stage: Partial<StageState> }
  | { readonly type: 'talk.improvise' | 'talk.resume' }
  | ({ readonly type: 'overlay.open'; readonly overlay: Overlay } & Opening)
  | { readonly type: 'overlay.close' | 'overlay.closeAll' }
  | ({ readonly type: 'window.open'; readonly window: Window } & Opening)
  | { readonly type: 'window.close' }
  | { readonly type: 'document.change'; readonly document: TextDocument };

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
  },
  actions: {
    run: emit((_, name: CommandId) => effect(name)),
    change: assign(({ context }, recipe: (draft: Draft<TutorState>) => void) =>
      produce(context, (draft) => void recipe(draft)),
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
    isScreen: ({ event }, screen: Screen) => event.type === 'screen.open' && event.screen === screen,
    isOnTop: ({ context }, overlay: Overlay | undefined) => context.overlays.at(-1) === overlay,
    isCovered: ({ context }, overlay: Overlay | undefined) => context.overlays.at(-1) !== overlay,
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
/** An overlay stays until another one, or none, is on top of the list. */
const staysWhile = (overlay: Overlay | undefined) =>
  ({ guard: { type: 'isCovered', params: overlay }, target: 'choosing' }) as const;
const shows = (overlay: Overlay) => ({ guard: { type: 'isOnTop', params: overlay }, target: overlay }) as const;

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

const placeWindow = change<'window.open'>((draft, { to }) => Object.assign(draft, to));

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
    'workspace.open': {
      actions: enqueueActions(({ enqueue, event: { screen } }) => {
        enqueue.raise({ type: 'lesson.change', lesson: undefined, pages: [0] });
        enqueue.raise({ type: 'screen.open', screen, to: { partId: '', closeUp: '' } });
        enqueue.raise({ type: 'set', settings: { isZoomed: false } });
      }),
    },
    frame: { actions: change<'frame'>((draft) => draft.frame++) },
    set: { actions: change<'set'>((draft, { settings }) => Object.assign(draft, settings)) },
    move: { actions: change<'move'>((draft, { to }) => Object.assign(draft, to)) },
    'stage.change': { actions: change<'stage.change'>((draft, { stage }) => Object.assign(draft.stage, stage)) },
    say: { actions: change<'say'>((draft, { message }) => Object.assign(draft, { message })) },
    ask: { actions: change<'ask'>((draft, { command }) => Object.assign(draft, { asking: command })) },
    'loading.progress': {
      actions: change<'loading.progress'>((draft, { sticky }) => Object.assign(draft, { sticky })),
    },
  },
  states: {
    screen: {
      initial: 'welcome',
      on: {
        'screen.open': SCREENS.map(opens),
        'lesson.change': { actions: takeLesson },
      },
      states: {
        welcome: { description: 'One sentence, the running cluster, and Enter to begin.' },
        list: { description: 'One thing to do, and the ways to all lessons, the exam and the sandbox.' },
        skills: { description: 'What the learner can do, and what to do next.' },
        sandbox: {
          description: 'A cluster and a shell without a task.',
          on: { enter: [nextHop, { actions: run('takeCommand') }] },
        },
        lesson: {
          initial: 'choosing',
          on: {
            'lesson.change': { target: '.choosing', actions: takeLesson },
            'page.turn': { target: '.choosing', actions: turnPage },
            'slowly.begin': '.slowly',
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
              on: { enter: nextHop },
            },
            command: {
              description: 'A command of this page has not run.',
              on: { enter: { actions: [change<'enter'>(offerCommand), run('takeCommand')] } },
            },
            page: {
              description: 'The step has another page.',
              on: { enter: { target: 'choosing', actions: change<'enter'>(({ reading }) => reading.page++) } },
            },
            question: { description: 'A digit answers; Enter does not skip the question.' },
            task: { description: 'A goal is open; Enter does not skip it.' },
            waiting: {
              description: 'The goals will be met by waiting.',
              on: { enter: { actions: run('fastForward') } },
            },
            solved: { description: 'The goals of this step are met.', on: { enter: { actions: run('nextStep') } } },
            read: { description: 'Nothing is left to do here.', on: { enter: { actions: run('nextStep') } } },
            repairedEarly: {
              description: 'The lesson was solved before it asked for that.',
              on: { enter: { actions: run('skipRepaired') } },
            },
            skippedTask: {
              description: 'The last step, with a goal still open.',
              on: { enter: { actions: run('goToTask') } },
            },
            finished: {
              description: 'The last page of a solved lesson.',
              on: { enter: { actions: run('nextLesson') } },
            },
          },
        },
        talk: {
          initial: 'scripted',
          on: {
            'page.turn': { actions: turnPage },
            enter: nextHop,
          },
          states: {
            scripted: { description: 'Each key shows the next beat.', on: { 'talk.improvise': 'improvising' } },
            improvising: { description: 'The presenter types in the shell.', on: { 'talk.resume': 'scripted' } },
          },
        },
        examStart: { description: 'The rules and the size of a practice exam.' },
        exam: {
          description: 'A task against the clock.',
          on: {
            enter: {
              actions: change<'enter'>(({ exam, reading }) => {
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
        'overlay.open': {
          actions: change<'overlay.open'>((draft, { overlay, to }) => {
            // Returning to an open overlay drops those above it, so that closing does not loop.
            const at = draft.overlays.indexOf(overlay);
            draft.overlays = [...draft.overlays.slice(0, at < 0 ? undefined : at), overlay];
            draft.xray = { tab: draft.xray.tab, reading: beginning, opened: [] };
            Object.assign(draft, to);
          }),
        },
        'overlay.close': { actions: change<'overlay.close'>(({ overlays }) => overlays.pop()) },
        'overlay.closeAll': { actions: change<'overlay.closeAll'>(({ overlays }) => overlays.splice(0)) },
        'screen.open': {
          actions: change<'screen.open'>((draft, { to }) => Object.assign(draft, to, { overlays: [] })),
        },
        'document.change': {
          actions: change<'document.change'>((draft, { document }) => {
            Object.assign(draft, { document });
            if (document.closed) draft.overlays.pop();
          }),
        },
      },
      states: {
        choosing: {
          always: [
            shows('map'),
            shows('xray'),
            shows('trace'),
            shows('timeline'),
            shows('why'),
            shows('menu'),
            shows('editor'),
            { target: 'closed' },
          ],
        },
        closed: { always: staysWhile(undefined) },
        map: { always: staysWhile('map') },
        xray: { always: staysWhile('xray') },
        trace: { always: staysWhile('trace') },
        why: { always: staysWhile('why') },
        timeline: { always: staysWhile('timeline'), entry: run('holdClock'), exit: run('releaseClock') },
        menu: { always: staysWhile('menu'), entry: run('holdClock'), exit: run('releaseClock') },
        editor: { always: staysWhile('editor'), exit: run('endEditing') },
      },
    },
    window: {
      initial: 'closed',
      on: {
        'window.open': [
          { guard: ({ event }) => event.window === 'help', target: '.help', actions: placeWindow },
          { target: '.glossary', actions: placeWindow },
        ],
        'window.close': '.closed',
        'screen.open': '.closed',
      },
      states: { closed: {}, help: {}, glossary: {} },
    },
    input: {
      on: {
        command: {
          actions: enqueueActions(({ check, context: state, enqueue, event: { argument, command, how } }) => {
            const isConfirmed = state.asking === command;
            enqueue(change<'command'>((draft) => Object.assign(draft, { asking: undefined, isConfirmed })));
            const screen = SCREENS.find((screen) => check(stateIn({ screen }))) ?? 'welcome';
            const outcomes = decide(command, argument, {
              screen,
              policy: policyOf(screen, state.lesson),
              isImprovising: check(stateIn({ screen: { talk: 'improvising' } })),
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
        enter: { actions: change<'enter'>(dropQuestion) },
        'command.run': { actions: change<'command.run'>(dropQuestion) },
        'slowly.begin': { actions: change<'slowly.begin'>((draft) => Object.assign(draft, { isSlowly: true })) },
        'slowly.end': { actions: change<'slowly.end'>((draft) => Object.assign(draft, { isSlowly: false })) },
        'screen.open': endSlowly,
        'overlay.open': endSlowly,
        'talk.resume': endSlowly,
      },
    },
    loading: {
      initial: 'idle',
      states: {
        idle: {
          on: {
            'loading.begin': {
              target: 'busy',
              actions: change<'loading.begin'>((draft, { sticky }) => Object.assign(draft, { sticky })),
            },
          },
        },
        busy: {
          description: 'A cluster boots or a file opens; nothing else can be opened meanwhile.',
          on: {
            'loading.end': {
              target: 'idle',
              actions: change<'loading.end'>((draft) => Object.assign(draft, { sticky: '' })),
            },
          },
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

export function activeStatesOf({ value: { screen, overlay, window, loading } }: TutorSnapshot): ActiveStates {
  const inner = typeof screen === 'string' ? undefined : screen;
  const step = inner && 'lesson' in inner ? inner.lesson : undefined;
  return {
    screen: typeof screen === 'string' ? screen : step ? 'lesson' : 'talk',
    step: step === 'choosing' ? undefined : step,
    isImprovising: inner !== undefined && 'talk' in inner && inner.talk === 'improvising',
    overlay: overlay === 'closed' || overlay === 'choosing' ? undefined : overlay,
    window: window === 'closed' ? undefined : window,
    isLoading: loading === 'busy',
  };
}
