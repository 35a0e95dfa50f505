/** `shuf -i LOW-HIGH -n COUNT`, in containers and on the machines. */
import { checkLimit } from '../../api/limit.ts';
import { MOST_ITEMS } from '../shell/memory.ts';

const SMALL_RANGE = 100_000;

/**
 * The numbers that `shuf` has to shuffle: the whole range, or of a large one only as many as it will print.
 * @param random  0…1
 * @throws LimitError
 */
export function numbersToShuffle(range: string, count: number, random: () => number): string[] {
  const [low = 0, high = 0] = range.split('-').map(Number);
  const size = Math.max(0, high - low + 1) || 0;
  checkLimit(Math.min(size, count), MOST_ITEMS, 'numbers in shuf');
  if (size <= SMALL_RANGE || size <= 2 * count) return Array.from({ length: size }, (_, at) => String(low + at));
  checkLimit(high, Number.MAX_SAFE_INTEGER, 'as the end of a range in shuf');
  const drawn = new Set<number>();
  while (drawn.size < count) drawn.add(low + Math.floor(random() * size));
  return Array.from(drawn, String);
}
