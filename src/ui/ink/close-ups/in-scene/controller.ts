/** A controller's loop. A larger room adds the stations' captions, and as much of the pods and the Events as fits whole. */
import type { ControllerCloseUp } from '../../../tutor/close-ups/controller/data.ts';
import { clip } from '../../../tutor/line.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { actionLines, setsLines } from '../controller.ts';
import { drawLoop } from '../controller-loop.ts';

export function controllerInScene(closeUp: ControllerCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const lines = drawLoop(closeUp.loop, width, height > 5, theme);
  for (const draw of [setsLines, actionLines]) {
    const room = { width, height: height - lines.length };
    const block = room.height > 0 ? draw(closeUp, room, theme) : [];
    if (block.length <= room.height) lines.push(...block.map((line) => clip(line, width)));
  }
  return lines;
}
