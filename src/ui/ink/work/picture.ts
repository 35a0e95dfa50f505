/** What stands in the picture's place: the scene with its row of controls, a close-up, a project's trial, or the trace. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { isMechanism, type Scene } from '../../pictures/scene/scene.ts';
import { controlsInRow } from '../../tutor/app/views/offered-controls.ts';
import { traceInSight } from '../../tutor/live-cluster/trace-scroll.ts';
import { drawnTrialOf } from '../../tutor/modes/project/project-scene.ts';
import { clip } from '../../words/line.ts';
import type { PaneSize } from '../pane.ts';
import { composeTrace } from '../parts/trace.ts';
import { type Row, rowsFrom, toHeight } from '../rows.ts';
import { drawScene } from '../scene/draw-scene.ts';
import { controlsRow } from '../scene/parts/controls.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { hasRoomForPicture, usualPictureRows } from './layout.ts';
import { isWatched, leastRequestRows } from './picture-place.ts';
import { captionOfTrial, requestsOfTrial } from './trial.ts';

/** A lower place has no room for the trace. */
const traceRows = 10;
const largestMechanism: PaneSize = { width: 112, height: 24 };

const lastDrawing = memoizeLast<readonly Row[]>();
const lastHeld = memoizeLast<{ form: number }>();

/** @returns at most `height` rows */
export function pictureRows(model: TerminalModel, { height, width }: PaneSize): readonly Row[] {
  const { cluster, lesson, state, text, theme } = model;
  if (height < 1) return [];
  if (!hasRoomForPicture(state) || height < usualPictureRows)
    return [{ text: theme.paint('dim', clip(text.lesson.noRoomForPicture, width)) }];
  const isSwitched = state.overlays.includes('map');
  const showsTrace = lesson?.show.includes('trace') && height >= traceRows && !isSwitched && !isWatched(model);
  if (showsTrace) return traceIn({ width, height }, model);
  const trial = drawnTrialOf(model);
  const scene = (trial?.drawings ?? cluster).scene(state.language, isSwitched);
  return trial ? trialIn(scene, { width, height }, model) : sceneIn(scene, { width, height }, model);
}

/** A close-up draws its row of controls itself. */
function sceneIn(scene: Scene, { height, width }: PaneSize, model: TerminalModel): readonly Row[] {
  if (isMechanism(scene)) return drawingOf(scene, { width, height }, model);
  const controls = model.state.hasMouse ? controlsInRow(model) : [];
  const drawing = drawingOf(scene, { width, height: height - 1 }, model);
  return [...toHeight(drawing, height - 1), controlsRow(controls, width, model.theme)];
}

function drawingOf(scene: Scene, room: PaneSize, model: TerminalModel): readonly Row[] {
  const { cluster, lesson, state, theme } = model;
  const isOwn = !drawnTrialOf(model);
  const controls = isOwn && isMechanism(scene) && state.hasMouse ? controlsInRow(model) : undefined;
  // Only the open control plane has wires on which messages travel.
  const traffic = isOwn && scene.kind === 'byNode' && !scene.isClosed ? cluster.traffic() : undefined;
  const { width, height } = isMechanism(scene)
    ? { width: Math.min(room.width, largestMechanism.width), height: Math.min(room.height, largestMechanism.height) }
    : room;
  // The sandbox has no steps, so its picture may take a more generous form when the learner asks for it again.
  const turn = lesson?.stepIndex ?? state.textTurn;
  const held = lastHeld([cluster, turn, isOwn, scene.kind, width, height, state.language], () => ({ form: 0 }));
  return lastDrawing([scene, controls, traffic, theme, held], () =>
    drawScene(withoutHopSentence(scene), { width, height, theme, controls, traffic, held }),
  );
}

/** The sentence of a story's hop stands above the prompt, so its note only lights the thing that acts. */
function withoutHopSentence(scene: Scene): Scene {
  if (scene.kind !== 'byNode') return scene;
  return { ...scene, notes: scene.notes.map((note) => (note.moment === 'beat' ? { ...note, text: '' } : note)) };
}

/** A trial's caption stands above its scene, and the requests of its program below. A close-up uses the room of the requests itself. */
function trialIn(scene: Scene, { width, height }: PaneSize, model: TerminalModel): readonly Row[] {
  const hasRequests = !isMechanism(scene) && drawnTrialOf(model)?.requests !== undefined;
  const spare = hasRequests ? height - usualPictureRows : 0;
  const requests = spare > 1 ? Math.max(Math.min(spare, leastRequestRows), Math.floor(spare / 2)) : 0;
  const room = { width, height: height - 1 - requests };
  return [
    ...rowsFrom(captionOfTrial(model, width)),
    ...toHeight(drawingOf(scene, room, model), room.height),
    ...(requests === 0 ? [] : rowsFrom(requestsOfTrial(model, width, requests))),
  ];
}

function traceIn({ width, height }: PaneSize, model: TerminalModel): Row[] {
  const { cluster, state } = model;
  const { rows } = traceInSight(cluster, state.trace, height);
  return rowsFrom(composeTrace(rows, { width, height }, model, state.trace !== undefined));
}
