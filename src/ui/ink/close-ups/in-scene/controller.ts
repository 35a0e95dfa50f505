/** A controller's loop. A larger room adds the stations' captions, and as much of the pods and the Events as fits whole. The largest draws a ring of boxes. */
import type { ControllerCloseUp } from '../../../pictures/close-ups/controller/data.ts';
import { clip } from '../../../words/line.ts';
import { Canvas } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import type { Theme } from '../../theme.ts';
import { actionLines, setsLines } from '../controller.ts';
import { drawLoop } from '../controller-loop.ts';
import { drawRing, leastRing } from '../controller-ring.ts';

export function controllerInScene(closeUp: ControllerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  if (width >= leastRing.width && height >= leastRing.height) {
    const canvas = new Canvas(width, height);
    drawRing(canvas, closeUp.loop, { x: 0, y: 0, width, height });
    return canvas.rows(theme);
  }
  const lines = drawLoop(closeUp.loop, width, height > 5, theme);
  for (const draw of [setsLines, actionLines]) {
    const room = { width, height: height - lines.length };
    const block = room.height > 0 ? draw(closeUp, room, theme) : [];
    if (block.length <= room.height) lines.push(...block.map((line) => clip(line, width)));
  }
  return lines;
}
