import { expect, test } from 'vitest';
import { fold } from '../../../../src/ui/ink/xray/fold.ts';
import { foldLines, moveBy, type TabLines, windowOf } from '../../../../src/ui/ink/xray/tab-lines.ts';
import { beginning, type TabPosition } from '../../../../src/ui/pictures/xray/position.ts';
import { cells } from '../../../../src/ui/words/line.ts';

const lines = Array.from({ length: 100 }, (_, row) => `row ${row}`);

test('a log follows new lines, except while the user has scrolled up', () => {
  const log: TabLines = { lines, start: 'end' };
  expect(windowOf(log, beginning, 10).top).toBe(90);
  const up = moveBy(log, beginning, 10, -1);
  expect(windowOf({ ...log, lines: [...lines, 'new'] }, up, 10).top).toBe(89);
  const back = moveBy(log, up, 10, 1);
  expect(windowOf({ ...log, lines: [...lines, 'new'] }, back, 10).top).toBe(91);
});

test('arrow keys move between links as in a text browser, and every row can be reached', () => {
  const tab: TabLines = { lines, links: new Map([0, 2, 40, 41, 99].map((row) => [row, `id ${row}`])) };
  let place: TabPosition = beginning;
  const marked: (number | undefined)[] = [];
  const seen = new Set<number>();
  for (let step = 0; step < 150; step++) {
    const window = windowOf(tab, place, 10);
    if (window.marked !== undefined && marked.at(-1) !== window.marked) marked.push(window.marked);
    for (let row = window.top; row < window.top + 10; row++) seen.add(row);
    place = moveBy(tab, place, 10, 1);
  }
  expect(marked).toEqual([0, 2, 40, 41, 99]);
  expect(seen.size).toBe(100);
  expect(windowOf(tab, moveBy(tab, place, 10, -9), 10)).toEqual({ top: 81, marked: undefined });
});

test('the scroll position is corrected if the content becomes shorter', () => {
  expect(windowOf({ lines: ['one'] }, { top: 50, marked: 60 }, 10)).toEqual({ top: 0, marked: undefined });
});

test('long lines are wrapped between words and keep their colours', () => {
  const rows = fold('\x1b[1mone two\x1b[22m three \x1b[31mfour five six\x1b[39m', 12);
  expect(rows.map((row) => row.replace(/\x1b\[[0-9;]*m/g, ''))).toEqual([
    'one two',
    '   three',
    '   four five',
    '   six',
  ]);
  for (const row of rows) expect(cells(row)).toBeLessThanOrEqual(12);
  expect(rows[3]).toContain('\x1b[31m');
});

test('the link of a wrapped line is on its first row', () => {
  const folded = foldLines({ lines: ['a', 'one two three four', 'b'], links: new Map([[2, 'pod/b']]), start: 2 }, 10);
  expect(folded.lines[[...(folded.links?.keys() ?? [])][0] ?? 0]).toBe('b');
  expect(folded.lines[Number(folded.start)]).toBe('b');
});
