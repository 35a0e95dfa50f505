/** Paints the help and the glossary in two columns. */

import { referenceOf } from '../../tutor/app/views/reference.ts';
import { cells, toWidth, wrap } from '../../words/line.ts';
import { inside, type PaneView } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { healthStyle } from '../theme.ts';

const widestName = 22;

/** @returns the pane with all its lines */
export function windowPane(model: TerminalModel): PaneView {
  const { state, theme } = model;
  const { width } = inside(state.width, 0);
  const { none, offer, sections, title } = referenceOf(model);
  const lines = sections.flatMap(([heading, entries]) => {
    const column = Math.min(widestName, Math.floor(width / 3), Math.max(...entries.map(([name]) => cells(name)))) + 2;
    const rows = entries.flatMap(([name, about, more]) => {
      const head = theme.paint('key', more?.tone ? theme.paint(healthStyle[more.tone], name) : name);
      const body = wrap(about, width - column).map((line) => ' '.repeat(column) + line);
      return cells(name) < column
        ? [toWidth(head, column) + body[0]?.slice(column), ...body.slice(1)]
        : [head, ...body];
    });
    return [theme.paint('heading', heading), ...rows, ''];
  });
  if (offer) lines.push(...wrap(`${theme.paint('key', 'Enter')} ▸ ${offer}`, width));
  return {
    title,
    width: state.width,
    height: state.height - 2,
    lines: lines.length > 0 ? lines : [theme.paint('dim', none)],
  };
}
