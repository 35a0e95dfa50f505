/** Draws a scene in the richest level that fits its room. Print is enlarged in a large room, and never scaled down. */

import { type ClusterScene, type Note, thingsOf } from '../../../pictures/scene/cluster-scene.ts';
import { type Level, levelsOf } from '../../../pictures/scene/levels.ts';
import { thingsThatSay } from '../../../pictures/scene/repeated-notes.ts';
import type { Drawing, Size } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';
import type { Context } from './context.ts';
import { buttonsLeftOut } from './controls.ts';
import { notePiece, withCaption, withNotesBeside } from './notes.ts';
import { flow, type Piece, stack, within } from './piece.ts';

/** Arranges the things in about `room`, whose height may be infinite. It may return a larger piece, and then gets a poorer level. */
export type Layout = (context: Context, room: Size) => Piece;

export interface Fitted {
  readonly context: Context;
  /** It fills the room, or is larger if nothing fits. */
  readonly piece: Piece;
  readonly zoom: number;
}

/** A rollout with its visitor needs this room. A larger one enlarges the print, so a picture has one size through a lesson. */
const usualRoom = { width: 640, height: 390 };
/** A narrower room, such as a phone's, always has small pods, so that they do not change their form from step to step. */
const narrowBelow = 520;
const gap = 10;

/** Without wires, and without a description. */
export function drawingOf({ height, shapes: all, width }: Piece): Drawing {
  const [frames, shapes] = [all.filter(({ kind }) => kind === 'box'), all.filter(({ kind }) => kind !== 'box')];
  return { width, height, description: '', frames, wires: [], shapes, flights: [] };
}

/** @param choices  the richest first */
export function fitScene(
  scene: ClusterScene,
  room: DrawingRoom,
  layout: Layout,
  choices: readonly Choice[] = choicesOf(scene, room),
): Fitted {
  const { controls = [], height = Infinity, width } = room;
  const attempt = ({ isTight, level, zoom }: Choice, notes: readonly Note[]) => {
    const context = { scene, controls, level, isTight };
    const size = { width: Math.floor(width / zoom), height: Math.floor(height / zoom) };
    const piece = withCaption(context, withNotes(scene, context, size, layout, notes));
    return { context, piece, zoom, fits: piece.width <= size.width && piece.height <= size.height };
  };
  const all = scene.notes.filter(({ moment }) => !room.isStory || moment !== 'beat');
  // Only the first note is worth a poorer level, and only for a trouble or a beat that the things do not show. So a repair leaves the picture in its form.
  const first = all.slice(0, 1);
  const needed = first.filter(
    (note) => note.moment !== 'fact' && note.moment !== 'mended' && thingsThatSay(note, scene).length === 0,
  );
  const notesAt = ({ isTight, level }: Choice) =>
    level.pods === 'counts' ? [needed] : [all, first, isTight ? needed : first].filter(isShorter);
  for (const choice of choices)
    for (const notes of notesAt(choice)) {
      const fitted = attempt(choice, notes);
      if (fitted.fits) return fitted;
    }
  const least = attempt(poorest, needed);
  // A note for which no level has room costs no level.
  const bare = needed.length > 0 && !least.fits && [...choices, poorest].find((choice) => attempt(choice, []).fits);
  return bare ? attempt(bare, []) : least;
}

function isShorter(notes: readonly Note[], index: number, all: readonly (readonly Note[])[]): boolean {
  return notes.length < (all[index - 1]?.length ?? Infinity);
}

export interface Choice extends Pick<Context, 'isTight' | 'level'> {
  readonly zoom: number;
}

const poorest: Choice = {
  zoom: 1,
  isTight: true,
  level: { pods: 'counts', details: [], mostOfKind: 0, isSpare: false },
};

/** Spare details go first, then the enlargement, then the size of the pods, and the details of the subject last. */
function choicesOf(scene: ClusterScene, { height = usualRoom.height, width }: DrawingRoom): Choice[] {
  const isNarrow = width < narrowBelow;
  // Without the boxes of workloads and nodes, less room is needed.
  const boost = thingsOf(scene).some(({ shape }) => shape === 'owner' || shape === 'node') ? 1 : 1.15;
  const share = boost * (isNarrow ? 1 : Math.min(width / usualRoom.width, height / usualRoom.height));
  const largest = Math.max(1, Math.floor(20 * share) / 20);
  const zooms = [...new Set([1, 0.88, 0.77, 0].map((factor) => Math.max(1, largest * factor)))];
  const levels = levelsOf(scene);
  const [richest, ...poorer] = levels.filter(({ isSpare }) => !isSpare);
  const at = (level: Level, isTight: boolean) => zooms.map((zoom) => ({ zoom, isTight, level }));
  return [
    ...(isNarrow
      ? []
      : levels.filter(({ isSpare }) => isSpare).map((level) => ({ zoom: largest, isTight: false, level }))),
    ...(richest ? [...(isNarrow ? [] : at(richest, false)), ...at(richest, true)] : []),
    ...poorer.flatMap((level) => at(level, true).slice(-2)),
  ];
}

function withButtons(context: Context, size: Size, layout: Layout): Piece {
  const picture = layout(context, size);
  const buttons = buttonsLeftOut(context, picture, size.width);
  if (buttons.height === 0) return picture;
  const height = size.height - buttons.height - gap;
  const lower = picture.height <= height ? picture : layout(context, { ...size, height });
  return stack([lower, buttonsLeftOut(context, lower, size.width)], gap);
}

/** Notes without a place next to their things stand below it. */
function withNotes(scene: ClusterScene, context: Context, size: Size, layout: Layout, notes: readonly Note[]): Piece {
  const pictureIn = (height: number) => withButtons(context, { ...size, height }, layout);
  const filled = (piece: Piece) => within(piece, { ...size, height: Number.isFinite(size.height) ? size.height : 0 });
  const picture = pictureIn(size.height);
  if (notes.length === 0 || picture.width > size.width || picture.height > size.height) return filled(picture);
  const [whole, left] = withNotesBeside(filled(picture), notes);
  if (left.length === 0) return whole;
  const things = thingsOf(scene);
  const nameOf = ({ at }: Note) => things.find(({ key }) => key === at)?.name;
  const below = (some: readonly Note[]) =>
    flow(
      some.map((note) => notePiece(note, size.width, nameOf(note))),
      size.width,
      [gap, 4],
    );
  const height = size.height - below(left).height - gap;
  const lower = within(picture.height <= height ? picture : pictureIn(height), { width: size.width });
  const beside = notes.filter((note) => !left.includes(note));
  const [upper, displaced] = withNotesBeside(lower, beside);
  return filled(stack([upper, below([...displaced, ...left])], gap));
}
