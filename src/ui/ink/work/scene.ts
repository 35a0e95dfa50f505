/** The scene of the working screen: the rows that it asks for, and its drawing in the room that it gets. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { isMechanism, type Scene } from '../../pictures/scene/scene.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { cells } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { composeTrace } from '../parts/trace.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import { drawScene } from '../scene/draw-scene.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { isHigh, noScene, type SceneNeeds, sideBySide, usualHeight } from './layout.ts';
import { isSideBySide } from './step-text.ts';
import { captionOfTrial, requestsOfTrial } from './trial.ts';

/** The least rows of a close-up, and of a scene that the learner is to watch. */
export const usualSceneRows = 6;
/** The scene that the learner has asked for also has room for the nodes above the control plane. */
const askedSceneRows = 9;
/** Of the drawing before and after a project's stages, which takes the rows of the output too. */
const projectPageRows = { stage: 14, mechanism: 10 };
/** A trial's requests get these rows at least, with their heading. */
const leastRequestRows = 4;
const traceRows = 10;
const largestMechanism: PaneSize = { width: 112, height: 24 };

/** The layout tries more than one room, so the drawings of one scene are kept by their size. */
const lastDrawings = memoizeLast<Map<string, readonly Row[]>>();
const lastHeights = memoizeLast<Map<number, number>>();

/** The learner has asked to see the scene with `map`, or a replay plays in it. */
export function isSceneFirst({ cluster, state }: TerminalModel): boolean {
  const showsFilm = cluster.slowly?.shownKind === 'film' && !state.isZoomed;
  return state.isSlowly || showsFilm || state.overlays.includes('map');
}

/** @param endsWithNote  the latest output ends with a note of the tutor */
export function sceneNeedsOf(model: TerminalModel, endsWithNote: boolean): SceneNeeds {
  const scene = sceneOf(model);
  if (!scene) return noScene;
  const wanted = wantedRows(scene, model);
  return { rowsIn: heightsOfScene(model), wanted, kept: keptRows(scene, wanted, endsWithNote, model) };
}

function wantedRows(scene: Scene, model: TerminalModel): number {
  if (showsTrace(model)) return traceRows;
  const project = projectOf(model.lesson);
  const further = Math.max(0, model.state.height - usualHeight);
  if (project?.showsStage) return projectPageRows.stage;
  if (project && project.stageId === undefined && isMechanism(scene)) return projectPageRows.mechanism;
  const caption = Number(drawnTrialOf(model) !== undefined);
  // An opener teaches with its picture, and other lessons also with their output.
  const ofFurther = model.policy.isPictureFirst ? 2 / 3 : 1 / 3;
  if (isMechanism(scene)) return caption + usualSceneRows + Math.floor(further * ofFurther);
  if (hasRequests(scene, model)) return caption + usualSceneRows + leastRequestRows + Math.floor(further / 2);
  return caption === 0 ? 0 : caption + usualSceneRows;
}

function keptRows(scene: Scene, wanted: number, endsWithNote: boolean, model: TerminalModel): number {
  const { lesson } = model;
  if (isSceneFirst(model)) return isMechanism(scene) ? wanted : askedSceneRows;
  // The learner watches a trial, and the scene is the reward for a stage that has just passed.
  const { hasFailed = true, trying } = projectOf(lesson) ?? {};
  if (hasFailed || !(trying || (lesson?.isStepDone && endsWithNote))) return 1;
  return isMechanism(scene)
    ? wanted
    : 1 + usualSceneRows + (trying && hasRequests(scene, model) ? leastRequestRows : 0);
}

/** Until the next output or text, a scene keeps the most rows that it has filled, so that nothing below it moves back and forth. */
function heightsOfScene(model: TerminalModel): SceneNeeds['rowsIn'] {
  const { lesson, state, terminal } = model;
  const width = state.width - 2 - (isSideBySide(model) ? sideBySide.sceneLeft : 0);
  const { latest } = terminal?.scrollback ?? {};
  const heights = lastHeights([terminal?.scrollback, latest, state.textTurn, lesson?.id, width], () => new Map());
  return (room) => {
    const rows = Math.max(heights.get(room) ?? 0, sceneRows(model, { width, height: room }).length);
    heights.set(room, rows);
    return rows;
  };
}

/** @returns the rows that the scene needs, at most those of the room */
export function sceneRows(model: TerminalModel, room: PaneSize): readonly Row[] {
  const scene = sceneOf(model);
  if (!scene || room.height < 1) return [];
  if (showsTrace(model) && room.height >= usualSceneRows) return traceIn(room, model);
  return drawnTrialOf(model) ? trialIn(scene, room, model) : drawingOf(scene, room, model);
}

function drawingOf(scene: Scene, room: PaneSize, model: TerminalModel): readonly Row[] {
  const { cluster, state, theme } = model;
  const isOwn = !isMechanism(scene) && !drawnTrialOf(model);
  const controls = isOwn && state.hasMouse ? offeredControls(model) : undefined;
  // Only the open control plane has wires on which messages travel.
  const traffic = isOwn && scene.kind === 'byNode' && !scene.isClosed ? cluster.traffic() : undefined;
  const { width, height } = isMechanism(scene)
    ? { width: Math.min(room.width, largestMechanism.width), height: Math.min(room.height, largestMechanism.height) }
    : room;
  const drawings = lastDrawings([scene, controls, traffic, theme], () => new Map());
  const rows = drawings.get(`${width} ${height}`) ?? drawScene(scene, { width, height, theme, controls, traffic });
  drawings.set(`${width} ${height}`, rows);
  return rows;
}

/** A trial's caption stands above its scene, and the requests of its program below. */
function trialIn(scene: Scene, { width, height }: PaneSize, model: TerminalModel): readonly Row[] {
  const least = isMechanism(scene) ? usualSceneRows : 2;
  if (height <= least) {
    const mark = `${model.theme.paint('bold', model.text.project.drawnTrial.short)} `;
    return drawingOf(scene, { width: width - cells(mark), height: 1 }, model).map((row) => joined(mark, row));
  }
  const spare = hasRequests(scene, model) ? height - 1 - usualSceneRows : 0;
  const requests = spare > 1 ? Math.max(Math.min(spare, leastRequestRows), Math.floor(spare / 2)) : 0;
  const above = [
    ...rowsFrom(captionOfTrial(model, width)),
    ...drawingOf(scene, { width, height: height - 1 - requests }, model),
  ];
  return requests === 0 ? above : [...above, ...rowsFrom(requestsOfTrial(model, width, height - above.length))];
}

/** A close-up uses the room of the requests itself. */
function hasRequests(scene: Scene, model: TerminalModel): boolean {
  return !isMechanism(scene) && drawnTrialOf(model)?.requests !== undefined;
}

function sceneOf(model: TerminalModel): Scene | undefined {
  const { cluster, policy, state } = model;
  const drawings = drawnTrialOf(model)?.drawings ?? cluster;
  return policy.hasScene || isSceneFirst(model)
    ? drawings.scene(state.language, state.overlays.includes('map'))
    : undefined;
}

/** In a high window, a step about the trace shows it in the place of the scene. */
function showsTrace(model: TerminalModel): boolean {
  return model.lesson?.show.includes('trace') === true && isHigh(model.state) && !isSceneFirst(model);
}

function traceIn(room: PaneSize, model: TerminalModel): Row[] {
  const { cluster, state } = model;
  const height = Math.min(room.height, traceRows);
  const { rows } = traceInSight(cluster, state.trace, height);
  return toHeight(rowsFrom(composeTrace(rows, { ...room, height }, model, state.trace !== undefined)), height);
}
