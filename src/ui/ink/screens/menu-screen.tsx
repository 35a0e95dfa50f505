/** A menu of the sandbox, with a description of each row. */

import { type MenuRow, menuRows, menuTitle } from '../../tutor/modes/sandbox/menu.ts';
import { firstAround, toWidth } from '../../words/line.ts';
import { Framed, ScreenPane } from '../components/framed.tsx';
import { useModel } from '../hooks/use-model.ts';
import { screenRoom } from '../pane.ts';
import type { Theme } from '../theme.ts';

export function MenuScreen() {
  const model = useModel();
  const { state, theme, text, cluster } = model;
  const { kind, path, row } = state.menu;
  const rows = menuRows(model);
  const room = screenRoom(state);
  const title = menuTitle(model);
  const asks = kind === 'faults' && path.length > 0 ? text.sandbox.asks[cluster.faults.next(path).asks] : undefined;
  return (
    <Framed title={toWidth(title, Math.min(state.width - 40, title.length))}>
      <ScreenPane
        title={asks ?? title}
        lines={menuLines(rows, row, room.width, theme).slice(firstAround(row, rows.length, room.height))}
      />
    </Framed>
  );
}

function menuLines(rows: readonly MenuRow[], marked: number, width: number, theme: Theme): string[] {
  const most = rows.some(({ about }) => about !== '') ? Math.floor(width * 0.6) : width - 3;
  const labelWidth = Math.min(most, 3 + Math.max(...rows.map(({ label }) => label.length), 0));
  return rows.map(({ label, about }, row) => {
    const line = `${row === marked ? '▸' : ' '} ${toWidth(label, labelWidth)} `;
    return row === marked
      ? theme.paint('selected', toWidth(`${line}${about}`, width))
      : toWidth(`${line}${theme.paint('dim', about)}`, width);
  });
}
