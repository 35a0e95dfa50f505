import type { ControllerCloseUp } from '../../../tutor/close-ups/controller/data.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawController } from '../controller.ts';

export function controllerInScene(closeUp: ControllerCloseUp, room: PaneSize, theme: Theme): string[] {
  return drawController(closeUp, room, theme)
    .filter((line) => line.trim() !== '')
    .slice(0, room.height);
}
