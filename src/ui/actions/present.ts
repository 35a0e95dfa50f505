/** Actions of `learn --present`; they do nothing in other modes. */
import { homeChoices } from '../../tutor/lessons/home-choices.ts';
import type { Session } from '../../tutor/session.ts';
import { paneOrder } from '../../tutor/state.ts';

export function presentActions(session: Session) {
  const { state } = session;
  return {
    beatForward: () => session.presenter?.forward(),
    beatBack: () => session.presenter?.back(),
    checkpoint: () => session.presenter?.jump(),
    vote: (key: string) => session.presenter?.vote(Number(key) - 1),
    invite: () => (session.presenter?.invite ? session.presenter.invite() : session.say(session.text().present.noRoom)),
    blank() {
      state.stage = { ...state.stage, cover: state.stage.cover ? undefined : 'black' };
    },
    stagePane(key: string) {
      const pane = paneOrder[Number(key.slice(-1)) - 1] ?? 'shell';
      if (pane !== 'shell') state.stage = { ...state.stage, pane };
      else if (session.presenter?.interrupt()) state.focus = 'shell';
    },
    leaveTalk() {
      if (!session.confirms('leaveTalk', session.text().present.leaveAgain)) return;
      const id = session.run?.view(state.language).id;
      session.back();
      // Select the lesson just left, so that Enter reopens it.
      const row = homeChoices(session).findIndex((choice) => choice.kind === 'lesson' && choice.lesson.id === id);
      if (row >= 0) state.homeRow = row;
    },
  };
}
