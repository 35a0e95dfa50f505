/** The layout of the panorama in characters. Its places depend only on its size, so nothing jumps when the cluster changes. */

import { glyphs } from '../../tutor/health.ts';
import { cells } from '../../tutor/line.ts';
import type { Panorama } from '../../tutor/panorama/panorama.ts';
import { stationsOf } from '../../tutor/panorama/places.ts';
import type { Point } from '../canvas.ts';
import { drawBlock, middleOf } from './blocks.ts';
import { drawNode } from './nodes.ts';
import type { RowSpace, Sketch } from './sketch.ts';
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
  tile: 1,
  caption: 0,
  parts: 0,
  bus: 0,
  plane: 1,
  addons: 0,
};
type PanoramaRows = typeof fewestRows;

export const heightOfPanorama = (rows: PanoramaRows): number =>
  Object.values(rows).reduce((sum, each) => sum + each, 0);

export function planPanorama(panorama: Panorama, height: number): PanoramaRows {
  const strip = Number(panorama.requests !== undefined);
  const wishes: readonly (readonly [keyof PanoramaRows, number])[] = [
    ['requests', strip],
    ['cards', 1],
    ['addons', Math.min(1, panorama.addons.length)],
    ['wires', 1],
    ['plane', 3],
    ['plane', 4],
    ['caption', 1],
    ['bus', 1],
    ['plane', 5],
    ['parts', 1],
    ['tile', 2],
    ['requests', 2 * strip],
    ['tile', 3],
    ['gap', 1],
  ];
  const rows = { ...fewestRows, ...(height < rowsWithNodes && { frame: 0, tile: 0 }) };
  for (const [band, count] of wishes.slice(0, rows.frame === 0 ? 3 : undefined))
    if (heightOfPanorama({ ...rows, [band]: count }) <= height) rows[band] = count;
  return rows;
}

type Columns = (count: number, index: number) => Omit<RowSpace, 'y'>;

export function drawLayout(sketch: Sketch, panorama: Panorama, rows: PanoramaRows): void {
  const { nodes } = panorama;
  const width = Math.min(widestPanorama, sketch.canvas.width);
  const x = Math.floor((sketch.canvas.width - width) / 2);
  const columns: Columns = (count, index) => {
    const step = Math.floor((width + 1) / count);
    return { x: x + Math.floor((width + 1 - step * count) / 2) + index * step, width: step - 1 };
  };
  const cardsY = rows.requests + rows.gap;
  const nodesY = cardsY + rows.cards + rows.wires;
  const height = rows.frame + rows.tile + rows.caption + rows.parts;
  const planeY = nodesY + height + rows.bus;

  for (const [index, node] of (height === 0 ? [] : nodes).entries())
    drawNode(sketch, node, { ...columns(nodes.length, index), y: nodesY, height }, rows);
  if (rows.cards > 0) drawWay(sketch, panorama, { x, y: cardsY, width }, rows.wires > 0);
  else sketch.wires.clear();
  const addons = rows.addons === 0 ? [] : panorama.addons.slice(0, mostAddons);
  for (const [index, addon] of addons.entries()) {
    const title = `${glyphs[addon.health]} ${addon.name}`;
    const area = { ...columns(addons.length, index), y: planeY + rows.plane, height: 1 };
    drawBlock(sketch, addon, area, `${title} · ${addon.word}`, title);
  }
  const stations = stationsOf(panorama);
  for (const [index, station] of stations.entries())
    drawStation(sketch, station, { ...columns(stations.length, index), y: planeY, height: rows.plane });
  if (rows.bus > 0) drawBus(sketch, panorama, { x, y: planeY - 1, width }, columns);
}

/** The lines from the nodes, the components and kubectl to the API server. */
function drawBus(sketch: Sketch, panorama: Panorama, { x, y, width }: RowSpace, columns: Columns): void {
  const { nodes, plane } = panorama;
  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const station = (index: number) => columns(stationsOf(panorama).length, index);
  const door = (index: number): Point => ({ x: station(index).x + station(index).width - 4, y: y + 1 });
  const hub = door(2);
  const connect = (ends: readonly { readonly key: string }[], way: readonly Point[]) => {
    if (!apiServer.isRemoved) sketch.canvas.line(way);
    for (const { key } of ends) sketch.ways.set(key, way);
  };
  const toHub = (from: Point) => [from, { x: from.x, y }, { x: hub.x, y }, hub];
  for (const [index, node] of nodes.entries())
    connect([node], toHub({ x: middleOf(columns(nodes.length, index)), y: y - 1 }));
  for (const [index, { copies, isRemoved }] of [scheduler, controllers].entries())
    if (!isRemoved) connect(copies, toHub(door(index)));
  const store = { x: station(3).x, y: y + 2 };
  if (!etcd.isRemoved) connect(etcd.copies, [store, { ...store, x: store.x - 2 }]);
  const text = `${glyphs[you.health]} ${you.name}`;
  const laptop = { x: x + width - cells(text) - 1, y, width: cells(text) + 1, height: 1 };
  connect([you], toHub({ x: laptop.x - 1, y }));
  drawBlock(sketch, you, laptop, text);
  for (const { key } of apiServer.copies) sketch.ways.set(key, []);
}
