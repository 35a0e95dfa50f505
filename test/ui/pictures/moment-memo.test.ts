import { expect, test } from 'vitest';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { MomentMemo } from '../../../src/ui/pictures/subject/moment-memo.ts';

test('an answer is kept for its key, until the world moves on or another world or input comes', () => {
  const [world, other] = [createWorld(NAMED_CLUSTERS.single), createWorld(NAMED_CLUSTERS.single)];
  const memo = new MomentMemo<string, { readonly made: number }>();
  let count = 0;
  const read = (of: typeof world, key: string, input = 'en') =>
    memo.read(of, key, () => ({ made: ++count }), input).made;
  expect([read(world, 'a'), read(world, 'b'), read(world, 'a')]).toEqual([1, 2, 1]);
  expect([read(world, 'a', 'es'), read(other, 'a', 'es')]).toEqual([3, 4]);
  other.advance(1);
  expect(read(other, 'a', 'es')).toBe(5);
});
