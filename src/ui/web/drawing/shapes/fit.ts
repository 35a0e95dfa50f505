/** Draws a scene in the richest level that fits its room. Print is enlarged in a large room, and never scaled down. */

import { type ClusterScene, type Note, thingsOf } from '../../../pictures/scene/cluster-scene.ts';
import { type Level, levelsOf } from '../../../pictures/scene/levels.ts';
import type { Drawing, Size } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';
import type { Context } from './context.ts';
import { notePiece, withNotesBeside } from './notes.ts';
import { flow, loose, type Piece, paragraph, stack, within } from './piece.ts';
import { wiringOf } from './wires.ts';

/** Arranges the things in about `room`, whose height may be infinite. It may return a larger piece, and then gets a poorer level. */
export type Layout = (context: Context, room: Size) => Piece;

export interface Fitted {
  readonly context: Context;
  /** It fills the room, or is larger if nothing fits. */
  readonly piece: Piece;
  readonly zoom: number;
}

/** The room in which each enlargement begins. */
const zooms = [
  { zoom: 2, width: 1_500, height: 760 },
  { zoom: 1.5, width: 1_050, height: 600 },
  { zoom: 1.25, width: 720, height: 400 },
];
const gap = 10;

/** The drawing with the wires of the scene's links. */
export function drawFitted(scene: ClusterScene, room: DrawingRoom, layout: Layout): Drawing {
  const { context, piece, zoom } = fitScene(scene, room, layout);
  const { flights, signs, wires } = wiringOf(context, piece.shapes);
  return { ...drawingOf({ ...piece, shapes: [...piece.shapes, ...signs] }), zoom, wires, flights };
}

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
  choices = choicesOf(scene, room),
): Fitted {
  const { controls = [], height = Infinity, width } = room;
  const attempt = ({ isTight, level, zoom }: Choice, notes: readonly Note[]) => {
    const context = { scene, controls, level, isTight };
    const size = { width: Math.floor(width / zoom), height: Math.floor(height / zoom) };
    const piece = withNotes(scene, context, size, layout, notes);
    return { context, piece, zoom, fits: piece.width <= size.width && piece.height <= size.height };
  };
  // Only the first note is worth a poorer level.
  const first = scene.notes.slice(0, 1);
  for (const choice of choices)
    for (const notes of scene.notes.length > 1 ? [scene.notes, first] : [first]) {
      const fitted = attempt(choice, notes);
      if (fitted.fits) return fitted;
    }
  return attempt(poorest, first);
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
function choicesOf(scene: ClusterScene, room: DrawingRoom): Choice[] {
  const largest = zooms.find(({ width, height }) => room.width >= width && (room.height ?? 0) >= height)?.zoom ?? 1;
  const levels = levelsOf(scene);
  const at = (zoom: number, isTight: boolean) => (level: Level) => ({ zoom, isTight, level });
  const needed = levels.filter(({ isSpare }) => !isSpare);
  return [
    ...levels.filter(({ isSpare }) => isSpare).map(at(largest, false)),
    ...[2, 1.5, 1.25, 1.12, 1].flatMap((zoom) => (zoom <= largest ? needed.slice(0, 1).map(at(zoom, false)) : [])),
    ...needed.map(at(1, true)),
  ];
}

/** The caption stands above the picture. Notes without a place next to their things stand below it. */
function withNotes(scene: ClusterScene, context: Context, size: Size, layout: Layout, notes: readonly Note[]): Piece {
  const caption = loose(
    'caption',
    paragraph(scene.attention.caption, 'mono', { most: size.width, tone: 'working', looks: 'strong' }, 0.5),
  );
  const above = caption.height > 0 ? caption.height + gap : 0;
  const picture = (height: number) =>
    within(stack([caption, layout(context, { ...size, height: height - above })], gap), {
      ...size,
      height: Number.isFinite(height) ? height : 0,
    });
  const [whole, left] = withNotesBeside(context, picture(size.height), notes);
  if (left.length === 0) return whole;
  const things = thingsOf(scene);
  const nameOf = ({ at }: Note) => things.find(({ key }) => key === at)?.name;
  const below = (some: readonly Note[]) =>
    flow(
      some.map((note) => notePiece(context, note, size.width, nameOf(note))),
      size.width,
      [gap, 4],
    );
  const beside = notes.filter((note) => !left.includes(note));
  const [upper, displaced] = withNotesBeside(context, picture(size.height - below(left).height - gap), beside);
  return stack([upper, below([...displaced, ...left])], gap);
}
