/** Draws the arrangement by owner for SVG. */
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Drawing } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';

export function drawByOwner(_scene: ByOwnerScene, { width }: DrawingRoom): Drawing {
  return { width, height: 0, description: '', frames: [], wires: [], shapes: [], flights: [] };
}
