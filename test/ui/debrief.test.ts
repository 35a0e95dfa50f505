import { expect, it } from 'vitest';
import { composeDebrief } from '../../src/ui/parts/debrief.ts';
import { createTheme } from '../../src/ui/theme.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });

it('makes a heading of a bold name, but not of the bold beginning of a sentence', () => {
  const lines = composeDebrief(
    '**Why.** A typo.\n\n**If it may be missing,** say so.\n\n**Then and now:** the same.',
    60,
    theme,
  );
  expect(lines.filter((line) => line.startsWith('◆'))).toEqual(['◆ Why', '◆ Then and now']);
  expect(lines).toContain('│ If it may be missing, say so.');
});
