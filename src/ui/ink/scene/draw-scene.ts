/** Draws a scene in characters. */
import type { Scene } from '../../pictures/scene/scene.ts';
import type { Row } from '../rows.ts';
import { drawByNode } from './by-node/draw-by-node.ts';
import { drawByOwner } from './by-owner/draw-by-owner.ts';
import { drawMechanism } from './draw-mechanism.ts';
import { notesInRow } from './parts/notes.ts';
import { paintPhrase } from './parts/phrase.ts';
import type { SceneRoom } from './parts/room.ts';

/** @returns the rows that the scene needs, at most those of the room, and none if it has no form for so small a room. A click on a name opens its X-ray */
export function drawScene(scene: Scene, room: SceneRoom): Row[] {
  if (room.height < 1) return [];
  switch (scene.kind) {
    case 'byOwner':
      return drawByOwner(scene, room);
    case 'byNode':
      return drawByNode(scene, room);
    case 'empty': {
      const notes = notesInRow(scene, room.width);
      return notes.length === 0 ? [] : [paintPhrase(notes, room.theme)];
    }
    default:
      return drawMechanism(scene, room);
  }
}
