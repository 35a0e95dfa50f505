/** A note stands next to its thing where that room is free, and otherwise below the picture. */

import type { Note } from '../../../pictures/scene/cluster-scene.ts';
import { signOfNote } from '../../../pictures/scene/signs.ts';
import { contains, type Rectangle, type Shape, type Size } from '../../frame/drawing.ts';
import type { Context } from './context.ts';
import { enclosed, loose, type Piece, type Placed, padded, paragraph, placed } from './piece.ts';
import { shapeAt } from './wires.ts';

const gap = 8;
const widestBeside = 210;

export function notePiece(note: Note, most: number, subject = ''): Piece {
  const { at, health, moment, text } = note;
  const isSentence = moment === 'fact' || moment === 'beat';
  const said = [signOfNote(note), subject && !isSentence && !text.includes(subject) ? `${subject}:` : '', text]
    .filter(Boolean)
    .join(' ');
  const inner = most - 20;
  const lines = paragraph(
    said,
    moment === 'fact' ? 'text' : 'title',
    { most: inner, tone: isSentence ? undefined : health },
    0.5,
  );
  const key = `note ${moment} ${at ?? text}`;
  return enclosed(padded(lines, 10, moment === 'fact' ? 0 : 5), {
    key,
    kind: 'note',
    health,
    looks: `of-${moment}`,
  });
}

/**
 * Puts the notes that have a free place next to their things.
 * @param picture  it fills the room
 * @returns the picture with these notes, and the others
 */
export function withNotesBeside(picture: Piece, notes: readonly Note[]): readonly [Piece, Note[]] {
  const taken: Rectangle[] = picture.shapes.filter(({ kind }) => kind !== 'box');
  const parts: Placed[] = [[picture, 0, 0]];
  const left = notes.filter((note) => {
    const thing = note.at === undefined || note.moment === 'beat' ? undefined : shapeAt(picture.shapes, note.at);
    const piece = notePiece(note, widestBeside);
    const place = thing && placesAround(thing, piece).find((each) => isFree(each, picture, taken));
    if (!place) return true;
    taken.push(place);
    parts.push([piece, place.x, place.y]);
    return false;
  });
  return [placed(picture, parts), left];
}

/** A command that only reads moves nothing. So its caption stands above the things or in a corner, and only where that room is free. */
export function withCaption({ scene }: Context, picture: Piece): Piece {
  if (scene.attention.caption === '') return picture;
  const options = { most: picture.width, tone: 'working', looks: 'strong' } as const;
  const caption = loose('caption', paragraph(scene.attention.caption, 'mono', options, 0.5));
  const { height, width } = caption;
  const [right, bottom] = [picture.width - width, picture.height - height];
  const above = Math.max(0, Math.min(...picture.shapes.map(({ y }) => y)) - height - gap);
  const taken = picture.shapes.filter(({ kind }) => kind !== 'box');
  const place = [above, bottom]
    .flatMap((y) => [right / 2, 0, right].map((x) => ({ x, y, width, height })))
    .find((each) => isFree(each, picture, taken));
  if (!place) return picture;
  return placed(picture, [
    [picture, 0, 0],
    [caption, place.x, place.y],
  ]);
}

function placesAround({ height, kind, width, x, y }: Shape, size: Size): Rectangle[] {
  const [middleX, middleY] = [x + (width - size.width) / 2, y + (height - size.height) / 2];
  const corners = [
    [x + width + gap, middleY],
    [middleX, y + height + gap],
    [x - gap - size.width, middleY],
    [middleX, y - gap - size.height],
  ] as const;
  // Wires reach pods from above.
  return corners
    .slice(0, kind === 'pod' || kind === 'box' ? 3 : 4)
    .map(([left, top]) => ({ x: left, y: top, width: size.width, height: size.height }));
}

/** A note may lie inside a box or outside it, but not on its line. */
function isFree(place: Rectangle, picture: Piece, taken: readonly Rectangle[]): boolean {
  const crosses = (box: Rectangle) => overlaps(box, place) && !contains(box, place);
  return (
    contains({ x: 0, y: 0, width: picture.width, height: picture.height }, place) &&
    !taken.some((other) => overlaps(other, place)) &&
    !picture.shapes.some((shape) => shape.kind === 'box' && crosses(shape))
  );
}

function overlaps(one: Rectangle, other: Rectangle): boolean {
  return (
    one.x < other.x + other.width &&
    other.x < one.x + one.width &&
    one.y < other.y + other.height &&
    other.y < one.y + one.height
  );
}
