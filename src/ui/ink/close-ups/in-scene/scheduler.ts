/** The scheduler beside a lesson and in the X-ray. Its nodes stand upright if the room is high enough. */
import type { SchedulerCloseUp } from '../../../pictures/close-ups/scheduler/data.ts';
import { Canvas } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import type { Theme } from '../../theme.ts';
import { drawColumns } from '../scheduler/columns.ts';
import { drawTable } from '../scheduler/table.ts';

const upright = { width: 70, least: 14, most: 24 };

export function schedulerInScene(closeUp: SchedulerCloseUp, room: PaneSize, theme: Theme): string[] {
  const size = { width: room.width, height: Math.max(0, Math.min(upright.most, room.height)) };
  const canvas = new Canvas(size.width, size.height);
  const isUpright = size.height >= upright.least && size.width >= upright.width;
  (isUpright ? drawColumns : drawTable)(canvas, closeUp, { x: 0, y: 0, ...size });
  const lines = canvas.rows(theme).map((line) => line.trimEnd());
  return isUpright ? lines : lines.slice(0, lines.findLastIndex((line) => line !== '') + 1);
}
