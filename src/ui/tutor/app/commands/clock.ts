/** Commands of the cluster's clock: speed, pause, single step, rewind. */

import { clockWords } from '../../../cluster/time/clock-words.ts';
import { timelineWords } from '../../../cluster/time/timeline-words.ts';
import { formatMoment, formatTime } from '../../../words/format-time.ts';
import type { Channel } from '../../core/channel.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { needsOnlyTime } from '../../modes/lesson/step.ts';
import type { ViewModel } from '../views/view-model.ts';

const rewindUs = 10_000_000;
/** Speeds selected with `+` and `-`, in simulated seconds per real second. */
const speeds = [0.01, 0.1, 1, 2, 5, 10, 30, 100, 300, 1000] as const;
const [slowest, fastest] = [0.01, 1000];

/** @param goToGoal  lets the time pass that the open lesson's goals need */
export function clockCommands(tutor: Channel<ViewModel>, goToGoal: () => Promise<unknown> | undefined) {
  /** The cluster under the open overlay. Another one may be on screen by the time that the overlay closes. */
  let held: ClusterProvider | undefined;
  const words = () => clockWords[tutor.state.language];
  const howToResume = () => {
    const model = tutor.model();
    return words()[isAtPrompt(model) || !model.overlay ? 'resumeByWord' : 'resumeByKey'];
  };
  const setSpeed = (speed: number | undefined) => {
    const { cluster } = tutor;
    if (speed !== undefined) cluster.setSpeed(speed);
    if (cluster.clock().isPaused) tutor.say(`${words().speed(cluster.clock().speed)}. ${howToResume()}`);
  };
  const fastForward = () => void goToGoal()?.catch(tutor.onBug);
  return {
    faster: () => setSpeed(speeds.find((speed) => speed > tutor.cluster.clock().speed)),
    slower: () => setSpeed(speeds.findLast((speed) => speed < tutor.cluster.clock().speed)),
    speed(how: string, argument: string) {
      const speed = Number(argument.replace(',', '.').replace(/[x×]$/, ''));
      if (speed >= slowest && speed <= fastest) setSpeed(speed);
      else tutor.say(words().badSpeed(how, slowest, fastest));
    },
    pause: () => tutor.cluster.setPaused(!tutor.cluster.clock().isPaused),
    holdClock() {
      held = tutor.cluster;
      held.pauses.hold('overlay');
    },
    releaseClock() {
      tutor.cluster.history.look(undefined);
      held?.pauses.release('overlay');
    },
    rewind() {
      const { cluster } = tutor;
      const { atUs, earliestUs } = cluster.clock();
      const byUs = Math.min(rewindUs, atUs - earliestUs);
      if (byUs <= 0) return tutor.say(words().nothingEarlier);
      cluster.rewind(byUs);
      tutor.say(`${words().rewound(Math.round(byUs / 1_000_000))} ${howToResume()}`);
    },
    fastForward,
    seek() {
      if (needsOnlyTime(tutor.state.lesson)) return fastForward();
      tutor.cluster.seek((mark) => {
        const { marks, quiet } = timelineWords[tutor.state.language];
        const found = mark ? `${formatTime(mark.atUs, true)} ${marks[mark.kind]}: ${mark.subject} ${mark.what}` : quiet;
        tutor.say(`${found} · ${howToResume()}`);
      });
    },
    oneEvent() {
      const wasRunning = !tutor.cluster.clock().isPaused;
      tutor.cluster.step();
      const last = tutor.cluster.trace(1)[0];
      const lastRow = last ? `${formatMoment(last.atUs)} ${last.from} → ${last.to}: ${last.what}` : '';
      tutor.say([lastRow, wasRunning ? howToResume() : ''].filter((part) => part !== '').join(' · '));
    },
  };
}
