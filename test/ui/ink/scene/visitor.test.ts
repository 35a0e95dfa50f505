/** What stands beside a visitor's strip. */
import { expect, test } from 'vitest';
import { answerOf } from '../../../../src/ui/ink/scene/parts/visitor.ts';
import { broken, type Revision, type Visitor } from '../../../../src/ui/pictures/facts/thing.ts';
import { visitor } from '../../pictures/scene/samples.ts';

const first: Revision = { name: '1.0', image: 'menu:1.0', sign: '■', hue: 0 };
const second: Revision = { name: '2.0', image: 'menu:2.0', sign: '◆', hue: 1 };
const visitorOf = (revisions: readonly (Revision | undefined)[], more: Partial<Visitor> = {}) =>
  visitor(
    revisions.map((revision) => ({ outcome: 'answered', revision })),
    { answer: 'table 4: 2 teas', ...more },
  );
const textOf = (guest: Visitor, width: number) =>
  answerOf(guest, width, 'en')
    .map(({ text }) => text)
    .join('');

const totals = { answered: 399, lost: 19 };
const rollout = [first, first, first, second, first];
const restart = [first, second].map((each, index) => ({ ...each, name: `revision ${index + 1}`, image: '' }));
const cases: [Visitor, number, string][] = [
  [visitorOf(rollout), 24, '■ 1.0 80 %  ◆ 2.0 20 %'],
  [visitorOf(rollout, { totals }), 24, '■ 80 %  ◆ 20 %  19 lost'],
  [visitorOf([undefined], { totals }), 40, '"table 4: 2 teas"  399 answered, 19 lost'],
  [visitorOf([undefined]), 13, '"table 4: 2…"'],
  [visitorOf(restart), 24, '"table 4: 2 teas"'],
  [visitorOf(rollout, { ...broken('no answer'), totals }), 24, '✗ no answer  19 lost'],
];

test.each(cases)('case %# says as much as fits', (guest, width, text) => {
  expect(textOf(guest, width).trimEnd()).toBe(text);
});

test('it has the width that it is given, whatever it says', () => {
  for (const [guest] of cases)
    for (let width = 0; width < 60; width++) expect(textOf(guest, width)).toHaveLength(width);
});
