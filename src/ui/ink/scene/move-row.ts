/** The thing that travels in a step of a replay or a motion, in one row. */
import type { Move } from '../../pictures/close-ups/frame.ts';
import { neutraliseLine } from '../../words/line.ts';
import { joined, type Row } from '../rows.ts';
import type { Theme } from '../theme.ts';

/** `cp-1 ━━ 584 hello ━━▸ cp-2, cp-3` */
export function moveRow({ from, isLost, label, to }: Move, theme: Theme): Row {
  const names = (stops: Move['to']) => theme.paint('bold', neutraliseLine(stops.map(({ name }) => name).join(', ')));
  const thing = theme.paint('selected', ` ${neutraliseLine(label)} `);
  const way = theme.paint(isLost ? 'bad' : 'accent', '━━') + thing;
  return joined(
    names([from]),
    ' ',
    way,
    isLost ? theme.paint('bad', '╌╌✗') : theme.paint('accent', '━━▸'),
    ' ',
    names(to),
  );
}
