/** Places the control plane below the nodes. Every component has a wire to the API server, and to nothing else. */
import {
  type Component,
  type ControlPlane,
  isTrouble,
  type NodeBox,
  type Thing,
} from '../../tutor/panorama/panorama.ts';
import {
  controllersHeight,
  drawChip,
  drawControllers,
  drawEmpty,
  drawEtcd,
  drawScheduler,
  ringHeight,
  schedulerHeight,
  titleHeight,
} from './components.ts';
import { bottomOf, column, elbow, leftOf, type Point, pathOf, type Rectangle, rightOf, topOf } from './drawing.ts';
import type { Sketch } from './sketch.ts';

const chipHeight = 26;

/** @returns the y below it */
export function drawPlane(sketch: Sketch, plane: ControlPlane, nodes: readonly NodeBox[], nodesBottom: number): number {
  const gap = nodes.length === 0 ? 0 : sketch.isNarrow ? 18 : 30;
  const bottom = (sketch.isNarrow ? stacked : sideBySide)(sketch, plane, nodesBottom + gap);
  const hub = sketch.places.get(plane.apiServer.key);
  const lastRowBottom = Math.max(
    ...nodes.flatMap(({ key }) => sketch.places.get(key) ?? []).map((area) => bottomOf(area)[1]),
  );
  for (const { key } of nodes) {
    const area = sketch.places.get(key);
    // The wire of a node in an upper row begins below the last row, so that it crosses no other node.
    if (hub && area)
      connect(sketch, [{ key }], elbow([bottomOf(area)[0], lastRowBottom], topOf(hub), nodesBottom + gap / 2));
  }
  for (const { key } of plane.apiServer.copies) sketch.ways.set(key, []);
  return bottom > nodesBottom + gap ? bottom : nodesBottom;
}

function connect(
  sketch: Sketch,
  ends: readonly Pick<Thing, 'key'>[],
  way: readonly Point[],
  component?: Component,
): void {
  const isCut = component !== undefined && component.health === 'broken';
  sketch.wires.push({ kind: 'plane', health: isCut ? 'broken' : 'unrevealed', path: pathOf(way) });
  for (const { key } of ends) sketch.ways.set(key, way);
}

function sideBySide(sketch: Sketch, plane: ControlPlane, y: number): number {
  const { apiServer, controllers, etcd, machines, scheduler, workloads, you } = plane;
  const { width } = sketch;
  const [side, middle] = [Math.round(width * 0.335), Math.round(width * 0.24)];
  const hub = { x: (width - middle) / 2, y, width: middle, height: titleHeight };
  const upper = { x: 0, y, width: side, height: schedulerHeight(plane) };
  const lowerWidth = workloads.length > 0 ? hub.x + middle - 34 : side;
  const lower = {
    x: 0,
    y: y + Math.max(upper.height + 8, titleHeight + 14),
    width: lowerWidth,
    height: controllersHeight(plane, lowerWidth),
  };
  const store = { x: width - side, y, width: side, height: etcd.copies.length > 1 ? ringHeight : titleHeight };
  const laptop = { x: store.x, y: y + store.height + 14, width: you.word === '' ? 52 : 130, height: chipHeight };
  const titleOf = (area: Rectangle) => ({ ...area, height: titleHeight });

  drawScheduler(sketch, plane, upper);
  drawControllers(sketch, plane, lower);
  drawEmpty(sketch, apiServer, hub);
  drawEtcd(sketch, etcd, store);
  drawChip(sketch, you, 'visitor', laptop);
  const [doorX, hubBottom] = [hub.x + 24, y + titleHeight];
  const [fromX, fromY] = rightOf(titleOf(lower));
  const fromControllers: Point[] =
    fromX > doorX
      ? [[doorX, lower.y]]
      : [
          [fromX, fromY],
          [doorX, fromY],
        ];
  connect(sketch, scheduler.copies, [rightOf(titleOf(upper)), leftOf(hub)], scheduler);
  connect(sketch, controllers.copies, [...fromControllers, [doorX, hubBottom]], controllers);
  connect(sketch, etcd.copies, [leftOf(titleOf(store)), rightOf(hub)], etcd);
  connect(sketch, [you], [leftOf(laptop), [hub.x + middle - 18, leftOf(laptop)[1]], [hub.x + middle - 18, hubBottom]]);
  const beside = { x: laptop.x + laptop.width + 8, y: laptop.y, width: side - laptop.width - 8 };
  const below = { ...store, y: laptop.y + chipHeight + 4 };
  const shown = sketch.switches ? [] : machines;
  const fitsBeside = shown.length * 52 <= beside.width && !shown.some(isTrouble);
  return Math.max(
    lower.y + lower.height,
    laptop.y + chipHeight,
    drawMachines(sketch, shown, fitsBeside ? beside : below),
  );
}

function drawMachines(sketch: Sketch, machines: readonly Thing[], area: Omit<Rectangle, 'height'>): number {
  const inRow = machines.some(isTrouble)
    ? Math.min(2, machines.length)
    : Math.max(area.width > 100 ? 2 : 1, Math.min(4, machines.length));
  for (const [index, machine] of machines.entries()) {
    const y = area.y + Math.floor(index / inRow) * (chipHeight + 4);
    drawChip(sketch, machine, 'part', { ...column(index % inRow, inRow, area, 4), y, height: chipHeight });
  }
  return area.y + Math.ceil(machines.length / inRow) * (chipHeight + 4) - 4;
}

/** A phone gets only the rows in which something is lit. */
function stacked(sketch: Sketch, plane: ControlPlane, top: number): number {
  const { apiServer, controllers, etcd, machines, scheduler, waiting, workloads, you } = plane;
  const { width } = sketch;
  const gap = 14;
  let y = top;
  const hasRing = etcd.isLit && etcd.copies.length > 1;
  const hub = { x: you.word === '' ? 62 : 122, y, width: you.word === '' ? 150 : 112, height: titleHeight };
  const hasHub = [apiServer, etcd, you].some(({ isLit }) => isLit);
  if (hasHub) {
    const laptop = { x: 0, y: y + 8, width: hub.x - gap, height: 30 };
    const beside = { x: hub.x + hub.width + gap, y, width: width - hub.x - hub.width - gap, height: titleHeight };
    const store = hasRing
      ? { x: hub.x + 24, y: y + titleHeight + gap, width: width - hub.x - 24, height: ringHeight }
      : beside;
    drawChip(sketch, you, 'visitor', laptop);
    drawEmpty(sketch, apiServer, hub);
    drawEtcd(sketch, etcd, store);
    connect(sketch, [you], [rightOf(laptop), leftOf(hub)]);
    connect(
      sketch,
      etcd.copies,
      hasRing ? [[bottomOf(hub)[0], store.y], bottomOf(hub)] : [leftOf(store), rightOf(hub)],
      etcd,
    );
    y = store.y + store.height + gap;
  }
  const rows = [
    [scheduler, drawScheduler, schedulerHeight(plane), waiting.length > 0],
    [controllers, drawControllers, controllersHeight(plane, width - 12), workloads.length > 0],
  ] as const;
  const hubBottom = hub.y + titleHeight;
  const busY = y - gap / 2;
  for (const [component, draw, height, holdsSomething] of rows) {
    if (!component.isLit && !holdsSomething) continue;
    const area = hasHub ? { x: 12, y, width: width - 12, height } : { x: 6, y, width: width - 12, height };
    const side = y + titleHeight / 2;
    draw(sketch, plane, area);
    if (hasHub)
      connect(
        sketch,
        component.copies,
        [
          [area.x, side],
          [2, side],
          [2, busY],
          [hub.x + 14, busY],
          [hub.x + 14, hubBottom],
        ],
        component,
      );
    y += height + 6;
  }
  const troubled = machines.filter(isTrouble);
  return troubled.length > 0 ? drawMachines(sketch, troubled, { x: 0, y, width }) : y - 6;
}
