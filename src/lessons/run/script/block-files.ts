/** Tells the shell which blocks of a demo are files at a step. Whatever plays a step calls it before the step's commands. */
import type { Shell } from '../../../shell/laptop/prompt/shell.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';

export function offerBlockFiles(shell: Pick<Shell, 'home'>, { demo, steps }: Lesson, index: number): void {
  const blocks = demo?.blockFiles;
  if (!blocks) return;
  const shown = steps.slice(0, index + 1).flatMap(({ id }) => blocks[id] ?? []);
  shell.home().blocks.current = [...new Map(shown.map((block) => [block.path, block])).values()];
}
