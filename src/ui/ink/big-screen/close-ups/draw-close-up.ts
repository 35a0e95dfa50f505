/** Draws a close-up for the back row of a room: its point in one sentence, and below it a few large shapes. */

import type { CloseUp } from '../../../pictures/close-ups/close-up.ts';
import { Canvas } from '../../canvas.ts';
import { drawWay } from '../../close-ups/pod-network/pod-network.ts';
import { drawColumns } from '../../close-ups/scheduler/columns.ts';
import { drawTable } from '../../close-ups/scheduler/table.ts';
import { hanging } from '../../close-ups/shapes.ts';
import type { PaneSize } from '../../pane.ts';
import type { Area } from '../../shapes.ts';
import type { Theme } from '../../theme.ts';
import { drawApiServer } from './api-server.ts';
import { drawController } from './controller.ts';
import { drawEtcd } from './etcd.ts';
import { drawKubelet } from './kubelet.ts';
import { drawPacket } from './packet.ts';

/** The shapes do not grow beyond this, and stand in the middle of a larger screen. */
const largest: PaneSize = { width: 120, height: 19 };
/** The scheduler's nodes stand upright even on a low screen, because solid blocks carry further. */
const uprightFrom = 11;

/** @returns exactly `height` lines */
export function drawCloseUp(closeUp: CloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const title = hanging(closeUp.headline, width, theme, (line) => theme.paint('bold', line));
  const canvas = new Canvas(width, Math.max(0, height - title.length));
  const gap = Number(canvas.height > 11);
  const size = { width: Math.min(largest.width, width), height: Math.min(largest.height, canvas.height - gap) };
  const [x, y] = [Math.floor((width - size.width) / 2), Math.ceil((canvas.height - size.height) / 2)];
  draw(canvas, closeUp, { x, y, ...size });
  return [...title, ...canvas.rows(theme)].slice(0, height);
}

function draw(canvas: Canvas, closeUp: CloseUp, area: Area): void {
  if (closeUp.of === 'etcd') drawEtcd(canvas, closeUp, area);
  else if (closeUp.of === 'apiServer') drawApiServer(canvas, closeUp, area);
  else if (closeUp.of === 'kubelet') drawKubelet(canvas, closeUp, area);
  else if (closeUp.of === 'packet') drawPacket(canvas, closeUp, area);
  else if (closeUp.of === 'controller') drawController(canvas, closeUp, area);
  else if (closeUp.of === 'scheduler') (area.height >= uprightFrom ? drawColumns : drawTable)(canvas, closeUp, area);
  else if (closeUp.way) drawWay(canvas, closeUp.way, area, true);
}
