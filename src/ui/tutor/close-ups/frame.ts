/** The data that all close-ups share. */
import type { Health } from '../health.ts';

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
  /** Where the story goes on: subjects of the X-ray. */
  readonly links: readonly Link[];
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
