/** Draws a scene in characters, whole or in one row. */
import type { Scene } from '../../pictures/scene/scene.ts';
import type { PaneSize } from '../pane.ts';
import type { Row } from '../rows.ts';
import type { Theme } from '../theme.ts';
import { drawMachines } from './draw-machines.ts';
import { drawMechanism, mechanismInRow } from './draw-mechanism.ts';
import { drawPaths } from './draw-path.ts';
import { machinesInRow, notesInRow, pathsInRow } from './one-row.ts';
import { type Phrase, paintPhrase, sceneSize, widthOf } from './sheet.ts';

export { sceneSize };

/**
 * @param room  only a close-up or a statechart uses more than the usual room
 * @returns     six rows of at most 66 cells; one row or none for an empty scene. A click on a name opens its X-ray.
 */
export function drawScene(scene: Scene, theme: Theme, room: PaneSize = sceneSize): Row[] {
  switch (scene.kind) {
    case 'path':
      return drawPaths(scene).paint(theme);
    case 'machines':
      return drawMachines(scene).paint(theme);
    case 'empty':
      return noteRows(scene, theme);
    default:
      return drawMechanism(scene, room, theme);
  }
}

function noteRows(scene: Scene, theme: Theme): Row[] {
  const notes = notesInRow(scene, sceneSize.width);
  return notes.length === 0 ? [] : [paintPhrase(notes, theme)];
}

/** @returns the scene in one row of at most `width` cells; undefined if it has nothing to show */
export function drawSceneRow(scene: Scene, width: number, theme: Theme): Row | undefined {
  const phrase = inOneRow(scene, width);
  return phrase.length === 0 || widthOf(phrase) > width ? undefined : paintPhrase(phrase, theme);
}

function inOneRow(scene: Scene, width: number): Phrase {
  if (scene.kind === 'path') return pathsInRow(scene, width);
  if (scene.kind === 'machines') return machinesInRow(scene, width);
  return scene.kind === 'empty' ? notesInRow(scene, width) : mechanismInRow(scene, width);
}
