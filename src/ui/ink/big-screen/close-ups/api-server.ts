/** The gates as a row of blocks, which are solid as far as one request has come. */
import { type ApiServerCloseUp, markSigns, userGate } from '../../../pictures/close-ups/api-server/data.ts';
import { labelOf } from '../../../pictures/close-ups/api-server/row.ts';
import { cells, neutraliseLine, wrap } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, columnsIn, drawBlock, middleOf, writeCentred, writeLabel } from '../../shapes.ts';
import { healthStyle, solidStyle } from '../../theme.ts';

/** The request, the arrow, the names, the end, and two rows of detail. */
const otherRows = 6;

export function drawApiServer(canvas: Canvas, { gates, rows, lit }: ApiServerCloseUp, area: Area): void {
  const row = rows.find(({ rank, isOutdated }) => rank === 0 && !isOutdated);
  const column = columnsIn(area, gates.length);
  const height = Math.max(1, Math.min(7, area.height - otherRows));
  const gap = Number(area.height > height + otherRows);
  const y = area.y + 2;
  for (const [index, { names }] of gates.entries()) {
    const place = { ...column(index), y, height };
    const name = names.find((each) => cells(each) <= place.width) ?? names.at(-1) ?? '';
    const mark = row?.marks[index];
    if (index === row?.marks.length) drawBlock(canvas, { health: row.end.health, isLit: true }, place, row.end.sign);
    else if (mark && mark !== 'skipped') drawBlock(canvas, { health: 'good', isLit: true }, place, markSigns[mark]);
    else drawBlock(canvas, { health: 'off', isLit: false }, place, mark ? '→' : '');
    canvas.write(middleOf(place) - Math.floor(cells(name) / 2), y + height, name, index === lit ? 'selected' : 'bold');
  }
  if (!row) return;
  const { marks, end, user, detail } = row;
  writeCentred(
    canvas,
    area,
    'bold',
    neutraliseLine(marks.length > userGate ? `${user}: ${labelOf(row)}` : labelOf(row)),
  );
  canvas.put(middleOf(column(marks.length)), y - 1, '▾', healthStyle[end.health]);
  const below = y + height + 1 + gap;
  writeLabel(canvas, { ...area, y: below }, solidStyle[end.health] ?? 'bold', ...end.texts.map(neutraliseLine));
  for (const [index, line] of wrap(neutraliseLine(detail), area.width).slice(0, 2).entries())
    writeCentred(canvas, { ...area, y: below + 1 + index }, 'bold', line);
}
