/** A pod in a large close-up. */
import type { PodTile } from '../../../pictures/close-ups/frame.ts';
import { glyphs } from '../../../words/health.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, drawBlock, drawEmptyPlace, writeLabel } from '../../shapes.ts';
import { healthStyle, solidStyle } from '../../theme.ts';

export function drawPod(canvas: Canvas, { health, isMissing, label }: PodTile, area: Area, isLit: boolean): void {
  if (isMissing) {
    drawEmptyPlace(canvas, area, healthStyle[health]);
    const middle = { x: area.x + 1, y: area.y + Math.floor((area.height - 1) / 2), width: area.width - 2 };
    writeLabel(canvas, middle, solidStyle[health] ?? 'dim', label, '◌');
  } else drawBlock(canvas, { health, isLit }, area, `${glyphs[health]} ${label}`, label, glyphs[health]);
}
