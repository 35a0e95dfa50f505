import { expect, test } from 'vitest';
import { fitsSideBySide, layoutOf, type Needs, outputShareOf } from '../../../../src/ui/ink/work/layout.ts';
import { pageSizeIn } from '../../../../src/ui/ink/work/page-size.ts';

interface Given extends Partial<Omit<Needs, 'output' | 'scene'>> {
  readonly height?: number;
  /** The most rows that the scene can fill. */
  readonly drawn?: number;
  readonly scene?: Partial<Needs['scene']>;
  readonly output?: Partial<Needs['output']>;
}

const sizeOf = (width: number, height: number) => ({ width, height, isLarge: false });

function layoutFor({ drawn = 99, height = 24, output, scene, ...more }: Given) {
  const size = sizeOf(more.isSideBySide ? 170 : 80, height);
  return layoutOf(size, {
    isSideBySide: false,
    text: [6, 5, 3, 2],
    scene: { rowsIn: (room) => Math.min(room, drawn), wanted: 0, kept: 1, ...scene },
    output: { all: output?.latest ?? 0, latest: 0, share: 1 + outputShareOf(size), ...output },
    toDo: { now: 2, planned: 2 },
    prompt: 1,
    ...more,
  });
}

/** @returns the rows of the text, the scene, and the output without its rule */
function rowsFor(given: Given): number[] {
  const { output, scene, text } = layoutFor(given);
  return [text.rows, scene.rows, output - 1];
}

test.each([
  [16, 3],
  [24, 5],
  [25, 6],
  [30, 10],
  [35, 12],
  [45, 15],
])('a window of %i rows sets %i aside for output', (height, rows) => {
  expect([outputShareOf(sizeOf(80, height)), rowsFor({ height })[2]]).toEqual([rows, rows]);
});

test('a higher window never gives the scene less', () => {
  const bands = Array.from({ length: 50 }, (_, more) => layoutFor({ height: 16 + more }).band);
  expect(bands).toEqual(bands.toSorted((a, b) => a - b));
});

test.each([
  [120, false, false],
  [160, false, false],
  [161, false, true],
  [186, true, false],
  [187, true, true],
])('%i columns, with a close-up: %s; side by side: %s', (width, hasMechanism, fits) => {
  expect(fitsSideBySide(sizeOf(width, 45), hasMechanism)).toBe(fits);
});

test.each([
  [6, [6, 7, 5], undefined],
  [7, [6, 7, 6], undefined],
  [8, [5, 7, 7], undefined],
  [9, [5, 6, 8], 'scene'],
  [13, [5, 2, 12], 'scene'],
  [14, [5, 1, 13], 'scene'],
  [15, [3, 1, 15], 'text'],
  [99, [2, 1, 16], 'text'],
])('an output of %i rows takes the empty rows, then the scene, then the text', (latest, rows, cut) => {
  expect([rowsFor({ output: { latest } }), layoutFor({ output: { latest } }).cut]).toEqual([rows, cut]);
});

test('beside the text, the scene shrinks with it, and no further than the task', () => {
  const rows = [0, 30, 38, 99].map((latest) => rowsFor({ isSideBySide: true, height: 45, output: { latest } }));
  expect(rows).toEqual([
    [6, 24, 15],
    [6, 11, 29],
    [3, 3, 37],
    [2, 2, 38],
  ]);
});

test('a scene that grows does not move a short output', () => {
  const bands = [3, 6, 9].map((drawn) => layoutFor({ height: 35, drawn, output: { latest: 4 } }).band);
  expect(bands).toEqual([18, 18, 18]);
});

test('older output takes the rows that the scene leaves empty, and no others', () => {
  const rows = [13, 16, 99].map((all) => rowsFor({ height: 35, drawn: 4, output: { latest: 3, all } }));
  expect(rows.map(([, scene, output]) => [scene, output])).toEqual([
    [4, 12],
    [4, 15],
    [4, 18],
  ]);
});

test('a message above the prompt, and a long line in it, take their rows from the output', () => {
  expect(rowsFor({ toDo: { now: 4, planned: 2 }, prompt: 2 })).toEqual([6, 7, 2]);
});

test("a close-up takes rows of the output's share only until an output needs them", () => {
  const given: Given = { text: [10, 10, 2], scene: { wanted: 6 } };
  expect([0, 6].map((latest) => rowsFor({ ...given, output: { latest } }))).toEqual([
    [10, 6, 3],
    [10, 4, 5],
  ]);
});

test.each([
  [11, [2, 7, 10]],
  [13, [0, 7, 12]],
  [99, [0, 7, 12]],
])('a scene that keeps its rows folds the text, with an output of %i rows', (latest, rows) => {
  expect(rowsFor({ text: [6, 5, 2, 0], scene: { kept: 7 }, output: { latest } })).toEqual(rows);
});

test('the parts fill every window exactly', () => {
  for (let height = 10; height < 50; height++)
    for (const isSideBySide of [false, true])
      for (const kept of [0, 1, 9])
        for (const latest of [0, 8, 99]) {
          const given = { height, isSideBySide, scene: { kept }, output: { latest }, toDo: { now: 6, planned: 5 } };
          const { band, output, prompt, scene, text, toDo } = layoutFor(given);
          const ends = [text, scene].map(({ rows, top }) => top + rows);
          expect([1 + band + output + toDo + prompt, Math.max(...ends) <= band, output > 1]).toEqual([
            height,
            true,
            true,
          ]);
        }
});

test('no larger window gives a page less room than 80×24', () => {
  const around = { output: 'working', commandRows: 1, solutionRows: 1, taskRows: 0 } as const;
  for (const width of [80, 120, 161, 200])
    for (let height = 24; height < 60; height++) {
      const size = sizeOf(width, height);
      const page = pageSizeIn(size, { ...around, scene: fitsSideBySide(size) ? 'beside' : 'below' });
      expect([page.width >= 78, page.rows >= 10], `${width}×${height}`).toEqual([true, true]);
    }
});
