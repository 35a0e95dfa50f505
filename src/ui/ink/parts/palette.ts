/** Draws the palette: its input line and the matches. */

import { paletteRows } from '../../tutor/app/views/palette.ts';
import type { InputLine } from '../../tutor/prompt/find.ts';
import { ends, firstAround } from '../../words/line.ts';
import { inside, type PaneView } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { withCursor } from './cursor.ts';

/** Further matches need a longer query. */
const maxRows = 16;

/** @returns the pane, and for each of its lines the index of the row on it */
export function paletteLayout(
  model: TerminalModel,
  asking: InputLine,
): { pane: PaneView; indexes: readonly (number | undefined)[] } {
  const { state, theme, text } = model;
  const size = { width: state.width, height: Math.min(state.height - 2, maxRows + 4) };
  const room = inside(size.width, size.height);
  const rows = paletteRows(model, asking);
  const first = firstAround(asking.row, rows.length, room.height - 2);
  const shown = rows.slice(first, first + room.height - 2);
  const list = shown.map(({ label, remark }, at) =>
    first + at === asking.row
      ? theme.paint('selected', ends(` ▸ ${label}`, ` ${remark} `, room.width))
      : ends(`   ${label}`, theme.paint('dim', ` ${remark} `), room.width),
  );
  const lines = [
    `${theme.paint('key', ':')} ${withCursor(asking.editor, theme)}`,
    '',
    ...(list.length > 0 ? list : [theme.paint('dim', text.find.none)]),
  ];
  return {
    pane: { ...size, title: text.find.palette, remark: text.find.found(rows.length), isFocused: true, lines },
    indexes: [undefined, undefined, ...shown.map((_, at) => first + at)],
  };
}
