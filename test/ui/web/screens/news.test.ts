/** How the page divides the output of a demo that is played alone. */
import { expect, test } from 'vitest';
import { laptopPrompt } from '../../../../src/shell/laptop/prompt/laptop-prompt.ts';
import { blocksOf } from '../../../../src/ui/web/screens/shell.ts';

test('the news of each running command are a block, apart from the answer of the typed one', () => {
  const lines = [`${laptopPrompt}echo hello`, 'hello', '', '┌ watch', '│ one', '│', '┌ logs', '│ two', 'later'];
  expect(blocksOf(lines, '')).toEqual([
    { command: '$ echo hello', text: 'hello', isTable: false },
    { text: '┌ watch\n│ one\n│', isTable: true, isNews: true },
    { text: '┌ logs\n│ two', isTable: true, isNews: true },
    { text: 'later', isTable: false },
  ]);
});
