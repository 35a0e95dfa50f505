/** The contract of a close-up or a statechart: its picture, its controls, and its steps for `slowly`. */
import type { CloseUpPart } from '../../../lessons/format/lesson/pictures.ts';
import type { Trace } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { PictureControl } from '../controls/control.ts';
import type { Subject } from '../subject/subject.ts';
import type { Change } from './change.ts';

/** A picture that can be shown live, and replayed. */
export interface Mechanism<Picture> {
  /** @returns undefined if there is nothing to show */
  pictureOf(subject: Subject): Picture | undefined;
  /** @param subject  its world is a fork that stands just before the command, and then runs on */
  narrate(subject: Subject, change: Change): Narrator<Picture>;
  /** What can be touched in the picture, the most useful first, because a terminal has room for only one row of them. */
  controlsOf(subject: Subject, picture: Picture): readonly PictureControl[];
  /** Takes out the parts that the lesson has not introduced yet. It is applied to the live picture, and to each step of a replay. */
  without?(picture: Picture, parts: readonly CloseUpPart[], language: Language): Picture;
  /** Commands that change nothing are replayed too, such as `curl`. */
  readonly followsReads?: boolean;
}

/** Watches a fork while a command and its consequences are replayed in it. */
export interface Narrator<Picture> {
  /**
   * Called after each of thousands of events, so it must rule most of them out before it makes a picture.
   * @param event  undefined after one of the user's inputs
   * @returns      the steps that this event adds; several if it holds a whole decision
   */
  after(event: TracedEvent | undefined): readonly Still<Picture>[];
  /** How long the replay goes on after the command and the latest step. It is short unless something is still expected. */
  patienceUs(): number;
  /** @returns the steps that say how things are left, such as that nobody has answered */
  end?(): readonly Still<Picture>[];
}

export type TracedEvent = Trace['rows'][number];

/** One step of a replay. The picture shares nothing that the fork still changes. */
export interface Still<Picture> {
  readonly picture: Picture;
  /** Plain text. Up to 68 cells fit one row of an 80×24 terminal. */
  readonly sentence: string;
  /** When it happened, if the narrator tells it later. */
  readonly atUs?: number;
}
