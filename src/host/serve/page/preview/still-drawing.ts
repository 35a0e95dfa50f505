/** The page's drawing of a scene, for a picture that does not move and is scaled to its place. */
import type { ClusterScene } from '../../../../ui/pictures/scene/cluster-scene.ts';
import { drawByNode } from '../../../../ui/web/drawing/by-node/draw-by-node.ts';
import { drawByOwner } from '../../../../ui/web/drawing/by-owner/draw-by-owner.ts';
import type { Drawing, Shape, Size } from '../../../../ui/web/frame/drawing.ts';

/** A neutral note needs the lesson's text, so it is left out. */
export function stillDrawingOf(whole: ClusterScene, room: Size): Drawing {
  const scene = { ...whole, notes: whole.notes.filter(({ moment }) => moment !== 'fact') };
  const drawing = scene.kind === 'byOwner' ? drawByOwner(scene, room) : drawByNode(scene, room);
  const still = ({ action: _action, name: _name, ...shape }: Shape) => shape;
  const { frames, shapes } = drawing;
  return { ...drawing, zoom: undefined, frames: frames.map(still), shapes: shapes.map(still), flights: [] };
}
