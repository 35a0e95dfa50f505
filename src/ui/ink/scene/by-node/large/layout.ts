/** The layout of the stage, which is the arrangement in large print. Its places depend only on its size, so nothing jumps when the cluster changes. */

import type { Thing } from '../../../../pictures/facts/thing.ts';
import { faultOnWayOf, networkFaultsOf } from '../../../../pictures/scene/by-node/links.ts';
import { signOfThing } from '../../../../pictures/scene/by-node/signs.ts';
import { type ByNodeScene, thingsOf } from '../../../../pictures/scene/cluster-scene.ts';
import { plainLevel } from '../../../../pictures/scene/levels.ts';
import { talliesOf } from '../../../../pictures/scene/tally.ts';
import { glyphs } from '../../../../words/health.ts';
import { cells } from '../../../../words/line.ts';
import type { Point } from '../../../canvas.ts';
import { type Row, rowsFrom } from '../../../rows.ts';
import { type Area, columnsIn, drawBlock, middleOf, type RowSpace, writeLabel } from '../../../shapes.ts';
import { solidStyle } from '../../../theme.ts';
import { isMoment, noteRows, rowsForMoments } from '../../parts/notes.ts';
import type { SceneRoom } from '../../parts/room.ts';
import { Sheet } from '../../parts/sheet.ts';
import { connect, drawFlights, wayAlong } from '../flights.ts';
import type { Sketch } from '../sketch.ts';
import { wordsIn } from '../words.ts';
import { isLit, lookOf } from './look.ts';
import { drawNode } from './nodes.ts';
import { drawStation, stationsOf } from './stations.ts';
import { drawStrip, senderOf } from './strip.ts';
import { drawWay, drawWires } from './way.ts';

/** With fewer rows, the nodes are left out. */
export const rowsWithNodes = 5;
const widestStage = 120;
const mostObjects = 6;
const narrowestObject = 12;
/** The strip stands out for this many cells after a request was lost. */
const recentVisits = 10;

const fewestRows = {
  strip: 0,
  gap: 0,
  way: 0,
  wires: 0,
  frame: 2,
  pods: 1,
  parts: 0,
  bus: 0,
  plane: 1,
  links: 0,
  objects: 0,
  notes: 0,
};
type StageRows = typeof fewestRows;

const heightOf = (rows: StageRows): number => Object.values(rows).reduce((sum, each) => sum + each, 0);

export function drawLarge(scene: ByNodeScene, { height, theme, traffic, width }: SceneRoom): Row[] {
  const sender = senderOf(scene);
  const hasLost = sender?.visits.slice(-recentVisits).some(({ outcome }) => outcome !== 'answered');
  const isStripLit = hasLost || (sender && isLit(sender, scene));
  const strip = (rows: number) => rowsFrom(drawStrip(scene, { width, height: rows }, theme, isStripLit));
  if (height < (sender ? 2 : 1)) return strip(height);
  const rows = planOf(scene, width, height);
  const brush = { scene, level: plainLevel, words: wordsIn[scene.language] };
  const sketch: Sketch = { ...brush, sheet: new Sheet(width, heightOf(rows)), ways: new Map(), wires: new Map() };
  drawBands(sketch, rows);
  if (traffic) drawFlights(sketch, traffic);
  return [...strip(rows.strip), ...sketch.sheet.paint(theme).slice(rows.strip)];
}

/** Grants the wishes for rows in their order, as far as they fit. */
function planOf(scene: ByNodeScene, width: number, height: number): StageRows {
  const { dns, entrances, isClosed, objects, visitors } = scene;
  const strip = Number(senderOf(scene) !== undefined);
  const way = Number(dns !== undefined || visitors.length + entrances.length > 0);
  const [others, open] = [Math.min(1, objects.length), Number(!isClosed)];
  const first: (readonly [keyof StageRows, number])[] = [
    ['strip', strip],
    ['notes', rowsForMoments(scene, width)],
    ['way', way],
    ['links', Math.min(1, networkFaultsOf(scene).length)],
    ['objects', others],
  ];
  const further: typeof first = [
    ['wires', way],
    ['plane', 3],
    ['pods', 2],
    ['plane', 3 + open],
    ['bus', 1],
    ['parts', open],
    ['pods', 3],
    ['plane', 3 + 2 * open],
    ['strip', 2 * strip],
    ['objects', 3 * others],
    ['gap', strip],
    ['way', 3 * way],
    ['parts', 3 * open],
    ['plane', 3 + 4 * open],
    ['pods', 5],
    ['wires', 2 * way],
    ['bus', 2],
  ];
  const hasNodes = height >= rowsWithNodes;
  const rows = { ...fewestRows, ...(!hasNodes && { frame: 0, pods: 0 }) };
  for (const [band, count] of hasNodes ? [...first, ...further] : first)
    if (heightOf({ ...rows, [band]: count }) <= height) rows[band] = count;
  return rows;
}

function drawBands(sketch: Sketch, rows: StageRows): void {
  const { scene, sheet } = sketch;
  const width = Math.min(widestStage, sheet.width);
  const band = { x: Math.floor((sheet.width - width) / 2), width };
  const wayY = rows.strip + rows.gap;
  const nodesY = wayY + rows.way + rows.wires;
  const height = rows.frame + rows.pods + rows.parts;
  const planeY = nodesY + height + rows.bus;
  const linksY = planeY + rows.plane;

  const nodes = height === 0 ? [] : scene.nodes;
  const column = columnsIn(band, nodes.length);
  const doors = nodes.flatMap((node, index) => drawNode(sketch, node, { ...column(index), y: nodesY, height }, rows));
  const start = rows.way > 0 ? drawWay(sketch, { ...band, y: wayY, height: rows.way }) : undefined;
  if (start && rows.wires > 0) drawWires(sketch, start, new Map(doors));
  const hub = drawPlane(sketch, { ...band, y: planeY, height: rows.plane }, rows.bus > 0);
  if (rows.bus > 0) drawBus(sketch, { ...band, y: planeY - 1 }, nodesY + height - 1, hub);
  if (rows.links > 0) drawNetworkFaults(sketch, { ...band, y: linksY });
  if (rows.objects > 0) drawObjects(sketch, { ...band, y: linksY + rows.links, height: rows.objects });
  // The blocks say the symptoms themselves.
  const moments = { ...scene, notes: scene.notes.filter(isMoment) };
  for (const [down, row] of noteRows(moments, { width, height: rows.notes, things: thingsOf(scene) }).entries())
    sheet.phrase(band.x, sheet.height - rows.notes + down, row);
}

/** @returns the cell at which the lines enter the API server */
function drawPlane(sketch: Sketch, area: Area, hasBus: boolean): Point {
  const { scene, sheet, ways, words } = sketch;
  const { apiServer, controllers, etcd, machines, scheduler, waiting } = scene.plane;
  const { y, height } = area;
  for (const { key } of apiServer.copies) ways.set(key, []);
  const stations = stationsOf(sketch);
  const column = columnsIn(area, stations.length);
  if (scene.isClosed) {
    const box = { ...columnsIn(area, 1, 2 * column(0).width)(0), y, height };
    const hosts = machines.map(({ name }) => name).join(' ');
    drawBlock(
      sheet,
      { health: 'good', isLit: false },
      box,
      `${words.controlPlane}, ${words.on} ${hosts}`,
      words.controlPlane,
    );
    const [first] = stations;
    if (first && waiting.total > 0) drawStation(sketch, first, { ...column(0), y, height });
    return { x: middleOf(box), y };
  }
  for (const [index, station] of stations.entries()) drawStation(sketch, station, { ...column(index), y, height });
  const door = (index: number): Point => ({ x: column(index).x + column(index).width - 4, y });
  if (!hasBus) return door(2);
  for (const [index, { copies, isMissing }] of [scheduler, controllers].entries())
    if (!isMissing)
      connect(
        sketch,
        copies.map(({ key }) => key),
        wayAlong(y - 1, door(index), door(2)),
      );
  const store = { x: column(3).x, y: y + 1 };
  if (!etcd.isMissing)
    connect(
      sketch,
      etcd.copies.map(({ key }) => key),
      [store, { ...store, x: store.x - 2 }],
    );
  return door(2);
}

/**
 * The lines from the nodes and kubectl to the API server.
 * @param nodesEnd  the row of the nodes' lower border
 */
function drawBus(sketch: Sketch, row: RowSpace, nodesEnd: number, hub: Point): void {
  const { scene, sheet } = sketch;
  const { nodes, plane } = scene;
  const { x, y, width } = row;
  for (const [index, node] of nodes.entries()) {
    const start = { x: middleOf(columnsIn(row, nodes.length)(index)), y: nodesEnd };
    const fault = faultOnWayOf(scene, node);
    if (!node.isMissing) connect(sketch, [node.name], wayAlong(y, start, hub));
    if (fault) sheet.write(start.x - 1, start.y, ` ${glyphs[fault.health]} `, solidStyle[fault.health]);
  }
  const text = `${glyphs[plane.you.health]} ${plane.you.name}`;
  const laptop = { x: x + width - cells(text) - 2, y, width: cells(text) + 2, height: 1 };
  connect(sketch, ['laptop'], wayAlong(y, { x: laptop.x - 1, y }, hub));
  drawBlock(sheet, lookOf(plane.you, scene), laptop, text);
}

/** Names the faults of the network, as many as fit. */
function drawNetworkFaults({ scene, sheet }: Sketch, row: RowSpace): void {
  const faults = networkFaultsOf(scene);
  const texts = faults.map(({ health, word }) => `${glyphs[health]} ${word}`);
  const forms = texts.map((_, dropped) =>
    [...texts.slice(0, texts.length - dropped), ...(dropped > 0 ? [`+${dropped}`] : [])].join('   '),
  );
  writeLabel(sheet, row, faults.some(({ health }) => health === 'broken') ? 'failure' : 'caution', ...forms);
}

function drawObjects({ scene, sheet }: Sketch, area: Area): void {
  const objects = scene.objects.slice(0, Math.min(mostObjects, area.width / narrowestObject));
  const column = columnsIn(area, objects.length, Math.floor(area.width / 2));
  // Kinds are drawn on all blocks or on none.
  const hasKinds = objects.every(({ kind, name }) => cells(`● ${kind} ${name}`) + 2 <= column(0).width);
  for (const [index, object] of objects.entries()) {
    const { health, kind, name, word } = object;
    const title = [
      health === 'unrevealed' ? '' : signOfThing(object),
      hasKinds ? kind : '',
      name,
      versionSignOf(object, scene),
    ]
      .filter(Boolean)
      .join(' ');
    const states = [...talliesOf(object, scene.language), ...(word === '' ? [] : [word])];
    const texts = [...states.map((state) => `${title} · ${state}`), title];
    drawBlock(sheet, lookOf(object, scene), { ...area, ...column(index) }, ...texts);
  }
}

/** Of two workloads behind one Service, each has the sign that its pods and their answers have. */
function versionSignOf({ kind, name }: Thing, { nodes }: ByNodeScene): string {
  const own =
    kind === 'Deployment' ? nodes.flatMap(({ pods }) => pods.listed.filter(({ group }) => group === name)) : [];
  const [only, other] = new Set(own.map(({ revision }) => (revision?.hue === undefined ? '' : revision.sign)));
  return other === undefined ? (only ?? '') : '';
}
