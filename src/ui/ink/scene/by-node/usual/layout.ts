/** The layout in usual print. From top to bottom: the visitor's way, the nodes, the control plane, the notes, and the objects that are on no node. */

import { isFault, type NodeBox } from '../../../../pictures/facts/thing.ts';
import { faultOnWayOf } from '../../../../pictures/scene/by-node/links.ts';
import { componentsOf, needsGroups } from '../../../../pictures/scene/by-node/signs.ts';
import type { ByNodeScene } from '../../../../pictures/scene/cluster-scene.ts';
import { plainLevel } from '../../../../pictures/scene/levels.ts';
import { glyphs } from '../../../../words/health.ts';
import type { Point } from '../../../canvas.ts';
import type { Row } from '../../../rows.ts';
import { type Area, columnsIn, middleOf } from '../../../shapes.ts';
import { largest } from '../../parts/block.ts';
import { stateStyles } from '../../parts/look.ts';
import { isEmpty, span, widthOf } from '../../parts/phrase.ts';
import type { SceneRoom } from '../../parts/room.ts';
import { Sheet } from '../../parts/sheet.ts';
import { partWordsIn } from '../../parts/words.ts';
import { connect, drawFlights, wayAlong } from '../flights.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';
import { wordsIn } from '../words.ts';
import { footOf, rowsNeededBelow } from './foot.ts';
import { bandsFor, heightOf } from './forms.ts';
import { drawNode, rowsNeededIn } from './nodes.ts';
import { drawClosedPlane, drawPlane, kubectlOf, planeOf } from './plane.ts';
import { notesOf } from './symptoms.ts';
import { drawWires, wayOf } from './way.ts';

const narrowestPicture = 48;
/** The picture is wider only if it has more than three nodes, or details. */
const usualWidth = 104;
const nodeWidths = { narrowest: 12, plain: 32, detailed: 44, alone: 78 };
/** The most rows inside a node. */
const nodeRows = { plain: 4, detailed: 7 };
const mostDetailsOfKind = 3;

/** The nodes that are drawn, and their columns. */
interface Columns {
  readonly nodes: readonly NodeBox[];
  readonly column: (index: number) => Pick<Area, 'width' | 'x'>;
  /** Of the whole picture. */
  readonly width: number;
  readonly centre: number;
}

/** @returns no rows if the room is too small for the nodes' frames */
export function drawUsual(scene: ByNodeScene, room: SceneRoom): Row[] {
  if (scene.nodes.length === 0 || room.width < narrowestPicture) return [];
  // Only the details that are the subject are drawn.
  const level = { ...plainLevel, details: scene.askedDetails, mostOfKind: mostDetailsOfKind };
  const brush: NodeBrush = { scene, level, words: wordsIn[scene.language], hasGroups: needsGroups(scene) };
  const hasDetails = scene.askedDetails.some((kind) => kind !== 'remark');
  const columns = columnsOf(scene, room.width, hasDetails);
  const { centre, column, nodes, width } = columns;
  const way = wayOf(brush, width, centre);
  const hasWay = !scene.isWayPassing && !isEmpty(way.phrase);
  const boxes = scene.isClosed ? undefined : planeOf(brush, width, true);
  const footRoom = { width: room.width, hasWay, columnOf: () => undefined };
  // A picture that must hold still keeps its foot while that is empty.
  const hasFoot = room.held || footOf(brush, notesOf(brush, []), { ...footRoom, height: 1 }).length > 0;
  const bands = bandsFor(
    {
      hasWay,
      hasWires: hasWay && scene.entrances.length > 0,
      isClosed: scene.isClosed,
      hasBoxes: boxes !== undefined,
      inside: largest(nodes.map((node) => rowsNeededIn(node, brush, column(0).width))),
      mostInside: hasDetails ? nodeRows.detailed : nodeRows.plain,
      foot: hasFoot ? rowsNeededBelow(brush, room.width) : undefined,
    },
    room,
  );
  if (!bands) return [];

  const sheet = new Sheet(room.width, heightOf(bands));
  const sketch: Sketch = { ...brush, sheet, ways: new Map(), wires: new Map() };
  const [y, height] = [bands.way + bands.wires, bands.inside + bands.parts + 2];
  const areaOf = (index: number): Area => ({ ...column(index), y, height });
  const said = nodes.flatMap((node, index) => drawNode(sketch, node, areaOf(index), bands));
  if (hasWay) sheet.phrase(0, 0, way.phrase);
  for (const [index, node] of bands.wires > 0 ? nodes.entries() : [])
    drawWires(sketch, { x: way.door, y: 0 }, node, areaOf(index));

  const busY = bands.bus > 0 ? y + height : undefined;
  const planeArea = { x: 0, y: y + height + bands.bus, width, height: bands.plane };
  const plane = bands.plane > 1 ? boxes : scene.isClosed ? undefined : planeOf(brush, width, false);
  const drawn = plane ? drawPlane(sketch, plane, planeArea, centre, busY) : drawClosedPlane(sketch, planeArea, centre);
  if (busY !== undefined) drawBus(sketch, columns, busY, drawn.hub);

  const keys = new Set(componentsOf(scene.plane).map(({ key }) => key));
  const columnOf = (key: string) => (keys.has(key) ? sheet.areas.get(key)?.x : undefined);
  const foot = footOf(brush, notesOf(brush, [...said, ...drawn.said]), { ...footRoom, height: bands.foot, columnOf });
  const top = planeArea.y + bands.plane;
  for (const [down, row] of foot.entries()) sheet.phrase(0, top + down, row);
  drawFlights(sketch, room.traffic);
  return sheet.paint(room.theme).slice(0, top + foot.length);
}

/** If the nodes are too narrow for their names, the last ones that have nothing to tell are left out. */
function columnsOf(scene: ByNodeScene, roomWidth: number, hasDetails: boolean): Columns {
  const weight = (node: NodeBox) =>
    Number(isFault(node) || scene.notes.some(({ at }) => at === node.key)) * 2 + Number(node.pods.total > 0);
  const kept = scene.nodes
    .toSorted((a, b) => weight(b) - weight(a))
    .slice(0, (roomWidth + 1) / (nodeWidths.narrowest + 1));
  const nodes = scene.nodes.filter((node) => kept.includes(node));
  const widest = nodes.length === 1 ? nodeWidths.alone : hasDetails ? nodeWidths.detailed : nodeWidths.plain;
  const width = Math.min(roomWidth, Math.max(usualWidth, nodes.length * (widest + 2)));
  const column = columnsIn({ x: 0, width }, nodes.length, widest, width / nodes.length >= nodeWidths.plain + 2 ? 4 : 1);
  const centre = middleOf(nodes.length % 2 === 1 ? column((nodes.length - 1) / 2) : { x: 0, width });
  return { nodes, column, width, centre };
}

/** The lines from the nodes and from kubectl to the API server, with the faults of the network on them. */
function drawBus(sketch: Sketch, { column, nodes, width }: Columns, y: number, hub: Point): void {
  const { scene, sheet } = sketch;
  const kubectl = scene.isClosed ? [] : kubectlOf(sketch);
  const hidden = scene.nodes.length - nodes.length;
  const last = column(nodes.length - 1);
  const x = Math.min(width, Math.max(last.x + last.width, hub.x + 14)) - widthOf(kubectl);
  const starts = nodes.map((node, index) => ({ node, x: middleOf(column(index)) }));
  for (const { node, x } of starts)
    if (!node.isMissing) connect(sketch, [node.name], wayAlong(y, { x, y: y - 1 }, hub));
  if (!scene.isClosed) connect(sketch, ['laptop'], wayAlong(y, { x: x - 2, y }, hub));
  sheet.phrase(x - 1, y, isEmpty(kubectl) ? [] : [span(' '), ...kubectl]);
  if (hidden > 0) sheet.phrase(0, y, [span(`${partWordsIn[scene.language].more(hidden)} `, 'dim')]);
  for (const start of [...starts, { node: scene.plane.you, x: x - 2 }]) {
    const fault = faultOnWayOf(scene, start.node);
    if (fault) sheet.put(start.x, y, glyphs[fault.health], stateStyles[fault.health]);
  }
}
