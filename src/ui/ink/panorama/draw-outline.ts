/** Draws the panorama of the first screen, in thin lines and without solid blocks, so that the selected entry is the only thing that stands out. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import {
  type Component,
  isDown,
  isTrouble,
  type NodeBox,
  type Panorama,
  type Thing,
} from '../../pictures/panorama/panorama.ts';
import { wordsIn } from '../../pictures/panorama/words.ts';
import { textFor } from '../../tutor/app/text/text.ts';
import { glyphs } from '../../words/health.ts';
import { cells, clip } from '../../words/line.ts';
import { Canvas } from '../canvas.ts';
import { type Area, columnsIn, drawEmptyPlace, middleOf, writeCentred } from '../shapes.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';
import { tickEvery } from './draw-requests.ts';
import { drawTrip } from './flights.ts';
import { signOf } from './nodes.ts';
import type { Sketch } from './sketch.ts';

/** Below this size, the visitors and the nodes have one row each. */
const smallest = { width: 56, height: 8 };
/** From this size on, the control plane has boxes that say what each part does. */
const large = { width: 88, height: 14 };
const mostPodRows = 3;
/** The visitors, the two wires, and a node's borders and programs. */
const fixedRows = 6;

const lastDrawn = memoizeLast<readonly string[]>();

/** @returns at most `height` rows */
export function drawOutline(panorama: Panorama, width: number, height: number, theme: Theme): readonly string[] {
  return lastDrawn([panorama, width, height, theme], () => draw(panorama, width, height, theme));
}

function draw(panorama: Panorama, width: number, height: number, theme: Theme): string[] {
  if (width < smallest.width || height < smallest.height) return drawSmall(panorama, width, theme).slice(0, height);
  const isLarge = width >= large.width && height >= large.height;
  const [stem, planeRows] = isLarge ? [1, 3] : [0, 1];
  const podRows = Math.min(mostPodRows, height - fixedRows - planeRows - 2 * stem);
  const canvas = new Canvas(width, fixedRows + podRows + planeRows + 2 * stem);
  const sketch: Sketch = { canvas, words: wordsIn[panorama.language], ways: new Map(), wires: new Map() };
  const whole = { x: 0, width };
  const column = columnsIn(whole, panorama.nodes.length, width, isLarge ? 4 : 2);
  const centre = middleOf(panorama.nodes.length % 2 === 1 ? column((panorama.nodes.length - 1) / 2) : whole);
  const planeY = canvas.height - planeRows;
  for (const [index, node] of panorama.nodes.entries()) {
    const area = { ...column(index), y: 2 + stem, height: podRows + 3 };
    const [x, busY] = [middleOf(area), area.y + area.height];
    drawNode(canvas, node, area);
    drawWire(sketch, panorama, node, area, centre);
    if (!node.isRemoved && !panorama.plane.apiServer.isRemoved)
      canvas.line([
        { x, y: busY - 1 },
        { x, y: busY },
        { x: centre, y: busY },
        { x: centre, y: planeY },
      ]);
  }
  drawVisitors(canvas, panorama, centre);
  drawPlane(canvas, panorama, centre, planeRows);
  drawTrip(sketch, panorama.trips.at(-1));
  return canvas.rows(theme);
}

function drawSmall(panorama: Panorama, width: number, theme: Theme): string[] {
  const canvas = new Canvas(width, 1);
  drawVisitors(canvas, panorama, width - 8);
  const { apiServer } = panorama.plane;
  const things = [...(isDown(apiServer) ? [apiServer] : []), ...panorama.nodes];
  const signs = things.map((thing) => `${theme.glyph(isDown(thing) ? 'broken' : thing.health)} ${thing.name}`);
  return [...canvas.rows(theme), clip(signs.join('  '), width)];
}

function troubleStyleOf(thing: Thing): Style | undefined {
  if (isDown(thing)) return 'bad';
  return isTrouble(thing) ? healthStyle[thing.health] : undefined;
}

/** A thing has a sign only while something is wrong with it. */
function labelOf(thing: Thing, name = thing.name): string {
  if (isDown(thing)) return `${glyphs.broken} ${name}`;
  return isTrouble(thing) ? `${glyphs[thing.health]} ${name}` : name;
}

/** `visitors ■■■✗■■ ─▸ ( Service web )`, with the middle of the Service at `centre`. */
function drawVisitors(canvas: Canvas, { language, requests, service }: Panorama, centre: number): void {
  if (!requests || !service) return;
  const pill = `( Service ${service.name} )`;
  const arrow = ' ─▸ ';
  const pillX = centre - Math.floor(cells(pill) / 2);
  const [from, to] = [canvas.write(0, 0, `${textFor(language).website.visitors} `), pillX - cells(arrow)];
  for (let x = from; x < to; x++) {
    const outcome = requests.seconds.at(x - to);
    if (outcome === 'answered') canvas.put(x, 0, (requests.count + x - to) % tickEvery === 0 ? '▪' : '■', 'good');
    else if (outcome === 'failed') canvas.put(x, 0, glyphs.broken, 'bad');
    else canvas.put(x, 0, '·', 'dim');
  }
  canvas.write(to, 0, arrow, 'border');
  canvas.write(pillX, 0, pill);
}

/** The Service has a wire to each node to which its rules lead. */
function drawWire({ canvas, wires }: Sketch, { service }: Panorama, node: NodeBox, area: Area, centre: number): void {
  const [x, y] = [middleOf(area), area.y - 1];
  const way = [
    { x: centre, y: 0 },
    { x: centre, y },
    { x, y },
    { x, y: area.y },
  ];
  for (const wire of service?.wires.filter(({ to }) => node.pods.some(({ key }) => key === to)) ?? []) {
    canvas.line(way);
    wires.set(wire.to, way);
    if (isTrouble(wire)) canvas.put(x, area.y, glyphs.broken, 'bad');
  }
}

function drawNode(canvas: Canvas, node: NodeBox, area: Area): void {
  const { x, y, width, height } = area;
  const [left, room, footY] = [x + 2, width - 3, y + height - 2];
  if (node.isRemoved) drawEmptyPlace(canvas, area, 'bad');
  else canvas.frame(x, y, width, height, troubleStyleOf(node));
  canvas.write(x + 1, y, ` ${node.name} `, undefined, room);
  const hasRowForEach = node.pods.length <= height - 3;
  for (const [index, pod] of node.pods.slice(0, room / 2).entries()) {
    const [podX, podY] = hasRowForEach ? [left, y + 1 + index] : [left + 2 * index, y + 1];
    const name = pod.group || pod.name;
    const words = pod.health === 'good' ? [name] : [`${name} ${pod.word}`, pod.word];
    canvas.put(podX, podY, signOf(pod), healthStyle[pod.health]);
    if (hasRowForEach)
      canvas.write(podX + 2, podY, words.find((each) => cells(each) <= room - 2) ?? name, undefined, room - 2);
  }
  const programs = node.parts.map((part) => labelOf(part));
  const foot = node.health === 'good' ? [programs.join('  '), ...programs] : [labelOf(node, node.word), node.word];
  canvas.write(left, footY, foot.find((each) => cells(each) <= room) ?? '', troubleStyleOf(node) ?? 'dim');
}

/** The API server stands at `centre`, between those who decide and its store. */
function drawPlane(canvas: Canvas, { language, plane }: Panorama, centre: number, height: number): void {
  const { apiServer, controllers, etcd, scheduler } = plane;
  const { roles } = textFor(language).website;
  const y = canvas.height - height;
  const shapeOf = (part: Component, role: string, name = part.name) => {
    const label = labelOf(part, name);
    return { part, role, label, width: Math.max(cells(label), height > 1 ? cells(role) : 0) + 4 };
  };
  const deciders = shapeOf(
    [scheduler, controllers].find(isTrouble) ?? scheduler,
    roles.deciders,
    `${scheduler.name}, ${controllers.name}`,
  );
  const hub = shapeOf(apiServer, roles.apiServer);
  const gap = canvas.width < 70 ? 1 : 3;
  let x = Math.max(0, centre - Math.floor(hub.width / 2) - gap - deciders.width);
  for (const { label, part, role, width } of [deciders, hub, shapeOf(etcd, roles.etcd)]) {
    const middleY = y + Math.floor(height / 2);
    const style = troubleStyleOf(part);
    if (height === 1) canvas.write(x, y, `( ${label} )`, style);
    else {
      canvas.frame(x, y, width, height, style);
      writeCentred(canvas, { x, y: middleY, width }, 'dim', role);
      canvas.write(x + 1, y + height - 1, ` ${label} `, style);
    }
    if (part !== etcd && !apiServer.isRemoved) canvas.write(x + width, middleY, '─'.repeat(gap), 'border');
    x += width + gap;
  }
}
