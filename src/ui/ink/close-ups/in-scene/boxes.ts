/** The boxes and wires of the kubelet's and the packet's drawings in a large room. */
import type { Move, Statement } from '../../../pictures/close-ups/frame.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas, Point } from '../../canvas.ts';
import { type Area, drawEmptyPlace } from '../../shapes.ts';
import { healthStyle, type Style } from '../../theme.ts';

/** A frame with its title in the upper edge. That of something dead is dashed. */
export function drawBox(canvas: Canvas, area: Area, title: string, isDead = false, style: Style = 'bold'): void {
  if (isDead) drawEmptyPlace(canvas, area, 'bad');
  else canvas.frame(area.x, area.y, area.width, area.height);
  canvas.write(area.x + 1, area.y, ` ${title} `, style, area.width - 2);
}

export function writeState(canvas: Canvas, { x, y }: Point, { health, text }: Statement, room: number): number {
  return canvas.write(x, y, `${glyphs[health]} ${text}`, healthStyle[health], room);
}

/** A wire in the row `y` between two boxes, with the thing that travels on it. @param keys  of the places at its left and at its right end */
export function drawWire(
  canvas: Canvas,
  { x, y, width }: Omit<Area, 'height'>,
  keys: readonly [left: string, right: string],
  isCut: boolean,
  move: Move | undefined,
): void {
  canvas.write(x, y, (isCut ? '╌' : '─').repeat(width), 'border');
  const isOnIt = move !== undefined && [move.from, ...move.to].every(({ key }) => keys.includes(key));
  const text = isOnIt ? labelOf(move, move.from.key === keys[0] ? '▸' : '◂') : isCut ? ' ✗ ' : '';
  const style = isOnIt ? styleOf(move) : 'bad';
  canvas.write(x + Math.max(0, Math.floor((width - cells(text)) / 2)), y, text, style, width);
}

export function labelOf({ isLost, label }: Move, arrow: '▸' | '◂' | '▾'): string {
  const sign = isLost ? '✗' : arrow;
  return arrow === '▸' ? ` ${label} ${sign} ` : ` ${sign} ${label} `;
}

export function styleOf({ isLost }: Move): Style {
  return isLost ? 'failure' : 'notice';
}
