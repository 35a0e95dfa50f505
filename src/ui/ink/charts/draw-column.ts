/** Draws states from top to bottom, with their tokens beside them and a row for each arrow. */
import { type Chart, isLit, tokensIn } from '../../pictures/charts/chart.ts';
import { columnOf } from '../../pictures/charts/column.ts';
import { Canvas } from '../canvas.ts';
import type { Theme } from '../theme.ts';
import { arrowStyle, writeTokens } from './tokens.ts';

const laneWidth = 2;

export function drawColumn(chart: Chart, width: number, theme: Theme): string[] {
  const { rows, lanes } = columnOf(chart);
  const canvas = new Canvas(width, rows.length);
  const left = lanes === 0 ? 0 : lanes * laneWidth + 1;
  const spine = left + 2;
  const nameWidth = Math.max(...chart.states.map(({ length }) => length));
  const rowOf = (state: string) => rows.findIndex((row) => row.kind === 'state' && row.state === state);
  for (const [y, row] of rows.entries()) {
    if (row.kind !== 'arrow' || row.lane === undefined) continue;
    const [x, end] = [left - 1 - (row.lane + 1) * laneWidth, rowOf(row.arrow.to)];
    const way = [
      { x: spine, y: rowOf(row.arrow.from) },
      { x: spine, y },
      { x, y },
      { x, y: end },
      { x: left - 1, y: end },
    ];
    canvas.line(way, arrowStyle(chart, row.arrow));
    if (rows[y + 1]?.kind === 'arrow')
      canvas.line(
        [
          { x: spine, y },
          { x: spine, y: y + 1 },
        ],
        arrowStyle(chart, row.arrow),
      );
  }
  for (const [y, row] of rows.entries()) {
    if (row.kind === 'state') {
      const isHeld = tokensIn(chart, row.state).length > 0;
      const end = left + canvas.write(left, y, `[ ${row.state.padEnd(nameWidth)} ]`, isHeld ? 'selected' : 'bold');
      writeTokens(canvas, chart, row.state, { x: end, y }, width - end);
      continue;
    }
    const style = arrowStyle(chart, row.arrow);
    if (row.lane === undefined) canvas.put(spine, y, '▾', style);
    else canvas.put(left - 1, rowOf(row.arrow.to), '▸', style);
    canvas.write(spine + 2, y, isLit(chart, row.arrow) ? `${row.arrow.label} ◂━` : row.arrow.label, style);
  }
  return canvas.rows(theme);
}
