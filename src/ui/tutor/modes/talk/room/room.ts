/** The messages between the speaker and the browsers of the audience. `src/host/serve/page/room.ts` carries them. */
import { NAMES } from '../../../../../lessons/format/task/values.ts';
import type { RunningCommand } from '../../../../../shell/laptop/terminals/second/second-terminal.ts';
import { hashText } from '../../../../../sim/kernel/hash.ts';
import type { SpeakerMoment } from '../../../../cluster/time/leader.ts';
import type { VoteOption } from '../big-screen/big-screen-state.ts';
import type { BigScreenBody } from '../big-screen/big-screen-view.ts';
import type { Scenery } from '../big-screen/scenery.ts';

export interface SpeakerPosition {
  readonly lesson: string;
  /** From 0. */
  readonly step: number;
  readonly stepCount: number;
  /** The last slide is on the big screen. */
  readonly isOver: boolean;
  /** The last lines of this step's output. */
  readonly output?: readonly string[] | undefined;
  readonly scenery?: Scenery | undefined;
  /** The pane of a demo's second terminal. */
  readonly running?: readonly RunningCommand[] | undefined;
  /** The step whose question is answered on the big screen now. */
  readonly revealed?: number | undefined;
  readonly beat?: SpeakerBeat | undefined;
  /** Absent if followers cannot repeat the speaker's cluster. */
  readonly moment?: SpeakerMoment | undefined;
}

/** The only message that followers get. */
export interface SpeakerMessage extends SpeakerPosition {
  /** Absent if the inputs of the speaker's cluster are those of the last message. */
  readonly inputs?: InputsChange | undefined;
}

/** The first `kept` inputs stay, and `added` follow them. Each input is JSON. */
export interface InputsChange {
  readonly kept: number;
  readonly added: readonly string[];
}

/** @returns undefined if they are the same */
export function changeBetween(before: readonly string[], now: readonly string[]): InputsChange | undefined {
  const other = before.findIndex((input, index) => input !== now[index]);
  const kept = other < 0 ? before.length : other;
  return other < 0 && kept === now.length ? undefined : { kept, added: now.slice(kept) };
}

export function inputsAfter(before: readonly string[], change: InputsChange | undefined): readonly string[] {
  return change ? [...before.slice(0, change.kept), ...change.added] : before;
}

/** The beat on the big screen, without its texts: followers take the texts from the lesson in their own language. */
export interface SpeakerBeat {
  readonly layout: BigScreenBody['layout'];
  /** Of the step's caption, from 0. */
  readonly page: number;
  /** The big screen has the step's text `before`. */
  readonly isBefore?: boolean | undefined;
  /** The step's film has not ended yet, so the big screen does not show the answer. */
  readonly isBeforeOutcome?: boolean | undefined;
  /**
   * The options of the step's question, or of the answered question, in the big screen's order. Votes come only with the answer, so that nobody copies the
   * majority from their phone.
   */
  readonly options: readonly Omit<VoteOption, 'text'>[];
  readonly isPaused: boolean;
}

/** The only message that followers send. */
export interface FollowerReport {
  readonly lesson: string;
  readonly step: number;
  /** The chosen option, by its place in the lesson's file, because a follower's options may be in another order. */
  readonly guess?: number | undefined;
  readonly isSolved: boolean;
  /** In an incident: the numbers of the links that the follower has seen. */
  readonly found?: readonly number[];
}

/** Counts for the speaker's step. They say nothing about any one follower, except under a drawn name. */
export interface Tally {
  readonly followers: number;
  readonly solved: number;
  /** By option. */
  readonly guesses: readonly number[];
  /** In an incident: by link, how many followers have seen it; and the drawn names of the followers who have finished, in that order. */
  readonly found?: readonly number[];
  readonly finished?: readonly string[];
}

export interface Room {
  /** Where the audience joins. */
  readonly address: string;
  /** The same room on the speaker's other networks. */
  readonly otherAddresses?: readonly string[];
  /** Whether other machines can connect. */
  readonly isPublic: boolean;
  /**
   * @param optionCount  of the step's question, or the links of an incident; 0 if it has none or its answer is shown, so that guesses do not count
   * @param inputs       of the speaker's cluster, as JSON
   */
  moveTo(place: SpeakerPosition, optionCount: number, inputs?: readonly string[]): void;
  tally(): Tally;
}

/** Status with which the room closes a WebSocket for which it has no seat ("Try Again Later"). */
export const roomIsFull = 1013;

/** `otter-42`. Both ends compute it, so no text of a follower reaches the projector. */
export function nameOfSeat(seat: string): string {
  const hash = hashText(seat);
  return `${NAMES[hash % NAMES.length]}-${10 + (Math.floor(hash / NAMES.length) % 90)}`;
}
