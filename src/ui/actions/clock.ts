/** Clock actions: speed, pause, single step, rewind. */

import { neutralise } from '../../tutor/line.ts';
import type { Session } from '../../tutor/session.ts';
import { shownKey } from '../input/keymap.ts';
import { formatMoment, nextSpeed } from '../parts/clock.ts';
import { isOnItsWay } from '../parts/lesson-text.ts';
import { markLine } from '../parts/timeline.ts';

const rewindUs = 10_000_000;

export function clockActions(session: Session) {
  /** Time is paused without the user having paused it, so name the key that resumes it. */
  const howToResume = () => {
    const isTyping = session.state.screen === 'lesson' && session.state.focus === 'shell';
    return session.text().clock.runOn(isTyping ? shownKey('clockPause', 'shell') : undefined);
  };
  const changeSpeed = (direction: -1 | 1) => {
    const { cluster } = session;
    const speed = nextSpeed(cluster.clock().speed, direction);
    cluster.setSpeed(speed);
    if (cluster.clock().isPaused) session.say(`${session.text().clock.speed(speed)}. ${howToResume()}`);
  };
  return {
    clockFaster: () => changeSpeed(1),
    clockSlower: () => changeSpeed(-1),
    clockPause: () => session.cluster.setPaused(!session.cluster.clock().isPaused),
    clockRewind() {
      const { cluster } = session;
      const { atUs, earliestUs } = cluster.clock();
      const byUs = Math.min(rewindUs, atUs - earliestUs);
      if (byUs <= 0) return session.say(session.text().clock.nothingEarlier);
      cluster.rewind(byUs);
      session.say(session.text().clock.rewound(Math.round(byUs / 1_000_000)));
    },
    clockSeek() {
      const goals = session.run?.view(session.state.language).goals ?? [];
      if (goals.some(({ state }) => state !== 'met') && goals.every(isOnItsWay)) return void session.run?.goToGoal();
      session.cluster.seek((mark) => {
        const found = mark ? markLine(mark, session.options.theme, session.text()) : session.text().time.quiet;
        session.say(`${found} · ${howToResume()}`);
      });
    },
    clockStep() {
      const wasRunning = !session.cluster.clock().isPaused;
      session.cluster.step();
      const last = session.cluster.trace(1)[0];
      const said = last ? `${formatMoment(last.atUs)} ${last.from} → ${last.to}: ${last.what}` : '';
      const how = wasRunning ? howToResume() : '';
      session.say(neutralise([said, how].filter((part) => part !== '').join(' · ')));
    },
  };
}
