/** The layout of the panorama in characters. Its places depend only on its size, so nothing jumps when the cluster changes. */

import { glyphs } from '../../tutor/health.ts';
import { cells } from '../../tutor/line.ts';
import { isTrouble, type Panorama, type Wire } from '../../tutor/panorama/panorama.ts';
import { cardsOfPanorama, stationsOf } from '../../tutor/panorama/places.ts';
import type { Point } from '../canvas.ts';
import { healthStyle, type Style } from '../theme.ts';
import { drawBlock, middleOf, place, writeCentred } from './blocks.ts';
import { cardLabel } from './labels.ts';
import { drawNode } from './nodes.ts';
import { type RowSpace, type Sketch, writeRow } from './sketch.ts';
import { drawStation } from './stations.ts';

/** A smaller panorama folds as any picture does. */
export const smallestPanorama = { width: 72, height: 2 };
/** With fewer rows, the nodes are left out. */
export const rowsWithNodes = 5;
const widestPanorama = 120;
const mostOthers = 6;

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
  others: 0,
};
type PanoramaRows = typeof fewestRows;

export const heightOfPanorama = (rows: PanoramaRows): number =>
  Object.values(rows).reduce((sum, each) => sum + each, 0);

export function planPanorama(picture: Panorama, height: number): PanoramaRows {
  const strip = Number(picture.requests !== undefined);
  const wishes: readonly (readonly [keyof PanoramaRows, number])[] = [
    ['requests', strip],
    ['cards', 1],
    ['others', Math.min(1, cardsOfPanorama(picture).others.length)],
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

export function drawLayout(sketch: Sketch, picture: Panorama, rows: PanoramaRows): void {
  const { nodes, plane } = picture;
  const width = Math.min(widestPanorama, sketch.canvas.width);
  const x = Math.floor((sketch.canvas.width - width) / 2);
  const columns = (count: number, index: number) => {
    const step = Math.floor((width + 1) / count);
    return { x: x + Math.floor((width + 1 - step * count) / 2) + index * step, width: step - 1 };
  };
  const cardsY = rows.requests + rows.gap;
  const nodesY = cardsY + rows.cards + rows.wires;
  const height = rows.frame + rows.tile + rows.caption + rows.parts;
  const planeY = nodesY + height + rows.bus;

  for (const [index, node] of (height === 0 ? [] : nodes).entries())
    drawNode(sketch, node, { ...columns(nodes.length, index), y: nodesY, height }, rows);
  if (rows.cards > 0) drawWay(sketch, picture, { x, y: cardsY, width }, rows.wires > 0);
  else sketch.wires.clear();
  const others = rows.others === 0 ? [] : cardsOfPanorama(picture).others.flat().slice(0, mostOthers);
  for (const [index, card] of others.entries()) {
    const title = `${glyphs[card.health]} ${card.name}`;
    const area = { ...columns(others.length, index), y: planeY + rows.plane, height: 1 };
    drawBlock(sketch, card, area, `${title} · ${card.word}`, title);
  }
  const stations = stationsOf(picture);
  for (const [index, station] of stations.entries())
    drawStation(sketch, station, { ...columns(stations.length, index), y: planeY, height: rows.plane });
  if (rows.bus === 0) return;

  const { apiServer, controllers, etcd, scheduler, you } = plane;
  const y = planeY - 1;
  const door = (index: number): Point => {
    const column = columns(stations.length, index);
    return { x: column.x + column.width - 4, y: planeY };
  };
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
  const store = columns(stations.length, 3);
  if (!etcd.isRemoved)
    connect(etcd.copies, [
      { x: store.x, y: planeY + 1 },
      { x: store.x - 2, y: planeY + 1 },
    ]);
  const text = `${glyphs[you.health]} ${you.name}`;
  const laptop = { x: x + width - cells(text) - 1, y, width: cells(text) + 1, height: 1 };
  connect([you], toHub({ x: laptop.x - 1, y }));
  drawBlock(sketch, you, laptop, text);
  for (const { key } of apiServer.copies) sketch.ways.set(key, []);
}

/** `DNS ◂─ by name ─ visitor ─ by IP ─▸ Service`, and the Service's wires down to the pods. */
function drawWay(sketch: Sketch, picture: Panorama, { x, y, width }: RowSpace, hasWires: boolean): void {
  const { canvas, wires, words } = sketch;
  const { dns, service, visitor } = cardsOfPanorama(picture);
  const at = (share: number) => x + Math.round(share * width);
  const [names, caller, address, target] = [at(0.12), at(0.345), at(0.45), at(0.58)];
  const arrow = (from: number, to: number, text: string, style: Style, isDashed = false) => {
    const space = { x: Math.min(from, to), y, width: Math.abs(to - from) + 1 };
    canvas.write(space.x, y, (isDashed ? '╌' : '─').repeat(space.width), style);
    writeCentred(canvas, space, isDashed ? 'failure' : style, ` ${text} `, text);
    canvas.put(to, y, isDashed ? '✗' : to < from ? '◂' : '▸', style);
  };
  if (dns) {
    const texts = dns.isRemoved ? [words.without(dns.name), dns.name] : [`${glyphs[dns.health]} ${dns.name}`];
    drawBlock(sketch, dns, { x, y, width: names - x, height: 1 }, ...texts);
    const fails = dns.isRemoved === true || dns.health === 'broken';
    if (visitor) arrow(caller - 2, names + 1, words.byName, fails ? 'bad' : dns.isLit ? 'good' : 'dim', fails);
  }
  if (visitor) {
    const space = { x: caller, y, width: address - caller };
    writeCentred(canvas, space, 'bold', visitor.name);
    place(sketch, visitor, space);
    if (service) arrow(address, target - 1, words.byAddress, service.isLit || dns?.isLit ? 'good' : 'dim');
  }
  const doors = new Map(wires);
  wires.clear();
  if (!service) return;
  writeRow(sketch, [cardLabel(service)], { x: target, y, width: x + width - target });
  const isRed = (wire: Wire) => Number(isTrouble(wire));
  // Where two wires share cells, the one that works is drawn last.
  for (const wire of hasWires ? (service.wires ?? []).toSorted((a, b) => isRed(b) - isRed(a)) : []) {
    const [door] = doors.get(wire.to) ?? [];
    if (!door) continue;
    const way = [{ x: target + 4, y }, { x: target + 4, y: y + 1 }, { x: door.x, y: y + 1 }, door];
    canvas.line(way, service.isLit ? healthStyle[wire.health] : 'border', isRed(wire) === 1);
    wires.set(wire.to, way);
    if (isTrouble(wire)) canvas.write(door.x - 1, door.y, ' ✗ ', 'failure');
  }
}
