/** A menu of the sandbox, with a description of each row. */

import { type MenuRow, menuRows } from '../../tutor/modes/sandbox/menu.ts';
import { firstAround, toWidth } from '../../words/line.ts';
import { Footer } from '../components/footer.tsx';
import { Header } from '../components/header.tsx';
import { Pane } from '../components/pane.tsx';
import { useModel } from '../hooks/use-model.ts';
import { inside } from '../pane.ts';
import type { Theme } from '../theme.ts';

export function MenuScreen() {
  const model = useModel();
  const { state, theme, text, cluster } = model;
  const [width, height] = [state.width, state.height - 2];
  const { kind, path, row } = state.menu;
  const rows = menuRows(model);
  const room = inside(width, height);
  const title = kind === 'faults' ? [text.sandbox.faultMenu, ...path].join(' ▸ ') : text.sandbox.title;
  const asks = kind === 'faults' && path.length > 0 ? text.sandbox.asks[cluster.faults.next(path).asks] : undefined;
  return (
    <>
      <Header title={toWidth(title, Math.min(width - 40, title.length))} />
      <Pane
        title={asks ?? title}
        width={width}
        height={height}
        isFocused
        lines={menuLines(rows, row, room.width, theme).slice(firstAround(row, rows.length, room.height))}
      />
      <Footer />
    </>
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
