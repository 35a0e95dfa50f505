/** Draws a scene in characters. It has two sizes, and nothing between them. */
import { glyphs } from '../../tutor/health.ts';
import type { ChartScene, CloseUpScene, Scene } from '../../tutor/scene/scene.ts';
import { drawChart } from '../charts/draw-chart.ts';
import { closeUpInScene } from '../close-ups/in-scene/close-up-in-scene.ts';
import { type Row, rowsFrom, toHeight } from '../rows.ts';
import { healthStyle, type Theme } from '../theme.ts';
import { drawMachines } from './draw-machines.ts';
import { drawPaths } from './draw-path.ts';
import { machinesInRow, notesInRow, pathsInRow } from './one-row.ts';
import { type Phrase, paintPhrase, sceneSize, span, widthOf } from './sheet.ts';

export { sceneSize };

/**
 * @param height  of a close-up or a statechart
 * @returns       six rows of at most 66 cells; one row or none for an empty scene. A click on a name opens its X-ray.
 */
export function drawScene(scene: Scene, theme: Theme, height: number = sceneSize.height): Row[] {
  switch (scene.kind) {
    case 'path':
      return drawPaths(scene).paint(theme);
    case 'machines':
      return drawMachines(scene).paint(theme);
    case 'empty':
      return noteRows(scene, theme);
    default:
      return withLastRow(scene, theme, height);
  }
}

function noteRows(scene: Scene, theme: Theme): Row[] {
  const notes = notesInRow(scene, sceneSize.width);
  return notes.length === 0 ? [] : [paintPhrase(notes, theme)];
}

/** A close-up or a statechart leaves its last row to the notes. */
function withLastRow(scene: ChartScene | CloseUpScene, theme: Theme, height: number): Row[] {
  const notes = noteRows(scene, theme);
  const room = { width: sceneSize.width, height: height - notes.length };
  const lines =
    scene.kind === 'chart'
      ? drawChart(scene.chart, room.width, room.height, theme)
      : closeUpInScene(scene.closeUp, room, theme);
  return [...toHeight(rowsFrom(lines), room.height), ...notes];
}

/** @returns the scene in one row of at most `width` cells; undefined if it has nothing to show */
export function drawSceneRow(scene: Scene, width: number, theme: Theme): Row | undefined {
  const phrase = inOneRow(scene, width);
  return phrase.length === 0 || widthOf(phrase) > width ? undefined : paintPhrase(phrase, theme);
}

function inOneRow(scene: Scene, width: number): Phrase {
  if (scene.kind === 'path') return pathsInRow(scene, width);
  if (scene.kind === 'machines') return machinesInRow(scene, width);
  if (scene.kind !== 'closeUp' || scene.notes.length > 0) return notesInRow(scene, width);
  const { health, text } = scene.closeUp.headline;
  return [span(glyphs[health], healthStyle[health]), span(` ${text}`)];
}
