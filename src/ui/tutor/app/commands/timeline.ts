/** Commands of the timeline: move by cells or marks, fork from a past moment, return to now. */

import { timelineWords } from '../../../cluster/time/timeline-words.ts';
import { formatTime } from '../../../words/format-time.ts';
import type { AppChannel, ViewModel } from '../views/view-model.ts';

/** Size of a large step, in cells. */
const farCells = 10;
const shortestSpanUs = 10_000_000;

export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** @returns the visible part of the timeline, which always includes the selected moment */
export function shownSpan({ state, cluster }: Pick<ViewModel, 'state' | 'cluster'>): Span {
  const { nowUs, lookingAtUs = nowUs } = cluster.history;
  const { earliestUs } = cluster.clock();
  const { spanUs } = state.timeline;
  if (spanUs === undefined || spanUs >= nowUs - earliestUs) return { fromUs: earliestUs, toUs: nowUs };
  const fromUs = Math.max(earliestUs, Math.min(nowUs - spanUs, lookingAtUs - spanUs / 2));
  return { fromUs, toUs: fromUs + spanUs };
}

export function timelineCommands(tutor: AppChannel, interruptShell: () => void) {
  const words = () => timelineWords[tutor.state.language];
  const atUs = () => tutor.cluster.history.lookingAtUs ?? tutor.cluster.history.nowUs;
  const lookAt = (us: number) => tutor.cluster.history.look(Math.max(tutor.cluster.clock().earliestUs, us));
  const spanUs = () => {
    const { fromUs, toUs } = shownSpan(tutor);
    return toUs - fromUs;
  };
  /** The line has the screen's width, less its frame. */
  const scrubBy = (cells: number) => lookAt(atUs() + (cells * spanUs()) / Math.max(1, tutor.state.width - 5));
  const zoomBy = (factor: number) =>
    tutor.send({ type: 'timeline.zoomed', spanUs: Math.max(shortestSpanUs, spanUs() * factor) });
  return {
    scrub: (key: string) => scrubBy(key === 'left' ? -1 : 1),
    scrubFar: (key: string) => scrubBy(/left|up/.test(key) ? -farCells : farCells),
    scrubToEnd: (key: string) => lookAt(key === 'home' ? 0 : Number.MAX_SAFE_INTEGER),
    scrubToMark(key: string) {
      const times = tutor.cluster.history.marks().map((mark) => mark.atUs);
      const here = atUs();
      // Marks at the same moment count as one stop.
      const next = key === 'up' ? times.findLast((us) => us < here) : times.find((us) => us > here);
      lookAt(next ?? (key === 'up' ? here : Number.MAX_SAFE_INTEGER));
    },
    timelineCloser: () => zoomBy(1 / 2),
    timelineWider: () => zoomBy(2),
    fork() {
      const { history } = tutor.cluster;
      const { lookingAtUs } = history;
      if (lookingAtUs === undefined) return tutor.say(words().cannotFork);
      interruptShell();
      history.fork();
      tutor.send({ type: 'overlay.closed' });
      tutor.say(words().forked(formatTime(lookingAtUs, true)));
    },
    otherCourse() {
      const { history } = tutor.cluster;
      const other = history.others.at(-1);
      if (!other) return tutor.say(words().noOther);
      interruptShell();
      history.takeOther(history.others.length - 1);
      tutor.say(words().otherCourse(formatTime(other.endUs, false)));
    },
  };
}
