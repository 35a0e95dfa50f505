/** Draws the parts of a talk, to jump to one. */

import type { BigScreenBody } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { firstAround, neutralise, toWidth } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import type { Theme } from '../theme.ts';

export function partLines(
  { current, marked, parts }: Extract<BigScreenBody, { layout: 'parts' }>,
  { width, height }: PaneSize,
  theme: Theme,
): string[] {
  const first = firstAround(marked, parts.length, height);
  return parts
    .map((title, index) => {
      const sign = index === current ? '●' : ' ';
      const line = toWidth(
        `${index === marked ? '▸' : ' '} ${sign} ${String(index + 1).padStart(2)}  ${neutralise(title)}`,
        width,
      );
      return theme.paint(index === marked ? 'selected' : index < current ? 'dim' : 'bold', line);
    })
    .slice(first, first + height);
}
