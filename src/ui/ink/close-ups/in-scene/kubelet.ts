import type { KubeletCloseUp } from '../../../tutor/close-ups/kubelet/data.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawKubelet } from '../kubelet.ts';

export function kubeletInScene(closeUp: KubeletCloseUp, room: PaneSize, theme: Theme): string[] {
  return drawKubelet(closeUp, room, theme)
    .filter((line) => line.trim() !== '')
    .slice(0, room.height);
}
