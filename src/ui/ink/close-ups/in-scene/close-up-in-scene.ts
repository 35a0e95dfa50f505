/** The form of a close-up that stands beside a lesson's text. It is made for five rows, and shows more in a larger room. */
import type { CloseUp } from '../../../pictures/close-ups/close-up.ts';
import type { PaneSize } from '../../pane.ts';
import type { Theme } from '../../theme.ts';
import { podNetworkInScene } from '../pod-network/pod-network.ts';
import { apiServerInScene } from './api-server.ts';
import { controllerInScene } from './controller.ts';
import { etcdInScene } from './etcd.ts';
import { kubeletInScene } from './kubelet-node.ts';
import { packetInScene } from './packet-kernel.ts';
import { schedulerInScene } from './scheduler.ts';

/** @param room  at least five rows of 66 cells */
export function closeUpInScene(closeUp: CloseUp, room: PaneSize, theme: Theme): string[] {
  switch (closeUp.of) {
    case 'apiServer':
      return apiServerInScene(closeUp, room, theme);
    case 'etcd':
      return etcdInScene(closeUp, room, theme);
    case 'scheduler':
      return schedulerInScene(closeUp, room, theme);
    case 'kubelet':
      return kubeletInScene(closeUp, room, theme);
    case 'podNetwork':
      return podNetworkInScene(closeUp, room, theme);
    case 'packet':
      return packetInScene(closeUp, room, theme);
    case 'controller':
      return controllerInScene(closeUp, room, theme);
  }
}
