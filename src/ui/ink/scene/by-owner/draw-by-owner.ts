/** Draws the arrangement by owner in characters. */
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Row } from '../../rows.ts';
import type { SceneRoom } from '../parts/room.ts';

/** @returns at most `room.height` rows of at most `room.width` cells */
export function drawByOwner(_scene: ByOwnerScene, _room: SceneRoom): Row[] {
  return [];
}
