/** The map: the scene of the whole cluster with a selected item, and the latest messages below it. */

import { markedPart } from '../../tutor/cluster/marked-part.ts';
import type { Health } from '../../tutor/health.ts';
import { block } from '../../tutor/line.ts';
import { type DrawnPanorama, drawPanorama } from '../panorama/draw-panorama.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { drawMachine } from './machine.ts';
import { messageLines } from './message-list.ts';
import { inside } from './pane.ts';

const legendOrder: readonly Health[] = ['good', 'working', 'warning', 'broken', 'off'];
/** Legend while the map hides the health of components, before the learner has answered. */
const secretLegend: readonly Health[] = ['good', 'broken', 'unrevealed'];
/** Minimum width to show the X-ray of the selected part beside the map. */
const widest = 160;

type MapModel = Pick<TerminalModel, 'cluster' | 'state' | 'text' | 'theme'>;

/** @returns the current map: its lines and the positions of its items */
export function pictureOf(model: MapModel): DrawnPanorama {
  const { state, cluster, text, theme } = model;
  if (cluster.cluster().nodes.length === 0) return { lines: [theme.paint('dim', text.cluster.noNodes)], items: [] };
  const size = mapSize(model);
  const { width, height } = inside(size.width, size.height);
  const least = state.isLarge ? 0 : height >= 30 ? 6 : height >= 16 ? 3 : height >= 8 ? 1 : 0;
  const node = cluster.cluster().nodes.find(({ name }) => name === state.closeUp);
  const room = { width, height: height - least, marked: markedPart(model) };
  const { items, lines } = node ? drawMachine(model, node, room) : wholePicture(model, room);
  const space = height - lines.length > least ? [''] : [];
  const messages = least === 0 ? [] : messageLines(model, node?.name, width, height - lines.length - space.length);
  return { items, lines: [...lines, ...space, ...messages] };
}

function wholePicture({ cluster, state, theme }: MapModel, room: { width: number; height: number; marked?: string }) {
  return drawPanorama(cluster.panorama(state.language, true), { ...room, theme, traffic: cluster.traffic() });
}

/** @returns the whole cluster in the middle of exactly `height` lines, without a selection */
export function mapInPane(model: MapModel, width: number, height: number): DrawnPanorama {
  const { items, lines } = wholePicture(model, { width, height });
  const above = Math.floor((height - lines.length) / 2);
  return {
    lines: block([...Array<string>(above).fill(''), ...lines], width, height),
    items: items.map((item) => ({ ...item, y: item.y + above })),
  };
}

/** Whether there is space to explain the signs below the map. */
export function hasLegend({ state }: Pick<TerminalModel, 'state'>): boolean {
  return state.height >= 20 && !state.isLarge;
}

/** @returns the size of the map's pane */
export function mapSize(model: Pick<TerminalModel, 'state'>): { width: number; height: number } {
  const { width, height, isLarge } = model.state;
  return {
    width: width >= widest && !isLarge ? Math.floor(width * 0.68) : width,
    height: height - (hasLegend(model) ? 3 : 2),
  };
}

export function legendLine({ theme, text, cluster }: TerminalModel): string {
  const isSecret = cluster.cluster().task?.isSecret === true;
  const signs = (isSecret ? secretLegend : legendOrder).map((health) =>
    theme.state(health, text.cluster.legend[health]),
  );
  return ` ${theme.paint('good', `◆ ${text.map.leads}`)}   ${signs.join('   ')}`;
}
