/** In the page the cluster runs on beside its timeline, so that new marks can be watched. Its clock stops only while the past or a menu is shown. */
import type { Session } from '../../tutor/session.ts';
import type { ClusterProvider } from '../../tutor/view.ts';

export interface ClockHolder {
  /** They replace the tutor's commands, which hold the clock for as long as the timeline is open. */
  readonly commands: { holdClock(): void; releaseClock(): void };
  /** Call after each action. */
  follow(): void;
}

export function createClockHolder(session: () => Session): ClockHolder {
  /** The cluster that was running when it was stopped. */
  let held: ClusterProvider | undefined;
  let wasInPast = false;
  const hold = () => {
    const { cluster } = session();
    if (cluster.clock().isPaused) return;
    held = cluster;
    cluster.setPaused(true);
  };
  const release = () => {
    session().cluster.history.look(undefined);
    held?.setPaused(false);
    held = undefined;
    wasInPast = false;
  };
  return {
    commands: { holdClock: () => void (session().scene().overlay === 'menu' && hold()), releaseClock: release },
    follow() {
      const { cluster } = session();
      const isInPast = cluster.history.lookingAtUs !== undefined;
      if (wasInPast && !(isInPast && cluster.clock().isPaused)) release();
      else if (isInPast) {
        wasInPast = true;
        hold();
      }
    },
  };
}
