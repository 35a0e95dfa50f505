import { expect, test } from 'vitest';
import { slideOf } from '../../../../../../src/ui/tutor/modes/talk/script/slide.ts';

test.each([
  ['# Title\n\nText.', false, true, 'Title', 'Text.', false],
  ['## Part\n\nText.', false, false, 'Part', 'Text.', false],
  ['**All of it.\nIn bold.**\n\nText.', false, false, 'All of it. In bold.', 'Text.', false],
  ['One. Why? Three.\n\nFour.', false, false, 'One.', 'Why? Three.\n\nFour.', false],
  ['Why? Or why not? Think.', true, false, 'Or why not?', 'Why? Think.', false],
  ['What?\n\nLook. Why?\n\nThink.\n\n- so?', true, false, 'Why?', 'What?\n\nLook.\n\nThink.\n\n- so?', true],
  ['Choose. Now.', true, false, 'Choose.', 'Now.', false],
  ['- a list', false, false, '', '- a list', true],
  ['```sh\n$ ls\n```\n\nOne.', false, false, 'One.', '', false],
  ['One.\n\n```yaml\na: 1\n```', false, false, 'One.', '```yaml\na: 1\n```', true],
])('%j, as a question %s', (markdown, isQuestion, isTitle, headline, text, needsRoom) => {
  expect(slideOf(markdown, isQuestion)).toEqual({ isTitle, headline, pages: [{ text, needsRoom }] });
});

test.each([
  [[4], [false]],
  [[5], [true]],
  [[2, 1], [false]],
  [[2, 2], [true]],
  [[7, 7], [true]],
  [
    [7, 8],
    [true, true],
  ],
  [
    [16, 1],
    [true, false],
  ],
])('paragraphs of %j rows give pages that need the room: %j', (rows, needs) => {
  const markdown = ['## Part', ...rows.map((count) => 'x'.repeat(76 * count))].join('\n\n');
  expect(slideOf(markdown, false).pages.map(({ needsRoom }) => needsRoom)).toEqual(needs);
});

test('each item of a list takes a row, while the lines of a paragraph are joined', () => {
  const pageCount = (line: string) => slideOf(`## Part\n\nText.\n\n${line.repeat(14)}`, false).pages.length;
  expect([pageCount('- a\n'), pageCount('a\n')]).toEqual([2, 1]);
});
