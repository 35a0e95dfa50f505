/** Lays out the paths of a scene from left to right. Of a path that is too long, it shows the tiers around the trouble. */

import { isTrouble, type Path, type PathScene, placesOfTier, type Tier } from '../../pictures/scene/scene.ts';
import { cells } from '../../words/line.ts';
import { type Column, tierColumn, visitorColumn } from './columns.ts';
import { type Drawing, withNotes } from './notes.ts';
import { pathInRow } from './one-row.ts';
import { wireOf } from './shapes.ts';
import { type Cell, Sheet, sceneSize, span, widthOf } from './sheet.ts';
import { focusOfPath, windowsAround } from './window.ts';

const wireRow = 1;
/** A wire, with an empty cell at each end. */
const shortestWire = 4;
const gapBetweenPaths = 4;
/** Pills without boxes stand apart, so that each has room for its note. */
const widthWithoutBoxes = 19;

/** From the widest to the narrowest. `compact` has shorter labels, and `tight` also leaves no room for the notes. */
const forms = ['full', 'compact', 'tight'] as const;
type Form = (typeof forms)[number];

export function drawPaths(scene: PathScene): Sheet {
  const [first, ...others] = scene.paths;
  let drawing: Drawing = { sheet: new Sheet(), anchors: new Map(), spareRows: [] };
  const rest = [...others];
  if (first) drawing = fitted(drawing, first, scene) ?? drawing;
  for (let next = rest[0]; next; next = rest[0]) {
    const wider = withColumns(drawing, columnsOf(next, scene, 'full', 0, next.tiers.length));
    if (wider.sheet.width > sceneSize.width) break;
    drawing = wider;
    rest.shift();
  }
  const sheet = annotated({ ...drawing, spareRows: spareRowsOf(drawing) }, scene);
  addAsRows(sheet, rest, scene);
  return sheet;
}

/** The row of kinds gives way to a cause or a repair that has no other room. */
function annotated(drawing: Drawing, scene: PathScene): Sheet {
  const { hasAllMoments, sheet } = withNotes(drawing, scene);
  const hasRowOfKinds = scene.paths.every(({ tiers }) => tiers.every(({ pill }) => pill));
  if (hasAllMoments || !hasRowOfKinds) return sheet;
  drawing.sheet.erase(0);
  return withNotes({ ...drawing, spareRows: [...drawing.spareRows, 0] }, scene).sheet;
}

/** The empty rows, then the rooms beside the drawing. */
function spareRowsOf({ sheet }: Drawing): number[] {
  const rows = [2, 3, 4, 5];
  return [...rows.filter((y) => sheet.endOf(y) === 0), ...rows.toReversed()];
}

function fitted(drawing: Drawing, path: Path, scene: PathScene): Drawing | undefined {
  for (const [from, to] of windowsAround(focusOfPath(path, scene.notes), path.tiers.length))
    for (const form of forms) {
      const drawn = withColumns(drawing, columnsOf(path, scene, form, from, to));
      if (drawn.sheet.width <= sceneSize.width) return drawn;
    }
  return path.visitor && fitted(drawing, { tiers: path.tiers }, scene);
}

/** The visitor and the tiers from `from` up to `to`. The other tiers are counted. */
function columnsOf({ tiers, visitor }: Path, scene: PathScene, form: Form, from: number, to: number): Column[] {
  const counted = (hidden: readonly Tier[], text: string): Column[] => {
    const hasTrouble = hidden.flatMap(placesOfTier).some(isTrouble);
    const label = span(text, hasTrouble ? 'warn' : 'dim');
    return hidden.length === 0 ? [] : [{ rows: [[], [label]], wire: undefined, keys: [] }];
  };
  const least = tiers.some(({ box }) => box) ? 0 : widthWithoutBoxes;
  // Things that only stand side by side are told apart by their facts, such as their labels.
  const isList = tiers.every(({ wire }) => wire === undefined);
  const withRoom = (column: Column): Column => {
    const facts = isList
      ? scene.notes.filter(({ at, moment }) => moment === 'fact' && column.keys.includes(at ?? ''))
      : [];
    return form === 'tight'
      ? column
      : { ...column, narrowest: Math.max(least, ...facts.map(({ text }) => cells(text) + 2)) };
  };
  const [before] = counted(tiers.slice(0, from), `+${from}`);
  return [
    ...(visitor ? [visitorColumn(visitor, scene.notes)] : []),
    ...(before ? [{ ...before, wire: tiers[0]?.wire }] : []),
    ...tiers.slice(from, to).map((tier) => withRoom(tierColumn(tier, scene, form !== 'full'))),
    ...counted(tiers.slice(to), `+${tiers.length - to} ▸`),
  ];
}

/** Adds the columns on the right, each as far to the left as its rows allow. */
function withColumns(drawing: Drawing, columns: readonly Column[]): Drawing {
  const sheet = drawing.sheet.copy();
  const anchors = new Map<string, Cell>(drawing.anchors);
  let least = sheet.width === 0 ? 0 : sheet.width + gapBetweenPaths;
  for (const [index, { keys, narrowest = 0, rows, wire }] of columns.entries()) {
    const wireStart = sheet.endOf(wireRow) + 1;
    const hasWire = index > 0 && wire !== undefined;
    const ends = rows.flatMap((row, y) => (widthOf(row) > 0 && sheet.endOf(y) > 0 ? [sheet.endOf(y) + 2] : []));
    const x = Math.max(least, ...ends, hasWire ? wireStart - 1 + shortestWire : 0);
    if (hasWire) sheet.write({ x: wireStart, y: wireRow }, wireOf(wire, x - wireStart - 1));
    for (const [y, row] of rows.entries()) sheet.write({ x, y }, row);
    for (const key of keys) anchors.set(key, { x, y: rows.length });
    least = x + narrowest;
  }
  return { ...drawing, sheet, anchors };
}

/** The paths that have no room for their boxes take the empty rows at the bottom. */
function addAsRows(sheet: Sheet, paths: readonly Path[], scene: PathScene): void {
  const empty = [2, 3, 4, 5].filter((y) => sheet.endOf(y) === 0);
  const rows = empty.slice(empty.length > paths.length ? 1 : 0);
  for (const [index, path] of paths.entries()) {
    const y = rows[index];
    if (y !== undefined) sheet.write({ x: 0, y }, pathInRow(path, scene, sceneSize.width));
  }
}
