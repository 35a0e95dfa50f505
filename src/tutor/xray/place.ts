/** The user's position in the X-ray, with the history for `back`. */
import { beginning, type ReadingPlace } from '../../ui/parts/xray/tab-lines.ts';
import type { TabId } from './inspection.ts';

export interface XRayPlace {
  /** The selected tab; kept for the next subject if it has the same tab. */
  tab: TabId | undefined;
  reading: ReadingPlace;
  /** Subjects left with Enter, oldest first. */
  readonly opened: { readonly id: string; readonly tab: TabId | undefined; readonly reading: ReadingPlace }[];
}

export function createXRayPlace(): XRayPlace {
  return { tab: undefined, reading: beginning, opened: [] };
}

/** Resets scroll position and history for a new subject. */
export function startOver(place: XRayPlace): void {
  place.reading = beginning;
  place.opened.length = 0;
}
