/** An embedded talk is a slide of another page, which gets the clicks that lead out of the talk. */

import type { TutorOptions } from '../../tutor/app/options.ts';
import type { AppChannel } from '../../tutor/app/views/view-model.ts';
import { talkCommands } from '../../tutor/modes/talk/commands.ts';
import type { TalkActor } from '../../tutor/modes/talk/talk.machine.ts';
import { send } from './scope.ts';

/** These functions replace the tutor's commands. */
export function talkEdgeCommands(tutor: () => AppChannel, talk: () => TalkActor | undefined, options: TutorOptions) {
  const openId = () => tutor().state.lesson?.id;
  const tell = (type: 'ended' | 'rewound') => send({ type, lesson: openId() ?? '' });
  const usual = () => talkCommands(tutor(), talk);
  /** @returns undefined while the keys have something else to do: end a replay, a black screen or the list of parts */
  const uncovered = () => {
    const snapshot = talk()?.getSnapshot();
    return !tutor().state.isSlowly && snapshot?.matches({ cover: 'none', parts: 'closed' }) ? snapshot : undefined;
  };
  const isAtEnd = () => uncovered()?.matches({ script: { open: { onScript: { resting: 'over' } } } }) === true;
  /** A talk that begins at a linked step has its first beat there. */
  const isAtStart = () => {
    const now = uncovered();
    if (!now?.matches({ script: { open: 'onScript' } }) || openId() !== options.lessonId || isAtEnd()) return false;
    const { beat, lesson } = now.context;
    return beat <= (options.talk?.firstBeat ?? 0) && !lesson?.projector.hasPreviousPage();
  };
  return {
    beatForward: (key: string) => (isAtEnd() ? tell('ended') : usual().beatForward(key)),
    beatBack: (key: string) => (isAtStart() ? tell('rewound') : usual().beatBack(key)),
  };
}
