/** Lays out the nodes side by side: a title, the pods, and the kubelet and kube-proxy or the room that is left. */
import { glyphs } from '../../tutor/health.ts';
import { isTrouble, type NodeBox, type Thing } from '../../tutor/panorama/panorama.ts';
import {
  column,
  fitted,
  type Label,
  lineHeight,
  padding,
  type Rectangle,
  stateWords,
  targetSize,
  widthOf,
} from './drawing.ts';
import { drawPods, gridFor } from './pod-tiles.ts';
import { plainShape, type Sketch, shapeOf, switchRoom, toggleOf } from './sketch.ts';

const widestNode = 300;
const partGap = 5;

/** @returns the y below the nodes */
export function drawNodes(sketch: Sketch, nodes: readonly NodeBox[], top: number): number {
  const gap = sketch.isNarrow ? 6 : 14;
  const inRow = sketch.isNarrow ? (nodes.length === 4 ? 2 : Math.min(3, nodes.length)) : nodes.length;
  const width = Math.min(sketch.width, inRow * (widestNode + gap));
  const band = { x: (sketch.width - width) / 2, width };
  let y = top;
  for (let first = 0; first < nodes.length; first += inRow) {
    const row = nodes.slice(first, first + inRow);
    const columns = row.map((node, index) => ({ node, ...column(index, inRow, band, gap) }));
    y = drawRow(sketch, columns, y) + gap;
  }
  return nodes.length === 0 ? top : y - gap;
}

type Column = { readonly node: NodeBox } & Pick<Rectangle, 'x' | 'width'>;

function drawRow(sketch: Sketch, columns: readonly Column[], y: number): number {
  const { isNarrow, switches } = sketch;
  const nodes = columns.map(({ node }) => node);
  const width = columns[0]?.width ?? 0;
  const margin = isNarrow ? 3 : 8;
  const titles = nodes.map((node) => titleOf(sketch, node, width));
  const titleHeight = Math.max(switches ? targetSize + 2 : 0, 14 + Math.max(...titles.flat().map((label) => label.y)));
  const hasPods = nodes.some(({ pods, isLit }) => pods.length > 0 && (isLit || !isNarrow));
  const grid = gridFor(
    nodes.map(({ pods }) => pods),
    width - 2 * margin,
  );
  const podsHeight = hasPods || (!isNarrow && nodes.some(({ isLit }) => isLit)) || switches ? grid.height + 6 : 0;
  const partsOf = ({ parts }: NodeBox) =>
    parts.filter((part) =>
      switches ? toggleOf(sketch, part, '') || part.name === 'kubelet' : part.isLit || !isNarrow,
    );
  const most = Math.max(...nodes.map((node) => partsOf(node).length));
  const isStacked = width < 96 * most + 2 * margin;
  const partHeight = switches ? targetSize + 2 : 26;
  const partsHeight = most === 0 ? 0 : (isStacked ? most : 1) * (partHeight + partGap) + margin - partGap + 2;
  const barHeight = nodes.some(({ used }) => used !== undefined) ? 22 : 0;
  const height = titleHeight + podsHeight + barHeight + partsHeight;

  for (const [index, { node, x }] of columns.entries()) {
    const inner = { x: x + margin, width: width - 2 * margin };
    const title = shapeOf(sketch, node, 'row', { x, y, width, height: titleHeight }, titles[index] ?? []);
    const area = { x, y, width, height };
    sketch.places.set(node.key, area);
    sketch.frames.push(plainShape(`frame ${node.key}`, 'node', area, { health: node.health, looks: title.looks }));
    // The first page has no pane for a machine's processes.
    sketch.shapes.push(switches ? title : { ...title, action: { kind: 'closeUp', id: node.name } });
    if (podsHeight > 0) drawPods(sketch, node.pods, { ...inner, y: y + titleHeight + 2 }, grid);
    if (node.used !== undefined) drawRoom(sketch, node, { ...inner, y: y + titleHeight + podsHeight + 4, height: 8 });
    const parts = partsOf(node);
    for (const [at, part] of parts.entries()) {
      const top = y + height - partsHeight + (isStacked ? at * (partHeight + partGap) : 0);
      drawPart(sketch, part, node.name, {
        ...(isStacked ? inner : column(at, parts.length, inner, partGap)),
        y: top,
        height: partHeight,
      });
    }
  }
  return y + height;
}

function titleOf(sketch: Sketch, node: NodeBox, width: number): Label[] {
  const { detail, health, name, word } = node;
  const margin = sketch.isNarrow ? 7 : padding;
  const room = width - 2 * margin - (sketch.switches ? switchRoom - 6 : 0);
  const state = health === 'good' && word === 'Ready' ? glyphs.good : stateWords(node);
  const isBeside = !sketch.switches && widthOf(name, 'title') + widthOf(state, 'text') + 6 <= room;
  const line = (row: number) => 15 + row * lineHeight;
  const below = sketch.switches ? stateWords(node) : state;
  return [
    { x: margin, y: line(0), text: fitted(room, 'title', name), font: 'title' },
    isBeside
      ? { x: width - margin, y: line(0), text: state, font: 'text', tone: health, anchor: 'end' }
      : { x: margin, y: line(1), text: fitted(room, 'small', below, word), font: 'small', tone: health },
    ...(detail === ''
      ? []
      : [{ x: margin, y: line(isBeside ? 1 : 2), text: fitted(room, 'small', detail), font: 'small' } as const]),
  ];
}

function drawRoom(sketch: Sketch, { key, used = 0 }: NodeBox, { x, y, width, height }: Rectangle): void {
  const percent = `${Math.round(used * 100)} %`;
  const text = fitted(width / 2, 'small', `${percent} ${sketch.words.room}`, percent);
  const bar = { x: x + 4, y, width: width - widthOf(text, 'small') - 14, height };
  const labels: Label[] = [{ x: width - 6, y: height / 2, text, font: 'small', anchor: 'end' }];
  sketch.shapes.push(
    plainShape(`room ${key}`, 'bar', bar, { fill: used, health: used > 0.85 ? 'warning' : 'working', labels }),
  );
}

function drawPart(sketch: Sketch, part: Thing, host: string, area: Rectangle): void {
  const { health, name, word } = part;
  const hasToggle = toggleOf(sketch, part, '') !== undefined;
  const room = area.width - 12 - (hasToggle ? switchRoom : 0);
  const sign = glyphs[health];
  const isTall = area.height >= targetSize;
  const short = name.replace('kube-', '');
  const told = isTrouble(part) || health === 'off' ? [`${name} ${word}`, `${short} ${word}`] : [];
  const labels: Label[] = isTall
    ? [
        { x: 8, y: 15, text: fitted(room, 'title', name), font: 'title' },
        { x: 8, y: 15 + lineHeight, text: fitted(room, 'small', stateWords(part), word), font: 'small', tone: health },
      ]
    : [
        { x: 7, y: area.height / 2, text: sign, font: 'small', tone: health },
        {
          x: 19,
          y: area.height / 2,
          text: fitted(room - 10, 'small', ...told, name, short),
          font: 'small',
          tone: isTrouble(part) ? health : undefined,
        },
      ];
  sketch.shapes.push(shapeOf(sketch, part, 'part', area, labels, `${name} ${host}`));
}

/** One mark for each node of a large cluster that has no box. @returns the y below them */
export function drawOtherNodes(
  { isNarrow, shapes, width, words }: Sketch,
  nodes: readonly Thing[],
  top: number,
): number {
  if (nodes.length === 0) return top;
  const title = words.moreNodes(nodes.length);
  const left = widthOf(title, 'text') + 10;
  const step = isNarrow ? 9 : 12;
  const inRow = Math.floor((width - left) / step);
  // Beyond three rows, the nodes in trouble come first.
  const shown =
    nodes.length > 3 * inRow
      ? nodes.toSorted((a, b) => Number(a.health === 'good') - Number(b.health === 'good')).slice(0, 3 * inRow)
      : nodes;
  const height = Math.ceil(shown.length / inRow) * step;
  const labels: Label[] = [{ x: 0, y: height / 2, text: title, font: 'text' }];
  shapes.push(plainShape('other nodes', 'row', { x: 0, y: top + 10, width, height }, { labels }));
  for (const [index, { health, key, name, word }] of shown.entries()) {
    const area = {
      x: left + (index % inRow) * step,
      y: top + 10 + Math.floor(index / inRow) * step,
      width: step - 2,
      height: step - 2,
    };
    const sign: Label[] =
      health === 'good'
        ? []
        : [{ x: area.width / 2, y: area.height / 2, text: glyphs[health], font: 'small', anchor: 'middle' }];
    shapes.push(plainShape(key, 'mark', area, { health, labels: sign, name: `${name} ${word}` }));
  }
  return top + 10 + height;
}
