/** Draws the arrangement by node for SVG. */
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Drawing } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';

export function drawByNode(_scene: ByNodeScene, { width }: DrawingRoom): Drawing {
  return { width, height: 0, description: '', frames: [], wires: [], shapes: [], flights: [] };
}
