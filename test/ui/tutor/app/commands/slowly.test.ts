/** When a replay plays, and what it prints. */

import { expect, test } from 'vitest';
import { allNotes, remarksAt } from '../../../../../src/ui/pictures/slowly/notes.ts';
import type { ReplayRequest } from '../../../../../src/ui/pictures/slowly/player.ts';
import { Replays } from '../../../../../src/ui/tutor/app/commands/slowly.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { type Parts, stubTutor } from '../../stub-tutor.ts';
import { spies } from './give.ts';

function withPlayer(parts: Parts, player: object = {}) {
  const requests: ReplayRequest[] = [];
  const stub = stubTutor((spy) => ({
    cluster: {
      slowly: {
        ...spies(spy, 'expect stop skip step find'),
        play: (asked: ReplayRequest) => requests.push(asked),
        ...player,
      },
    },
    shell: { tell: (note: { markdown: string }) => spy('tell')(note.markdown) },
    ...parts,
  }));
  const replays = new Replays(stub.tutor, () => stub.tutor.shell, stub.tutor.view);
  return { ...stub, requests, replays, commands: replays.commands };
}

test.each([
  [{ lesson: { playsSlowly: true } }, ['expect en']],
  [{ lesson: { playsSlowly: true }, overlays: ['map'] }, []],
  [{ lesson: {} }, []],
])('a command in the state %j is to be replayed: %j', (state, expected) => {
  const { calls, replays } = withPlayer({ state });
  replays.expectIfStepAsks();
  expect(calls).toEqual(expected);
});

test.each<[Parts, boolean, object[], string[]]>([
  [{}, false, [], []],
  [{}, true, [{ isOfStep: true, leavesClock: false, waitsForKeys: false }], []],
  [
    { model: { policy: POLICIES.talk }, view: { echo: () => {} } },
    true,
    [{ leavesClock: true, waitsForKeys: true }],
    [],
  ],
  [{ state: { overlays: ['pager'] } }, true, [], ['stop']],
  [{ view: { printsWholeReplays: true } }, true, [], ['find {"isOfStep":true,"leavesClock":false}']],
])('an expected replay plays unless a view covers it (%#)', (parts, isExpected, played, expected) => {
  const { calls, replays, requests } = withPlayer(parts, { isExpected });
  replays.playIfExpected();
  expect(requests).toMatchObject(played);
  expect(calls).toEqual(expected);
});

test('the keys of a replay reach its player, and the player of another cluster stops it', () => {
  const { calls, commands, replays, requests, tutor } = withPlayer({}, { isExpected: true });
  replays.playIfExpected();
  replays.playIfExpected();
  for (const isPlaying of [true, false]) requests[0]?.onPlaying?.(isPlaying);
  for (const key of ['left', 'right']) commands.stepReplay(key);
  commands.endSlowly();
  Object.assign(tutor, { cluster: { slowly: { isExpected: true, play: () => {} } } });
  replays.playIfExpected();
  expect(calls).toEqual(['slowly.began', 'slowly.ended', 'step -1', 'step 1', 'skip', 'stop']);
});

test('without a player, the word says that there is nothing to play', () => {
  const { calls, commands } = withPlayer({ cluster: {} });
  commands.slowly();
  expect(calls).toEqual(['overlays.closed', `tell ${allNotes(undefined, 'en').join()}`]);
});

const film = { kind: 'film', hops: [{ atUs: 0 }], change: { line: 'ls' }, nowUs: 0 } as never;
const title = `tell ${remarksAt(film, 0, 'en')}`;

test.each([
  [true, []],
  [false, [title, `tell ${allNotes(undefined, 'en')}`]],
])('a film has notes below its picture, unless it belongs to the step (%s)', (isOfStep, expected) => {
  const { calls, commands, replays, requests } = withPlayer({}, { isExpected: true });
  if (isOfStep) replays.playIfExpected();
  else commands.slowly();
  calls.length = 0;
  requests[0]?.onHop?.(film, 0);
  requests[0]?.onEnd?.(undefined);
  expect(calls).toEqual(expected);
});
