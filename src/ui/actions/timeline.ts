/** Timeline actions: move by cells or marks, fork from a past moment, return to now. */

import type { Session } from '../../tutor/session.ts';
import { formatTime } from '../parts/clock.ts';
import { inside } from '../parts/pane.ts';
import { shownSpan } from '../parts/timeline.ts';

/** Size of a large step, in cells. */
const farCells = 10;
const shortestSpanUs = 10_000_000;

export function timelineActions(session: Session) {
  const { state } = session;
  const atUs = () => session.cluster.history.lookingAtUs ?? session.cluster.history.nowUs;
  const lookAt = (us: number) => {
    const { history } = session.cluster;
    history.look(Math.max(session.cluster.clock().earliestUs, us));
  };
  const scrubBy = (cells: number) => {
    const { fromUs, toUs } = shownSpan(session.scene());
    lookAt(atUs() + (cells * (toUs - fromUs)) / Math.max(1, inside(state.width, 3).width - 1));
  };
  const zoomBy = (factor: number) => {
    const { fromUs, toUs } = shownSpan(session.scene());
    state.timeline.spanUs = Math.max(shortestSpanUs, (toUs - fromUs) * factor);
  };
  const close = () => {
    session.cluster.history.look(undefined);
    session.back();
    if (state.timeline.wasRunning) session.cluster.setPaused(false);
  };
  return {
    timeline() {
      const { cluster } = session;
      state.timeline = { spanUs: undefined, isComparing: false, wasRunning: !cluster.clock().isPaused };
      cluster.setPaused(true);
      session.go('timeline');
    },
    leaveTimeline: close,
    scrub: (key: string) => scrubBy(key === 'left' ? -1 : 1),
    scrubFar: (key: string) => scrubBy(/left|up/.test(key) ? -farCells : farCells),
    scrubToEnd: (key: string) => lookAt(key === 'home' ? 0 : Number.MAX_SAFE_INTEGER),
    scrubToMark(key: string) {
      const times = session.cluster.history.marks().map((mark) => mark.atUs);
      const here = atUs();
      // Marks at the same moment count as one stop.
      const next = key === 'up' ? times.findLast((us) => us < here) : times.find((us) => us > here);
      lookAt(next ?? (key === 'up' ? here : Number.MAX_SAFE_INTEGER));
    },
    timelineCloser: () => zoomBy(1 / 2),
    timelineWider: () => zoomBy(2),
    compare() {
      state.timeline.isComparing = !state.timeline.isComparing;
    },
    fork() {
      const { history } = session.cluster;
      const { lookingAtUs } = history;
      if (lookingAtUs === undefined) return session.say(session.text().time.cannotFork);
      session.shell?.interrupt();
      history.fork();
      close();
      session.say(session.text().time.forked(formatTime(lookingAtUs, true)));
    },
    otherCourse() {
      const { history } = session.cluster;
      const other = history.others.at(-1);
      if (!other) return session.say(session.text().time.noOther);
      session.shell?.interrupt();
      history.takeOther(history.others.length - 1);
      session.say(session.text().time.otherCourse(formatTime(other.endUs, false)));
    },
  };
}
