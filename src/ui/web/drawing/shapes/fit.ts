/** Draws a scene in the richest style that fits its room. Print is enlarged in a large room, and never scaled down. */

import type { PictureControl } from '../../../pictures/controls/control.ts';
import { type ClusterScene, type Note, thingsOf } from '../../../pictures/scene/cluster-scene.ts';
import type { Drawing, Size } from '../../frame/drawing.ts';
import type { Context, Style } from './context.ts';
import { notePiece, withNotesBeside } from './notes.ts';
import { flow, loose, type Piece, paragraph, stack, within } from './piece.ts';
import { wiringOf } from './wires.ts';

export interface SceneRoom extends Size {
  readonly controls: readonly PictureControl[];
  /** For screen readers. */
  readonly description: string;
}

/** Arranges the things in about `room`. It may return a larger piece, and then gets a poorer style. */
export type Layout = (context: Context, room: Size) => Piece;

export interface Fitted {
  readonly context: Context;
  /** It fills the room, or is larger if nothing fits. */
  readonly piece: Piece;
  readonly zoom: number;
}

/** The room in which each enlargement begins. */
const zooms = [
  { zoom: 1.5, width: 1_050, height: 600 },
  { zoom: 1.25, width: 720, height: 400 },
];
const gap = 10;

/** The drawing with the wires of the scene's links. */
export function drawFitted(scene: ClusterScene, room: SceneRoom, layout: Layout): Drawing {
  const { context, piece, zoom } = fit(scene, room, layout);
  const { flights, signs, wires } = wiringOf(context, piece.shapes);
  return { ...drawingOf(piece, room.description), zoom, wires, flights, shapes: [...drawingOf(piece, '').shapes, ...signs] };
}

/** Without wires. */
export function drawingOf({ height, shapes, width }: Piece, description: string): Drawing {
  const frames = shapes.filter(({ kind }) => kind === 'box');
  return { width, height, description, frames, wires: [], shapes: shapes.filter(({ kind }) => kind !== 'box'), flights: [] };
}

export function fit(scene: ClusterScene, room: SceneRoom, layout: Layout): Fitted {
  const attempt = (zoom: number, style: Style, notes: readonly Note[]) => {
    const context = { scene, controls: room.controls, style };
    const size = { width: Math.floor(room.width / zoom), height: Math.floor(room.height / zoom) };
    const piece = withNotes(scene, context, size, layout, notes);
    return { context, piece, zoom, fits: piece.width <= size.width && piece.height <= size.height };
  };
  // Only the first note is worth a poorer style.
  const choices = scene.notes.length > 1 ? [scene.notes, scene.notes.slice(0, 1)] : [scene.notes];
  for (const [zoom, style] of stylesOf(scene, room))
    for (const notes of choices) {
      const fitted = attempt(zoom, style, notes);
      if (fitted.fits) return fitted;
    }
  return attempt(1, { pods: 'counts', detailKinds: [], mostDetails: 0 }, scene.notes.slice(0, 1));
}

/** Further details go first, then the enlargement, then the size of the pods, and the details of the subject last. */
function stylesOf({ askedDetails, furtherDetails }: ClusterScene, room: Size): (readonly [number, Style])[] {
  const largest = zooms.find(({ width, height }) => room.width >= width && room.height >= height)?.zoom ?? 1;
  const style = (pods: Style['pods'], further: number, mostDetails: number): Style => ({
    pods,
    detailKinds: [...askedDetails, ...furtherDetails.slice(0, further)],
    mostDetails,
  });
  const further = [...new Set([furtherDetails.length, 2, 1, 0])].filter((count) => count <= furtherDetails.length);
  const smaller = [1.25, 1.12, 1].filter((zoom) => zoom < largest);
  return [
    ...further.map((count) => [largest, style('large', count, 6)] as const),
    ...smaller.map((zoom) => [zoom, style('large', 0, 6)] as const),
    ...[6, 3, 2, 1, 0].map((most) => [1, style('small', 0, most)] as const),
    [1, style('signs', 0, 0)],
    [1, style('counts', 0, 0)],
  ];
}

/** The caption stands above the picture. Notes without a place next to their things stand below it. */
function withNotes(scene: ClusterScene, context: Context, size: Size, layout: Layout, notes: readonly Note[]): Piece {
  const caption = loose('caption', paragraph(scene.attention.caption, 'mono', { most: size.width, tone: 'working', looks: 'strong' }, 0.5));
  const above = caption.height > 0 ? caption.height + gap : 0;
  const picture = (height: number) => within(stack([caption, layout(context, { ...size, height: height - above })], gap), { ...size, height });
  const [whole, left] = withNotesBeside(context, picture(size.height), notes);
  if (left.length === 0) return whole;
  const things = thingsOf(scene);
  const nameOf = ({ at }: Note) => things.find(({ key }) => key === at)?.name;
  const below = (some: readonly Note[]) => flow(some.map((note) => notePiece(context, note, size.width, nameOf(note))), size.width, [gap, 4]);
  const beside = notes.filter((note) => !left.includes(note));
  const [upper, displaced] = withNotesBeside(context, picture(size.height - below(left).height - gap), beside);
  return stack([upper, below([...displaced, ...left])], gap);
}
