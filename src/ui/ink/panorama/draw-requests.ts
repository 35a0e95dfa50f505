/** Draws a visitor's requests in one row: a cell for each, the newest at the right, and how many of these were lost. */
import { cells, clip, neutralise } from '../../tutor/line.ts';
import type { Requests } from '../../tutor/panorama/panorama.ts';
import type { Words } from '../../tutor/panorama/words.ts';
import type { Theme } from '../theme.ts';

/** Every so many answers have a smaller sign, so that the strip can be seen to move. */
const tickEvery = 10;

/** With two rows, the cells are twice as high and the two counts stand one above the other. */
export function drawStrip(
  { count, name, seconds }: Requests,
  { width, height }: { readonly width: number; readonly height: number },
  theme: Theme,
  words: Words,
): string[] {
  const title = clip(neutralise(name), Math.floor(width / 6));
  const labelWidth = cells(`${words.answered(99)} ${words.lost(99)}`);
  const room = Math.max(1, width - cells(title) - labelWidth - 2);
  const shown = seconds.slice(-room);
  const lostCount = shown.filter((outcome) => outcome === 'failed').length;
  const ok = theme.paint('good', words.answered(shown.filter((outcome) => outcome === 'answered').length));
  const lost = lostCount > 0 ? words.lost(lostCount) : '';
  const row = (start: string, [answer, tick]: string, counts: readonly string[]) => {
    const marks = shown.map((outcome, index) => {
      if (outcome === 'silent') return theme.paint('dim', '·');
      const isTick = (count - shown.length + index) % tickEvery === 0;
      return outcome === 'answered' ? theme.paint('good', (isTick ? tick : answer) ?? '') : theme.paint('failure', '✗');
    });
    const cellsOfRow = `${theme.paint('dim', '·'.repeat(room - marks.length))}${marks.join('')}`;
    return clip([start, cellsOfRow, ...counts.filter(Boolean)].join(' '), width);
  };
  const [start, red] = [theme.paint('bold', title), theme.paint('failure', lost)];
  if (height < 2) return height === 1 ? [row(start, '■▪', [ok, red])] : [];
  return [row(start, '▇▄', [ok]), row(' '.repeat(cells(title)), '██', [red])];
}
