import { expect, test } from 'vitest';
import {
  addNote,
  createScrollback,
  freshLine,
  markEntered,
  type Note,
  print,
  printCommand,
  redraw,
  removeNote,
  type Scrollback,
} from '../../../../../src/ui/tutor/prompt/shell/scrollback.ts';

const note: Note = { key: 'hint', tone: 'hint', markdown: 'Look.' };
const scrollbackOf = (changes: Partial<Scrollback>) => ({ ...createScrollback(), ...changes });
const marksOf = ({ commandAt, enteredAt, screenAt }: Scrollback) => [commandAt, enteredAt, screenAt];

test.each([
  [
    ['a', 'b\r\nc'],
    ['ab', 'c'],
  ],
  [['abc', '\td'], ['abc     d']],
  [['\x1b[31mred\x07'], ['\x1b[31mred␇']],
  [['old\n', 'gone\x1b[2Jnew'], ['new']],
  [['x'.repeat(10_000)], ['x'.repeat(10_000)]],
  [['x'.repeat(10_001)], [`${'x'.repeat(10_000)}…`]],
])('pieces of output become lines (%#)', (pieces, lines) => {
  const scrollback = createScrollback();
  for (const piece of pieces) print(scrollback, piece);
  expect(scrollback.lines).toEqual(lines);
  expect(scrollback.revision).toBeGreaterThanOrEqual(pieces.length);
});

test('the oldest lines are dropped after 5,000, and the marks move with their lines', () => {
  const scrollback = scrollbackOf({ commandAt: 10, enteredAt: 9, screenAt: 11 });
  print(scrollback, 'line\n'.repeat(5_002));
  expect([scrollback.lines.length, ...marksOf(scrollback)]).toEqual([5_000, 7, 6, 8]);
  print(scrollback, 'line\n'.repeat(20));
  expect(marksOf(scrollback)).toEqual([0, 0, 0]);
});

test('a note goes above the unfinished line, and the view scrolls to it', () => {
  const scrollback = scrollbackOf({ lines: ['a', 'half'], offset: 3 });
  addNote(scrollback, note);
  expect(scrollback).toMatchObject({ lines: ['a', note, 'half'], offset: 0, revision: 1 });
});

test.each([
  ['hint', 0, ['a', ''], 0],
  ['hint', 1, ['a', ''], 0],
  ['other', 1, [note, 'a', ''], 1],
])('removing the note %s moves only the marks below it (at %i)', (key, at, lines, moved) => {
  const scrollback = scrollbackOf({ lines: [note, 'a', ''], commandAt: at, enteredAt: at, screenAt: at, stepAt: at });
  removeNote(scrollback, key);
  expect(scrollback.lines).toEqual(lines);
  expect(scrollback.stepAt).toBe(moved);
  expect(marksOf(scrollback)).toEqual([moved, moved, moved]);
});

test('a command that draws a screen replaces its last one, and keeps the notes', () => {
  const scrollback = scrollbackOf({ lines: ['before', ''] });
  markEntered(scrollback);
  printCommand(scrollback, '$ watch date');
  print(scrollback, 'half');
  redraw(scrollback);
  print(scrollback, 'one\n');
  addNote(scrollback, note);
  redraw(scrollback);
  print(scrollback, 'two');
  freshLine(scrollback);
  freshLine(scrollback);
  expect(scrollback.lines).toEqual(['before', '$ watch date', 'half', note, 'two', '']);
  expect(marksOf(scrollback)).toEqual([1, 1, 4]);
});
