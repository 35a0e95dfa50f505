/** A recipe describes the content of a snapshot and gives it its name. The snapshot is made from the recipe alone, so equal names mean equal content. */
import type { BootRecipe } from '../../shell/boot/booted-world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import type { TaskWorld } from '../format/task/task.ts';

export type Recipe = BootRecipe | { readonly world: TaskWorld; readonly seed: number };

/** For a lesson's cluster as the learner first sees it. */
export function lessonRecipe({ world }: Pick<Lesson, 'world'>, seed = world.seed): string {
  return JSON.stringify({ world, seed } satisfies Recipe);
}
