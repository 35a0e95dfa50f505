/** Draws the arrangement by owner: groups, in which requests come from above and pass from tier to tier. */
import type { ByOwnerScene, Group } from '../../../pictures/scene/cluster-scene.ts';
import type { Drawing, Size } from '../../frame/drawing.ts';
import type { DrawingRoom } from '../room.ts';
import { boxPiece, marginOf } from '../shapes/card.ts';
import type { Context } from '../shapes/context.ts';
import { drawFitted } from '../shapes/fit.ts';
import { flow, loose, nothing, type Piece, stack, text } from '../shapes/piece.ts';
import { drawingWords } from '../shapes/words.ts';
import { applicationPiece } from './application.ts';

export function drawByOwner(scene: ByOwnerScene, room: DrawingRoom): Drawing {
  return drawFitted(scene, room, (context, size) => groupsPiece(context, scene.groups, size));
}

/** Groups stand side by side or in rows. When even signs do not fit, the least important groups are only counted. */
function groupsPiece(context: Context, groups: readonly Group[], room: Size): Piece {
  const gap = context.isTight ? 10 : 22;
  const arranged = (shown: number, columns: number) => {
    const width = (room.width - (columns - 1) * gap) / columns;
    const pieces = groups.slice(0, shown).map((group) => groupPiece(context, group, width));
    const left = groups.length - shown;
    const more =
      left > 0 ? loose('more groups', text(drawingWords[context.scene.language].more(left), 'text')) : nothing;
    return stack([flow(pieces, room.width, [gap, gap]), more], 4);
  };
  const least = context.level.pods === 'counts' ? 1 : groups.length;
  for (let shown = groups.length; shown >= least; shown--)
    for (let columns = 1; columns <= Math.min(shown, 3); columns++) {
      const piece = arranged(shown, columns);
      if (piece.width <= room.width && piece.height <= room.height) return piece;
    }
  return arranged(least, 1);
}

function groupPiece(context: Context, group: Group, width: number): Piece {
  const { frame } = group;
  if (!frame) return applicationPiece(context, group, width);
  return boxPiece(context, frame, applicationPiece(context, group, width - 2 * marginOf(context)));
}
