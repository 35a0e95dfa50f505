/** An embedded talk is a slide of another page, which gets the clicks that lead out of the talk. */

import type { Tutor } from '../../tutor/app/tutor.ts';
import { talkCommands } from '../../tutor/modes/talk/commands.ts';
import { send } from './scope.ts';

/** These functions replace the tutor's commands. */
export function talkEdgeCommands(tutor: () => Tutor) {
  const tell = (type: 'ended' | 'rewound') => send({ type, lesson: tutor().run?.id ?? '' });
  const usual = () => talkCommands(tutor(), () => tutor().talk);
  return {
    beatForward: (key: string) => (isAtEnd(tutor()) ? tell('ended') : usual().beatForward(key)),
    beatBack: (key: string) => (isAtStart(tutor()) ? tell('rewound') : usual().beatBack(key)),
  };
}

/** @returns undefined while the keys have something else to do: end a replay, a black screen or the list of parts */
function uncoveredTalk({ state, talk }: Tutor) {
  const snapshot = talk?.getSnapshot();
  return !state.isSlowly && snapshot?.matches({ cover: 'none', parts: 'closed' }) ? snapshot : undefined;
}

function isAtEnd(tutor: Tutor): boolean {
  return uncoveredTalk(tutor)?.matches({ script: { open: { onScript: { resting: 'over' } } } }) === true;
}

/** A talk that begins at a linked step has its first beat there. */
function isAtStart(tutor: Tutor): boolean {
  const { options, run } = tutor;
  const talk = uncoveredTalk(tutor);
  if (!talk?.matches({ script: { open: 'onScript' } }) || run?.id !== options.lessonId || isAtEnd(tutor)) return false;
  const { beat, lesson } = talk.context;
  return beat <= (options.talk?.firstBeat ?? 0) && !lesson?.projector.hasPreviousPage();
}
