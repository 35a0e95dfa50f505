/** Names the blocks of a demo whose file is not what the author may expect. */
import type { Shell } from '../../../shell/laptop/prompt/shell.ts';
import { aboutBlock } from '../../format/demo/block-words.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import type { Warning } from './places.ts';

/** Call it after the last command. */
export function notesOnBlockFiles({ demo }: Lesson, shell: Pick<Shell, 'home'>): Warning[] {
  if (!demo?.blockFiles) return [];
  const { outcomes } = shell.home().blocks;
  return Object.values(demo.blockFiles)
    .flat()
    .flatMap(({ isGuessed, line, path }): Warning[] => {
      const outcome = outcomes.get(line);
      const subject =
        outcome === 'inFolder' || outcome === 'exists' ? outcome : outcome === 'saved' && isGuessed && 'guessedName';
      if (!subject) return [];
      return [
        {
          file: demo.file,
          line,
          kind: 'notPlayed',
          isNote: true,
          message: aboutBlock((words) => words[subject](path)),
        },
      ];
    });
}
