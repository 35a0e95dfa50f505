/** When a replay plays, and what it prints. */

import { expect, test } from 'vitest';
import { allNotes, remarksAt } from '../../../../../src/ui/pictures/slowly/notes.ts';
import type { ReplayRequest } from '../../../../../src/ui/pictures/slowly/player.ts';
import { Replays } from '../../../../../src/ui/tutor/app/commands/slowly.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { type Parts, stubTutor } from '../../stub-tutor.ts';
import { spies } from './give.ts';

function withPlayer(parts: Parts, player: object = {}, isAuto = false) {
  const requests: ReplayRequest[] = [];
  const stub = stubTutor((spy) => ({
    cluster: {
      slowly: {
        ...spies(spy, 'expect stop skip step goTo move find'),
        play: (asked: ReplayRequest) => requests.push(asked),
        ...player,
      },
    },
    shell: { tell: (...notes: { markdown: string }[]) => notes.map(({ markdown }) => spy('tell')(markdown)) },
    ...parts,
  }));
  const replays = new Replays(
    stub.tutor,
    () => stub.tutor.shell,
    stub.tutor.view,
    () => isAuto,
  );
  return { ...stub, requests, replays, commands: replays.commands };
}

test.each([
  [{ lesson: { playsSlowly: true } }, false, ['expect en replay']],
  [{ lesson: { playsSlowly: true } }, true, ['expect en replay']],
  [{ lesson: { playsSlowly: true }, overlays: ['map'] }, true, []],
  [{ lesson: {} }, false, []],
  [{ lesson: {} }, true, ['expect en motion']],
])('in the state %j, a command that is a touch (%s) gets %j', (state, isTouched, expected) => {
  const { calls, replays } = withPlayer({ state });
  replays.expect(isTouched);
  expect(calls).toEqual(expected);
});

test('a control starts the replay once in a step, and a typed command each time', () => {
  const lesson = { playsSlowly: true, stepIndex: 0 };
  const { calls, replays, requests } = withPlayer({ state: { lesson } }, { expected: 'replay' });
  const run = (isTouched: boolean, hasHop = true) => {
    replays.expect(isTouched);
    replays.playIfExpected();
    if (hasHop) requests.at(-1)?.onHop?.(film, 0);
    return String(calls.pop()).replace('expect en ', '');
  };
  expect([run(false), run(true, false), run(true), run(true), run(false)].join(' ')).toBe(
    'replay replay replay motion replay',
  );
  lesson.stepIndex = 1;
  expect([run(true), run(true)]).toEqual(['replay', 'motion']);
});

test.each([true, false])('a replay plays by itself only with --auto (%s)', (isAuto) => {
  const { commands, requests } = withPlayer({}, {}, isAuto);
  commands.slowly();
  expect(requests).toMatchObject([{ isAuto }]);
});

test.each<[Parts, string | undefined, object[], string[]]>([
  [{}, undefined, [], []],
  [{}, 'motion', [], ['move en']],
  [{}, 'replay', [{ isOfStep: true, leavesClock: false, isSpoken: false }], []],
  [
    { model: { policy: POLICIES.talk }, view: { echo: () => {} } },
    'replay',
    [{ leavesClock: true, isSpoken: true }],
    [],
  ],
  [{ state: { overlays: ['pager'] } }, 'replay', [], ['stop']],
  [{ view: { printsWholeReplays: true } }, 'replay', [], ['find {"isOfStep":true,"leavesClock":false}']],
])('an expected replay plays unless a view covers it (%#)', (parts, sequel, played, expected) => {
  const { calls, replays, requests } = withPlayer(parts, { expected: sequel });
  replays.playIfExpected();
  expect(requests).toMatchObject(played);
  expect(calls).toEqual(expected);
});

test('the keys of a replay reach its player, and the player of another cluster stops it', () => {
  const { calls, commands, replays, requests, tutor } = withPlayer({}, { expected: 'replay' });
  replays.playIfExpected();
  replays.playIfExpected();
  for (const isPlaying of [true, false]) requests[0]?.onPlaying?.(isPlaying);
  for (const key of ['left', 'right']) commands.stepReplay(key);
  commands.goToHop('3');
  commands.endSlowly();
  Object.assign(tutor, { cluster: { slowly: { expected: 'replay', play: () => {} } } });
  replays.playIfExpected();
  expect(calls).toEqual(['slowly.began', 'slowly.ended', 'step -1', 'step 1', 'goTo 3', 'skip', 'stop']);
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
  const { calls, commands, replays, requests } = withPlayer({}, { expected: 'replay' });
  if (isOfStep) replays.playIfExpected();
  else commands.slowly();
  calls.length = 0;
  requests[0]?.onHop?.(film, 0);
  requests[0]?.onEnd?.(undefined);
  expect(calls).toEqual(expected);
});
