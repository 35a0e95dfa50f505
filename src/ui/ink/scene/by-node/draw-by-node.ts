/** Draws the arrangement by node in characters. */

import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Row } from '../../rows.ts';
import type { SceneRoom } from '../parts/room.ts';
import { drawLarge } from './large/layout.ts';
import { drawUsual } from './usual/layout.ts';

const lastDrawn = memoizeLast<Row[]>();

/** @returns at most `room.height` rows of at most `room.width` cells. Most frames change only the clock or the prompt, and get the last result. */
export function drawByNode(scene: ByNodeScene, room: SceneRoom): Row[] {
  const { height, held, isLarge, theme, traffic, width } = room;
  return lastDrawn([scene, height, held, isLarge, theme, traffic, width], () => {
    // Solid blocks have no room for details, so a scene whose subject they are keeps the usual print while that fits.
    const usual = isLarge && !hasAskedDetails(scene) ? [] : drawUsual(scene, room);
    return isLarge && usual.length === 0 ? drawLarge(scene, room) : usual;
  });
}

function hasAskedDetails({ askedDetails, nodes }: ByNodeScene): boolean {
  const things = nodes.flatMap((node) => [node, ...node.pods.listed]);
  return things.some(({ details }) => details.some(({ kind }) => kind !== 'remark' && askedDetails.includes(kind)));
}
