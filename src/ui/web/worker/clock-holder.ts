/** In the page the cluster runs on beside its timeline, so that new marks can be watched. Its clock stops only while the past or a menu is shown. */
import type { Tutor } from '../../tutor/app/tutor.ts';
import type { ClusterProvider } from '../../tutor/live-cluster/cluster-provider.ts';

export interface ClockHolder {
  /** These functions replace the tutor's commands, which hold the clock for as long as the timeline is open. */
  readonly commands: { holdClock(): void; releaseClock(): void };
  /** Call after each action. */
  follow(): void;
}

export function createClockHolder(tutor: () => Tutor): ClockHolder {
  /** The cluster that was running when it was stopped. */
  let held: ClusterProvider | undefined;
  let wasInPast = false;
  const hold = () => {
    const { cluster } = tutor();
    if (cluster.clock().isPaused) return;
    held = cluster;
    cluster.setPaused(true);
  };
  const release = () => {
    tutor().cluster.history.look(undefined);
    held?.setPaused(false);
    held = undefined;
    wasInPast = false;
  };
  return {
    commands: { holdClock: () => void (tutor().model().overlay === 'menu' && hold()), releaseClock: release },
    follow() {
      const { cluster } = tutor();
      const isInPast = cluster.history.lookingAtUs !== undefined;
      if (wasInPast && !(isInPast && cluster.clock().isPaused)) release();
      else if (isInPast) {
        wasInPast = true;
        hold();
      }
    },
  };
}
