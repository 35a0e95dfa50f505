/** The context of the tutor's machine: plain, frozen data. Which screen is open is the machine's state; the cluster and the shell are in `Tutor`. */

import type { Preview } from '../../../lessons/texts/preview.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { TabId } from '../../pictures/xray/inspection.ts';
import type { TraceTop } from '../live-cluster/trace-scroll.ts';
import type { Arrangement } from '../modes/course/arrangements.ts';
import { type ExamState, NO_EXAM } from '../modes/exam/exam-view.ts';
import { type AtStep, type Band, NO_LESSON, type StepState } from '../modes/lesson/step.ts';
import type { FindState } from '../prompt/find.ts';
import type { TextDocument } from '../prompt/text-editor/document.ts';
import type { WhyLineView } from './view.ts';

/** Views that open over a screen. `map` only switches the screen's scene between the path and the machines. */
export const OVERLAYS = ['map', 'xray', 'trace', 'timeline', 'why', 'menu', 'editor', 'pager'] as const;
export type Overlay = (typeof OVERLAYS)[number];

/** Reference pages, which also open over an overlay. */
export const WINDOWS = ['glossary', 'help'] as const;
export type Window = (typeof WINDOWS)[number];

/** A slide with a link: the last one of a talk, or the one that invites the audience to its room. */
export interface LinkSlide {
  readonly link: string;
  /** Set on the invitation: the room's addresses on other networks. */
  readonly otherLinks?: readonly string[];
  /** Set on the invitation: how many have joined. */
  readonly followers?: number;
  /** Set on the last slide: the command that opens the talk's lesson; and for a demo its title, as inline Markdown. */
  readonly command?: string | undefined;
  readonly title?: string | undefined;
  /** Rows of the link's QR code; true is a dark module. */
  readonly code: readonly (readonly boolean[])[];
}

export const STAGE_PANES = ['lesson', 'cluster', 'trace', 'shell'] as const;

/** An option of a vote. `isRight` is undefined until the answer is shown. */
export interface StageOption {
  readonly id: string;
  /** Inline Markdown. */
  readonly text: string;
  readonly votes: number;
  readonly isRight: boolean | undefined;
}

/** What the audience of a talk sees. `stageStateOf` derives it from the talk's machine, and views read it through `stageViewOf`. */
export interface StageState {
  /** The titles of the lesson's parts, and the index of the current one. */
  readonly parts?: { readonly titles: readonly string[]; readonly current: number } | undefined;
  /** The marked row, while the list of parts is open. */
  readonly markedPart?: number | undefined;
  /** How much of the lesson has been shown, 0…1. */
  readonly progress?: number;
  /** The page of the step's caption, from 0. */
  readonly page?: number;
  /** Time runs until the step's state is reached. */
  readonly isWaiting?: boolean;
  /** The requests have stopped, because no key was pressed for long. */
  readonly isPaused?: boolean;
  /** The speaker types in the shell. */
  readonly isImprovising: boolean;
  /** Markdown that stands in for the step's text until its result is there. */
  readonly before?: string | undefined;
  /** The question whose answer is shown, with the room's votes: together with a step's result, or on a screen of its own. */
  readonly reveal?:
    | {
        readonly step: number;
        readonly question: string;
        readonly options: readonly StageOption[];
        readonly isWithResult?: boolean;
      }
    | undefined;
  /** Name and contact, as the user typed them; set on the first and the last slide. */
  readonly speaker?: string | undefined;
  /** What the last slide offers the room, Markdown. */
  readonly encore?: string | undefined;
  /** The pane of the current beat, which gets the most space. */
  readonly pane: (typeof STAGE_PANES)[number];
  /** Hands in the room, by option id. */
  readonly votes: Readonly<Record<string, number>>;
  /** Guesses from the audience's browsers, by the option's place in the lesson's file. */
  readonly guesses?: readonly number[] | undefined;
  /** The right option, once revealed. */
  readonly answer: string | undefined;
  /** Index of the first line of output of the current step. */
  readonly firstLine?: number | undefined;
  /** Covers the lesson with a black screen, so that the audience looks at the speaker, or with a slide. */
  readonly cover: 'black' | LinkSlide | undefined;
}

export type MenuKind = 'faults' | 'sandbox';

export interface MenuState {
  readonly kind: MenuKind;
  /** The choices so far, such as `['cut', 'node-1']`. */
  readonly path: readonly string[];
  readonly row: number;
}

/** Scroll position and selected link in an X-ray tab; undefined until the user moves. */
export interface TabPosition {
  readonly top: number | undefined;
  readonly marked: number | undefined;
}

export const beginning: TabPosition = { top: undefined, marked: undefined };

/** The timeline as it opens. */
export const wholeTimeline: Positions['timeline'] = { spanUs: undefined, isComparing: false };

export interface XRayState {
  /** The selected tab; kept for the next subject if it has the same tab. */
  readonly tab: TabId | undefined;
  readonly reading: TabPosition;
  /** The raw fields of the statechart's tab are open. */
  readonly showsMemory?: boolean;
  /** Subjects left by following a link, oldest first. */
  readonly opened: readonly { readonly id: string; readonly tab: TabId | undefined; readonly reading: TabPosition }[];
}

/** What is selected and how far it is scrolled, in each view. */
interface Positions {
  readonly arrangement: Arrangement;
  /** The list that was open before this one. */
  readonly listBefore: Arrangement;
  /** The innermost open group of the list. */
  readonly unfolded: readonly number[];
  readonly homeRow: number;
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
  readonly find: FindState;
}

interface Settings {
  readonly language: Language;
  readonly width: number;
  readonly height: number;
  /** Large print for a projector: fewer items with more space. */
  readonly isLarge: boolean;
  /** The shell's output takes the room of the text and the scene. */
  readonly isZoomed: boolean;
  /** False leaves the mouse to the terminal, for selecting text. */
  readonly hasMouse: boolean;
  /** All views of the cluster stand beside the shell, as in the page. Otherwise only the map and the X-ray do. */
  readonly hasViewsBeside: boolean;
}

export interface TutorState extends AtStep, Positions, Settings {
  /** Counts the changes of the cluster and the shell, so that views read them again. */
  readonly frame: number;
  readonly band: Band;
  /** Counts how often the learner has turned to a text, or asked for it again. Output from before does not fold that text. */
  readonly textTurn: number;
  /** A notice that stays until the next key. */
  readonly message: string;
  /** Like `message`, but stays until it no longer applies. */
  readonly sticky: string;
  /** The preview covers the screen while a cluster is set up. */
  readonly preview: Preview | undefined;
  /** The command that waits to be given again, as confirmation. */
  readonly asking: string | undefined;
  /** The value of `asking` when the last command was given. */
  readonly askedBefore: string | undefined;
  /** The commands that the view carries out in its own way; the machine emits them without deciding. */
  readonly viewCommands: readonly string[];
  /** A replay is playing, so Enter goes to its next hop. */
  readonly isSlowly: boolean;
  /** The state of the lesson's machine. Only that machine changes it, `lesson` and `reading`. */
  readonly step: StepState | undefined;
  /** The open overlays, the visible one last. */
  readonly overlays: readonly Overlay[];
  /** Only the exam's machine changes it. */
  readonly exam: ExamState;
  readonly stage: StageState;
  /** The text in the editor. */
  readonly document: TextDocument | undefined;
}

/** Whether the X-ray has the rows of the text and the output, so that it must close when the learner asks for those. */
export function isXRayInTheWay({ hasViewsBeside, overlays }: TutorState): boolean {
  return overlays.at(-1) === 'xray' && !hasViewsBeside;
}

/** The smallest terminal in which the tutor works. */
export const smallestScreen = { width: 40, height: 10 };

export const emptyStage: StageState = {
  pane: 'lesson',
  isImprovising: false,
  votes: {},
  answer: undefined,
  cover: undefined,
};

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
    band: 'step',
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
    stage: emptyStage,
    document: undefined,
  };
}
