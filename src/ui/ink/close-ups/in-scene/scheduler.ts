import type { SchedulerCloseUp } from '../../../tutor/close-ups/scheduler/data.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawScheduler } from '../scheduler.ts';

export function schedulerInScene(closeUp: SchedulerCloseUp, room: PaneSize, theme: Theme): string[] {
  return drawScheduler(closeUp, room, theme)
    .filter((line) => line.trim() !== '')
    .slice(0, room.height);
}
