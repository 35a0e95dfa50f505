import { expect, test } from 'vitest';
import { orderRemarks, type StepRemark } from '../../../src/lessons/run/step-remarks.ts';

const remarks = {
  first: { kind: 'aside' },
  second: { kind: 'aside' },
  shortCut: { kind: 'shortCut' },
  noSolution: { kind: 'setback' },
  loss: { kind: 'setback', loss: { goal: undefined } },
  experiment: { kind: 'experiment' },
} as const;

test.each<[(keyof typeof remarks)[], string[]]>([
  [[], []],
  [
    ['experiment', 'noSolution', 'shortCut', 'first'],
    ['first', 'shortCut', 'noSolution', 'experiment'],
  ],
  [
    ['second', 'shortCut', 'first'],
    ['second', 'first', 'shortCut'],
  ],
  [
    ['shortCut', 'experiment', 'loss', 'first'],
    ['first', 'loss', 'experiment'],
  ],
])('the remarks %j are shown as %j', (given, shown) => {
  const ordered = orderRemarks(given.map((name): StepRemark => ({ ...remarks[name], markdown: name })));
  expect(ordered.map(({ markdown }) => markdown)).toEqual(shown);
});
