/** The random seeds that learners get. They are those that `verify` proves by default, so nobody meets a cluster that no proof has tried. */
import type { Lesson } from './lesson.ts';
import type { Success } from './review.ts';

/** A lesson begins with its own seed, and an exam task with 1. */
export const PROVED_SEEDS = 3;
/** A demo always plays with this seed, so the talk goes as its rehearsal did. */
export const DEMO_SEED = 1;

/** Another seed after each success without help, so that the same fault looks different. When all are used, they take turns. */
export function seedOf({ demo, world }: Pick<Lesson, 'demo' | 'world'>, known: Success | undefined): number {
  if (demo) return world.seed;
  const { unaided = [], streak = 0 } = known ?? {};
  const seeds = Array.from({ length: PROVED_SEEDS }, (_, index) => world.seed + index);
  return seeds.find((seed) => !unaided.includes(seed)) ?? world.seed + (streak % PROVED_SEEDS);
}
