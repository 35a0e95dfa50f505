/** A cluster that was saved with an earlier version of a lesson lacks the files that the lesson has gained since. */
import { fileOn } from '../../sim/cluster/observe/machines.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';

/** Writes the missing files that a step names. It leaves out those of the backstory, which may have moved or deleted them on purpose. */
export function addNewFiles({ texts, world: { files, timeline } }: Lesson, world: World): void {
  for (const [name, content] of Object.entries(files)) {
    const path = `/root/${name}`;
    const isInStep = Object.values(texts.en.steps).some((text) => text.includes(name));
    const isInBackstory = timeline.some(({ run }) => run?.includes(name));
    if (isInStep && !isInBackstory && fileOn(world.kernel.state, 'laptop', path) === undefined)
      world.inject({ type: 'write-file', host: 'laptop', path, content });
  }
}
