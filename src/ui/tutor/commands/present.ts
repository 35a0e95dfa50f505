/** Commands of `learn --present`; they do nothing in other modes. */
import type { Session } from '../session.ts';
import { STAGE_PANES } from '../state.ts';

export function presentCommands(session: Session) {
  return {
    beatForward: () => (session.state.isSlowly ? session.cluster.slowly?.next() : session.presenter?.forward()),
    beatBack: () => session.presenter?.back(),
    checkpoint() {
      session.cluster.slowly?.stop();
      session.presenter?.jump();
    },
    vote: (key: string) => session.presenter?.vote(Number(key) - 1),
    invite: () => (session.presenter?.invite ? session.presenter.invite() : session.say(session.text().present.noRoom)),
    /** `v` shows the next pane except the shell, a key with a digit the pane of that number, and any other the shell. */
    stagePane(key: string) {
      const next = (STAGE_PANES.indexOf(session.state.stage.pane) + 1) % STAGE_PANES.indexOf('shell');
      const pane = STAGE_PANES[key === 'v' ? next : Number(key.slice(-1)) - 1] ?? 'shell';
      if (pane !== 'shell') session.send({ type: 'stage.change', stage: { pane } });
      else if (session.presenter?.interrupt()) session.send({ type: 'talk.improvise' });
    },
    leaveTalk() {
      if (session.confirms('leaveTalk', session.text().present.leaveAgain)) session.leave();
    },
  };
}
