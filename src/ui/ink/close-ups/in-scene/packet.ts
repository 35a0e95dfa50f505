import type { PacketCloseUp } from '../../../tutor/close-ups/packet/data.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawPacket } from '../packet.ts';

export function packetInScene(closeUp: PacketCloseUp, room: PaneSize, theme: Theme): string[] {
  return drawPacket(closeUp, room, theme, true)
    .filter((line) => line.trim() !== '')
    .slice(0, room.height);
}
