/** What a talk's rule says below a close-up: its controls, or else the thing that moves in a replay's step. */

import { isMechanism } from '../../pictures/scene/scene.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { cells } from '../../words/line.ts';
import type { Row } from '../rows.ts';
import { moveRow } from '../scene/move-row.ts';
import { controlsRow } from '../scene/parts/controls.ts';
import type { TerminalModel } from '../terminal-model.ts';

/** @returns undefined if there is nothing to say, or if nothing fits into `width` cells */
export function sceneLabel(model: TerminalModel, width: number): Row | undefined {
  return mechanismControls(model, width) ?? replayedMove(model, width);
}

export function replayedMove({ cluster, state, theme }: TerminalModel, width: number): Row | undefined {
  if (cluster.slowly?.shownKind !== 'film') return undefined;
  const scene = cluster.scene(state.language, state.overlays.includes('map'));
  const row = scene.kind === 'closeUp' && scene.closeUp.move ? moveRow(scene.closeUp.move, theme) : undefined;
  return row && cells(row.text) <= width ? row : undefined;
}

function mechanismControls(model: TerminalModel, width: number): Row | undefined {
  const { cluster, state, theme } = model;
  const hasControls = state.hasMouse && isMechanism(cluster.scene(state.language, state.overlays.includes('map')));
  const row = controlsRow(hasControls ? offeredControls(model) : [], width, theme);
  return row.text === '' ? undefined : row;
}
