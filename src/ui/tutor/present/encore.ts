/** Starts an incident after a talk: on the projector, and in the browser of each follower. */
import { until } from '../medium/remote.ts';
import type { Tutor } from '../tutor.ts';
import type { Room } from './room.ts';

export function startEncore(tutor: Tutor, room: Room | undefined): void {
  const id = tutor.options.lessons.nextIncident?.(1);
  if (id === undefined || tutor.model().isLoading) return;
  tutor.begin(id);
  until(() => !tutor.model().isLoading)
    .then(() => {
      if (tutor.run?.id !== id) return;
      // The clusters of a talk begin paused.
      tutor.cluster.setPaused(false);
      room?.moveTo({ lesson: id, step: 0, stepCount: 1, isOver: false }, 0);
    })
    .catch(tutor.options.onBug);
}
