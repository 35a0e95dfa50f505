/** The pane between a step's text and the output. It has the room until the output needs it. */

import { traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { wordsIn } from '../../tutor/pictures/words.ts';
import { composeTrace } from '../parts/trace.ts';
import { drawPicture } from '../picture/draw-picture.ts';
import { drawRequests } from '../picture/draw-requests.ts';
import { type Row, rowsFrom, toHeight } from '../rows.ts';
import type { Scene } from '../scene.ts';
import { geometryOf } from './geometry.ts';
import { lastCommandRows } from './projector.ts';

/** More rows would stay empty. */
const mostRows = 20;
/** From this size on, a step that asks for the trace gets it. */
const traceFrom = { width: 110, height: 30 };

/** @param room  rows for the picture and the output together */
export function pictureRowsIn(scene: Scene, width: number, room: number): Row[] {
  const { cluster, lesson, screen, state, text, theme } = scene;
  const height = heightOf(scene, width, room);
  if (height === 0) return [];
  const pane = screen === 'talk' ? state.stage.pane : 'lesson';
  const hasRoom = state.width >= traceFrom.width && state.height >= traceFrom.height;
  const traffic = cluster.traffic();
  if (!traffic.beat && (pane === 'trace' || (hasRoom && lesson?.show.includes('trace')))) {
    const { rows } = traceInSight(cluster, state.trace, height);
    return toHeight(rowsFrom(composeTrace(rows, width, height, theme, text, state.trace !== undefined)), height);
  }
  const picture = cluster.picture(state.language, pane === 'cluster' || lesson?.show.includes('map') === true);
  const { items, lines } = drawPicture(picture, { width, height, theme, traffic });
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

function heightOf(scene: Scene, width: number, room: number): number {
  const { cluster, screen, state, terminal } = scene;
  const { pictureRows } = geometryOf(scene);
  if (state.isZoomed || pictureRows === 0 || room <= 0) return 0;
  const isReadingOutput =
    terminal?.menu !== undefined || (terminal?.scrollback.offset ?? 0) > 0 || !!state.find.filters.shell;
  const needed = cluster.traffic().beat ? 0 : isReadingOutput ? room : lastCommandRows(scene, width);
  // A learner's picture does not vanish, because the output can be scrolled. An audience cannot scroll.
  const least = screen === 'talk' && state.isLarge ? Number(requestRows(scene, width).length > 0) : pictureRows;
  return Math.min(mostRows, Math.max(room - needed, Math.min(least, room - 1)));
}

/** The visitor's requests, which also a slide shows. */
export function requestRows({ cluster, state, theme }: Scene, width: number): Row[] {
  const { requests } = cluster.picture(state.language);
  return requests ? [{ text: drawRequests(requests, width, theme, wordsIn[state.language]) }] : [];
}
