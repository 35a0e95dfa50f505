import type { EtcdCloseUp } from '../../../tutor/close-ups/etcd/data.ts';
import type { PaneSize } from '../../parts/pane.ts';
import type { Theme } from '../../theme.ts';
import { drawEtcd } from '../etcd.ts';

export function etcdInScene(closeUp: EtcdCloseUp, room: PaneSize, theme: Theme): string[] {
  return drawEtcd(closeUp, room, theme)
    .filter((line) => line.trim() !== '')
    .slice(0, room.height);
}
