/** Tells whether the working screen needs a frame when only time has passed. Besides a lesson's goals, only its picture and its header follow the clock. */

import { headerOf } from '../../tutor/app/views/header.ts';
import type { PaneSize } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { pictureRows } from './picture.ts';
import { isWorkScreen } from './work-layout.ts';

const drawn = new WeakMap<TerminalModel, { readonly size: PaneSize; readonly lines: readonly string[] }>();

/** @returns the lines of the picture's place, which `holdsStill` then knows as drawn */
export function drawPicture(model: TerminalModel, size: PaneSize): readonly string[] {
  const lines = linesOf(model, size);
  drawn.set(model, { size, lines });
  return lines;
}

export function holdsStill(model: TerminalModel): boolean {
  const picture = drawn.get(model);
  if (!picture || !isWorkScreen(model) || model.overlay === 'xray' || model.terminal?.isBusy) return false;
  if (headerOf(model).items.some(({ role }) => role === 'clock' || role === 'countdown')) return false;
  return linesOf(model, picture.size).join('\n') === picture.lines.join('\n');
}

function linesOf(model: TerminalModel, size: PaneSize): string[] {
  return pictureRows(model, size).map(({ text }) => text);
}
