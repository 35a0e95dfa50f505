/** Draws a close-up for the back row of a room: its point in one sentence, and below it a few large shapes. */
import type { CloseUp } from '../../../tutor/close-ups/close-up.ts';
import { Canvas } from '../../canvas.ts';
import { hanging } from '../../close-ups/compose-close-up.ts';
import type { Area } from '../../panorama/blocks.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawController } from './controller.ts';
import { drawEtcd } from './etcd.ts';
import { drawKubelet } from './kubelet.ts';
import { drawPacket } from './packet.ts';
import { drawScheduler } from './scheduler.ts';

/** The shapes need this much. On a smaller stage, the X-ray's drawing is shown. */
export const smallestLargeCloseUp: PaneSize = { width: 70, height: 10 };

const widest = 120;

/** @returns exactly `height` lines */
export function drawLargeCloseUp(closeUp: CloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const title = hanging(closeUp.headline, width, theme, (line) => theme.paint('bold', line));
  const canvas = new Canvas(width, Math.max(0, height - title.length));
  const [gap, shown] = [Number(canvas.height > 11), Math.min(widest, width)];
  draw(canvas, closeUp, { x: Math.floor((width - shown) / 2), y: gap, width: shown, height: canvas.height - gap });
  return [...title, ...canvas.rows(theme)].slice(0, height);
}

function draw(canvas: Canvas, closeUp: CloseUp, area: Area): void {
  if (closeUp.of === 'etcd') drawEtcd(canvas, closeUp, area);
  else if (closeUp.of === 'scheduler') drawScheduler(canvas, closeUp, area);
  else if (closeUp.of === 'kubelet') drawKubelet(canvas, closeUp, area);
  else if (closeUp.of === 'packet') drawPacket(canvas, closeUp, area);
  else drawController(canvas, closeUp, area);
}
