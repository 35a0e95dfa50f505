/** The layout of the panorama in characters. Its places depend only on its size, so nothing jumps when the cluster changes. */

import type { Panorama } from '../../pictures/panorama/panorama.ts';
import { captionsOfLinks, stationsOf } from '../../pictures/panorama/places.ts';
import { glyphs } from '../../words/health.ts';
import { cells } from '../../words/line.ts';
import type { Point } from '../canvas.ts';
import type { RowSpace } from '../shapes.ts';
import { columnsIn, drawBlock, middleOf, writeLabel } from '../shapes.ts';
import { solidStyle } from '../theme.ts';
import { drawNode } from './nodes.ts';
import type { Sketch } from './sketch.ts';
import { drawStation } from './stations.ts';
import { drawWay } from './way.ts';

/** With fewer rows, the nodes are left out. */
export const rowsWithNodes = 5;
const widestPanorama = 120;
const mostAddons = 6;

const fewestRows = {
  requests: 0,
  gap: 0,
  cards: 0,
  wires: 0,
  frame: 2,
  pods: 1,
  parts: 0,
  bus: 0,
  plane: 1,
  links: 0,
  addons: 0,
};
type PanoramaRows = typeof fewestRows;

export const heightOfPanorama = (rows: PanoramaRows): number =>
  Object.values(rows).reduce((sum, each) => sum + each, 0);

export function planPanorama({ addons, links, requests }: Panorama, height: number): PanoramaRows {
  const strip = Number(requests !== undefined);
  const wishes: readonly (readonly [keyof PanoramaRows, number])[] = [
    ['requests', strip],
    ['cards', 1],
    ['links', Math.min(1, links.length)],
    ['addons', Math.min(1, addons.length)],
    ['wires', 1],
    ['plane', 3],
    ['pods', 2],
    ['plane', 4],
    ['bus', 1],
    ['parts', 1],
    ['pods', 3],
    ['plane', 5],
    ['requests', 2 * strip],
    ['addons', 3 * Math.min(1, addons.length)],
    ['gap', strip],
    ['cards', 3],
    ['parts', 3],
    ['plane', 7],
    ['pods', 5],
    ['wires', 2],
    ['bus', 2],
  ];
  const rows = { ...fewestRows, ...(height < rowsWithNodes && { frame: 0, pods: 0 }) };
  for (const [band, count] of wishes.slice(0, rows.frame === 0 ? 4 : undefined))
    if (heightOfPanorama({ ...rows, [band]: count }) <= height) rows[band] = count;
  return rows;
}

export function drawLayout(sketch: Sketch, panorama: Panorama, rows: PanoramaRows): void {
  const { canvas } = sketch;
  const { links, nodes } = panorama;
  const width = Math.min(widestPanorama, canvas.width);
  const band = { x: Math.floor((canvas.width - width) / 2), width };
  const cardsY = rows.requests + rows.gap;
  const nodesY = cardsY + rows.cards + rows.wires;
  const height = rows.frame + rows.pods + rows.parts;
  const planeY = nodesY + height + rows.bus;
  const linksY = planeY + rows.plane;

  for (const [index, node] of (height === 0 ? [] : nodes).entries())
    drawNode(sketch, node, { ...columnsIn(band, nodes.length)(index), y: nodesY, height }, rows);
  if (rows.cards > 0) drawWay(sketch, panorama, { ...band, y: cardsY, height: rows.cards }, rows.wires);
  else sketch.wires.clear();
  const stations = stationsOf(panorama);
  for (const [index, station] of stations.entries())
    drawStation(sketch, station, links, { ...columnsIn(band, stations.length)(index), y: planeY, height: rows.plane });
  if (rows.bus > 0) drawBus(sketch, panorama, { ...band, y: planeY - 1 }, nodesY + height - 1);
  if (rows.links > 0) drawLinks(sketch, panorama, { ...band, y: linksY });
  const addons = rows.addons === 0 ? [] : panorama.addons.slice(0, mostAddons);
  for (const [index, addon] of addons.entries()) {
    const title = `${glyphs[addon.health]} ${addon.name}`;
    const area = { ...columnsIn(band, addons.length)(index), y: linksY + rows.links, height: rows.addons };
    drawBlock(canvas, addon, area, `${title} · ${addon.word}`, title);
  }
}

/** Names the faults of the network, as many as fit. */
function drawLinks({ canvas }: Sketch, panorama: Panorama, row: RowSpace): void {
  const links = captionsOfLinks(panorama);
  const texts = links.map(({ health, word }) => `${glyphs[health]} ${word}`);
  const forms = texts.map((_, dropped) =>
    [...texts.slice(0, texts.length - dropped), ...(dropped > 0 ? [`+${dropped}`] : [])].join('   '),
  );
  const isCut = links.some(({ health }) => health === 'broken');
  writeLabel(canvas, row, isCut ? 'failure' : 'caution', ...forms);
}

/**
 * The lines from the nodes, the components and kubectl to the API server.
 * @param nodesEnd  the row of the nodes' lower border
 */
function drawBus({ canvas, ways }: Sketch, panorama: Panorama, row: RowSpace, nodesEnd: number): void {
  const { links, nodes, plane } = panorama;
  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const { x, y, width } = row;
  const station = columnsIn(row, stationsOf(panorama).length);
  const door = (index: number): Point => ({ x: station(index).x + station(index).width - 4, y: y + 1 });
  const hub = door(2);
  const connect = (ends: readonly { readonly key: string }[], way: readonly Point[]) => {
    if (!apiServer.isRemoved) canvas.line(way);
    for (const { key } of ends) ways.set(key, way);
  };
  const toHub = (from: Point) => [from, { x: from.x, y }, { x: hub.x, y }, hub];
  for (const [index, node] of nodes.entries()) {
    const start = { x: middleOf(columnsIn(row, nodes.length)(index)), y: nodesEnd };
    const fault = links.find(({ from, to }) => from === node.key && to === apiServer.key);
    if (!node.isRemoved) connect([node], toHub(start));
    if (fault) canvas.write(start.x - 1, start.y, ` ${glyphs[fault.health]} `, solidStyle[fault.health]);
  }
  for (const [index, { copies, isRemoved }] of [scheduler, controllers].entries())
    if (!isRemoved) connect(copies, toHub(door(index)));
  const store = { x: station(3).x, y: y + 2 };
  if (!etcd.isRemoved) connect(etcd.copies, [store, { ...store, x: store.x - 2 }]);
  const text = `${glyphs[you.health]} ${you.name}`;
  const laptop = { x: x + width - cells(text) - 2, y, width: cells(text) + 2, height: 1 };
  connect([you], toHub({ x: laptop.x - 1, y }));
  drawBlock(canvas, you, laptop, text);
  for (const { key } of apiServer.copies) ways.set(key, []);
}
