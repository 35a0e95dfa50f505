/** The scene of the working screen, in its two sizes. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { isMechanism, type Scene } from '../../pictures/scene/scene.ts';
import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { drawnTrialOf, panoramaOfProject } from '../../tutor/modes/project/project-scene.ts';
import { projectOf } from '../../tutor/modes/project/project-view.ts';
import { cells } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { drawPanorama } from '../panorama/draw-panorama.ts';
import { composeTrace } from '../parts/trace.ts';
import { joined, type Row, rowsFrom, toHeight } from '../rows.ts';
import { drawScene, sceneSize } from '../scene/draw-scene.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { isSideBySide, usualHeight, wideBand } from './layout.ts';
import { openPage } from './step-text.ts';
import { captionOfTrial, requestsOfTrial } from './trial.ts';

/** The header, a gap, two rows of output, the two rules, what to do, and the prompt. */
const rowsAroundPanorama = 8;
const tallestPanorama = 20;
const largestMechanism: PaneSize = { width: 112, height: 24 };

const lastScene = memoizeLast<readonly Row[]>();
const lastRow = memoizeLast<Row | undefined>();

/** The learner has asked to see the scene with `map`, or a replay plays in it. */
export function isSceneFirst({ cluster, state }: TerminalModel): boolean {
  const showsFilm = cluster.slowly?.shownKind === 'film' && !state.isZoomed;
  return state.isSlowly || showsFilm || state.overlays.includes('map');
}

/** @returns the scene in the size for which the layout has these rows */
export function sceneRows(model: TerminalModel, rows: number, width: number): readonly Row[] {
  if (rows > 1) {
    const whole = wholeSceneOf(model);
    const requests = requestRowsOf(model);
    // A heading alone says nothing.
    return [...whole, ...(rows > whole.length + 1 ? requests : [])].slice(0, rows);
  }
  const row = rows === 1 ? sceneRowOf(model, width) : undefined;
  return row ? [row] : [];
}

export function wholeSceneOf(model: TerminalModel): readonly Row[] {
  const { lesson, state, theme } = model;
  if (lesson?.show.includes('trace') && isSideBySide(model) && !isSceneFirst(model)) return traceRows(model);
  const panorama = panoramaOfProject(model);
  if (panorama)
    return rowsFrom(
      drawPanorama(panorama, { width: state.width - 2, height: rowsLeft(model, tallestPanorama), theme }),
    );
  const scene = sceneOf(model);
  if (!scene) return [];
  const { width, height } = isMechanism(scene) ? roomOfMechanism(model) : sceneSize;
  const caption = captionOfTrial(model, widthOfScene(model));
  return lastScene([scene, theme, width, height, caption.join()], () => [
    ...rowsFrom(caption),
    ...drawScene(scene, { width, height, theme }),
  ]);
}

/** The requests of a trial's program stand below its scene. A close-up uses that room itself. */
export function requestRowsOf(model: TerminalModel): readonly Row[] {
  const scene = drawnTrialOf(model) && sceneOf(model);
  return scene && !isMechanism(scene) ? rowsFrom(requestsOfTrial(model, widthOfScene(model))) : [];
}

function widthOfScene(model: TerminalModel): number {
  return model.state.width - 2 - (isSideBySide(model) ? wideBand.sceneLeft : 0);
}

/** The room depends on the terminal and the lesson, and never on the output, so the picture keeps its height. */
function roomOfMechanism(model: TerminalModel): PaneSize {
  const { lesson, state } = model;
  const width = widthOfScene(model);
  // An opener teaches with its picture, and other lessons also with their output.
  const ofFurtherRows = model.policy.isPictureFirst ? (isSideBySide(model) ? 6 / 7 : 2 / 3) : 1 / 3;
  const share = sceneSize.height + Math.floor(Math.max(0, state.height - usualHeight) * ofFurtherRows);
  // A stage needs its rows for the verdicts.
  const project = projectOf(lesson);
  const isPageOfProject = project !== undefined && project.stageId === undefined;
  return {
    width: Math.max(sceneSize.width, Math.min(largestMechanism.width, width)),
    height: isPageOfProject ? rowsLeft(model, wideBand.rows) : Math.min(largestMechanism.height, share),
  };
}

/** The drawing before and after a project's stages takes the rows of the output too. */
function rowsLeft(model: TerminalModel, most: number): number {
  const left = model.state.height - rowsAroundPanorama - openPage(model).rows.length;
  return Math.max(sceneSize.height, Math.min(left, most));
}

export function sceneRowOf(model: TerminalModel, width: number): Row | undefined {
  const scene = sceneOf(model);
  const { text, theme } = model;
  const mark = drawnTrialOf(model) ? `${theme.paint('bold', text.project.drawnTrial.short)} ` : '';
  if (!scene) return undefined;
  return lastRow([scene, width, theme, mark], () => {
    const [row] = drawScene(scene, { width: width - cells(mark), height: 1, theme });
    return row && joined(mark, row);
  });
}

function sceneOf(model: TerminalModel): Scene | undefined {
  const { cluster, policy, state } = model;
  const drawings = drawnTrialOf(model)?.drawings ?? cluster;
  return policy.hasScene || isSceneFirst(model)
    ? drawings.scene(state.language, state.overlays.includes('map'))
    : undefined;
}

/** A step about the trace shows it in the place of the scene. */
function traceRows(model: TerminalModel): Row[] {
  const { cluster, state } = model;
  const { rows } = traceInSight(cluster, state.trace, wideBand.rows);
  const width = state.width - 2 - wideBand.sceneLeft;
  const lines = composeTrace(rows, { width, height: wideBand.rows }, model, state.trace !== undefined);
  return toHeight(rowsFrom(lines), wideBand.rows);
}
