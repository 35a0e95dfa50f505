/** The context of the tutor's machine: plain, frozen data. Which screen is open is the machine's state; the cluster and the shell are in `Tutor`. */

import type { Language } from '../../../../sim/lib/language.ts';
import type { WhyLineView } from '../../../cluster/why-view.ts';
import { beginning, type XRayState } from '../../../pictures/xray/position.ts';
import type { CommonState } from '../../core/common-state.ts';
import type { Window } from '../../core/screens.ts';
import type { TraceTop } from '../../live-cluster/trace-scroll.ts';
import type { ListState } from '../../modes/course/list-state.ts';
import { type ExamState, NO_EXAM } from '../../modes/exam/exam-view.ts';
import { type AtStep, NO_LESSON, type StepState } from '../../modes/lesson/step.ts';
import type { MenuState } from '../../modes/sandbox/menu.ts';
import { type BigScreenState, emptyBigScreen } from '../../modes/talk/big-screen/big-screen-state.ts';
import type { PromptState } from '../../prompt/prompt-state.ts';

/** The timeline as it opens. */
export const wholeTimeline: Positions['timeline'] = { spanUs: undefined, isComparing: false };

/** What is selected and how far it is scrolled, in each view. */
interface Positions {
  /** The selected row of the map of skills. */
  readonly skills: { readonly row: number };
  /** Id of the part, node or object that is open in the X-ray. A program's name alone stands for the copy that matters now. */
  readonly partId: string;
  readonly xray: XRayState;
  /** Undefined follows the newest rows. */
  readonly trace: TraceTop | undefined;
  /** `spanUs`: length of the visible past, undefined for all of it. `isComparing`: differences to now replace the scene. */
  readonly timeline: { readonly spanUs: number | undefined; readonly isComparing: boolean };
  /** `name` is empty for all problems. */
  readonly why: {
    readonly name: string;
    readonly lines: readonly WhyLineView[];
    readonly row: number;
    /** More lines may come. */
    readonly isTrying: boolean;
  };
  readonly menu: MenuState;
  /** First visible line of the help or the glossary. */
  readonly windowTop: number;
  /** The help lists everything, instead of what matters on this screen. */
  readonly isHelpFull: boolean;
}

export interface TutorState extends AtStep, CommonState, ListState, Positions, PromptState {
  /** The commands that the view carries out in its own way; the machine emits them without deciding. */
  readonly viewCommands: readonly string[];
  /** The state of the lesson's machine. Only that machine changes it, `lesson` and `reading`. */
  readonly step: StepState | undefined;
  /** Only the exam's machine changes it. */
  readonly exam: ExamState;
  readonly bigScreen: BigScreenState;
}

/** Whether the X-ray has the rows of the text and the output, so that it must close when the learner asks for those. */
export function isXRayInTheWay({ hasViewsBeside, overlays }: TutorState): boolean {
  return overlays.at(-1) === 'xray' && !hasViewsBeside;
}

/** The smallest terminal in which the tutor works. */
export const smallestScreen = { width: 40, height: 10 };

export function createState(language: Language): TutorState {
  return {
    language,
    width: 80,
    height: 24,
    isLarge: false,
    isZoomed: false,
    hasMouse: true,
    hasViewsBeside: false,
    arrangement: 'start',
    listBefore: 'start',
    unfolded: [],
    homeRow: 0,
    skills: { row: 0 },
    partId: '',
    xray: { tab: undefined, reading: beginning, opened: [] },
    trace: undefined,
    timeline: wholeTimeline,
    why: { name: '', lines: [], row: 0, isTrying: false },
    menu: { kind: 'sandbox', path: [], row: 0 },
    exam: { ...NO_EXAM, phase: 'planning' },
    windowTop: 0,
    isHelpFull: false,
    find: { asking: undefined, filters: {} },
    frame: 0,
    textTurn: 0,
    message: '',
    sticky: '',
    preview: undefined,
    asking: undefined,
    askedBefore: undefined,
    viewCommands: [],
    isSlowly: false,
    ...NO_LESSON,
    step: undefined,
    overlays: [],
    bigScreen: emptyBigScreen,
    document: undefined,
  };
}

/** Whether the help shows only what matters on this screen. A filter always searches the full help. */
export function isHelpShort({
  state,
  window,
}: {
  readonly state: TutorState;
  readonly window: Window | undefined;
}): boolean {
  return window === 'help' && !state.isHelpFull && !state.find.filters.help;
}
