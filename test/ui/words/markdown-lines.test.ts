import { expect, test } from 'vitest';
import { codeLines, composeMarkdown, inlineLines, type Painter } from '../../../src/ui/words/markdown-lines.ts';

const plain: Painter = { paint: (_, text) => text };

test.each([
  ['', 10, []],
  ['aaaa bbbbb cc', 10, ['aaaa bbbbb', 'cc']],
  ['aaaaa bbbbb', 10, ['aaaaa', 'bbbbb']],
  ['a bbbbbbbbbbbb c', 10, ['a', 'bbbbbbbbbb', 'bb c']],
  ['aaaa **bbb**ccc', 10, ['aaaa', 'bbbccc']],
  ['aaaa bbb c', 2, ['aaaa bbb', 'c']],
  ['a  \nb\nc', 10, ['a', 'b c']],
  ['# A\n\nb\n\n---', 10, ['A', '', 'b', '', '──────────']],
  ['<!-- a -->\n\n<p>b</p>', 10, ['<p>b</p>']],
  ['> aaaa bbbb\n>\n> c', 10, ['▌ aaaa', '▌ bbbb', '', '▌ c']],
  ['- aaaa bbbb\n- c', 10, ['• aaaa', '  bbbb', '• c']],
  ['3. a\n\n   b\n4. c', 20, ['3. a', '   ', '   b', '4. c']],
  ['[a](http://b) http://c &lt;', 40, ['a (http://b) http://c <']],
  ['```sh continued\n$ a\n> b\n```', 10, ['  $ a', '  b']],
  ['| a | bb |\n|-|-|\n| ccc | d |', 20, ['a    bb', 'ccc  d ']],
  ['| a | b |\n|-|-|\n| c | dd ee ff gg |', 11, ['a  b       ', 'c  dd ee ff', '   gg      ']],
  ['| a | b |\n|-|-|\n| cccc cc | dddd dd |', 8, ['a     b   ', 'cccc  dddd', 'cc    dd  ']],
])('%j in %i columns', (markdown, width, lines) => {
  expect(composeMarkdown(markdown, width, plain)).toEqual(lines);
});

test.each([
  ['# a *b*', ['<heading a> <italic b>']],
  ['**a**b `c` [d](e)', ['<bold a>b <code c> d <dim (e)>']],
  ['- a', ['<accent • >a']],
  ['| a |\n|-|\n| b |', ['<bold a>', 'b']],
])('%j has its styles', (markdown, lines) => {
  expect(composeMarkdown(markdown, 40, { paint: (style, text) => `<${style} ${text}>` })).toEqual(lines);
});

test.each([
  ['aaaa bbbbb', ['  aaaa bbbbb']],
  ['aaaa bbbb cc', ['  aaaa', '    bbbb cc']],
  ['  aaa bbb cc', ['    aaa', '      bbb cc']],
])('the code %j is wrapped and indented', (code, lines) => {
  expect(codeLines(code, 12, plain)).toEqual(lines);
});

test.each([
  ['a: b       # c d e', ['  a: b       # c d e']],
  ['  mounts:   # aligned with the image', ['    # aligned with', '    # the image', '    mounts:']],
  ['# aligned with the image', ['  # aligned with the', '  # image']],
  ['echo "aaaa # bbbb" c#d', ['  echo "aaaa #', '    bbbb" c#d']],
])('the comment of %j gets its own lines if it does not fit', (code, lines) => {
  expect(codeLines(code, 20, plain)).toEqual(lines);
});

test.each([
  ['', 5, ['']],
  ['1. a', 5, ['1. a']],
  ['界', 1, ['界']],
])('the inline text %j in %i columns', (markdown, width, lines) => {
  expect(inlineLines(markdown, width, plain)).toEqual(lines);
});
