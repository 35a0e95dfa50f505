/** In the page the cluster runs on beside its timeline, so that new marks can be watched. Its clock stops only while the past or a menu is shown. */

import type { PauseHolder } from '../../cluster/time/pause-holders.ts';
import type { Channel } from '../../tutor/core/channel.ts';
import type { ClusterProvider } from '../../tutor/live-cluster/cluster-provider.ts';

export interface ClockHolder {
  /** These functions replace the tutor's commands, which hold the clock for as long as the timeline is open. */
  readonly commands: { holdClock(): void; releaseClock(): void };
  /** Call after each action. */
  follow(): void;
}

export function createClockHolder(tutor: () => Channel): ClockHolder {
  /** Another cluster may be on screen by the time that the hold ends. */
  let held: ClusterProvider | undefined;
  let wasInPast = false;
  const hold = (holder: PauseHolder) => {
    held = tutor().cluster;
    held.pauses.hold(holder);
  };
  const release = () => {
    tutor().cluster.history.look(undefined);
    held?.pauses.release('overlay');
    held?.pauses.release('past');
    wasInPast = false;
  };
  return {
    commands: { holdClock: () => void (tutor().model().overlay === 'menu' && hold('overlay')), releaseClock: release },
    follow() {
      const { cluster } = tutor();
      const isInPast = cluster.history.lookingAtUs !== undefined;
      if (wasInPast && !(isInPast && cluster.clock().isPaused)) release();
      else if (isInPast) {
        wasInPast = true;
        hold('past');
      }
    },
  };
}
