import { expect, test } from 'vitest';
import { orderRemarks, type StepRemark } from '../../../src/lessons/run/step-remarks.ts';

const remarks = {
  first: { kind: 'aside' },
  second: { kind: 'aside' },
  shortCut: { kind: 'shortCut' },
  noSolution: { kind: 'setback' },
  loss: { kind: 'setback', loss: { goal: undefined } },
  difference: { kind: 'difference' },
} as const;

test.each<[(keyof typeof remarks)[], string[]]>([
  [[], []],
  [
    ['difference', 'noSolution', 'shortCut', 'first'],
    ['first', 'shortCut', 'noSolution', 'difference'],
  ],
  [
    ['second', 'shortCut', 'first'],
    ['second', 'first', 'shortCut'],
  ],
  [
    ['shortCut', 'difference', 'loss', 'first'],
    ['first', 'loss', 'difference'],
  ],
])('the remarks %j are shown as %j', (given, shown) => {
  const ordered = orderRemarks(given.map((name): StepRemark => ({ ...remarks[name], markdown: name })));
  expect(ordered.map(({ markdown }) => markdown)).toEqual(shown);
});
