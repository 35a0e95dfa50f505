/** The menu of completions below the command line; each Tab selects the next one. */

import type { CompletionMenu } from '../../tutor/prompt/shell/completion.ts';
import { cells, clip, firstAround, neutralise, toWidth } from '../../words/line.ts';
import type { Theme } from '../theme.ts';

/** @returns at most `height` rows around the selected candidate; the last one says how many more there are */
export function menuRows(
  { candidates, marked }: CompletionMenu,
  width: number,
  height: number,
  theme: Theme,
): string[] {
  const names = candidates.map((candidate) => neutralise(lastPart(candidate)));
  const columnWidth = Math.min(width, Math.max(...names.map(cells)) + 2);
  const columns = Math.max(1, Math.floor(width / columnWidth));
  const rowCount = Math.ceil(names.length / columns);
  const isWhole = rowCount <= height;
  const room = isWhole ? rowCount : Math.max(1, height - 1);
  const first = firstAround(Math.floor(marked / columns), rowCount, room);
  const rows = Array.from({ length: room }, (_, row) =>
    names
      .slice((first + row) * columns, (first + row + 1) * columns)
      .map((name, column) => {
        const cell = clip(name, columnWidth - 1);
        const isMarked = (first + row) * columns + column === marked;
        return toWidth(isMarked ? theme.paint('selected', cell) : cell, columnWidth);
      })
      .join(''),
  );
  const hidden = names.length - room * columns;
  return isWhole || height < 2 ? rows : [...rows, theme.paint('dim', `… ${hidden}`)];
}

/** @returns the last segment of a path or `pod/NAME`, in which the candidates differ */
function lastPart(candidate: string): string {
  const slash = candidate.lastIndexOf('/', candidate.length - 2);
  return candidate.slice(slash + 1);
}
