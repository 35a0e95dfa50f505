import { expect, test } from 'vitest';
import { isPictureAway, LongOutput } from '../../../../../src/ui/tutor/prompt/shell/long-output.ts';
import { addNote, clear, createScrollback } from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';

function open() {
  const terminal = { isBusy: false, isWaiting: false, scrollback: createScrollback() };
  const now = { isLong: true, textTurn: 1 as number | undefined, redraws: 0 };
  const longOutput = new LongOutput({
    shell: () => ({ terminal, tell: (note) => addNote(terminal.scrollback, note) }),
    textTurn: () => now.textTurn,
    isLong: () => now.isLong,
    redraw: () => now.redraws++,
  });
  return { longOutput, now, terminal, isAway: () => isPictureAway(terminal.scrollback, now.textTurn ?? 1) };
}

test.each<[string, object, object, boolean]>([
  ['a long output', {}, {}, true],
  ['a short output', { isLong: false }, {}, false],
  ['what is said while a lesson opens', { textTurn: undefined }, {}, false],
  ['a quick command that still runs', {}, { isBusy: true }, false],
  ['a slow command that still runs', {}, { isBusy: true, isWaiting: true }, true],
])('%s: the picture is put away or stays', (_, given, running, expected) => {
  const { isAway, longOutput, now, terminal } = open();
  Object.assign(now, given);
  Object.assign(terminal, running);
  longOutput.makeRoom();
  expect([isAway(), now.redraws]).toEqual([expected, Number(expected)]);
});

test.each<[string, (opened: ReturnType<typeof open>) => unknown, boolean]>([
  ['another text', ({ now }) => Object.assign(now, { textTurn: 2 }), false],
  ['a change of the cluster', ({ longOutput }) => longOutput.showPicture(), false],
  ['a cleared screen', ({ terminal }) => clear(terminal.scrollback), false],
  ['further reading', ({ longOutput }) => longOutput.makeRoom(), true],
])('after a long reply and %s, the picture is back or stays away', (_, next, expected) => {
  const opened = open();
  opened.longOutput.reply({ tone: 'hint', markdown: 'A long hint.' });
  opened.now.isLong = false;
  next(opened);
  expect(opened.isAway()).toBe(expected);
});
