/** One block of each kind, painted in all three media. It needs the DOM's types, so `tsc -p src/ui/web` checks it. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { terminalLines } from '../../../src/ui/ink/blocks/terminal-lines.ts';
import { createTheme } from '../../../src/ui/ink/theme.ts';
import { plainLines } from '../../../src/ui/plain/plain-lines.ts';
import { DataBlockView } from '../../../src/ui/web/view/blocks/data-blocks.tsx';
import {
  type DataBlock,
  definitionList,
  disclosure,
  extra,
  indented,
  line,
  row,
  subtitle,
  table,
  tree,
  yaml,
} from '../../../src/ui/words/data-blocks.ts';
import { apart, arrow, cellOf, linked, signed, xrayAction } from '../../../src/ui/words/spans.ts';

const examples: Record<DataBlock['kind'], DataBlock> = {
  subtitle: subtitle('web', arrow, signed('good', 'node-1')),
  line: line({ text: '50 %', tone: 'good', share: 0.5 }, apart('evil\x1b')),
  table: table(['Name', 'State'], [row(['database', 'down'], ['no disk']), [linked('web', 'pod/web'), 'up']]),
  definitions: definitionList([
    ['--port', '80'],
    ['--v', '2'],
  ]),
  tree: tree([
    [0, 'Deployment'],
    [1, 'ReplicaSet'],
  ]),
  code: indented(2, yaml('kind: Pod')),
  disclosure: disclosure('Memory', [line('term 3')], { toggle: xrayAction('#memory') }),
  matrix: {
    kind: 'matrix',
    title: 'Filters',
    columnsTitle: 'Filter',
    columns: [
      { name: 'Taints', width: 2 },
      { name: 'Fit', width: 2 },
    ],
    rows: [
      {
        name: cellOf('node-2'),
        values: [cellOf('✓'), cellOf('✗')],
        remark: cellOf('full'),
        summary: cellOf('too full'),
      },
    ],
  },
};
const blocks = [...Object.values(examples), extra(line('only on the page'))];

test('the terminal aligns columns, draws bars and branches, and gives each line its link', () => {
  const lines = terminalLines(blocks, 80, createTheme({ hasColour: false, isAscii: false, isPlain: true }));
  expect(lines.map(({ text }) => text)).toEqual([
    'web ▸ ● node-1',
    '███████░░░░░░░ 50 %  evil␛',
    'database down',
    '   no disk',
    'web      up',
    '--port 80',
    '--v    2',
    'Deployment',
    '╰─ ReplicaSet',
    '  kind: Pod',
    '▸ Memory',
    '          ╭ Taints',
    '          │ ╭ Fit',
    'node-2    ✓ ✗ full',
  ]);
  expect(lines.flatMap(({ action }) => action ?? [])).toEqual([xrayAction('pod/web'), xrayAction('#memory')]);
});

test('plain lines have the words without the drawing, and open each disclosure', () => {
  expect(plainLines(blocks)).toEqual([
    'web → ● node-1',
    '50 % evil␛',
    'database, down',
    '  no disk',
    'web, up',
    '--port: 80',
    '--v: 2',
    'Deployment',
    '  ReplicaSet',
    'kind: Pod',
    'Memory',
    'term 3',
    'node-2: too full',
    'Filters',
    'Filter: Taints, node-2: ✓',
    'Filter: Fit, node-2: ✗',
  ]);
});

test('the page uses the HTML element of each kind', () => {
  const html = blocks.map((block) => renderToStaticMarkup(createElement(DataBlockView, { block })));
  expect(html).toEqual(
    [
      '<h3 class="data">web → <span class="good">●\u00a0node-1</span></h3>',
      '<progress value="0.5" aria-hidden="true"></progress>50 %</span> evil␛</p>',
      '<td>down<div>no disk</div></td></tr><tr><td><button type="button">web</button></td>',
      '<dt>--port</dt><dd>80</dd>',
      '<li><div>Deployment</div><ul><li><div>ReplicaSet</div>',
      '<code><span class="key">kind:</span> Pod</code>',
      '<details class="data"><summary>Memory</summary><p class="data">term 3</p></details>',
      '<th>node-2</th></tr></thead><tbody><tr><td><span class="key">Taints</span></td><td>✓</td>',
      '<p class="data">only on the page</p>',
    ].map((part) => expect.stringContaining(part)),
  );
});
