/** The commands of a talk. */
import { expect, test } from 'vitest';
import { callsOf, type Row, spies } from '../../app/commands/give.ts';
import { type Parts, type Spy, text } from '../../stub-tutor.ts';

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
  ['leaveTalk', again, ['leave', `say ${text.present.withoutProgress}`]],
  ['leaveTalk', { ...again, chosenTalk: {} }, ['forget', 'leave']],
])('%s acts on the talk (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});
