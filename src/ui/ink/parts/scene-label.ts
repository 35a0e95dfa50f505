/** What the rule below a scene says about it: the thing that moves in a replay's step, or else the controls for the mouse. */

import type { Move } from '../../pictures/close-ups/frame.ts';
import { buttonOf, type ControlButton, type PictureControl, stepOf } from '../../pictures/controls/control.ts';
import { controlWords } from '../../pictures/controls/words.ts';
import { offeredControls } from '../../tutor/app/views/offered-controls.ts';
import { cells, neutraliseLine } from '../../words/line.ts';
import { button, joined, type Row } from '../rows.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';

/** @returns undefined if there is nothing to say, or if nothing fits into `width` cells */
export function sceneLabel(model: TerminalModel, width: number): Row | undefined {
  const { cluster, state, theme } = model;
  if (cluster.slowly?.shownKind !== 'film') return state.hasMouse ? controlsRow(model, width) : undefined;
  const scene = cluster.scene(state.language, state.overlays.includes('map'));
  const row = scene.kind === 'closeUp' && scene.closeUp.move ? moveRow(scene.closeUp.move, theme) : undefined;
  return row && cells(row.text) <= width ? row : undefined;
}

/** `cp-1 ━━ 584 hello ━━▸ cp-2, cp-3` */
function moveRow({ from, isLost, label, to }: Move, theme: Theme): Row {
  const names = (stops: Move['to']) => theme.paint('bold', neutraliseLine(stops.map(({ name }) => name).join(', ')));
  const thing = theme.paint('selected', ` ${neutraliseLine(label)} `);
  const way = theme.paint(isLost ? 'bad' : 'accent', '━━') + thing;
  return joined(
    names([from]),
    ' ',
    way,
    isLost ? theme.paint('bad', '╌╌✗') : theme.paint('accent', '━━▸'),
    ' ',
    names(to),
  );
}

/** The controls come in their order, as far as they fit. Of the pods, only the first can be deleted. */
function controlsRow(model: TerminalModel, width: number): Row | undefined {
  const controls = offeredControls(model);
  const firstDeletion = controls.find(({ kind }) => kind === 'delete');
  let row: Row | undefined;
  for (const control of controls.filter((each) => each.kind !== 'delete' || each === firstDeletion)) {
    const next = row ? joined(row, ' ', controlRow(control, model)) : controlRow(control, model);
    if (cells(next.text) > width) break;
    row = next;
  }
  return row;
}

/** `[● node-1]`, `[-] web 3 [+]`, `[delete jw7zc]`, `[Write]` */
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
        pressed('-', stepOf(control, 'fewer')),
        ` ${name} ${control.count} `,
        pressed('+', stepOf(control, 'more')),
      );
    case 'delete':
      return pressed(`${controlWords[state.language].delete} ${name}`, buttonOf(control));
    case 'send':
      return pressed(name, buttonOf(control));
  }
}
