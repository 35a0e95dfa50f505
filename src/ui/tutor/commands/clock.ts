/** Commands of the cluster's clock: speed, pause, single step, rewind. */
import { formatMoment, formatTime } from '../format-time.ts';
import { isAtPrompt } from '../scene.ts';
import type { Session } from '../session.ts';
import { needsOnlyTime } from '../step.ts';
import type { ClusterProvider } from '../view.ts';

const rewindUs = 10_000_000;
/** Speeds selected with `+` and `-`, in simulated seconds per real second. */
const speeds = [0.01, 0.1, 1, 2, 5, 10, 30, 100, 300, 1000] as const;
const [slowest, fastest] = [0.01, 1000];

export function clockCommands(session: Session) {
  /** The cluster that was running when an overlay stopped its clock. */
  let held: ClusterProvider | undefined;
  const howToResume = () => {
    const scene = session.scene();
    return scene.text.clock[isAtPrompt(scene) || !scene.overlay ? 'resumeByWord' : 'resumeByKey'];
  };
  const setSpeed = (speed: number | undefined) => {
    const { cluster } = session;
    if (speed !== undefined) cluster.setSpeed(speed);
    if (cluster.clock().isPaused) session.say(`${session.text().clock.speed(cluster.clock().speed)}. ${howToResume()}`);
  };
  const fastForward = () => void session.run?.goToGoal().catch(session.options.onBug);
  return {
    faster: () => setSpeed(speeds.find((speed) => speed > session.cluster.clock().speed)),
    slower: () => setSpeed(speeds.findLast((speed) => speed < session.cluster.clock().speed)),
    speed(how: string, argument: string) {
      const speed = Number(argument.replace(',', '.').replace(/[x×]$/, ''));
      if (speed >= slowest && speed <= fastest) setSpeed(speed);
      else session.say(session.text().clock.badSpeed(how, slowest, fastest));
    },
    pause: () => session.cluster.setPaused(!session.cluster.clock().isPaused),
    holdClock() {
      held = session.cluster.clock().isPaused ? undefined : session.cluster;
      held?.setPaused(true);
    },
    releaseClock() {
      session.cluster.history.look(undefined);
      held?.setPaused(false);
    },
    rewind() {
      const { cluster } = session;
      const { atUs, earliestUs } = cluster.clock();
      const byUs = Math.min(rewindUs, atUs - earliestUs);
      if (byUs <= 0) return session.say(session.text().clock.nothingEarlier);
      cluster.rewind(byUs);
      session.say(`${session.text().clock.rewound(Math.round(byUs / 1_000_000))} ${howToResume()}`);
    },
    fastForward,
    seek() {
      if (needsOnlyTime(session.state.lesson)) return fastForward();
      session.cluster.seek((mark) => {
        const { marks, quiet } = session.text().time;
        const found = mark ? `${formatTime(mark.atUs, true)} ${marks[mark.kind]}: ${mark.subject} ${mark.what}` : quiet;
        session.say(`${found} · ${howToResume()}`);
      });
    },
    oneEvent() {
      const wasRunning = !session.cluster.clock().isPaused;
      session.cluster.step();
      const last = session.cluster.trace(1)[0];
      const lastRow = last ? `${formatMoment(last.atUs)} ${last.from} → ${last.to}: ${last.what}` : '';
      session.say([lastRow, wasRunning ? howToResume() : ''].filter((part) => part !== '').join(' · '));
    },
  };
}
