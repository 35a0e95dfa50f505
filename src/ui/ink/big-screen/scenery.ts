/** What the big screen draws below the headline: the stage, a close-up or the lesson's scene; or only the visitor's strip, above something that needs the screen. */

import { isMechanism, isOfCluster } from '../../pictures/scene/scene.ts';
import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { replayFillsBigScreen } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { sceneryOf } from '../../tutor/modes/talk/big-screen/scenery.ts';
import { cells, neutralise, withLead, wrap } from '../../words/line.ts';
import { drawChart } from '../charts/draw-chart.ts';
import type { PaneSize } from '../pane.ts';
import { composeTrace } from '../parts/trace.ts';
import { rowsWithNodes } from '../scene/by-node/large/layout.ts';
import { drawStrip, senderOf } from '../scene/by-node/large/strip.ts';
import { headlinePhrase, mechanismCaption } from '../scene/draw-mechanism.ts';
import { drawScene } from '../scene/draw-scene.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { drawCloseUp } from './close-ups/draw-close-up.ts';

/** With fewer rows the scene is folded. */
export const wholeSceneRows = 9;
/** The scene leaves these rows to the caption and the command even if they are shorter, so that it keeps its size from beat to beat. */
const captionRows = 5;
const mostRows = 27;
const narrowestCloseUp = 56;
/** From this height on, the strip has two rows. */
const tallStripFrom = 16;

export function blank(rows: number): string[] {
  return Array.from({ length: Math.max(0, rows) }, () => '');
}

/** @returns the scene's height when nothing else needs its rows */
export function usualSceneRows({ height }: PaneSize): number {
  return Math.min(mostRows, Math.max(Math.min(wholeSceneRows, height), height - captionRows));
}

/** @returns at most `height` lines; the trace, if the speaker has asked for it */
export function sceneLines({ width, height }: PaneSize, model: TerminalModel): readonly string[] {
  const { cluster, isImprovising, state, theme } = model;
  if (height <= 0) return [];
  const traffic = cluster.traffic();
  if (state.bigScreen.pane === 'trace' && !traffic.replayed) {
    const { rows } = traceInSight(cluster, state.trace, height);
    return composeTrace(rows, { width, height }, model, state.trace !== undefined);
  }
  const { stage, scene = stage } = sceneryOf(model);
  // The audience may ask for any change, so a speaker who improvises sees the whole cluster.
  if (stage?.closeUp && !isImprovising && height >= wholeSceneRows && width >= narrowestCloseUp) {
    const strip = stripLines({ width, height }, 0, model);
    return [...strip, ...drawCloseUp(stage.closeUp, { width, height: height - strip.length }, theme)];
  }
  if (!scene) return [];
  if ((scene.kind === 'closeUp' || scene.kind === 'chart') && height >= wholeSceneRows && width >= narrowestCloseUp) {
    const caption = mechanismCaption(scene, width, theme).map((row) => row.text);
    const rows = height - caption.length;
    const drawn =
      scene.kind === 'chart'
        ? drawChart(scene.chart, width, rows, theme, true)
        : drawCloseUp(scene.closeUp, { width, height: rows }, theme);
    return [...drawn, ...blank(rows - drawn.length), ...caption];
  }
  const room = { width, height: isOfCluster(scene) ? height : Math.min(height, wholeSceneRows) };
  const rows = drawScene(scene, { ...room, theme, traffic, isLarge: true });
  // A close-up that has no room leaves its caption.
  const shown =
    rows.length === 0 && isMechanism(scene) ? mechanismCaption(scene, width, theme, headlinePhrase(scene)) : rows;
  return shown.slice(0, height).map((row) => row.text);
}

/** @returns the scene in the rows that `lines` leave, and `lines` below it. A change that is played slowly has its own sentence */
export function belowScene(caption: readonly string[], room: PaneSize, model: TerminalModel): string[] {
  const lines = replayFillsBigScreen(model) ? beatLines(room, model) : caption;
  const left = room.height - lines.length;
  const height = Math.min(usualSceneRows(room), left > 1 ? left - 1 : left);
  // Without its nodes, the stage is a stray row of names.
  const { stage } = sceneryOf(model);
  const isStray = height < rowsWithNodes && stage && !senderOf(stage);
  const drawn = isStray ? [] : sceneLines({ ...room, height }, model);
  return [...drawn, ...blank(drawn.length > 0 && drawn.length < left ? 1 : 0), ...lines];
}

/** The scene has the sentence of a hop among its notes. The stage has it below. */
export function beatLines({ width }: PaneSize, model: TerminalModel): string[] {
  const { theme } = model;
  const beat = sceneryOf(model).stage?.beat;
  if (!beat) return [];
  const number = ` ${beat.index + 1}/${beat.count} `;
  const lines = wrap(neutralise(beat.sentence), width - cells(number) - 1).map((line) => theme.paint('bold', line));
  return withLead(`${theme.paint('notice', number)} `, lines);
}

/** @returns the visitor's strip, in its usual place; nothing if there is no visitor, or if `neededRows` leave no room */
export function stripLines(room: PaneSize, neededRows: number, model: TerminalModel): string[] {
  const { stage } = sceneryOf(model);
  const height = Math.min(room.height >= tallStripFrom ? 2 : 1, room.height - neededRows);
  return stage ? drawStrip(stage, { ...room, height }, model.theme) : [];
}

/** @returns `lines` in the middle of the rows below the strip */
export function belowStrip(lines: readonly string[], room: PaneSize, model: TerminalModel): string[] {
  const strip = stripLines(room, lines.length, model);
  return [...strip, ...blank(Math.floor((room.height - strip.length - lines.length) / 2)), ...lines];
}
