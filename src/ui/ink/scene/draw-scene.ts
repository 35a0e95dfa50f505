/** Draws a scene in characters, in any room. */
import type { Scene } from '../../pictures/scene/scene.ts';
import type { Row } from '../rows.ts';
import { drawByNode } from './by-node/draw-by-node.ts';
import { drawByOwner } from './by-owner/draw-by-owner.ts';
import { drawMechanism, mechanismInRow } from './draw-mechanism.ts';
import { notesInRow } from './parts/notes.ts';
import { type Phrase, paintPhrase } from './parts/phrase.ts';
import type { SceneRoom } from './parts/room.ts';
import { sceneSize } from './parts/room.ts';

export { sceneSize };

/** @returns the rows that the scene needs, at most those of the room. A click on a name opens its X-ray */
export function drawScene(scene: Scene, room: SceneRoom): Row[] {
  const { height, theme, width } = room;
  const inOneRow = (phrase: Phrase) => (phrase.length === 0 ? [] : [paintPhrase(phrase, theme)]);
  if (height < 1) return [];
  switch (scene.kind) {
    case 'byOwner':
      return drawByOwner(scene, room);
    case 'byNode':
      return drawByNode(scene, room);
    case 'empty':
      return inOneRow(notesInRow(scene, width));
    default:
      return height < sceneSize.height || width < sceneSize.width
        ? inOneRow(mechanismInRow(scene, width))
        : drawMechanism(scene, room, theme);
  }
}
