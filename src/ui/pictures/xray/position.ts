/** Where the user is in the X-ray. */

import type { TabId } from './inspection.ts';

/** Scroll position and selected link in an X-ray tab; undefined until the user moves. */
export interface TabPosition {
  readonly top: number | undefined;
  readonly marked: number | undefined;
}

export const beginning: TabPosition = { top: undefined, marked: undefined };

export interface XRayState {
  /** The selected tab; kept for the next subject if it has the same tab. */
  readonly tab: TabId | undefined;
  readonly reading: TabPosition;
  /** The raw fields of the statechart's tab are open. */
  readonly showsMemory?: boolean;
  /** Subjects left by following a link, oldest first. */
  readonly opened: readonly { readonly id: string; readonly tab: TabId | undefined; readonly reading: TabPosition }[];
}
