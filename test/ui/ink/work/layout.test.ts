import fc from 'fast-check';
import { expect, test } from 'vitest';
import { columnsOf, layoutOf, pageSizeIn, pictureRowsOf } from '../../../../src/ui/ink/work/layout.ts';

const sizeOf = (width: number, height: number) => ({ width, height, isLarge: false });
const sizes = fc.record({
  width: fc.integer({ min: 40, max: 260 }),
  height: fc.integer({ min: 8, max: 80 }),
  isLarge: fc.constant(false),
});
const rows = (max: number) => fc.integer({ min: 1, max });

test.each([
  [80, 24, 8, 78, 78],
  [80, 23, 8, 78, 78],
  [120, 30, 11, 118, 118],
  [160, 45, 18, 158, 158],
  [161, 24, 8, 78, 78],
  [170, 45, 18, 82, 83],
  [300, 80, 18, 112, 183],
  [79, 24, 1, 77, 77],
  [80, 21, 1, 78, 78],
])(
  'at %i×%i the picture has %i rows and %i columns, and the shell %i columns',
  (width, height, picture, words, shell) => {
    const size = sizeOf(width, height);
    expect([pictureRowsOf(size), columnsOf(size)]).toEqual([picture, { words, shell }]);
  },
);

test('the places never overlap, and the prompt ends the screen', () => {
  const needs = fc.record({ picture: rows(25), words: rows(40), action: rows(6), prompt: rows(60) });
  fc.assert(
    fc.property(sizes, needs, (size, needed) => {
      const { action, picture, prompt, shell, words } = layoutOf(size, needed);
      const order =
        shell.left > 0
          ? [
              [picture, words],
              [shell, action, prompt],
            ]
          : [[picture, words, shell, action, prompt]];
      for (const column of order)
        for (const [index, { height, top }] of column.entries()) {
          expect(height).toBeGreaterThanOrEqual(0);
          expect(top + height).toBeLessThanOrEqual(column[index + 1]?.top ?? size.height);
        }
      expect([prompt.top + prompt.height, prompt.height > 0]).toEqual([size.height, true]);
    }),
    { seed: 1 },
  );
});

test('the longest page leaves rows to the shell, and a longer command or prompt moves neither picture nor words', () => {
  const usual = sizes.filter(({ height, width }) => height >= 24 && width >= 80);
  fc.assert(
    fc.property(usual, rows(2), rows(2), (size, action, prompt) => {
      const picture = pictureRowsOf(size);
      const words = pageSizeIn(size, { pictureRows: picture, taskRows: 0 }).rows;
      const plain = layoutOf(size, { picture, words, action: 1, prompt: 1 });
      expect([plain.picture.height, plain.words.height, plain.shell.height > 2]).toEqual([picture, words, true]);
      expect(layoutOf(size, { picture, words, action, prompt })).toMatchObject({
        picture: plain.picture,
        words: plain.words,
        shell: { top: plain.shell.top },
      });
    }),
    { seed: 1 },
  );
});

test('the words of every step begin in the same row', () => {
  for (const size of [sizeOf(80, 24), sizeOf(120, 30), sizeOf(170, 45)]) {
    const picture = pictureRowsOf(size);
    const tops = [1, 5, 9].map((words) => layoutOf(size, { picture, words, action: 1, prompt: 1 }).words.top);
    expect(new Set(tops).size).toBe(1);
  }
});
