/** All that the page shows, as plain data. The worker computes it from the tutor's actor, and the static pages are drawn from the same type. */

import type { RunningCommand } from '../../../shell/laptop/terminals/second/second-terminal.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { MarkKind } from '../../cluster/time/history-view.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import type { PaneTab } from '../../tutor/app/views/action.ts';
import type { Header } from '../../tutor/app/views/header.ts';
import type { GoalView } from '../../tutor/modes/lesson/view/task-view.ts';
import type { BigScreenBody } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import type { PagerView } from '../../tutor/prompt/pager/pager-view.ts';
import type { Note } from '../../tutor/prompt/shell/scrollback.ts';
import type { DataBlock } from '../../words/data-blocks.ts';
import type { Link } from '../site/link.ts';
import type { ChartBlock } from './chart.ts';
import type { Button, Field, PageAction, Tool } from './controls.ts';
import type { Drawing } from './drawing.ts';
import type { LinkRow, PageBlock } from './page-blocks.ts';
import type { CaptionBlock, CloseUpBlock, SceneBlock } from './picture-blocks.ts';
import type { Rich } from './rich.ts';

/** The worker sends a part only when it has changed, and the page then redraws only that part. */
export interface Frame {
  readonly language: Language;
  /** Where the learner is; a reload continues there. Undefined while something is being opened. */
  readonly place?: Link | undefined;
  /** Opens the step that is on the screen. */
  readonly stepLink?: Link | undefined;
  /** How many actions the worker had carried out when it made this frame. Undefined in a static page. */
  readonly handled?: number;
  /** How many times the action `close` has something to close: sheets, views, and the steps inside them. */
  readonly layers?: number;
  /** A message, or what is being opened. */
  readonly status?: string;
  /** Answers the question in `status`. In `work`, the main button does that. */
  readonly confirm?: Button | undefined;
  /** The tutor's short cuts on this screen, as the keymap names them. */
  readonly keys?: readonly string[];
  /** For the menu. */
  readonly tools?: readonly Tool[];
  readonly room?: RoomBanner | undefined;

  /** The screen is one of these four. */
  readonly home?: Home | undefined;
  readonly page?: Sheet | undefined;
  readonly talk?: Talk | undefined;
  readonly work?: Work | undefined;

  /** These belong to `work`, and some also to `talk`. */
  readonly header?: Header | undefined;
  readonly pane?: Pane | undefined;
  /** The pane's scene. */
  readonly figure?: readonly Block[] | undefined;
  /** The images of a talk's slide. They are large, so they are a part of their own. */
  readonly images?: readonly Rich[] | undefined;
  readonly output?: readonly OutputBlock[] | undefined;
  /** The tutor's latest notes. They stand above the prompt, and not in `output`. */
  readonly remarks?: readonly OutputBlock[] | undefined;
  readonly prompt?: Prompt | undefined;
  /** In a low embed, this takes the place of the text, the output and the prompt. */
  readonly glance?: Glance | undefined;
  /** The pager covers the screen. */
  readonly pager?: PagerView | undefined;
  /** A view of the cluster: in the pane, or in a dialog on a screen that has none. */
  readonly view?: Sheet | undefined;
  readonly clock?: Clock | undefined;
  /** Opens over the screen. */
  readonly sheet?: Sheet | undefined;
}

export type Block =
  | { readonly kind: 'text'; readonly text: readonly Rich[] }
  | { readonly kind: 'drawing'; readonly drawing: Drawing }
  | SceneBlock
  | CaptionBlock
  | PageBlock
  | ChartBlock
  | CloseUpBlock
  | { readonly kind: 'controls'; readonly controls: readonly PictureControl[] }
  /** A box that fills the free room, for a drawing that scales. */
  | { readonly kind: 'figure'; readonly blocks: readonly Block[] }
  | TrackBlock
  | DataBlock;

/** A page, a dialog, or a view of the cluster. */
export interface Sheet {
  /** Another id resets the field and the scroll position. */
  readonly id: string;
  readonly title: string;
  readonly remark?: string;
  /** Leads to the page above this one. */
  readonly back?: Button;
  readonly tabs?: readonly Button[];
  readonly buttons?: readonly Button[];
  readonly field?: Field;
  readonly blocks: readonly Block[];
  /** The sheet is scrolled to its end, and stays there while it grows. */
  readonly startsAtEnd?: boolean;
}

export interface Home {
  readonly entries: readonly LinkRow[];
  /** The learner has begun a lesson, so a phone shows the entries above the cluster. */
  readonly isReturning: boolean;
  /** A static page does not know the width of the window, so it has both and the style sheet chooses. The worker draws one. */
  readonly narrow: Drawing | undefined;
  readonly wide: Drawing | undefined;
  readonly buttons: readonly Button[];
  readonly advice: string;
  /** The lesson about the component that is switched off. */
  readonly opener: Button | undefined;
  /** False until the simulator has loaded. */
  readonly isRunning: boolean;
  readonly command: string;
}

/** A beat of a talk, on the projector or on a follower's phone. */
export interface Talk {
  readonly layout: BigScreenBody['layout'];
  readonly headline: readonly Rich[];
  readonly text: readonly Rich[];
  /** The options of a vote, or the parts of the talk. */
  readonly options?: readonly Option[];
  readonly verdicts?: readonly Verdict[];
  /** The right option of an earlier vote and how many chose it, above the result that shows it. */
  readonly outcome?: { readonly answer: readonly Rich[]; readonly count: string } | undefined;
  /** A QR code as an SVG path. */
  readonly code?: { readonly size: number; readonly path: string };
  /** Says that the requests are paused. */
  readonly remark?: string | undefined;
  /** The output is shown at its end, because its command keeps running or was stopped. */
  readonly isLive?: boolean;
  /** The pane of a demo's second terminal, the newest command last. */
  readonly running?: RunningPane | undefined;
  /** Set if the last command's output has the room of the picture. */
  readonly longOutput?: LongOutput | undefined;
  /** Only the projector has this. */
  readonly speaker?: {
    readonly part: string;
    /** 0…1 */
    readonly progress: number;
    readonly isWaiting: boolean;
    readonly buttons: readonly Button[];
  };
}

export interface RunningPane {
  readonly name: string;
  readonly commands: readonly RunningCommand[];
  /** How the speaker ends the newest one. */
  readonly hint: string | undefined;
  /** It has one row, without output. */
  readonly isFolded: boolean;
}

/** The style sheet makes the print as large as this grid allows. */
export interface LongOutput {
  readonly columns: 1 | 2;
  readonly rows: number;
  readonly characters: number;
}

export interface Work {
  readonly screen: 'exam' | 'lesson' | 'sandbox' | 'textPage';
  /** Another id scrolls the text to its beginning. */
  readonly id: string;
  readonly text: readonly Rich[];
  readonly question?: Question | undefined;
  /** What was changed in the cluster before the trouble began. */
  readonly changes?: readonly Rich[];
  readonly goals?: readonly Goal[];
  /** Success, or why a fix does not count. They stand above the prompt. */
  readonly verdicts?: readonly Verdict[];
  /** The open task cannot be solved by tapping. */
  readonly needsKeyboard?: boolean;
  readonly buttons: readonly Button[];
  readonly isZoomed?: boolean;
  /** The lesson teaches with its picture, so the shell is small. */
  readonly isPictureFirst?: boolean;
  readonly isReplaying?: boolean;
  /** The slider of a story, whose sentences are remarks. */
  readonly story?: CaptionBlock | undefined;
}

/** The row below the picture of a low embed. */
export interface Glance {
  /** The last command, or before the first one the command on offer. */
  readonly command: string;
  /** One line of its output, or what the reader can do. */
  readonly result: string;
  /** Runs the step's next command, or goes on in a replay. */
  readonly button: Button | undefined;
}

export interface Pane {
  readonly tab: PaneTab;
  readonly tabs: readonly { readonly id: PaneTab; readonly label: string }[];
  /** The short cuts of the open view, as the keymap names them. */
  readonly keys: readonly string[];
}

export interface Clock {
  readonly label: string;
  /** If false, the clock is shown only while the learner has it unfolded. */
  readonly isNeeded: boolean;
  readonly isPaused: boolean;
  readonly speed: string;
  readonly buttons: Readonly<Record<'faster' | 'oneEvent' | 'pause' | 'rewind' | 'seek' | 'slower', Button>>;
}

export interface TrackBlock {
  readonly kind: 'track';
  readonly fromUs: number;
  readonly toUs: number;
  readonly label: string;
  readonly atUs: number;
  /** The beginning, the chosen moment and the end, as text. */
  readonly times: readonly [from: string, at: string, to: string];
  readonly pins: readonly Pin[];
  /** What the cluster did by itself. */
  readonly ticks: readonly Pick<Pin, 'kind' | 'share'>[];
  readonly zoom: readonly [wider: Button, closer: Button];
}

/** A command, a fault or a goal, with those of its kind that are too near for a pin of their own. */
export interface Pin {
  readonly kind: MarkKind;
  readonly atUs: number;
  /** Where its moment is on the track, and where the pin stands so that it covers no other, 0…1. */
  readonly share: number;
  readonly place: number;
  readonly label: string;
  readonly count: number;
}

export interface Goal {
  readonly state: GoalView['state'];
  readonly sign: string;
  readonly text: readonly Rich[];
  readonly status: string;
}

export interface Verdict {
  readonly tone: Note['tone'];
  readonly text: readonly Rich[];
}

export interface Question {
  readonly text: readonly Rich[];
  readonly options: readonly Option[];
  /** Answering it is the next thing to do. */
  readonly isDue: boolean;
}

export interface Option {
  readonly sign: string;
  readonly text: readonly Rich[];
  readonly state: 'chosen' | 'open' | 'right' | 'wrong';
  /** Set in a talk once a vote is counted. */
  readonly votes?: number | undefined;
  /** Undefined once the question is closed. */
  readonly action: PageAction | undefined;
}

/** A command with its output, a further piece of a long output, or a note of the tutor. */
export interface OutputBlock {
  readonly command?: string;
  readonly note?: Verdict;
  /** With the shell's colours. */
  readonly text: string;
  /** A table scrolls sideways instead of wrapping. */
  readonly isTable: boolean;
  /** The text explains the note, in sentences. */
  readonly isDetail?: boolean;
  /** The text names a command that runs in a demo's second terminal, and has its newest lines. */
  readonly isNews?: boolean;
}

export interface Prompt {
  readonly label: string;
  readonly line: string;
  readonly cursor: number;
  readonly isBusy?: boolean;
  /** False while keys wait for a command to end; `line` does not have them yet. */
  readonly isCurrent: boolean;
  /** Ctrl-R is searching the history. */
  readonly isSearching?: boolean;
  readonly completions?: readonly Button[];
  /** The learner can begin to compose a command by tapping. */
  readonly canCompose?: boolean;
  /** While they do: the choices for the next word, and the action that takes the last one back. */
  readonly choices?: { readonly words: readonly Button[]; readonly back: PageAction } | undefined;
  /** Filters the output. */
  readonly filter?: Field | undefined;
  /** The presenter's script types. */
  readonly isScripted?: boolean;
}

export interface RoomBanner {
  readonly text: string;
  readonly offers?: 'catchUp' | 'ownCluster' | 'takeHome' | 'watch';
  readonly verdict?: Verdict | undefined;
}

/** A static page has this as JSON, so that its script begins with what its HTML shows. */
export interface StaticPage {
  readonly frame: Frame;
  /** The way from the page to the site's root, such as `../../`. */
  readonly root: string;
}

/** @returns HTML */
export type RenderPage = (page: StaticPage) => string;
