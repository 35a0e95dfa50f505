/** The editing keys one by one. `|` is the cursor. `ink/editor.test.ts` has longer stories. */
import { expect, test } from 'vitest';
import { withCandidates, withNextCandidate } from '../../../../../src/ui/tutor/prompt/shell/completion.ts';
import { createEditor, type Editor, pressKey } from '../../../../../src/ui/tutor/prompt/shell/line-editor.ts';

const history = ['ls a', 'cat b', 'ls c'];
const editorOf = (line: string) => ({
  ...createEditor(history),
  line: line.replace('|', ''),
  cursor: line.indexOf('|'),
});
const shown = ({ cursor, line }: Editor) => `${line.slice(0, cursor)}|${line.slice(cursor)}`;

test.each([
  ['|a', 'left', '|a'],
  ['a|', 'right', 'a|'],
  ['|👍a', 'right', '👍|a'],
  ['a👍|', 'left', 'a|👍'],
  ['aｱ|', 'left', 'a|ｱ'],
  ['a|b', 'home', '|ab'],
  ['a|b', 'end', 'ab|'],
  ['a| -bc d', 'alt+f', 'a -bc| d'],
  ['a| -', 'alt+f', 'a -|'],
  ['a bc- |', 'alt+b', 'a |bc- '],
  ['- |', 'alt+b', '|- '],
  ['a b-c  |d', 'ctrl+w', 'a |d'],
  [' |', 'ctrl+w', '|'],
  ['a b-c|', 'alt+backspace', 'a b-|'],
  ['a| bc d', 'alt+d', 'a| d'],
  ['a| bc d', 'ctrl+delete', 'a| d'],
  ['a|b', 'ctrl+u', '|b'],
  ['a|bc', 'delete', 'a|c'],
  ['|a b c', 'alt+d alt+d ctrl+y', 'a b| c'],
  ['a b|', 'ctrl+w ctrl+k left ctrl+k ctrl+y', 'a |'],
  ['a b|', 'ctrl+w left ctrl+u ctrl+u end ctrl+y', ' a|'],
  ['a|bc', 'ctrl+t', 'ba|c'],
  ['|ab', 'ctrl+t', '|ab'],
  ['a|', 'ctrl+t', 'a|'],
  ['a b |c d', 'alt+t', 'a c b| d'],
  ['a|b', 'alt+t', 'a|b'],
  [' a|b', 'alt+t', ' a|b'],
  ['A| BC D', 'alt+l', 'A bc| D'],
  ['| wEB', 'alt+c', ' Web|'],
  ['|a', 'x backspace backspace ctrl+_', 'x|a'],
  ['a\nbcd\nef|g', 'up', 'a\nbc|d\nefg'],
  ['a\nbcd|', 'up', 'a|\nbcd'],
  ['a\nb|c\ndef\ng', 'down', 'a\nbc\nd|ef\ng'],
  ['abc|\nd\nefg', 'down', 'abc\nd|\nefg'],
  ['abc|\nd', 'down', 'abc\nd|'],
  ['|\nab', 'down', '\n|ab'],
  ['|\nab', 'up', 'ls c|'],
  ['x|', 'down', 'x|'],
  ['x|', 'alt+<', 'ls a|'],
  ['x|', 'alt+< alt+>', 'x|'],
  ['x|', 'alt+< ctrl+n', 'cat b|'],
  ['l|', 'up up up', 'ls a|'],
  ['|', 'alt+. alt+. alt+. alt+.', 'a|'],
  ['|', 'x alt+.', 'xc|'],
  ['x|', 'ctrl+r l esc', 'ls c|'],
  ['x|', 'ctrl+r l ctrl+r s esc', 'ls a|'],
  ['x|', 'ctrl+r l ctrl+r ctrl+s esc', 'ls c|'],
  ['x|', 'ctrl+r l z backspace esc', 'ls c|'],
  ['x|', 'ctrl+r l backspace esc', 'x|'],
  ['x|', 'ctrl+r b left', 'cat |b'],
  ['x|', 'ctrl+r b ctrl+c y', 'xy|'],
  ['x|', 'ctrl+r b ctrl+g y', 'xy|'],
])('%j after %s is %j', (before, keys, after) => {
  const press = (editor: Editor, key: string) => pressKey(editor, key, key.length === 1 ? key : '')!.editor;
  expect(shown(keys.split(' ').reduce(press, editorOf(before)))).toBe(after);
});

test('a key without a function is left to the caller', () => {
  expect(pressKey(createEditor(), 'f9', '')).toBeUndefined();
});

test.each([
  [[], 'get p|', false],
  [['pods'], 'get pods |', false],
  [['pod/'], 'get pod/|', false],
  [['pods', 'podtemplates'], 'get pod|', true],
  [['Pa', 'Pb'], 'get p|', true],
])('the candidates %j complete the line to %j', (candidates, line, hasMenu) => {
  const [editor, menu] = withCandidates(editorOf('get p|'), 4, candidates);
  expect([shown(editor), menu]).toEqual([line, hasMenu ? { from: 4, candidates, marked: -1 } : undefined]);
});

test.each([
  [-1, 1, 'a'],
  [-1, -1, 'c'],
  [2, 1, 'a'],
  [2, -1, 'b'],
] as const)('from the candidate %i, a step of %i selects %s', (marked, step, word) => {
  const [editor] = withNextCandidate(editorOf('x|'), { from: 0, candidates: ['a', 'b', 'c'], marked }, step);
  expect(editor.line).toBe(word);
});
