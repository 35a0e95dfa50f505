/** The way from one pod to another in large print: both ends are solid. */
import type { PodNetworkCloseUp } from '../../../pictures/close-ups/pod-network/data.ts';
import type { Canvas } from '../../canvas.ts';
import { drawWay } from '../../close-ups/pod-network/pod-network.ts';
import type { Area } from '../../panorama/blocks.ts';

export function drawPodNetwork(canvas: Canvas, { way }: PodNetworkCloseUp, area: Area): void {
  if (way) drawWay(canvas, way, area, true);
}
