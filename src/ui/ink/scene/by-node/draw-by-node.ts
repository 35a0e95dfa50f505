/** Draws the arrangement by node in characters. */
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Row } from '../../rows.ts';
import type { SceneRoom } from '../parts/room.ts';

/** @returns at most `room.height` rows of at most `room.width` cells */
export function drawByNode(_scene: ByNodeScene, _room: SceneRoom): Row[] {
  return [];
}
