/** The scheduler for the back row of a room. Its nodes stand upright even on a low screen, because solid blocks carry further. */
import type { SchedulerCloseUp } from '../../../pictures/close-ups/scheduler/data.ts';
import type { Canvas } from '../../canvas.ts';
import { drawColumns } from '../../close-ups/scheduler/columns.ts';
import { drawTable } from '../../close-ups/scheduler/table.ts';
import type { Area } from '../../panorama/blocks.ts';

const leastForColumns = 11;

export function drawScheduler(canvas: Canvas, scheduler: SchedulerCloseUp, area: Area): void {
  (area.height >= leastForColumns ? drawColumns : drawTable)(canvas, scheduler, area);
}
