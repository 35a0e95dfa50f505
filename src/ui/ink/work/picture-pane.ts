/** The pane between a step's text and the output. It has the room until the output needs it. */

import { laptopPrompt } from '../../../shell/laptop/machine/laptop-prompt.ts';
import { traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { createScrollback } from '../../tutor/shell/scrollback.ts';
import { drawPanorama } from '../panorama/draw-panorama.ts';
import { composeTrace } from '../parts/trace.ts';
import { type Row, rowsFrom, toHeight } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { geometryOf } from './geometry.ts';
import { outputOf } from './output.ts';

/** More rows would stay empty. */
const mostRows = 20;
/** From this size on, a step that asks for the trace gets it. */
const traceFrom = { width: 110, height: 30 };

/** @param room  rows for the picture and the output together */
export function pictureRowsIn(model: TerminalModel, width: number, room: number): Row[] {
  const { cluster, lesson, state, text, theme } = model;
  const height = heightOf(model, width, room);
  if (height === 0) return [];
  const hasRoom = state.width >= traceFrom.width && state.height >= traceFrom.height;
  const traffic = cluster.traffic();
  if (!traffic.beat && hasRoom && lesson?.show.includes('trace')) {
    const { rows } = traceInSight(cluster, state.trace, height);
    return toHeight(rowsFrom(composeTrace(rows, width, height, theme, text, state.trace !== undefined)), height);
  }
  const picture = cluster.panorama(state.language, lesson?.show.includes('map') === true);
  const { items, lines } = drawPanorama(picture, { width, height, theme, traffic });
  // The rows that it cannot use go to the earlier output.
  return lines.map(
    (line, row): Row => ({
      text: line,
      spots: items
        .filter(({ y }) => y === row)
        .map(({ id, x, width: cells }) => ({
          from: x,
          to: x + cells,
          click: { kind: 'command', command: 'xray', argument: id },
        })),
    }),
  );
}

function heightOf(model: TerminalModel, width: number, room: number): number {
  const { cluster, state, terminal } = model;
  const { pictureRows } = geometryOf(model);
  if (state.isZoomed || pictureRows === 0 || room <= 0) return 0;
  const isReadingOutput =
    terminal?.menu !== undefined || (terminal?.scrollback.offset ?? 0) > 0 || !!state.find.filters.shell;
  const needed = cluster.traffic().beat ? 0 : isReadingOutput ? room : lastCommandRows(model, width, room);
  // The picture does not vanish, because the output can be scrolled.
  return Math.min(mostRows, Math.max(room - needed, Math.min(pictureRows, room - 1)));
}

const anyPrompt = /^([\w-]+@[\w.-]+:\S*|\/\S* )[$#] /;

/** @param most  rows are counted up to this number */
function lastCommandRows({ terminal, theme }: TerminalModel, width: number, most: number): number {
  const { lines = [] } = terminal?.scrollback ?? {};
  const at = lines.findLastIndex(
    (line) => typeof line === 'string' && (line.startsWith(laptopPrompt) || anyPrompt.test(line)),
  );
  return outputOf({ ...createScrollback(), lines: lines.slice(Math.max(0, at)) }, width, most, theme).rows.length;
}
