/** The state of the user interface: open screen, focus, selection and scroll positions. The content comes from the providers. */

import { type CommandOffer, offerFromStart } from '../ui/command-offer.ts';
import type { ActionId } from '../ui/input/keymap.ts';
import type { LastSlide } from '../ui/parts/last-slide.ts';
import type { TerminalState } from '../ui/parts/terminal.ts';
import type { TimelineState } from '../ui/parts/timeline.ts';
import type { TraceTop } from './cluster/trace-scroll.ts';
import { createExamState, type ExamState } from './exam/exam-state.ts';
import { createFind, type FindState } from './find.ts';
import type { Arrangement } from './lessons/lesson-order.ts';
import type { MenuState } from './menu.ts';
import { createEditor } from './shell/editor.ts';
import { createScrollback } from './shell/scrollback.ts';
import type { Language } from './text/language.ts';
import type { WhyLineView } from './view.ts';
import { createXRayPlace, type XRayPlace } from './xray/place.ts';

export type PaneId = 'lesson' | 'cluster' | 'shell' | 'trace';
type ExamScreen = 'exam' | 'examResult' | 'examStart';
export type Screen = ExamScreen | 'home' | 'lesson' | 'map' | 'menu' | 'timeline' | 'why' | 'xray';
export type Overlay = 'glossary' | 'help' | 'settings';

/** State of a presentation. */
export interface StageState {
  /** The pane of the current beat, which gets the most space. */
  readonly pane: PaneId;
  /** Votes of the audience, by option. */
  readonly votes: Readonly<Record<string, number>>;
  /** Guesses from the audience's browsers, by number of the option, from 0. */
  readonly guesses?: readonly number[];
  /** The right option, once revealed. */
  readonly answer: string | undefined;
  /** Covers the lesson with a black screen, so that the audience looks at the speaker, or with a slide that shows a link. */
  readonly cover: 'black' | LastSlide | undefined;
}

export interface WhyState {
  /** The object to explain; empty for all problems. */
  readonly name: string;
  readonly lines: readonly WhyLineView[];
  /** The selected line. */
  row: number;
}

export interface UiState {
  screen: Screen;
  /** History of screens for `back`. */
  cameFrom: Screen[];
  overlay: Overlay | undefined;
  language: Language;
  width: number;
  height: number;
  /** Message in the last row, until the next keypress. */
  message: string;
  /** Like `message`, but stays until it no longer applies. */
  sticky: string;
  /** True while presenting; other key bindings apply. */
  isPresented: boolean;
  stage: StageState;
  /** The action that waits for the same key again as confirmation, and its value before the current keypress. */
  asking: ActionId | undefined;
  wasAsking: ActionId | undefined;
  homeRow: number;
  /** Order and selection of the lessons on the first screen. */
  arrangement: Arrangement;
  focus: PaneId;
  /** True after Esc: letters are shortcuts until the shell is used or the step changes. */
  areLettersKeys: boolean;
  isZoomed: boolean;
  /** Scroll positions in rows. */
  readonly scroll: {
    lesson: number | LessonPart;
    trace: TraceTop | undefined;
    /** What the last frame showed: the first row of the text, and the number of rows of the trace. */
    readonly drawn: { lessonTop: number; traceRows: number };
  };
  /** Id of the part, node or object selected on the map, which the X-ray opens. */
  partId: string;
  readonly xray: XRayPlace;
  /** The node that the map shows in detail; empty for all nodes. */
  closeUp: string;
  /** Large print for a projector: fewer items with more space. */
  isLarge: boolean;
  terminal: TerminalState;
  commandOffer: CommandOffer;
  readonly find: FindState;
  timeline: TimelineState;
  why: WhyState;
  menu: MenuState;
  readonly exam: ExamState;
}

export function isExamScreen(screen: Screen): screen is ExamScreen {
  return screen === 'exam' || screen === 'examResult' || screen === 'examStart';
}

/** The smallest terminal in which the tutor works. */
export const smallestScreen = { width: 40, height: 10 };

export const paneOrder: readonly PaneId[] = ['lesson', 'cluster', 'trace', 'shell'];

/** @returns the initial state: the first screen */
export function createState(language: Language, message: string): UiState {
  return {
    screen: 'home',
    cameFrom: [],
    overlay: undefined,
    language,
    width: 80,
    height: 24,
    message,
    sticky: '',
    isPresented: false,
    stage: { pane: 'lesson', votes: {}, answer: undefined, cover: undefined },
    asking: undefined,
    wasAsking: undefined,
    homeRow: 0,
    arrangement: 'start',
    focus: 'lesson',
    areLettersKeys: false,
    isZoomed: false,
    scroll: { lesson: 0, trace: undefined, drawn: { lessonTop: 0, traceRows: 1 } },
    partId: '',
    xray: createXRayPlace(),
    closeUp: '',
    isLarge: false,
    terminal: { scrollback: createScrollback(), editor: createEditor(), prompt: '', isBusy: false, longestOutput: 0 },
    commandOffer: offerFromStart(createEditor()),
    find: createFind(),
    timeline: { spanUs: undefined, isComparing: false, wasRunning: false },
    why: { name: '', lines: [], row: 0 },
    menu: { kind: 'sandbox', path: [], row: 0 },
    exam: createExamState(),
  };
}

/** What the lesson pane can scroll to: the goals, the reply to this step's answer, the verdicts on earlier answers, or the newest hint. */
export type LessonPart = 'goals' | 'reply' | 'verdicts' | 'help';
