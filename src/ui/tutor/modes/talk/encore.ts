/** Starts an incident after a talk. `RoomLink` then sends it to the followers. */

import type { Channel } from '../../core/channel.ts';
import { until } from '../workspaces/remote.ts';
import type { TalkParts } from './talk.ts';

export function startEncore(tutor: Channel, { nextIncident, workspaces }: TalkParts): void {
  const id = nextIncident();
  if (id === undefined || tutor.model().isLoading) return;
  tutor.begin(id);
  until(() => !tutor.model().isLoading)
    // The clusters of a talk begin paused.
    .then(() => workspaces.open?.run?.id === id && tutor.cluster.setPaused(false))
    .catch(tutor.onBug);
}
