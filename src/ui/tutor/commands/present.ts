/** Commands of `learn --present`; they do nothing in other modes. */

import { STAGE_PANES } from '../state.ts';
import type { Tutor } from '../tutor.ts';

export function presentCommands(tutor: Tutor) {
  return {
    beatForward: () => (tutor.state.isSlowly ? tutor.cluster.slowly?.next() : tutor.presenter?.forward()),
    beatBack: () => tutor.presenter?.back(),
    checkpoint: () => tutor.presenter?.jump(1),
    previousPart: () => tutor.presenter?.jump(-1),
    parts: () => tutor.presenter?.listParts(),
    markPart: (key: string) => tutor.presenter?.markPart(['up', 'left', 'pageup'].includes(key) ? -1 : 1),
    /** A digit or the argument is the number of the part; any other key takes the marked one. */
    goToPart(key: string, argument: string) {
      const number = Number(argument || key);
      tutor.presenter?.goToPart(number > 0 ? number - 1 : undefined);
    },
    encore: () => tutor.presenter?.encore(),
    vote: (key: string) => tutor.presenter?.vote(Number(key) - 1),
    invite: () => (tutor.presenter?.invite ? tutor.presenter.invite() : tutor.say(tutor.text().present.noRoom)),
    /** `v` shows the next pane except the shell, a key with a digit the pane of that number, and any other the shell. */
    stagePane(key: string) {
      const next = (STAGE_PANES.indexOf(tutor.state.stage.pane) + 1) % STAGE_PANES.indexOf('shell');
      const pane = STAGE_PANES[key === 'v' ? next : Number(key.slice(-1)) - 1] ?? 'shell';
      if (pane !== 'shell') tutor.send({ type: 'stage.change', stage: { pane } });
      else if (tutor.presenter?.interrupt()) tutor.send({ type: 'talk.improvise' });
    },
    leaveTalk() {
      if (tutor.confirms('leaveTalk', tutor.text().present.leaveAgain)) tutor.leave();
    },
  };
}
