/** Commands of `learn --present`. They become events of the talk's machine, and do nothing without a talk. */

import type { Channel } from '../../core/channel.ts';
import type { Workspaces } from '../workspaces/workspaces.ts';
import { BIG_SCREEN_PANES, type TalkModel } from './big-screen/big-screen-state.ts';
import type { TalkActor } from './talk.machine.ts';
import type { TalkEvent } from './talk-state.ts';
import { talkWords } from './words.ts';

export function talkCommands(tutor: Channel<TalkModel>, actor: () => TalkActor | undefined) {
  const send = (event: TalkEvent) => actor()?.send(event);
  return {
    // These keys go through a replay first.
    beatForward(key: string) {
      if (tutor.state.isSlowly) tutor.give(key === 'right' ? 'stepReplay' : 'nextHop', key);
      else send({ type: 'forward.pressed' });
    },
    beatBack(key: string) {
      const { slowly } = tutor.cluster;
      if (key !== 'left' || !slowly?.shownKind || !slowly.step(-1)) send({ type: 'back.pressed' });
    },
    stopCommand: () => send({ type: 'stop.pressed' }),
    checkpoint: () => send({ type: 'nextPart.pressed' }),
    previousPart: () => send({ type: 'previousPart.pressed' }),
    parts: () => send({ type: 'parts.pressed' }),
    markPart: (key: string) => send({ type: 'mark.moved', by: ['up', 'left', 'pageup'].includes(key) ? -1 : 1 }),
    /** A digit or the argument is the number of the part; any other key takes the marked part. */
    goToPart(key: string, argument: string) {
      const number = Number(argument || key);
      send({ type: 'part.chosen', index: number > 0 ? number - 1 : undefined });
    },
    blank: () => send({ type: 'blank.pressed' }),
    encore: () => send({ type: 'encore.pressed' }),
    vote: (key: string) => send({ type: 'hand.counted', option: Number(key) - 1 }),
    invite: () => send({ type: 'invite.pressed' }),
    /** `v` shows the next pane except the shell, a key with a digit the pane of that number, and any other key the shell. */
    bigScreenPane(key: string) {
      const next = (BIG_SCREEN_PANES.indexOf(tutor.state.bigScreen.pane) + 1) % BIG_SCREEN_PANES.indexOf('shell');
      const pane = BIG_SCREEN_PANES[key === 'v' ? next : Number(key.slice(-1)) - 1] ?? 'shell';
      if (pane !== 'shell') send({ type: 'pane.chosen', pane });
      else if (interruptTalk(actor())) send({ type: 'shell.opened' });
    },
    leaveShell: () => (tutor.state.isSlowly ? tutor.give('endSlowly') : send({ type: 'shell.closed' })),
    /** The tutor's machine emits this effect whenever it opens a screen during a talk. */
    updateBigScreen: () => send({ type: 'screen.changed' }),
  };
}

/** @param chosen  the talk, if it was chosen from the list. Such a talk ends when the speaker leaves it */
export function leaveTalk(tutor: Channel, workspaces: Workspaces, chosen: TalkActor | undefined): void {
  const { endAgain, leaveAgain, withoutProgress } = talkWords[tutor.state.language];
  if (!tutor.confirms('leaveTalk', chosen ? endAgain : leaveAgain)) return;
  chosen?.getSnapshot().context.presenter.forget();
  workspaces.leave();
  // The lists of `learn --present` look like those of a new learner.
  if (!chosen) tutor.say(withoutProgress);
}

/** Call before the speaker types or injects a fault. @returns false without a talk, and while its commands run unseen */
export function interruptTalk(talk: TalkActor | undefined): boolean {
  talk?.send({ type: 'speaker.interrupted' });
  return talk?.getSnapshot().hasTag('offstage') === false;
}
