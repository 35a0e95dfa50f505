/** Draws the arrangement by owner in characters. The picture stands at the top left, and the last row is kept for the notes. */
import { withoutStrays } from '../../../pictures/scene/by-owner/strays.ts';
import { type ByOwnerScene, type Note, thingsOf } from '../../../pictures/scene/cluster-scene.ts';
import { thingsThatSay } from '../../../pictures/scene/repeated-notes.ts';
import type { Row } from '../../rows.ts';
import { type Block, beside, stacked, widestOf } from '../parts/block.ts';
import { isMoment, noteRows, rowsForMoments } from '../parts/notes.ts';
import { asManyAsFit, isEmpty, type Phrase, paintPhrase, separated, span, wideGap, widthOf } from '../parts/phrase.ts';
import type { SceneRoom } from '../parts/room.ts';
import { Sheet } from '../parts/sheet.ts';
import { type Form, formsFor, levelOf, tableForm } from './form.ts';
import { groupBlock } from './group.ts';
import { outlineOf } from './outline.ts';
import { hasParts } from './owner-box.ts';
import { captionOf } from './owner-label.ts';
import type { Pen } from './pen.ts';
import { isRouted } from './route-rows.ts';
import { type RoutedBlock, routedBlock } from './routed.ts';
import { writeStatuses } from './statuses.ts';
import { tableOf } from './table.ts';
import { drawWires } from './wires.ts';

/** A tier of the table, its last row, and the notes. */
const leastHeight = 3;
const groupGap = 3;
/** From this height on, a pod in large print is tall. */
const tallFrom = 18;

/** @returns at most `room.height` rows of at most `room.width` cells, and none if the room is too low */
export function drawByOwner(whole: ByOwnerScene, room: SceneRoom): Row[] {
  if (room.height < leastHeight) return [];
  const { block, pen } = layoutOf(whole, room);
  const { scene } = pen;
  const width = Math.min(room.width, widestOf(block));
  // An audience looks at the middle of the screen.
  const x = room.isLarge ? Math.floor((room.width - width) / 2) : 0;
  const sheet = new Sheet(room.width, block.height + Number(block.isOpenBelow ?? false));
  block.draw(sheet, { x, y: 0, width, height: block.height });
  drawWires(sheet, pen.wires, scene, pen.isLarge);
  const unsaid = writeStatuses(sheet, pen.statuses, scene.language);
  const isSaid = (note: Note) =>
    thingsThatSay(note, scene).some(({ key }) => sheet.areas.has(key) && !unsaid.has(key) && !sheet.counted.has(key));
  const notes = scene.notes.filter((note) => !isSaid(note));
  const below = rowsBelow({ ...scene, notes }, pen, sheet, x, room.height - block.height);
  const picture = sheet.paint(room.theme).slice(0, below.length > 0 ? block.height : undefined);
  return [...picture, ...below.map((row) => paintPhrase(row, room.theme))];
}

interface Layout {
  readonly block: RoutedBlock;
  readonly pen: Pen;
  /** The index of its form. That of the table is the number of forms. */
  readonly form: number;
}

/** Leaves the form in the room. Strays are left out if they would make the subject a table, or cost it its frames. */
function layoutOf(scene: ByOwnerScene, room: SceneRoom): Layout {
  const { held = { form: 0 } } = room;
  const whole = firstThatFits(scene, room, held.form);
  const subject = whole.pen.form.hasFrames ? undefined : withoutStrays(scene);
  const alone = subject && firstThatFits(subject, room, held.form);
  const isTable = ({ form }: Layout) => form >= formsFor(room.isLarge ?? false).length;
  const keepsFrames = alone?.pen.form.hasFrames && subject?.groups.some(({ frame }) => frame);
  const layout = alone && (keepsFrames || (isTable(whole) && !isTable(alone))) ? alone : whole;
  held.form = layout.form;
  return layout;
}

/** @param first  the index of the most generous form that it may take */
function firstThatFits(scene: ByOwnerScene, room: SceneRoom, first: number): Layout {
  const { isLarge = false, width } = room;
  const height = Math.max(1, room.height - Math.max(1, rowsForMoments(scene, width)));
  const common = { scene, outline: outlineOf(scene), width, isLarge, tileHeight: room.height >= tallFrom ? 5 : 3 };
  const penFor = (form: Form): Pen => ({
    ...common,
    form,
    level: levelOf(form, scene),
    wires: [],
    statuses: [],
  });
  const forms = formsFor(isLarge);
  for (const [index, form] of forms.slice(first).entries()) {
    const pen = penFor(form);
    const block = isRouted(scene) ? routedBlock(pen, height) : packed(pen, height);
    if (block) return { block, pen, form: first + index };
  }
  const pen = penFor(tableForm);
  return { block: tableOf(pen, height), pen, form: Math.max(first, forms.length) };
}

/** Groups stand side by side as far as they fit, and then further down. */
function packed(pen: Pen, height: number): Block | undefined {
  const rows: Block[] = [];
  let last: Block[] = [];
  for (const group of pen.scene.groups) {
    const block = groupBlock(group, pen, height);
    if (!block || block.width > pen.width) return undefined;
    const isBeside = last.length > 0 && beside([...last, block], groupGap).width <= pen.width;
    last = isBeside ? [...last, block] : [block];
    rows[rows.length - Number(isBeside)] = beside(last, groupGap);
    if (stacked(rows).height > height) return undefined;
  }
  return stacked(rows);
}

/** The name of the sole workload and what a selector has found come first. In a single row, they give way to a cause or a repair. */
function rowsBelow(scene: ByOwnerScene, pen: Pen, sheet: Sheet, x: number, height: number): Phrase[] {
  const { soleOwner } = pen.outline;
  const captions = [
    soleOwner && hasParts(soleOwner, pen) && !pen.form.isFramed ? captionOf(soleOwner, pen) : [],
    [span(scene.attention.caption, 'accent')],
  ];
  const start = asManyAsFit(captions, pen.width - x);
  const first = [span(' '.repeat(x)), ...start];
  // A cause or a repair stands below the thing that has its mark. Other notes name their things.
  const marked = scene.notes.filter(isMoment).map(({ at }) => at);
  const columnOf = (key: string) => (marked.includes(key) ? sheet.areas.get(key)?.x : undefined);
  const things = thingsOf(scene);
  const notesIn = (rows: number) => noteRows(scene, { width: pen.width, height: rows, things, columnOf, left: x });
  if (isEmpty(start)) return notesIn(height);
  const owed = rowsForMoments(scene, pen.width);
  if (height > Math.max(1, owed)) return [first, ...notesIn(height - 1)];
  const rest = pen.width - widthOf(first) - wideGap.text.length;
  if (owed > 0 && rowsForMoments(scene, rest) !== 1) return notesIn(height);
  return [separated([first, ...noteRows(scene, { width: rest, height: 1, things })], wideGap)];
}
