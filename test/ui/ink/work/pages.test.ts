/** Long steps are split into pages, never cut. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import { paginate } from '../../../../src/ui/ink/work/pages.ts';
import { splitQuestion } from '../../../../src/ui/tutor/modes/lesson/view/sentences.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { composeMarkdown } from '../../../../src/ui/words/markdown-lines.ts';

const theme = createTheme({ hasColour: false, isAscii: false, isPlain: true });
const pagesOf = (markdown: string, rows: number, lastRows = rows, width = 40) =>
  paginate(markdown, { width, rows, lastRows }, theme).map((page) => page.rows.map(({ text }) => text));

test('a paragraph that is too long is split between sentences', () => {
  const markdown =
    'The first sentence is about **one. Thing** only. The second sentence names `a. B` in code. The third ends it.';
  expect(pagesOf(markdown, 2)).toEqual([
    ['The first sentence is about one. Thing', 'only.'],
    ['The second sentence names a. B in code.', 'The third ends it.'],
  ]);
});

test('commands stay with the sentence that introduces them, and each page counts its own', () => {
  const markdown = 'One.\n\nTwo.\n\nTry:\n\n```sh\n$ ls\n$ pwd\n```';
  expect(pagesOf(markdown, 5)).toEqual([
    ['One.', '', 'Two.'],
    ['Try:', '  $ ls', '  $ pwd'],
  ]);
  expect(paginate(markdown, { width: 40, rows: 5, lastRows: 5 }, theme).map(({ commands }) => commands)).toEqual([
    0, 2,
  ]);
});

test.each([
  [5, 5, [['One.', '', '┃ Do it.', '', 'Two.']]],
  [5, 3, [['One.'], ['┃ Do it.', '', 'Two.']]],
  [3, 3, [['One.'], ['┃ Do it.', '', 'Two.']]],
  [5, 1, [['One.', '', '┃ Do it.', '', 'Two.'], ['┃ Do it.']]],
  [5, 0, [['One.', '', '┃ Do it.', '', 'Two.'], []]],
])(
  'with %i rows and %i on the last page, the task has a bar and stands on the last page',
  (rows, lastRows, expected) => {
    const pages = paginate('One.\n\nDo it.\n\nTwo.', { width: 40, rows, lastRows }, theme, 'Do it.');
    expect(pages.map((page) => page.rows.map(({ text }) => text))).toEqual(expected);
  },
);

test('a repeated task is not followed by the end of a block of code', () => {
  const pages = paginate('Write:\n\n```\na\nb\nc\n```\n\nSave.', { width: 40, rows: 5, lastRows: 4 }, theme, 'Write:');
  expect(pages.at(-1)?.rows.map(({ text }) => text)).toEqual(['┃ Write:', 'Save.']);
});

test('a numbered list goes on counting on the next page', () => {
  expect(pagesOf('1. a\n2. b\n3. c', 2)).toEqual([['1. a', '2. b'], ['3. c']]);
});

test('the end of the text stays beside its question, which may also need a page of its own', () => {
  expect(pagesOf('One.\n\nTwo.\n\nThree.', 5, 1)).toEqual([['One.', '', 'Two.'], ['Three.']]);
  expect(pagesOf('One.', 5, 0)).toEqual([['One.'], []]);
});

test('the question is taken from the end of the text', () => {
  const long =
    'A program that ends leaves a number behind, which says whether it failed or whether it had only finished.';
  expect(splitQuestion(`Look.\n\n${long} What happened? Guess.`)).toEqual([
    `Look.\n\n${long}`,
    'What happened? Guess.',
  ]);
  expect(splitQuestion('Look.\n\nYou fix it. What then?')).toEqual(['Look.', 'You fix it. What then?']);
  expect(splitQuestion('```sh\n$ ls\n```')[1]).toBe('');
});

test('whatever a pack writes, every page fits and no letter is lost', () => {
  const word = fc.constantFrom('pod', 'Service.', '**Ready**', '`a b`', '節点', 'x'.repeat(90), 'Then:', '¿Qué?');
  const prose = fc.array(word, { minLength: 1, maxLength: 60 }).map((words) => words.join(' '));
  const block = fc.oneof(
    prose,
    prose.map((text) => `> ${text}`),
    prose.map((text) => `### ${text}`),
    fc.array(prose, { minLength: 1, maxLength: 4 }).map((items) => items.map((item) => `- ${item}`).join('\n')),
    fc
      .array(prose, { minLength: 1, maxLength: 4 })
      .map((lines) => `~~~sh\n${lines.map((line) => `$ ${line}`).join('\n')}\n~~~`),
  );
  const letters = (lines: readonly string[]) => lines.join('').replace(/[\s▌]/g, '');
  fc.assert(
    fc.property(
      fc.array(block, { maxLength: 6 }),
      fc.integer({ min: 2, max: 12 }),
      fc.integer({ min: -2, max: 12 }),
      (blocks, rows, last) => {
        const markdown = blocks.join('\n\n');
        const lastRows = Math.min(rows, last);
        const pages = pagesOf(markdown, rows, lastRows);
        expect(letters(pages.flat())).toBe(letters(composeMarkdown(markdown, 40, theme)));
        for (const page of pages)
          expect(page.length).toBeLessThanOrEqual(page === pages.at(-1) ? Math.max(0, lastRows) : rows);
        for (const line of pages.flat()) expect(cells(line)).toBeLessThanOrEqual(40);
      },
    ),
    { seed: 1 },
  );
});

test.each([
  [4, ['    # a comment', '  $ ls -l', '', '  a: b']],
  [3, ['    # a comment', '  $ ls -l', '  a: b']],
])('in %i rows, a long comment stands above its command, and a spare row parts two blocks of code', (rows, lines) => {
  const markdown = '```sh\n$ ls -l  # a comment\n```\n\n```yaml\na: b\n```';
  const [page] = paginate(markdown, { width: 18, rows, lastRows: rows }, theme);
  expect(page?.rows.map(({ text }) => text)).toEqual(lines);
  expect(page?.rows.findIndex(({ command }) => command?.isFirstRow)).toBe(1);
});
