import { expect, test } from 'vitest';
import {
  blocksOf,
  code,
  type DataBlock,
  definitionList,
  disclosure,
  line,
  row,
  subtitle,
  table,
  tree,
  yaml,
} from '../../../src/ui/words/data-blocks.ts';
import { matching } from '../../../src/ui/words/filter-blocks.ts';
import {
  apart,
  cellOf,
  dim,
  key,
  linked,
  padded,
  signed,
  textOfCell,
  xrayAction,
} from '../../../src/ui/words/spans.ts';

const matrix: DataBlock = {
  kind: 'matrix',
  title: 'Scores',
  columnsTitle: 'Plugin',
  columns: [],
  rows: ['web', 'db'].map((name) => ({ name: cellOf(name), values: [], remark: [], summary: cellOf('fits') })),
};

test.each<[string, DataBlock[], DataBlock[]]>([
  ['lines', [line('web'), line('db'), subtitle('a', 'web')], [line('web'), subtitle('a', 'web')]],
  [
    'rows, with their matching details',
    [table(['A'], [row(['web'], ['x']), row(['db'], ['web', 'y']), ['db'], ['web']]), definitionList([['db', 'x']])],
    [table(['A'], [row(['web'], ['x']), row(['db'], ['web']), ['web']])],
  ],
  [
    'items of a tree, with their parents and children',
    [
      tree([
        [0, 'a'],
        [1, 'web'],
        [2, 'b'],
        [1, 'c'],
        [0, 'd', 'web'],
        [0, 'e'],
      ]),
      tree([[0, 'db']]),
    ],
    [
      tree([
        [0, 'a'],
        [1, 'web'],
        [2, 'b'],
        [0, 'd', 'web'],
      ]),
    ],
  ],
  ['lines of code', [code(['web', 'db']), code(['db'])], [code(['web'])]],
  [
    'disclosures, and opens them',
    [disclosure('web', [line('db')]), disclosure('a', [line('web'), line('db')]), disclosure('a', [line('db')])],
    [disclosure('web', [line('db')], { isOpen: true }), disclosure('a', [line('web')], { isOpen: true })],
  ],
  ['rows of a matrix', [matrix], [definitionList([['web', 'fits']])]],
])('a filter keeps the matching %s', (_, blocks, kept) => {
  expect(matching(blocks, 'web')).toEqual(kept);
  expect(matching(blocks, '')).toBe(blocks);
});

test('a row of a tree is the child of the last one that is less deep', () => {
  const item = (text: string, ...children: object[]) => ({ label: [{ text }], details: [], children });
  expect(
    tree([
      [0, 'a'],
      [1, 'b'],
      [2, 'c'],
      [1, 'd'],
      [0, 'e'],
    ]),
  ).toEqual({
    kind: 'tree',
    items: [item('a', item('b', item('c')), item('d')), item('e')],
  });
});

test('empty content is left out, unless it keeps a width', () => {
  expect(cellOf(['', false, dim(''), padded(dim(''), 2), ['a\x07']])).toEqual([padded(dim(''), 2), { text: 'a␇' }]);
  expect(row([], ['', 'a']).details).toEqual([[{ text: 'a' }]]);
  expect(blocksOf(false, [line('a'), undefined])).toEqual([line('a')]);
});

test('spans get signs, gaps and links, and YAML gets its tones', () => {
  expect(textOfCell([signed('good', 'up'), dim('now')])).toBe('● up now');
  expect(apart('a', 'b')).toEqual([{ text: 'a', isApart: true }, { text: 'b' }]);
  expect([linked('a', ''), linked(dim('a'), 'id')]).toEqual([{ text: 'a' }, { ...dim('a'), action: xrayAction('id') }]);
  expect(yaml('- a: 1\n# note\ntext\n')).toEqual(code([['- ', key('a:'), ' 1'], dim('# note'), 'text']));
});
