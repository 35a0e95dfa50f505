/** Draws the arrangement by owner in characters. */

import type { Thing } from '../../../pictures/facts/thing.ts';
import { type ByOwnerScene, thingsOf } from '../../../pictures/scene/cluster-scene.ts';
import { thingsThatSay } from '../../../pictures/scene/repeated-notes.ts';
import type { Row } from '../../rows.ts';
import { widestOf } from '../parts/block.ts';
import { isMoment, noteRows, notesInRow, rowsForMoments } from '../parts/notes.ts';
import {
  firstThatFits,
  isEmpty,
  type Phrase,
  paintPhrase,
  separated,
  span,
  wideGap,
  widthOf,
} from '../parts/phrase.ts';
import type { SceneRoom } from '../parts/room.ts';
import { Sheet } from '../parts/sheet.ts';
import { type Layout, layoutOf } from './fit.ts';
import { callsInRows, groupsInRows } from './in-rows.ts';
import { drawWires } from './wires.ts';

const lowestBox = 3;
/** From this height on, extras leave a row to the notes that come and go. */
const roomyFrom = 8;
/** A picture that needs less does not grow beyond this width, because the eye would have to travel too far. */
const widestStretch = 120;

/** @returns at most `room.height` rows of at most `room.width` cells */
export function drawByOwner(whole: ByOwnerScene, room: SceneRoom): Row[] {
  const things = thingsOf(whole);
  const scene = { ...whole, notes: whole.notes.filter((note) => thingsThatSay(note, whole).length === 0) };
  const { caption, picked } = scene.attention;
  const captionRow = firstThatFits([[span(caption, 'accent')]], room.width);
  // The picture gives up rows for its causes and repairs, for a symptom or what it does not draw, and for what a selector has found.
  const owed = Math.max(
    rowsForMoments(scene, room.width),
    Number(scene.notes.some(({ at, moment }) => moment === 'symptom' || at === undefined)),
  );
  const height = room.height - owed - Number(picked.length > 0 && !isEmpty(captionRow));
  const layout =
    height >= lowestBox
      ? layoutOf(scene, { ...room, height }, Math.min(height, room.height - Number(room.height >= roomyFrom)))
      : undefined;
  const isUnnamed = layout !== undefined && layout.pen.level.pods === 'counts';
  return layout
    ? drawLayout(layout, isUnnamed ? whole : scene, things, captionRow, room)
    : inRows(scene, things, captionRow, room).map((row) => paintPhrase(row, room.theme));
}

function drawLayout(
  { block, pen }: Layout,
  scene: ByOwnerScene,
  things: readonly Thing[],
  caption: Phrase,
  room: SceneRoom,
): Row[] {
  const width = Math.min(
    room.width,
    Math.max(block.width, Math.min(widestOf(block), room.isLarge ? room.width : widestStretch)),
  );
  const x = Math.floor((room.width - width) / 2);
  const sheet = new Sheet(room.width, block.height);
  block.draw(sheet, { x, y: 0, width, height: block.height });
  drawWires(sheet, pen.wires, scene, pen.isLarge);
  const free = room.height - block.height;
  const hasCaption = !isEmpty(caption) && free > rowsForMoments(scene, room.width);
  const marked = scene.notes.filter(isMoment).map(({ at }) => at);
  const columnOf = (key: string) => {
    const area = sheet.areas.get(key);
    return area && (marked.includes(key) || area.y + area.height === block.height) ? area.x : undefined;
  };
  const below = [
    ...(hasCaption ? [[span(' '.repeat(Math.min(x, room.width - widthOf(caption)))), ...caption]] : []),
    ...noteRows(scene, { width: room.width, height: free - Number(hasCaption), things, columnOf, left: x }),
  ];
  return [...sheet.paint(room.theme), ...below.map((row) => paintPhrase(row, room.theme))];
}

/** In a single row, a cause or a repair comes before the things. */
function inRows(
  scene: ByOwnerScene,
  things: readonly Thing[],
  caption: Phrase,
  { height, width }: SceneRoom,
): Phrase[] {
  if (height > 1) {
    const owed = Math.min(height - 1, rowsForMoments(scene, width));
    const rows = groupsInRows(scene.groups, scene, { width, height: height - owed });
    const notes = noteRows(scene, { width, height: height - rows.length, things });
    const shown = [...rows, ...notes, ...(isEmpty(caption) ? [] : [caption])].slice(0, height);
    const calls = callsInRows(scene, width);
    const fits = shown.length + calls.length <= height && calls.every((row) => widthOf(row) <= width);
    return fits ? [...shown, ...calls] : shown;
  }
  const moments = scene.notes.filter(isMoment).map((note) => ({ ...note, was: undefined }));
  const first = notesInRow({ ...scene, notes: moments }, width, things);
  const leftAfter = (phrase: Phrase) => width - (isEmpty(phrase) ? 0 : widthOf(phrase) + wideGap.text.length);
  const [picture = []] = groupsInRows(scene.groups, scene, { width: leftAfter(first), height });
  const both = separated([picture, first], wideGap);
  const others = { ...scene, notes: scene.notes.filter((note) => !isMoment(note)) };
  const last = firstThatFits(
    [notesInRow(others, leftAfter(both), things), caption].filter((each) => !isEmpty(each)),
    leftAfter(both),
  );
  const row = separated([both, last], wideGap);
  return isEmpty(row) ? [] : [row];
}
