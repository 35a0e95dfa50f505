/** Draws the number of ready pods of a machine in large digits, readable from the back of a room. */

import type { NodeView, PodView } from '../../tutor/view.ts';
import { healthStyle, type Style } from '../theme.ts';
import type { Sketch } from './sketch.ts';

/** Each digit has five rows of three dots; a dot is two cells wide and one high. */
const figures = [
  '###/# #/# #/# #/###',
  ' # /## / # / # /###',
  '###/  #/###/#  /###',
  '###/  #/###/  #/###',
  '# #/# #/###/  #/  #',
  '###/#  /###/  #/###',
  '###/#  /###/# #/###',
  '###/  #/  #/  #/  #',
  '###/# #/###/# #/###',
  '###/# #/###/  #/###',
].map((dots) => dots.split('/'));
const dotWidth = 2;
const figureWidth = 3 * dotWidth + 1;
const figureHeight = 5;

/** Shown instead of a digit when the machine is down. */
const cross = '# #/# #/ # /# #/# #'.split('/');

export function isDown({ health }: NodeView): boolean {
  return health === 'off' || health === 'broken';
}

/** @returns the number of rows used; 0 if it does not fit */
export function drawReady(
  { canvas, text }: Sketch,
  node: NodeView,
  pods: readonly PodView[],
  x: number,
  y: number,
  width: number,
  height: number,
): number {
  const isSecret = pods.some(({ health }) => health === 'untold');
  const ready = pods.filter(({ health, state }) => health === 'good' || (isSecret && state === 'Running')).length;
  const signs = isDown(node) ? [cross] : [...String(ready)].map((digit) => figures[Number(digit)] ?? []);
  const wide = signs.length * figureWidth - 1;
  if (wide > width || height <= figureHeight) return 0;
  const left = x + Math.floor((width - wide) / 2);
  const style = styleOf(node, ready, pods.length, isSecret);
  for (const [index, sign] of signs.entries())
    for (const [row, dots] of sign.entries())
      for (const [column, dot] of [...dots].entries())
        if (dot === '#')
          for (let cell = 0; cell < dotWidth; cell++)
            canvas.put(left + index * figureWidth + column * dotWidth + cell, y + row, '█', style);
  const words = isDown(node)
    ? node.state
    : pods.length === 0
      ? text.cluster.pods(0)
      : (isSecret ? text.map.runningOf : text.map.readyOf)(pods.length);
  canvas.write(x + Math.max(0, Math.floor((width - words.length) / 2)), y + figureHeight, words, 'bold', width);
  return figureHeight + 1;
}

function styleOf(node: NodeView, ready: number, all: number, isSecret: boolean): Style | undefined {
  if (node.health !== 'good') return healthStyle[node.health];
  if (isSecret) return undefined;
  if (all === 0) return 'dim';
  return ready < all ? 'warn' : 'good';
}
