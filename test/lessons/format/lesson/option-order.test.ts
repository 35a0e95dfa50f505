/** The right answer cannot be told by its place. */
import { expect, test } from 'vitest';
import { handoutPage } from '../../../../src/host/cli/commands/handout.ts';
import { optionOrder } from '../../../../src/lessons/format/lesson/option-order.ts';
import { lessons } from '../../all-lessons.ts';

/** The share of the answers at each of three places. */
const shares = (places: readonly number[]) =>
  [0, 1, 2].map((place) => places.filter((each) => each === place).length / places.length);

test("with the lessons' own seeds, the right answer stands about equally often at each place", () => {
  const places = lessons.flatMap((lesson) =>
    lesson.steps.flatMap((step) =>
      step.ask?.options.length === 3 ? optionOrder(lesson, step, lesson.world.seed).indexOf(step.ask.answer) : [],
    ),
  );
  for (const share of shares(places)) expect(Math.abs(share - 1 / 3)).toBeLessThan(0.07);
});

test('the order depends on the seed', () => {
  const step = { id: 'predict', ask: { options: ['a', 'b', 'c'] } };
  const orders = Array.from({ length: 50 }, (_, seed) => optionOrder({ id: 'x' }, step, seed).join(''));
  expect([...new Set(orders)].sort()).toEqual(['abc', 'acb', 'bac', 'bca', 'cab', 'cba']);
});

test('a handout lists the options in the order of the screen', () => {
  for (const lesson of lessons.slice(0, 10)) {
    const lists = handoutPage([lesson], 'en').match(/<ol>(<li.*✓.*)<\/ol>/g) ?? [];
    const printed = lists.map((list) => list.split('<li').findIndex((item) => item.includes('✓')) - 1);
    const shown = lesson.steps.flatMap((step) =>
      step.ask ? optionOrder(lesson, step, lesson.world.seed).indexOf(step.ask.answer) : [],
    );
    expect(printed).toEqual(shown);
  }
});
