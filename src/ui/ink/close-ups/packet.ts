/** Draws kube-proxy's close-up in the X-ray, whose headline already says why there may be no rules. */
import type { PacketCloseUp } from '../../pictures/close-ups/packet/data.ts';
import type { PaneSize } from '../pane.ts';
import type { Theme } from '../theme.ts';
import { packetBranches } from './in-scene/packet.ts';

export function drawPacket(closeUp: PacketCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  return closeUp.way ? packetBranches(closeUp, { width, height: Math.max(5, height) }, theme) : [];
}
