/** The layout in usual print. From top to bottom: the visitor's way, the nodes, the control plane, the notes, and the objects that are on no node. */

import { isFault, type NodeBox } from '../../../../pictures/facts/thing.ts';
import { type ByNodeScene, thingsOf } from '../../../../pictures/scene/cluster-scene.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { levelsOf, plainLevel } from '../../../../pictures/scene/levels.ts';
import { glyphs } from '../../../../words/health.ts';
import type { Point } from '../../../canvas.ts';
import type { Row } from '../../../rows.ts';
import { type Area, columnsIn, middleOf } from '../../../shapes.ts';
import { largest, total } from '../../parts/block.ts';
import { everFewer } from '../../parts/controls.ts';
import { stateStyles } from '../../parts/look.ts';
import { noteRows, rowsForMoments } from '../../parts/notes.ts';
import { isEmpty, type Phrase, paintPhrase, span, widthOf } from '../../parts/phrase.ts';
import type { SceneRoom } from '../../parts/room.ts';
import { Sheet } from '../../parts/sheet.ts';
import { connect, drawFlights, wayAlong } from '../flights.ts';
import { faultOnWayOf } from '../links.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';
import { wordsIn } from '../words.ts';
import { inRows } from './in-rows.ts';
import { detailRowsOf, drawNodes, type Filling, fillingsOf, saysState } from './nodes.ts';
import { type Shelf, shelvesOf, waitingRowOf } from './objects.ts';
import { drawClosedPlane, drawPlane, kubectlOf, machinesOf, placesOf, planeOf } from './plane.ts';
import { notesOf } from './symptoms.ts';
import { drawWires, wayOf } from './way.ts';

const fewestRows = {
  way: 0,
  wires: 0,
  frame: 2,
  pods: 1,
  details: 0,
  parts: 0,
  bus: 0,
  plane: 1,
  notes: 0,
  waiting: 0,
  objects: 0,
};
type Rows = typeof fewestRows;

const heightOf = (rows: Rows): number => total(Object.values(rows));

const narrowestPicture = 48;
/** The picture is wider only if it has more than three nodes, or details. */
const usualWidth = 104;
const nodeWidths = { narrowest: 12, plain: 32, detailed: 44, alone: 78 };
const mostNoteRows = 3;

type Pieces = ReturnType<typeof piecesOf>;

/** Measuring costs more than drawing, and the same scene is drawn at several heights and while a message travels. */
const measured = new WeakMap<ByNodeScene, Pieces>();

export function drawUsual(scene: ByNodeScene, { controls, height, theme, traffic, width }: SceneRoom): Row[] {
  const brush = { scene, level: plainLevel, controls: controls ?? [], words: wordsIn[scene.language] };
  const inFewRows = () => inRows(brush, width, height).map((row) => paintPhrase(row, theme));
  if (height < 1 || scene.nodes.length === 0) return [];
  if (width < narrowestPicture || height < heightOf(fewestRows) + rowsForMoments(scene, width)) return inFewRows();
  const known = measured.get(scene);
  const pieces =
    known?.room.width === width && known.room.controls === controls
      ? known
      : (controls?.[0]?.isListed ? piecesWithAllDetails : piecesOf)(brush, { controls, width });
  measured.set(scene, pieces);
  if (!scene.isClosed && !pieces.pills) return inFewRows();
  const rows = planOf(pieces, height);
  const sketch: Sketch = {
    ...pieces.brush,
    sheet: new Sheet(width, heightOf(rows)),
    ways: new Map(),
    wires: new Map(),
  };
  drawBands(sketch, pieces, rows);
  drawFlights(sketch, traffic);
  return sketch.sheet.paint(theme);
}

/** Leaves out the controls that would cost a form of the pods, or a row. */
function piecesWithAllDetails(brush: NodeBrush, room: Pieces['room']): Pieces {
  const bare = piecesOf({ ...brush, controls: [] }, room);
  const formsOf = ({ fillings, shelves }: Pieces) =>
    [...fillings, ...shelves].map(({ height, kind }) => kind + height).join();
  for (const controls of everFewer(brush.controls)) {
    const pieces = piecesOf({ ...brush, controls }, room);
    if (formsOf(pieces) === formsOf(bare)) return pieces;
  }
  return bare;
}

/** All that depends only on the width. */
function piecesOf(brush: NodeBrush, room: Pick<SceneRoom, 'controls' | 'width'>) {
  const { scene } = brush;
  const levels = levelsOf(scene);
  const nodes = nodesThatFit(scene, room.width);
  const hasDetails = levels.some(({ details }) => details.some((kind) => kind !== 'remark'));
  const widest = !hasDetails ? nodeWidths.plain : nodes.length > 1 ? nodeWidths.detailed : nodeWidths.alone;
  const width = Math.min(room.width, Math.max(usualWidth, nodes.length * (widest + 2)));
  const gap = width / nodes.length >= nodeWidths.plain + 2 ? 4 : 1;
  const column = columnsIn({ x: 0, width }, nodes.length, widest, gap);
  const centre = middleOf(nodes.length % 2 === 1 ? column((nodes.length - 1) / 2) : { x: 0, width });
  const asked = levels.find(({ isSpare }) => !isSpare) ?? plainLevel;
  return {
    brush,
    room,
    width,
    nodes,
    column,
    centre,
    things: thingsOf(scene),
    way: wayOf(brush, width, centre),
    fillings: fillingsOf(brush, nodes, levels, column(0).width),
    details: largest(nodes.map((node) => detailRowsOf(node, brush, column(0).width).length)),
    pills: scene.isClosed ? undefined : planeOf(brush, width, false),
    boxes: scene.isClosed ? undefined : planeOf(brush, width, true),
    waiting: waitingRowOf(brush, asked, room.width),
    shelves: shelvesOf(brush, levels, room.width),
  };
}

/** If the nodes are too narrow for their names, the last ones that have nothing to tell are left out. */
function nodesThatFit(scene: ByNodeScene, width: number): readonly NodeBox[] {
  const weight = (node: NodeBox) =>
    Number(isFault(node) || emphasisOf(node.key, scene) !== undefined) * 2 + Number(node.pods.total > 0);
  const kept = scene.nodes.toSorted((a, b) => weight(b) - weight(a)).slice(0, (width + 1) / (nodeWidths.narrowest + 1));
  return scene.nodes.filter((node) => kept.includes(node));
}

/** Grants the wishes for rows in their order, as far as they fit. */
function planOf(pieces: Pieces, height: number): Rows {
  const { boxes, brush, details, fillings, shelves } = pieces;
  const { scene } = brush;
  const rows = { ...fewestRows };
  const wish = (band: keyof Rows, ...counts: number[]) => {
    for (const count of counts)
      if (count > rows[band] && heightOf({ ...rows, [band]: count }) <= height) rows[band] = count;
  };
  const heights = <Form extends Filling | Shelf>(forms: readonly Form[], wanted: Form['kind']) =>
    forms.flatMap((form) => (form.kind === wanted ? form.height : []));
  const notes = (most: number) => noteRowsOf(pieces, { ...rows, notes: most }).length;
  const hasWay = !isEmpty(pieces.way.phrase);
  const waiting = Number(!isEmpty(pieces.waiting));

  wish('notes', rowsForMoments(scene, pieces.room.width), notes(1));
  wish('way', Number(hasWay && scene.visitors.length > 0));
  wish('waiting', scene.isClosed ? waiting : 0);
  wish('objects', Number(scene.objects.some(({ key }) => emphasisOf(key, scene))));
  wish('pods', ...heights(fillings, 'names').map((count) => Math.min(count, 2)));
  wish('way', Number(hasWay));
  // The node's lower edge has room for one more.
  wish('details', details - 1);
  wish('pods', ...heights(fillings, 'asked').slice(-1));
  wish('objects', Math.min(1, shelves.length));
  wish('bus', 1);
  wish('details', details);
  wish('pods', ...heights(fillings, 'names'), ...heights(fillings, 'asked'));
  wish('wires', Number(rows.way > 0 && scene.entrances.length > 0));
  wish('notes', notes(2));
  wish('waiting', scene.plane.waiting.listed.some(isFault) ? waiting : 0);
  wish('objects', ...heights(shelves, 'plain'));
  wish('pods', ...heights(fillings, 'askedCards'), ...heights(fillings, 'rows'));
  wish('objects', ...heights(shelves, 'asked'));
  wish('notes', notes(mostNoteRows));
  // A spare row keeps the nodes in shape when a second pod arrives.
  wish('pods', 2);
  wish('parts', Number(!scene.isClosed));
  wish('plane', boxes ? 3 : 1);
  wish('pods', 3, ...heights(fillings, 'spareCards'));
  wish('objects', ...heights(shelves, 'spare'));
  wish('wires', 2 * rows.wires);
  wish('bus', 2);
  return { ...rows, notes: notes(rows.notes) };
}

/** A note about a component stands below it. */
function noteRowsOf({ boxes, brush, centre, column, nodes, pills, room, things, width }: Pieces, rows: Rows): Phrase[] {
  const plane = rows.plane > 1 ? boxes : pills;
  const places = plane ? placesOf(plane, width, centre) : [];
  const { apiServer, controllers, etcd, scheduler } = brush.scene.plane;
  const components = [scheduler, controllers, apiServer, etcd];
  const store = places.at(-1);
  const notes = notesOf(brush, {
    componentWords: plane?.hasWords === true,
    machines: !store || !isEmpty(machinesOf(brush, width - store.x - store.width - 2)),
    waiting: rows.waiting > 0,
    details: rows.details,
    stateOf: (node) => nodes.includes(node) && saysState(node, brush, column(0).width),
  });
  const columnOf = (key: string) =>
    places[components.findIndex((each) => [each, ...each.copies].some((thing) => thing.key === key))]?.x;
  return noteRows({ ...brush.scene, notes }, { width: room.width, height: rows.notes, things, columnOf });
}

function drawBands(sketch: Sketch, pieces: Pieces, rows: Rows): void {
  const { sheet } = sketch;
  const { boxes, centre, column, fillings, nodes, pills, shelves, waiting, way, width } = pieces;
  const y = rows.way + rows.wires;
  const height = rows.frame + rows.pods + rows.details + rows.parts;
  const areaOf = (index: number): Area => ({ ...column(index), y, height });
  const planeArea = { x: 0, y: y + height + rows.bus, width, height: rows.plane };
  const busY = rows.bus > 0 ? y + height : undefined;

  drawNodes(sketch, nodes, fillings, areaOf, rows);
  if (rows.way > 0) sheet.phrase(0, 0, way.phrase);
  for (const [index, node] of rows.wires > 0 ? nodes.entries() : [])
    drawWires(sketch, { x: way.door, y: 0 }, node, areaOf(index));
  const plane = rows.plane > 1 ? boxes : pills;
  const hub = plane ? drawPlane(sketch, plane, planeArea, centre, busY) : drawClosedPlane(sketch, planeArea, centre);
  if (busY !== undefined) drawBus(sketch, pieces, busY, hub);
  const below = [...noteRowsOf(pieces, rows), ...(rows.waiting > 0 ? [waiting] : [])];
  // A note about an object follows that object.
  const isShelfFirst = sketch.scene.notes.some(({ at }) => sketch.scene.objects.some(({ key }) => key === at));
  const top = planeArea.y + rows.plane;
  for (const [down, row] of below.entries()) sheet.phrase(0, top + (isShelfFirst ? rows.objects : 0) + down, row);
  const shelf = shelves.find((each) => each.height <= rows.objects);
  shelf?.draw(sheet, {
    x: 0,
    y: isShelfFirst ? top : sheet.height - rows.objects,
    width: sheet.width,
    height: rows.objects,
  });
}

/** The lines from the nodes and from kubectl to the API server, with the faults of the network on them. */
function drawBus(sketch: Sketch, { column, nodes, width }: Pieces, y: number, hub: Point): void {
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
  if (hidden > 0) sheet.phrase(0, y, [span(`+${hidden} `, 'dim')]);
  for (const start of [...starts, { node: scene.plane.you, x: x - 2 }]) {
    const fault = faultOnWayOf(scene, start.node);
    if (fault) sheet.put(start.x, y, glyphs[fault.health], stateStyles[fault.health]);
  }
}
