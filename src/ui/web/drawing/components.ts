/** Draws the components of the control plane, each with what it holds: waiting pods, workloads, or members. */
import { glyphs } from '../../tutor/health.ts';
import {
  type Component,
  type ControlPlane,
  type Copy,
  isTrouble,
  type Thing,
  type Workload,
} from '../../tutor/panorama/panorama.ts';
import {
  column,
  fitted,
  type Label,
  lineHeight,
  middleOf,
  type Point,
  padding,
  pathOf,
  type Rectangle,
  stateWords,
  widthOf,
} from './drawing.ts';
import { drawPod, largeTile, smallTile } from './pod-tiles.ts';
import { plainShape, type Sketch, shapeOf, switchRoom, toggleOf } from './sketch.ts';

export const titleHeight = 46;
const copySize = 18;
const memberSize = 26;
const mostOutlines = 4;

/** A frame with the component's name and state. @param held  the width at its right that its contents take */
function drawComponent(
  sketch: Sketch,
  component: Component,
  area: Rectangle,
  held = 0,
  facts: readonly Label[] = [],
): void {
  const { detail, health, name, word } = component;
  const margin = sketch.isNarrow ? 7 : padding;
  const room = area.width - margin - held - 4;
  const second = room - (toggleOf(sketch, component, '') ? switchRoom : 0);
  const whole = [stateWords(component), detail].filter(Boolean).join(' · ');
  const labels: Label[] = [
    { x: margin, y: 15, text: fitted(room, 'title', name), font: 'title' },
    {
      x: margin,
      y: 15 + lineHeight,
      text: fitted(second, 'small', whole, stateWords(component), word),
      font: 'small',
      tone: health,
    },
    ...facts,
  ];
  const title = shapeOf(sketch, component, 'row', { ...area, width: area.width - held, height: titleHeight }, labels);
  sketch.places.set(component.key, area);
  sketch.frames.push(plainShape(`frame ${component.key}`, 'component', area, { health, looks: title.looks }));
  sketch.shapes.push(title);
}

function drawCopy(sketch: Sketch, component: Component, copy: Copy, [x, y]: Point, size: number, isTop = false): void {
  const { health, isLeader, name } = copy;
  const isLeading = isLeader && health === 'good';
  const sign: Label = {
    x: size / 2,
    y: size / 2,
    text: isLeading ? '◆' : health === 'good' ? '' : glyphs[health],
    font: 'small',
    anchor: 'middle',
  };
  const place = isTop
    ? ({ x: -4, y: size / 2, anchor: 'end' } as const)
    : ({ x: size / 2, y: size + 8, anchor: 'middle' } as const);
  const caption: Label[] = size === memberSize ? [{ ...place, text: fitted(66, 'small', name), font: 'small' }] : [];
  const area = { x: x - size / 2, y: y - size / 2, width: size, height: size };
  const shape = shapeOf(
    sketch,
    { ...copy, isLit: component.isLit },
    'copy',
    area,
    [sign, ...caption],
    `${component.name} ${name}`,
  );
  // A small one is no target for a finger; the component's title opens it.
  sketch.shapes.push({
    ...shape,
    looks: `${shape.looks}${isLeading ? ' leader' : ''}`,
    action: size === memberSize ? shape.action : undefined,
  });
}

/** Several copies are dots at the right of the title. @returns the width that they take */
function drawCopies(sketch: Sketch, component: Component, { x, y, width }: Rectangle): number {
  const { copies } = component;
  const step = copySize + 3;
  if (copies.length < 2) return 0;
  for (const [index, copy] of copies.entries())
    drawCopy(sketch, component, copy, [x + width - 6 - (copies.length - index - 0.5) * step, y + 16], copySize);
  return copies.length * step + 6;
}

/** A component that holds nothing. */
export function drawEmpty(sketch: Sketch, component: Component, area: Rectangle): void {
  drawComponent(sketch, component, area, area.width < 165 ? 0 : drawCopies(sketch, component, area));
}

export const ringHeight = 104;

/** Its members stand in a ring, in which each talks to each. */
export function drawEtcd(sketch: Sketch, etcd: Component, area: Rectangle): void {
  const { copies, detail } = etcd;
  if (copies.length < 2 || area.height < ringHeight) {
    drawEmpty(sketch, etcd, area);
    return;
  }
  const radius = 32;
  const ring = 2 * radius + memberSize + 18;
  const facts: Label[] = [
    { x: padding, y: 15 + 2 * lineHeight, text: fitted(area.width - ring - padding, 'small', detail), font: 'small' },
  ];
  drawComponent(sketch, { ...etcd, detail: '' }, area, ring, facts);
  const [middleX, middleY] = [area.x + area.width - ring / 2 - 2, middleOf(area)[1] + (copies.length === 3 ? 2 : -4)];
  const points = copies.map((_, index): Point => {
    const angle = (2 * Math.PI * index) / copies.length;
    return [middleX + radius * 1.1 * Math.sin(angle), middleY - radius * Math.cos(angle)];
  });
  for (const [index, copy] of copies.entries()) {
    const point = points[index] ?? [0, 0];
    drawCopy(sketch, etcd, copy, point, memberSize, index === 0);
    for (const [at, other] of copies.slice(0, index).entries()) {
      const isCut = [copy, other].some(({ health }) => health === 'broken' || health === 'off');
      sketch.wires.push({
        kind: 'plane',
        health: isCut ? 'broken' : 'unrevealed',
        path: pathOf([points[at] ?? point, point]),
      });
    }
  }
}

export function schedulerHeight({ waiting }: ControlPlane): number {
  return waiting.length === 0 ? titleHeight : titleHeight + (waiting[0]?.detail ? 2 : 1) * lineHeight - 4;
}

/** The pods without a node wait in it. */
export function drawScheduler(sketch: Sketch, plane: ControlPlane, area: Rectangle): void {
  const { moreWaiting, scheduler, waiting } = plane;
  const [first] = waiting;
  if (!first) {
    drawEmpty(sketch, scheduler, area);
    return;
  }
  const room = area.width - Math.max(124, widthOf(first.detail, 'small') + 2 * padding);
  const tile = waiting.length * (largeTile.width + 4) <= room ? largeTile : smallTile;
  const inRow = Math.max(1, Math.floor(room / (tile.width + 4)));
  const rows = tile === largeTile ? 1 : 2;
  const shown = waiting.slice(0, inRow * rows);
  const held = Math.min(inRow, shown.length) * (tile.width + 4) + 4;
  const x = sketch.isNarrow ? 7 : padding;
  const fact = (row: number, text: string, tone: Label['tone']): Label => ({
    x,
    y: 31 + row * 14,
    text: fitted(area.width - held - x, 'small', text),
    font: 'small',
    tone,
  });
  const count = waiting.length + moreWaiting;
  const isLit = scheduler.isLit || waiting.some((pod) => pod.isLit);
  drawComponent(sketch, { ...scheduler, isLit }, area, held, [
    fact(1, `${count} ${first.word || 'Pending'}`, 'warning'),
    fact(2, first.detail, 'working'),
  ]);
  const top = area.y + (area.height - Math.ceil(shown.length / inRow) * (tile.height + 2)) / 2;
  for (const [index, pod] of shown.entries()) {
    const place = {
      x: area.x + area.width - held + (index % inRow) * (tile.width + 4),
      y: top + Math.floor(index / inRow) * (tile.height + 2),
    };
    drawPod(sketch, pod, { ...tile, ...place }, 0);
  }
}

/** The title stands at the left of the workloads. */
const controllersTitle = 108;
const narrowestWorkload = 170;

function workloadGrid(workloads: readonly Workload[], width: number) {
  const inRow = Math.max(1, Math.min(workloads.length, Math.floor((width - controllersTitle) / narrowestWorkload)));
  const rowHeight = workloads.some(({ detail }) => detail !== '') ? 54 : 40;
  return { inRow, rowHeight, height: Math.ceil(workloads.length / inRow) * (rowHeight + 5) + 5 };
}

export function controllersHeight({ controllers, workloads }: ControlPlane, width: number): number {
  const copies = workloads.length > 0 && controllers.copies.length > 1 ? copySize : 0;
  return Math.max(titleHeight + copies, workloadGrid(workloads, width).height);
}

/** A row for each workload. A pod that it wants and does not have is an outline. */
export function drawControllers(sketch: Sketch, { controllers, workloads }: ControlPlane, area: Rectangle): void {
  if (workloads.length === 0) {
    drawEmpty(sketch, controllers, area);
    return;
  }
  const grid = workloadGrid(workloads, area.width);
  const left = controllersTitle + (toggleOf(sketch, controllers, '') ? switchRoom : 0);
  const lit = { ...controllers, isLit: true };
  drawComponent(sketch, lit, area, area.width - left);
  drawCopies(sketch, lit, {
    ...area,
    x: area.x + 4,
    y: area.y + 35,
    width: 6 + controllers.copies.length * (copySize + 3),
  });
  for (const [index, workload] of workloads.entries()) {
    const y = area.y + 5 + Math.floor(index / grid.inRow) * (grid.rowHeight + 5);
    const place = column(index % grid.inRow, grid.inRow, { x: area.x + left, width: area.width - left - 5 }, 5);
    drawWorkload(sketch, workload, { ...place, y, height: grid.rowHeight });
  }
}

function drawWorkload(sketch: Sketch, workload: Workload, row: Rectangle): void {
  const { detail, health, key, kind, missing, name } = workload;
  const step = smallTile.width + 3;
  const needed = Math.max(widthOf(stateWords(workload), 'small'), widthOf(name, 'title'));
  const outlines = Math.min(missing, mostOutlines, Math.max(1, Math.floor((row.width - needed - 16) / step)));
  const room = row.width - 12 - outlines * step;
  const lines = [
    { text: fitted(room, 'title', `${kind} ${name}`, name), font: 'title' },
    { text: fitted(room, 'small', stateWords(workload)), font: 'small', tone: health },
    { text: fitted(row.width - 12, 'small', detail), font: 'small', tone: 'working' },
  ] as const;
  const shown = lines.filter(({ text }) => text !== '');
  const labels = shown.map(
    (line, at): Label => ({ ...line, x: 8, y: row.height / 2 + (at - (shown.length - 1) / 2) * 15 }),
  );
  const shape = shapeOf(sketch, workload, 'part', row, labels, `${kind} ${name}`);
  sketch.shapes.push(workload.id === undefined ? { ...shape, looks: `${shape.looks} dashed` } : shape);
  for (let index = 0; index < outlines; index++) {
    const place = { ...smallTile, x: row.x + row.width - 2 - (outlines - index) * step, y: row.y + 6 };
    sketch.shapes.push(plainShape(`missing ${key} ${index}`, 'pod', place, { health, fill: 0, looks: 'gone' }));
  }
}

/** The learner, or a machine of the control plane, in one line. */
export function drawChip(sketch: Sketch, thing: Thing, kind: 'part' | 'visitor', area: Rectangle): void {
  const { health, name, word } = thing;
  const sign = word === '' ? '' : `${glyphs[health]} `;
  const told = isTrouble(thing) || health === 'off' || kind === 'visitor' ? [`${sign}${name} ${word}`.trim()] : [];
  const text = fitted(area.width - 6, 'small', ...told, `${sign}${name}`);
  const label: Label = {
    x: area.width / 2,
    y: area.height / 2,
    text,
    font: 'small',
    tone: word === '' ? undefined : health,
    anchor: 'middle',
  };
  sketch.shapes.push(shapeOf(sketch, thing, kind, area, [label]));
}
