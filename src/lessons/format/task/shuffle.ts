import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';

/** A copy in random order (Fisher–Yates). */
export function shuffle<T>(items: readonly T[], random: RandomStream): T[] {
  const shuffled = [...items];
  for (let last = shuffled.length - 1; last > 0; last--) {
    const other = nextInt(random, 0, last + 1);
    [shuffled[last], shuffled[other]] = [shuffled[other]!, shuffled[last]!];
  }
  return shuffled;
}
