/** The commands of a talk, and of a replay. */
import { expect, test } from 'vitest';
import { allNotes, remarksAt } from '../../../../../src/ui/pictures/slowly/notes.ts';
import type { ReplayRequest } from '../../../../../src/ui/pictures/slowly/player.ts';
import {
  expectReplayIfStepAsks,
  replayIfExpected,
  slowlyCommands,
} from '../../../../../src/ui/tutor/app/commands/slowly.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, stubTutor, text } from '../../stub-tutor.ts';

const base = (spy: Spy): Parts => ({
  talk: {
    send: (event: object) => spy('talk')(...Object.values(event)),
    getSnapshot: () => ({ hasTag: () => false, context: { presenter: spies(spy, 'forget') } }),
  },
  workspaces: spies(spy, 'leave'),
});

const slowly = { state: { isSlowly: true } };
const replay = (shownKind: string | undefined, goesBack: boolean) => ({
  cluster: { slowly: { shownKind, step: (by: number) => goesBack && by === -1 } },
});
const onPane = (pane: string) => ({ state: { bigScreen: { pane } } });
const again = { state: { askedBefore: 'leaveTalk' } };

test.each<Row>([
  ['beatForward space', {}, ['talk forward.pressed']],
  ['beatForward space', slowly, ['give nextHop space']],
  ['beatForward right', slowly, ['give stepReplay right']],
  ['beatBack left', replay('story', true), []],
  ['beatBack left', replay('story', false), ['talk back.pressed']],
  ['beatBack left', replay(undefined, true), ['talk back.pressed']],
  ['beatBack pageup', replay('story', true), ['talk back.pressed']],
  ['markPart up', {}, ['talk mark.moved -1']],
  ['markPart down', {}, ['talk mark.moved 1']],
  ['goToPart 1', {}, ['talk part.chosen 0']],
  ['goToPart enter', {}, ['talk part.chosen']],
  ['goToPart', {}, ['talk part.chosen']],
  ['goToPart enter 12', {}, ['talk part.chosen 11']],
  ['vote 2', {}, ['talk hand.counted 1']],
  ['bigScreenPane v', onPane('lesson'), ['talk pane.chosen cluster']],
  ['bigScreenPane v', onPane('trace'), ['talk pane.chosen lesson']],
  ['bigScreenPane alt+3', {}, ['talk pane.chosen trace']],
  ['bigScreenPane i', {}, ['talk speaker.interrupted', 'talk shell.opened']],
  ['bigScreenPane i', { talk: { getSnapshot: () => ({ hasTag: () => true }) } }, ['talk speaker.interrupted']],
  ['leaveShell', {}, ['talk shell.closed']],
  ['leaveShell', slowly, ['give endSlowly']],
  ['leaveTalk', {}, [`ask ${text.present.leaveAgain}`]],
  ['leaveTalk', { chosenTalk: {} }, [`ask ${text.present.endAgain}`]],
  ['leaveTalk', again, ['leave']],
  ['leaveTalk', { ...again, chosenTalk: {} }, ['forget', 'leave']],
])('%s acts on the talk (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});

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
  return { ...stub, requests, commands: slowlyCommands(stub.tutor) };
}

test.each([
  [{ lesson: { playsSlowly: true } }, ['expect en']],
  [{ lesson: { playsSlowly: true }, overlays: ['map'] }, []],
  [{ lesson: {} }, []],
])('a command in the state %j is to be replayed: %j', (state, expected) => {
  const { calls, tutor } = withPlayer({ state });
  expectReplayIfStepAsks(tutor);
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
  const { calls, requests, tutor } = withPlayer(parts, { isExpected });
  replayIfExpected(tutor);
  expect(requests).toMatchObject(played);
  expect(calls).toEqual(expected);
});

test('the keys of a replay reach its player, and the player of another cluster stops it', () => {
  const { calls, commands, requests, tutor } = withPlayer({}, { isExpected: true });
  replayIfExpected(tutor);
  replayIfExpected(tutor);
  for (const isPlaying of [true, false]) requests[0]?.onPlaying?.(isPlaying);
  for (const key of ['left', 'right']) commands.stepReplay(key);
  commands.endSlowly();
  Object.assign(tutor, { cluster: { slowly: { isExpected: true, play: () => {} } } });
  replayIfExpected(tutor);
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
  const { calls, commands, requests, tutor } = withPlayer({}, { isExpected: true });
  if (isOfStep) replayIfExpected(tutor);
  else commands.slowly();
  calls.length = 0;
  requests[0]?.onHop?.(film, 0);
  requests[0]?.onEnd?.(undefined);
  expect(calls).toEqual(expected);
});
