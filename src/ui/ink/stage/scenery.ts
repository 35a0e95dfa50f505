/** The panorama or the scene on the stage. It begins below the headline, and folds when the beat needs its rows. */
import { traceInSight } from '../../tutor/cluster/trace-scroll.ts';
import { sceneryOf } from '../../tutor/present/scenery.ts';
import { drawPanorama } from '../panorama/draw-panorama.ts';
import { composeTrace } from '../parts/trace.ts';
import { drawScene, drawSceneRow, sceneSize } from '../scene/draw-scene.ts';
import type { TerminalModel } from '../terminal-model.ts';

export interface Room {
  readonly width: number;
  readonly height: number;
}

/** With fewer rows the scene is folded. */
export const wholeSceneRows = 9;
/** The scene leaves these rows to the caption even if that is shorter, so that it keeps its size from beat to beat. */
const captionRows = 5;
const mostRows = 20;

export function blank(rows: number): string[] {
  return Array.from({ length: Math.max(0, rows) }, () => '');
}

/** @returns the scene's height when nothing else needs its rows */
export function usualSceneRows({ height }: Room): number {
  return Math.min(mostRows, Math.max(Math.min(wholeSceneRows, height), height - captionRows));
}

/** @returns at most `height` lines; the trace, if the speaker has asked for it */
export function sceneLines({ width, height }: Room, model: TerminalModel): readonly string[] {
  const { cluster, state, text, theme } = model;
  if (height <= 0) return [];
  const { pane } = state.stage;
  const traffic = cluster.traffic();
  if (pane === 'trace' && !traffic.beat) {
    const { rows } = traceInSight(cluster, state.trace, height);
    return composeTrace(rows, width, height, theme, text, state.trace !== undefined);
  }
  const { panorama, scene } = sceneryOf(model);
  if (panorama) return drawPanorama(panorama, { width, height, theme, traffic });
  const fits = height >= sceneSize.height && width >= sceneSize.width;
  const rows = !scene ? [] : fits ? drawScene(scene, theme) : [drawSceneRow(scene, width, theme) ?? []].flat();
  return rows.map((row) => row.text);
}

/** @returns the scene in the rows that `lines` leave, and `lines` below it. A change that is played slowly comes first */
export function belowScene(lines: readonly string[], room: Room, model: TerminalModel): string[] {
  const left = room.height - lines.length;
  if (model.state.isSlowly && left <= wholeSceneRows + 2) return [...sceneLines(room, model)];
  const drawn = sceneLines({ ...room, height: Math.min(usualSceneRows(room), left > 1 ? left - 1 : left) }, model);
  return [...drawn, ...blank(drawn.length > 0 && drawn.length < left ? 1 : 0), ...lines];
}
