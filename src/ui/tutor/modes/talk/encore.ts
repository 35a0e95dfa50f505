/** Starts an incident after a talk. `RoomLink` then sends it to the followers. */
import { until } from '../../app/medium/remote.ts';
import type { Tutor } from '../../app/tutor.ts';

export function startEncore(tutor: Tutor): void {
  const id = tutor.options.lessons.nextIncident?.(1);
  if (id === undefined || tutor.model().isLoading) return;
  tutor.begin(id);
  until(() => !tutor.model().isLoading)
    // The clusters of a talk begin paused.
    .then(() => tutor.run?.id === id && tutor.cluster.setPaused(false))
    .catch(tutor.options.onBug);
}
