/** Draws a visitor's requests as a strip: a cell for each second, the newest at the right, and how many of these were lost. */

import type { Panorama } from '../../pictures/panorama/panorama.ts';
import { wordsIn } from '../../pictures/panorama/words.ts';
import { cells, clip, neutralise } from '../../words/line.ts';
import type { Theme } from '../theme.ts';

/** Every so many answers have a smaller sign, so that the strip can be seen to move. */
export const tickEvery = 10;

/** @param isLit  the cells take two rows. Otherwise a second row is empty */
export function drawStrip(
  { language, requests }: Panorama,
  { width, height }: { readonly width: number; readonly height: number },
  theme: Theme,
  isLit = false,
): string[] {
  if (!requests || height < 1) return [];
  const { count, name, seconds } = requests;
  const words = wordsIn[language];
  const title = clip(neutralise(name), Math.floor(width / 6));
  const labelWidth = cells(`${words.answered(99)} ${words.lost(99)}`);
  const room = Math.max(1, width - cells(title) - labelWidth - 2);
  const shown = seconds.slice(-room);
  const lostCount = shown.filter((outcome) => outcome === 'failed').length;
  const answeredCount = shown.filter((outcome) => outcome === 'answered').length;
  const isSilent = shown.at(-1) === 'silent';
  const state = isSilent ? theme.paint('caution', words.silent) : theme.paint('good', words.answered(answeredCount));
  const lost = theme.paint('failure', lostCount > 0 ? words.lost(lostCount) : '');
  const row = (start: string, [answer = '', tick = '', gap = '']: string, counts: readonly string[]) => {
    const marks = shown.map((outcome, index) => {
      if (outcome !== 'answered') return outcome === 'silent' ? theme.paint('warn', gap) : theme.paint('failure', '✗');
      return theme.paint('good', (count - shown.length + index) % tickEvery === 0 ? tick : answer);
    });
    const cellsOfRow = `${theme.paint('dim', gap.repeat(room - marks.length))}${marks.join('')}`;
    return clip([start, cellsOfRow, ...counts.filter(Boolean)].join(' '), width);
  };
  const start = theme.paint('bold', title);
  return height > 1 && isLit
    ? [row(start, '█▄ ', [state]), row(' '.repeat(cells(title)), '▀▀·', [lost])]
    : [row(start, '■▪·', [state, lost]), ...(height > 1 ? [''] : [])];
}
