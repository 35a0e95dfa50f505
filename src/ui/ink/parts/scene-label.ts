/** What the rule below a scene says about it: the controls that are not in the picture, or else the thing that moves in a replay's step. */

import {
  buttonOf,
  type ControlButton,
  controlsLeftOut,
  nameAway,
  type PictureControl,
  stepOf,
} from '../../pictures/controls/control.ts';
import { controlWords } from '../../pictures/controls/words.ts';
import { isMechanism } from '../../pictures/scene/scene.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { cells, neutraliseLine } from '../../words/line.ts';
import { button, joined, type Row } from '../rows.ts';
import { moveRow } from '../scene/move-row.ts';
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

/** A cluster's scene has its controls on its things. */
function mechanismControls(model: TerminalModel, width: number): Row | undefined {
  return hasMechanism(model) && model.state.hasMouse
    ? controlsRow(controlsLeftOut(offeredControls(model), []), model, width)
    : undefined;
}

function hasMechanism({ cluster, state }: TerminalModel): boolean {
  return isMechanism(cluster.scene(state.language, state.overlays.includes('map')));
}

/** The controls come in their order, as far as they fit. */
function controlsRow(controls: readonly PictureControl[], model: TerminalModel, width: number): Row | undefined {
  let row: Row | undefined;
  for (const control of controls) {
    const next = row ? joined(row, ' ', controlRow(control, model)) : controlRow(control, model);
    if (cells(next.text) > width) break;
    row = next;
  }
  return row;
}

/** `[● node-1]`, `[−] web 3 [+]`, `[delete jw7zc]`, `[Write]` */
function controlRow(control: PictureControl, { state, theme }: TerminalModel): Row {
  const name = neutraliseLine(control.name);
  const pressed = (text: string, pressable: ControlButton | undefined, isOff = false): Row =>
    pressable
      ? button(theme.paint(isOff ? 'bad' : 'accent', `[${text}]`), { kind: 'touch', key: pressable.key })
      : { text: theme.paint('dim', `[${text}]`) };
  switch (control.kind) {
    case 'switch':
      return pressed(`${control.isOn ? '●' : '✗'} ${name}`, buttonOf(control), !control.isOn);
    case 'replicas':
      return joined(
        pressed('−', stepOf(control, 'fewer')),
        ` ${name} ${control.count} `,
        pressed('+', stepOf(control, 'more')),
      );
    case 'delete':
      return pressed(`${controlWords[state.language].delete} ${name}`, buttonOf(control));
    case 'send':
      return pressed(neutraliseLine(nameAway(control)), buttonOf(control));
  }
}
