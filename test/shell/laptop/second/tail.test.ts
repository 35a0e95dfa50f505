import { expect, test } from 'vitest';
import { Tail } from '../../../../src/shell/laptop/terminals/second/tail.ts';

test('a tail joins pieces, keeps the last lines, and gives each line as new once', () => {
  const tail = new Tail();
  tail.write(`${'old\n'.repeat(100)}a`);
  tail.write('b\n');
  expect(tail.takeNew()).toEqual([...Array(11).fill('old'), 'ab']);
  expect(tail.takeNew()).toEqual([]);
  tail.write('c\n');
  expect(tail.takeNew()).toEqual(['c']);
});

test('a new screen of watch replaces the old one', () => {
  const tail = new Tail();
  tail.write('first\n');
  tail.write('', 'redraw');
  tail.write('second\n');
  expect(tail.lines).toEqual(['second']);
});
