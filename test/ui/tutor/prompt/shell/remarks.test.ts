import { expect, test } from 'vitest';
import { remarksInSight } from '../../../../../src/ui/tutor/prompt/shell/remarks.ts';
import {
  addNote,
  createScrollback,
  markEntered,
  markStep,
  print,
  printCommand,
} from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';

test.each([
  ['a b', 'b'],
  ['a output b', 'b'],
  ['a b +c', 'b +c'],
  ['a line +b +c', '+b +c'],
  ['a line', ''],
  ['a line output b', 'b'],
  ['a step b', 'b'],
  ['a +b c', 'c'],
  ['a !b', 'a !b'],
  ['a !b c', '!b c'],
  ['!a line', ''],
])('after %s, the remark is "%s"', (events, expected) => {
  const scrollback = createScrollback();
  for (const event of events.split(' ')) {
    if (event === 'line') markEntered(scrollback);
    else if (event === 'step') markStep(scrollback);
    else if (event === 'output') print(scrollback, 'text\n');
    else
      addNote(scrollback, {
        tone: 'info',
        markdown: event,
        continues: event.startsWith('+'),
        isNotice: event.startsWith('!'),
      });
  }
  expect(
    remarksInSight(scrollback)
      .map(({ markdown }) => markdown)
      .join(' '),
  ).toBe(expected);
});

test.each([
  ['a short table above it', 'NAME   READY   AGE\nweb    0/0     1h\n', false],
  ['a long table', `NAME   READY   AGE\nweb    0/0     1h\n${'other  1/1     1h\n'.repeat(4)}`, true],
  ['an earlier command', 'something else\n', true],
])('a verdict about %s: its rows are quoted or not', (_, output, isQuoted) => {
  const scrollback = createScrollback();
  printCommand(scrollback, '$ command');
  print(scrollback, output);
  addNote(scrollback, { tone: 'right', markdown: 'Right', output: ['NAME   READY', 'web    0/0'], isQuoting: true });
  expect(remarksInSight(scrollback).map((note) => note.output !== undefined)).toEqual([isQuoted]);
});
