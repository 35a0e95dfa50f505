/** The data that all close-ups share. */
import type { Health } from '../../words/health.ts';

export interface Statement {
  readonly health: Health;
  readonly text: string;
}

export interface Frame {
  /** The point in one sentence. */
  readonly headline: Statement;
  /** The drawing in sentences, for screen readers. They name no countdown, so that a sentence is read again only when its fact changes. */
  readonly spoken: readonly string[];
  readonly notes: readonly Statement[];
  /** Where to look next: subjects of the X-ray. */
  readonly links: readonly Link[];
  /** Only in a step of a replay. */
  readonly move?: Move | undefined;
}

/** The thing that travels in a step of a replay, such as a message or a pod. The step's sentence says the same in words. */
export interface Move {
  /** At most 16 cells: `584 hello`, `vote?` */
  readonly label: string;
  readonly from: Stop;
  /** Several if the same message goes to each of them. */
  readonly to: readonly Stop[];
  /** It does not arrive, or is refused. */
  readonly isLost?: boolean;
}

export interface Stop {
  /** The page draws the thing between the elements that have these keys in `data-place`. */
  readonly key: string;
  /** A terminal names the sender and the receivers. */
  readonly name: string;
}

export interface Link {
  readonly id: string;
  readonly label: string;
}

export interface PodTile {
  /** The pod's id in the X-ray; empty if it cannot be opened. */
  readonly id: string;
  /** The end of its name. */
  readonly label: string;
  readonly health: Health;
  readonly state: string;
  readonly isMissing: boolean;
}

/** The first items of a list that may be long. */
export interface Some<Item> {
  readonly items: readonly Item[];
  readonly more: number;
}
