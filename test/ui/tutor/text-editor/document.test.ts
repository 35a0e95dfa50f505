import fc from 'fast-check';
import { freeze } from 'immer';
import { expect, test } from 'vitest';
import { openDocument } from '../../../../src/ui/tutor/text-editor/document.ts';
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
