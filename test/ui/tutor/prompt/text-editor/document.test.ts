import fc from 'fast-check';
import { freeze } from 'immer';
import { expect, test } from 'vitest';
import {
  afterSaving,
  moveCursor,
  openDocument,
  pasteInDocument,
  pressInDocument,
  withProblems,
} from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { ctrl, keys, type } from './editing.ts';

const { esc, down, up, end, right, backspace, undo } = keys;
const saveAndLeave = ctrl('s') + ctrl('x');

test.each<[string, string[], string | undefined]>([
  ['Ctrl-S and Ctrl-X', ['x', saveAndLeave], 'xa\n'],
  ["Ctrl-O with nano's Enter", [`x${ctrl('o')}\r${ctrl('x')}`], 'xa\n'],
  ['Ctrl-X asks first', ['x', ctrl('x')], undefined],
  ['Ctrl-X, Y', ['x', ctrl('x'), 'Y'], 'xa\n'],
  ['Ctrl-C, S for sí', ['x', ctrl('c'), 's'], 'xa\n'],
  ['Esc, N', ['x', esc, 'n'], 'a\n'],
  ['N keeps what was saved before', ['x', ctrl('s'), 'y', esc, 'n'], 'xa\n'],
  ['other keys are no answer', ['x', esc, 'q\r'], undefined],
  ['Esc returns to the text', ['x', ctrl('x'), esc, 'y', saveAndLeave], 'xya\n'],
  ['Esc without a change', [esc], 'a\n'],
  ['Esc after undoing the change', ['x', undo, esc], 'a\n'],
  ['Esc :wq', ['x', esc, ':wq\r'], 'xa\n'],
  ['Esc :wq without a pause', [`x${esc}:wq\r`], 'xa\n'],
  ['Esc twice, :x', ['x', esc, esc, ':x\r'], 'xa\n'],
  ['Esc :q!', ['x', esc, ':q!\r'], 'a\n'],
  ['Esc :w, then N', ['x', esc, ':w\r', 'y', esc, 'n'], 'xa\n'],
  ['Esc :w stays', ['x', esc, ':w\r'], undefined],
  ['Backspace in a command', ['x', esc, `:w${backspace}q!\r`], 'a\n'],
  ['keys after leaving', [esc, 'x', saveAndLeave], 'a\n'],
  ['Esc :q asks', ['x', esc, ':q\r', 'y'], 'xa\n'],
  ['Ctrl-X during a search', [ctrl('w'), 'a', ctrl('x')], 'a\n'],
])('leaving: %s', (_name, input, file) => {
  expect(type(openDocument('a\n', 'a.txt'), ...input).closed?.text).toBe(file);
});

test.each<[string, string, string, string]>([
  [
    'YAML that is typed with its spaces comes out as typed',
    '',
    'spec:\r  ports:\r    - port: 80\r      name: a\rkind: Service',
    'spec:\n  ports:\n    - port: 80\n      name: a\nkind: Service\n',
  ],
  ['Enter starts at the left edge, and Tab indents', '  a: 1\n', `${end}\r\tb: 2`, '  a: 1\n  b: 2\n'],
  ['Enter before a line leaves it as it is', '  a: 1\n', `${right}\r`, '\n  a: 1\n'],
  ['Tab and Shift-Tab', 'a\n   b\n', `\t${down}${keys.shiftTab}`, '  a\n b\n'],
  ['a paste is not indented', '  a:\n', `${end}\x1b[200~\rb:\r  c: 1\x1b[201~`, '  a:\nb:\n  c: 1\n'],
  ['cut lines are pasted together', 'a\nb\nc\n', ctrl('k') + ctrl('k') + down + ctrl('u'), 'c\na\nb\n'],
  ['Backspace and Delete join lines', 'a\nb\nc\n', down + backspace + end + keys.delete, 'abc\n'],
  ['a short line does not reset the column', 'abc\n\nabc\n', `${right}${right}${down}${down}x`, 'abc\n\nabxc\n'],
  ['word moves', 'one two\n', `${keys.wordRight}!`, 'one! two\n'],
  ['search ignores case, repeats and wraps', 'Ab\nab\n', `${ctrl('w')}aB\r1${ctrl('w')}\r2`, '2Ab\n1ab\n'],
  ['undo takes back a run of typing', 'a\n', `one${down}two${ctrl('_')}`, 'onea\n'],
  ['undo takes back a run of deletions', 'abcd\n', `${end}${backspace}${backspace}${undo}`, 'abcd\n'],
  ['undo stops at another kind of edit', 'a\n', `one${backspace}${undo}`, 'onea\n'],
  ['Shift-Tab keeps the cursor at its letter', '  ab\n', `${right.repeat(3)}${keys.shiftTab}x`, 'axb\n'],
  ['Ctrl-K on the empty last line keeps what was cut', 'a\n', ctrl('k') + down + ctrl('k') + ctrl('u'), 'a\n'],
  ['a new cut replaces the last one', 'a\nb\n', ctrl('k') + end + ctrl('k') + ctrl('u'), 'b\n'],
  ['a paste goes into a search', 'ab\n', `${ctrl('w')}\x1b[200~b\rc\x1b[201~\rx`, 'axb\n'],
  ['Home', 'ab\n', `${end}${ctrl('a')}x`, 'xab\n'],
  ['redo', 'a\n', `one${undo}${keys.redo}`, 'onea\n'],
  ['redo without Alt', 'a\n', `one${ctrl('z')}${ctrl('r')}`, 'onea\n'],
  ['the end and the start without Alt', 'a\n', `${ctrl('w')}${ctrl('v')}z${ctrl('w')}${ctrl('y')}x`, 'xa\nz\n'],
  ['an emoji is not split', 'ab\n😀\n', `${right}${down}x${end}${backspace}`, 'ab\nx\n'],
  ['CRLF is kept', 'a\r\nb\r\n', `${end}\rx`, 'a\r\nx\r\nb\r\n'],
  ['mixed line ends and control characters are kept', 'a\r\n\t\x1b\x00\n', 'x', 'xa\r\n\t\x1b\x00\n'],
  ['saving adds the final newline', 'a', 'x', 'xa\n'],
  ['a deleted final newline stays deleted', 'pw\n', down + backspace, 'pw'],
  ['a last line that was typed gets its newline', 'a\n', `${down}b`, 'a\nb\n'],
])('%s', (_name, before, input, after) => {
  expect(type(openDocument(before, 'a.yaml'), input, saveAndLeave).closed?.text).toBe(after);
});

test('a file without a final newline is unchanged until it is saved', () => {
  expect(type(openDocument('a', 'a.yaml'), down, up, esc).closed).toEqual({ text: 'a' });
});

test('a kubeconfig is YAML, and a script is not', () => {
  expect(openDocument('\tcase a:\n', 'a.sh').isYaml).toBe(false);
  expect(openDocument('clusters:\n', '/root/.kube/config').isYaml).toBe(true);
});

test('undo restores the text after any edits, and a frozen document is never changed', () => {
  const { shiftTab, delete: remove } = keys;
  const key = fc.constantFrom(
    'a',
    '😀',
    '\r',
    '\t',
    shiftTab,
    remove,
    backspace,
    up,
    down,
    end,
    right,
    undo,
    ctrl('k'),
    ctrl('u'),
  );
  fc.assert(
    fc.property(fc.array(key, { maxLength: 40, size: 'max' }), (input) => {
      const text = 'a:\n  - b: 世界\n';
      const edited = input.reduce((document, each) => type(freeze(document, true), each), openDocument(text, 'a.yaml'));
      expect(type(edited, undo.repeat(input.length)).text).toBe(text);
    }),
    { numRuns: 500 },
  );
});

const tenLines = openDocument('0\n1\n2\n3\n4\n5\n6\n7\n8\n9\n', 'a.txt');

test.each([
  ['down down down down', 4, 0],
  ['down down down down down', 5, 1],
  ['pagedown', 3, 3],
  ['pagedown pagedown pageup', 3, 3],
  ['pagedown up', 2, 2],
  ['pagedown pagedown pagedown', 9, 6],
  ['pageup', 0, 0],
])('in five rows, after %s the cursor is on the line %i, and the top one is %i', (names, line, top) => {
  const after = names.split(' ').reduce((document, name) => pressInDocument(document, { name, text: '' }, 5), tenLines);
  expect([after.cursor / 2, after.top]).toEqual([line, top]);
});

test('a click outside the text goes to the nearest place', () => {
  expect(
    [moveCursor(tenLines, 1, 9), moveCursor(tenLines, 1, -1), moveCursor(tenLines, 99, 0)].map(({ cursor }) => cursor),
  ).toEqual([3, 2, 20]);
});

test('the cursor starts at the first problem with a place, and problems stay with their lines', () => {
  const document = withProblems(tenLines, [
    { at: undefined, message: '' },
    { at: 13, message: '' },
    { at: 16, message: '' },
  ]);
  expect([document.cursor, document.column, document.top]).toEqual([13, 1, 2]);
  expect(type(document, 'xy').problems.map(({ at }) => at)).toEqual([undefined, 13, 18]);
  expect(type(document, backspace).problems.map(({ at }) => at)).toEqual([undefined, 12, 15]);
});

test('a refused write keeps the editor open, and a question takes no paste', () => {
  const asking = type(tenLines, 'x', esc);
  const refused = afterSaving(pressInDocument(asking, { name: 'y', text: 'y' }, 5), 'full');
  expect([refused.notice, refused.closed]).toEqual([{ refused: 'full' }, undefined]);
  expect(pasteInDocument(asking, 'y')).toBe(asking);
});

test.each([
  ['z', 'notFound'],
  ['', undefined],
])('a search for %j leaves the cursor, with the notice %s', (searched, notice) => {
  expect(type(tenLines, `${ctrl('w')}${searched}\r`)).toMatchObject({ cursor: 0, notice });
});
