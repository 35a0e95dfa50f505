/** Where the user is in the lists, and the event that changes it. */

import type { Channel } from '../../core/channel.ts';
import type { Arrangement } from './arrangements.ts';

export interface ListState {
  readonly arrangement: Arrangement;
  /** The list that was open before this one. */
  readonly listBefore: Arrangement;
  /** The innermost open group of the list. */
  readonly unfolded: readonly number[];
  readonly homeRow: number;
}

export interface ListEvents {
  'list.arranged': { arrangement: Arrangement; unfolded: readonly number[]; row: number };
}

/** Shows the last list as it was left. */
export function returnToList(tutor: Pick<Channel, 'send'> & { readonly state: ListState }): void {
  tutor.send({ type: 'screen.opened', screen: tutor.state.arrangement === 'start' ? 'welcome' : 'list' });
}
