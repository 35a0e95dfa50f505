/** Lays out the nodes side by side with their pods, and the wires that lead to these pods. */

import { glyphs } from '../../tutor/health.ts';
import { type Card, isTrouble, type NodeBox, type Thing, type Wire } from '../../tutor/panorama/panorama.ts';
import type { Point } from '../canvas.ts';
import { healthStyle, type Style } from '../theme.ts';
import { type Label, labelOf, podInTwoRows, podLabels, thingLabel, widthOf } from './labels.ts';
import { type Sketch, writeOnLine, writeRow } from './sketch.ts';

const widestBox = 40;
const barCells = 8;

export interface Column {
  readonly node: NodeBox;
  readonly x: number;
  readonly width: number;
  /** Where wires and messages enter and leave it. */
  readonly door: number;
}

export function columnsOf(nodes: readonly NodeBox[], width: number): Column[] {
  const step = Math.min(
    nodes.length === 1 ? 1.5 * widestBox : widestBox,
    Math.floor((width + 1) / Math.max(1, nodes.length)),
  );
  const left = Math.floor((width + 1 - step * nodes.length) / 2);
  return nodes.map((node, index) => {
    const x = left + index * step;
    return { node, x, width: step - 1, door: x + step - 4 };
  });
}

function borderOf(node: NodeBox): Style {
  return node.isLit && isTrouble(node) ? healthStyle[node.health] : 'border';
}

function titleOf(node: NodeBox): Label {
  const label = thingLabel(node, node.name, 'bold');
  const short =
    thingLabel(node, node.name.replace(/^node-/, ''), 'bold').forms.findLast((form) => form.length > 0) ?? [];
  return { ...label, forms: [...label.forms.filter((form) => form.length > 0), short], rank: isTrouble(node) ? 8 : 3 };
}

function partLabels({ parts }: NodeBox): Label[] {
  return parts.map((part) => {
    const label = thingLabel(part, part.name.replace('kube-', ''));
    const rank = label.rank + (part.name === 'kubelet' ? 2 : 0);
    return { ...label, rank, forms: [...label.forms.filter((form) => form.length > 0), []] };
  });
}

function roomLabel(node: NodeBox, used: number, word: string): Label {
  const full = Math.round(used * barCells);
  const bar = [
    ['█'.repeat(full), used > 0.85 ? 'warn' : 'accent'],
    ['░'.repeat(barCells - full), 'dim'],
  ] as const;
  const percent = ` ${Math.round(used * 100)} %`;
  return labelOf(
    { ...node, id: undefined, key: '' },
    [...bar, [`${percent} ${word}`, 'dim']],
    [...bar, [percent, 'dim']],
    bar,
  );
}

/** Each node in one row, without a frame. */
export function drawFoldedNodes(sketch: Sketch, columns: readonly Column[], y: number): void {
  for (const column of columns) {
    const { node, x, width } = column;
    for (const side of [x, x + width - 1]) sketch.canvas.put(side, y, '│', borderOf(node));
    const title = titleOf(node);
    const parts = node.parts
      .filter(({ isLit }) => isLit)
      .filter((part) => isTrouble(part) || !node.pods.some(({ isLit }) => isLit));
    const plain: Label = { ...title, forms: [[[`${node.name}:`, node.isLit ? 'bold' : 'dim']]] };
    const labels = [
      node.word === '' || node.health === 'good' ? plain : title,
      ...podLabels(node.pods),
      ...partLabels({ ...node, parts }),
    ];
    writeRow(sketch, labels, { x: x + 1, y, width: width - 2 });
  }
}

/** @param height  of the frames */
export function drawNodeBoxes(
  sketch: Sketch,
  columns: readonly Column[],
  top: number,
  height: number,
  wires: readonly Wire[],
): void {
  const { canvas, words } = sketch;
  for (const column of columns) {
    const { door, node, x, width } = column;
    canvas.frame(x, top, width, height, borderOf(node));
    const isWired = node.pods.some(({ key }) => wires.some(({ to }) => to === key));
    const space = { x: x + 1, width: door - x - 1 };
    const title = titleOf(node);
    const titleWidth = isWired ? space.width : width - 2;
    writeOnLine(sketch, [title], { ...space, y: top, width: titleWidth });
    // A state that the title has no room for stands in the last row, or else in the lower border.
    const isCut =
      node.health !== 'good' && node.word !== '' && node.name.length + node.word.length + 3 > titleWidth - 2;
    const state = labelOf({ ...node, id: undefined, key: '' }, [[node.word, healthStyle[node.health]]]);
    const hasFreeRow = node.pods.length < height - 2;
    if (isCut && hasFreeRow) writeRow(sketch, [state], { x: x + 2, y: top + height - 2, width: width - 4 });
    const room = node.used === undefined ? undefined : roomLabel(node, node.used, words.room);
    const instead = node.parts.some(isTrouble) ? undefined : isCut && !hasFreeRow ? state : room;
    writeOnLine(sketch, instead ? [instead] : partLabels(node), { ...space, y: top + height - 1 });
    drawPods(sketch, column, top + 1, height - 2 - Number(isCut && hasFreeRow), isWired ? wires : []);
  }
}

function drawPods(
  sketch: Sketch,
  { door, node, x, width }: Column,
  top: number,
  rows: number,
  wires: readonly Wire[],
): void {
  const room = (wires.length > 0 ? door - 1 : x + width - 1) - (x + 2);
  const most = rows * Math.floor((room + 1) / (node.pods.some(({ isFenced }) => isFenced) ? 4 : 2));
  // If not all fit, those in trouble stay.
  const kept = node.pods.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, most);
  const pods = node.pods.filter((pod) => kept.includes(pod));
  const inRow = Math.ceil(pods.length / rows);
  let y = top;
  for (let first = 0; first < pods.length; first += inRow, y++) {
    const here = pods.slice(first, first + inRow);
    const [alone] = inRow === 1 ? here : [];
    const labels = podLabels(here);
    // With a row to spare, a long state stands below the name.
    const hasSpareRow = top + rows - y > pods.length - first;
    const twoRows = alone && hasSpareRow && widthOf(labels[0]?.forms[0] ?? []) > room ? podInTwoRows(alone) : undefined;
    const [, end] = writeRow(sketch, twoRows ? [twoRows[0]] : labels, { x: x + 2, y, width: room });
    for (const { key } of here)
      if (wires.some(({ to }) => to === key))
        sketch.wires.set(key, [
          { x: door, y },
          { x: Math.min(end + 1, door - 1), y },
        ]);
    if (twoRows) writeRow(sketch, [twoRows[1]], { x: x + 4, y: ++y, width: room - 2 });
  }
}

/** Draws the card's wires along the row `y`, down to the nodes, and on to the pods whose rows `drawNodeBoxes` has noted. */
export function drawWires(sketch: Sketch, card: Card, columns: readonly Column[], y: number, nodesTop: number): void {
  const { canvas, places } = sketch;
  const place = places.get(card.key);
  if (!place) return;
  const start: Point = { x: place.x + Math.floor(place.width / 2), y: place.y };
  const isRed = ({ health }: Wire) => Number(health === 'broken' || health === 'warning');
  const ways = (card.wires ?? []).flatMap((wire) => {
    const column = columns.find(({ node }) => node.pods.some(({ key }) => key === wire.to));
    const inside = sketch.wires.get(wire.to) ?? [{ x: column?.door ?? 0, y: nodesTop }];
    return column ? { wire, way: [start, { x: start.x, y }, { x: column.door, y }, ...inside] } : [];
  });
  // Where two wires share cells, the one that works is drawn last.
  for (const { wire, way } of ways.toSorted((a, b) => isRed(b.wire) - isRed(a.wire))) {
    canvas.line(way, healthStyle[wire.health], isRed(wire) === 1);
    sketch.wires.set(wire.to, way);
  }
}

/** One sign for each node of a large cluster that has no box. */
export function drawOtherNodes({ canvas, items, words }: Sketch, nodes: readonly Thing[], y: number): void {
  const title = words.moreNodes(nodes.length);
  const room = canvas.width - title.length - 1;
  const share = Math.ceil(nodes.length / Math.max(1, room));
  const count = Math.ceil(nodes.length / share);
  const left = Math.max(0, Math.floor((room - count) / 2));
  canvas.write(left, y, title, 'dim');
  for (let cell = 0; cell < count; cell++) {
    const some = nodes.slice(cell * share, (cell + 1) * share);
    const { health = 'unrevealed', key = '' } = some.find((node) => node.health !== 'good') ?? some[0] ?? {};
    const x = left + title.length + 1 + cell;
    items.push({ id: key, x, y, width: 1 });
    canvas.put(x, y, health === 'good' ? '▪' : glyphs[health], healthStyle[health]);
  }
}
