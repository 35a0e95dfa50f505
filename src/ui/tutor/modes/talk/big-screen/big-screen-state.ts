/** What the audience of a talk sees on the big screen, and the part of the tutor's model that a talk reads. */

import type { CommonModel, CommonState } from '../../../core/common-state.ts';
import type { AtStep } from '../../lesson/step.ts';
import type { LessonView } from '../../lesson/view/step-view.ts';

export interface TalkModel extends CommonModel {
  readonly state: CommonState & AtStep & { readonly bigScreen: BigScreenState };
  readonly lesson: LessonView | undefined;
}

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

export const BIG_SCREEN_PANES = ['lesson', 'cluster', 'trace', 'shell'] as const;

/** An option of a vote. `isRight` is undefined until the answer is shown. */
export interface VoteOption {
  readonly id: string;
  /** Inline Markdown. */
  readonly text: string;
  readonly votes: number;
  readonly isRight: boolean | undefined;
}

/** `bigScreenStateOf` derives it from the talk's machine, and views read it through `bigScreenViewOf`. */
export interface BigScreenState {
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
        readonly options: readonly VoteOption[];
        readonly isWithResult?: boolean;
      }
    | undefined;
  /** Name and contact, as the user typed them; set on the first and the last slide. */
  readonly speaker?: string | undefined;
  /** What the last slide offers the room, Markdown. */
  readonly encore?: string | undefined;
  /** The pane of the current beat, which gets the most space. */
  readonly pane: (typeof BIG_SCREEN_PANES)[number];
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

export const emptyBigScreen: BigScreenState = {
  pane: 'lesson',
  isImprovising: false,
  votes: {},
  answer: undefined,
  cover: undefined,
};
