/** Commands of the cluster's clock: speed, pause, single step, rewind. */
import { formatMoment, formatTime } from '../../../words/format-time.ts';
import { isAtPrompt } from '../../core/common-state.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import { needsOnlyTime } from '../../modes/lesson/step.ts';
import type { Tutor } from '../tutor.ts';

const rewindUs = 10_000_000;
/** Speeds selected with `+` and `-`, in simulated seconds per real second. */
const speeds = [0.01, 0.1, 1, 2, 5, 10, 30, 100, 300, 1000] as const;
const [slowest, fastest] = [0.01, 1000];

export function clockCommands(tutor: Tutor) {
  /** The cluster that was running when an overlay stopped its clock. */
  let held: ClusterProvider | undefined;
  const howToResume = () => {
    const model = tutor.model();
    return model.text.clock[isAtPrompt(model) || !model.overlay ? 'resumeByWord' : 'resumeByKey'];
  };
  const setSpeed = (speed: number | undefined) => {
    const { cluster } = tutor;
    if (speed !== undefined) cluster.setSpeed(speed);
    if (cluster.clock().isPaused) tutor.say(`${tutor.text().clock.speed(cluster.clock().speed)}. ${howToResume()}`);
  };
  const fastForward = () => void tutor.run?.goToGoal().catch(tutor.options.onBug);
  return {
    faster: () => setSpeed(speeds.find((speed) => speed > tutor.cluster.clock().speed)),
    slower: () => setSpeed(speeds.findLast((speed) => speed < tutor.cluster.clock().speed)),
    speed(how: string, argument: string) {
      const speed = Number(argument.replace(',', '.').replace(/[x×]$/, ''));
      if (speed >= slowest && speed <= fastest) setSpeed(speed);
      else tutor.say(tutor.text().clock.badSpeed(how, slowest, fastest));
    },
    pause: () => tutor.cluster.setPaused(!tutor.cluster.clock().isPaused),
    holdClock() {
      held = tutor.cluster.clock().isPaused ? undefined : tutor.cluster;
      held?.setPaused(true);
    },
    releaseClock() {
      tutor.cluster.history.look(undefined);
      held?.setPaused(false);
    },
    rewind() {
      const { cluster } = tutor;
      const { atUs, earliestUs } = cluster.clock();
      const byUs = Math.min(rewindUs, atUs - earliestUs);
      if (byUs <= 0) return tutor.say(tutor.text().clock.nothingEarlier);
      cluster.rewind(byUs);
      tutor.say(`${tutor.text().clock.rewound(Math.round(byUs / 1_000_000))} ${howToResume()}`);
    },
    fastForward,
    seek() {
      if (needsOnlyTime(tutor.state.lesson)) return fastForward();
      tutor.cluster.seek((mark) => {
        const { marks, quiet } = tutor.text().time;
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
